package dlsms.net.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Creates certificates, each with a new key. */
final class Certificates {

    /** The certificate authority's lifetime, chosen to outlast the servers. */
    private static final Duration AUTHORITY_LIFETIME = Duration.ofDays(3_650);

    /** The certificate lifetime: the longest that browsers accept from a public authority. */
    private static final Duration LIFETIME = Duration.ofDays(397);

    /** How far certificates are backdated, to allow for clock differences. */
    private static final Duration BEFORE = Duration.ofHours(1);

    private static final int SERIAL_BITS = 120;
    private static final int NAME_BITS = 60;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Certificates() {}

    /**
     * Creates a certificate authority. Its name is unique, so that a client that trusts a different authority gets a
     * clear error.
     */
    static KeyAndCertificates authority(Instant now) {
        String name = "DL-SMS " + new BigInteger(NAME_BITS, RANDOM).toString(Character.MAX_RADIX);
        return signed(Optional.empty(), name, now.plus(AUTHORITY_LIFETIME), now, draft -> {
            draft.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            draft.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        });
    }

    /**
     * Creates a certificate that works for servers and clients.
     *
     * @param names names and addresses of the owner
     * @param by the authority that signs it
     */
    static KeyAndCertificates of(String owner, List<GeneralName> names, KeyAndCertificates by, Instant now) {
        var uses = new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        return signed(Optional.of(by), owner, now.plus(LIFETIME), now, draft -> {
            draft.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            draft.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(uses));
            draft.addExtension(
                    Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
        });
    }

    private interface Content {
        void addTo(X509v3CertificateBuilder draft) throws IOException;
    }

    /** @param by empty for a self-signed certificate */
    private static KeyAndCertificates signed(
            Optional<KeyAndCertificates> by, String owner, Instant end, Instant now, Content content) {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            KeyPair pair = generator.generateKeyPair();
            var name = new X500Principal("CN=" + owner);
            Optional<X509Certificate> signer = by.map(each -> each.chain().getFirst());
            var draft = new JcaX509v3CertificateBuilder(
                    signer.map(X509Certificate::getSubjectX500Principal).orElse(name),
                    new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS),
                    Date.from(now.minus(BEFORE)),
                    Date.from(end),
                    name,
                    pair.getPublic());
            var identifiers = new JcaX509ExtensionUtils();
            draft.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    identifiers.createAuthorityKeyIdentifier(
                            signer.map(X509Certificate::getPublicKey).orElse(pair.getPublic())));
            draft.addExtension(
                    Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(pair.getPublic()));
            content.addTo(draft);
            var signature = new JcaContentSignerBuilder("SHA256withECDSA")
                    .build(by.map(KeyAndCertificates::key).orElse(pair.getPrivate()));
            var certificate = new JcaX509CertificateConverter().getCertificate(draft.build(signature));
            return new KeyAndCertificates(pair.getPrivate(), List.of(certificate));
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("can't make a certificate", e);
        }
    }
}
