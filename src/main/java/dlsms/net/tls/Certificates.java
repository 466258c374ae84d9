package dlsms.net.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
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
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Creates certificates, each with a new key, and extends existing ones. */
final class Certificates {

    private static final Duration AUTHORITY_LIFETIME = Duration.ofDays(3_650);

    /** The certificate lifetime: the longest that browsers accept from a public authority. */
    private static final Duration LIFETIME = Duration.ofDays(397);

    /** How far certificates are backdated, to allow for clock differences. */
    private static final Duration BACKDATE_PERIOD = Duration.ofHours(1);

    private static final String AUTHORITY_PREFIX = "DL-SMS ";
    private static final int SERIAL_BITS = 120;
    private static final int NAME_SUFFIX_BITS = 60;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Certificates() {}

    /**
     * Creates a certificate authority with a random suffix in its name. Because no two authorities share a name, a
     * client that trusts the wrong one gets a clear error.
     */
    static KeyAndCertificates createAuthority(Instant now) {
        String name = AUTHORITY_PREFIX + new BigInteger(NAME_SUFFIX_BITS, RANDOM).toString(Character.MAX_RADIX);
        return createSigned(Optional.empty(), name, now.plus(AUTHORITY_LIFETIME), now, builder -> {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        });
    }

    /**
     * Creates a certificate that works for servers and clients.
     *
     * @param names names and addresses of the owner
     * @param issuer the authority that signs it
     */
    static KeyAndCertificates issue(String subject, List<GeneralName> names, KeyAndCertificates issuer, Instant now) {
        var purposes = new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        return createSigned(Optional.of(issuer), subject, now.plus(LIFETIME), now, builder -> {
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            builder.addExtension(
                    Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
        });
    }

    /** Returns whether {@link #createAuthority} has created this certificate. */
    static boolean isGeneratedAuthority(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName().startsWith("CN=" + AUTHORITY_PREFIX);
    }

    /** Returns the expiry time that an authority had before its last extension, or empty if it was never extended. */
    static Optional<Instant> previousExpiry(X509Certificate authority) {
        Instant expiry = authority.getNotAfter().toInstant().minus(AUTHORITY_LIFETIME);
        boolean isExtended = expiry.isAfter(authority.getNotBefore().toInstant().plus(AUTHORITY_LIFETIME));
        return isGeneratedAuthority(authority) && isExtended ? Optional.of(expiry) : Optional.empty();
    }

    /**
     * Extends an authority by {@link #AUTHORITY_LIFETIME}. Its name and key stay the same, so the certificates that it
     * has signed remain valid.
     */
    static KeyAndCertificates extendAuthority(KeyAndCertificates authority) {
        X509Certificate oldCertificate = authority.chain().getFirst();
        X509Certificate extendedCertificate = reissue(
                oldCertificate,
                oldCertificate.getNotBefore().toInstant(),
                authority.expiry().plus(AUTHORITY_LIFETIME),
                authority.key());
        return new KeyAndCertificates(authority.key(), List.of(extendedCertificate));
    }

    /** Returns a certificate for the same names and key, with a full lifetime. */
    static X509Certificate extend(X509Certificate oldCertificate, KeyAndCertificates issuer, Instant now) {
        return reissue(oldCertificate, now.minus(BACKDATE_PERIOD), now.plus(LIFETIME), issuer.key());
    }

    private static X509Certificate reissue(
            X509Certificate oldCertificate, Instant start, Instant expiry, PrivateKey signer) {
        try {
            var builder = new JcaX509v3CertificateBuilder(
                    oldCertificate.getIssuerX500Principal(),
                    randomSerial(),
                    Date.from(start),
                    Date.from(expiry),
                    oldCertificate.getSubjectX500Principal(),
                    oldCertificate.getPublicKey());
            Extensions extensions = new JcaX509CertificateHolder(oldCertificate).getExtensions();
            for (var id : extensions.getExtensionOIDs()) {
                builder.addExtension(extensions.getExtension(id));
            }
            return sign(builder, signer);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("can't extend a certificate", e);
        }
    }

    private static BigInteger randomSerial() {
        return new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS);
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey signer)
            throws GeneralSecurityException, OperatorCreationException {
        var signature = new JcaContentSignerBuilder("SHA256withECDSA").build(signer);
        return new JcaX509CertificateConverter().getCertificate(builder.build(signature));
    }

    private interface ExtensionWriter {
        void addTo(X509v3CertificateBuilder builder) throws IOException;
    }

    /** @param issuer empty for a self-signed certificate */
    private static KeyAndCertificates createSigned(
            Optional<KeyAndCertificates> issuer,
            String subject,
            Instant expiry,
            Instant now,
            ExtensionWriter extensionWriter) {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            KeyPair pair = generator.generateKeyPair();
            var name = new X500Principal("CN=" + subject);
            Optional<X509Certificate> signer = issuer.map(each -> each.chain().getFirst());
            var builder = new JcaX509v3CertificateBuilder(
                    signer.map(X509Certificate::getSubjectX500Principal).orElse(name),
                    randomSerial(),
                    Date.from(now.minus(BACKDATE_PERIOD)),
                    Date.from(expiry),
                    name,
                    pair.getPublic());
            var identifiers = new JcaX509ExtensionUtils();
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    identifiers.createAuthorityKeyIdentifier(
                            signer.map(X509Certificate::getPublicKey).orElse(pair.getPublic())));
            builder.addExtension(
                    Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(pair.getPublic()));
            extensionWriter.addTo(builder);
            var certificate = sign(builder, issuer.map(KeyAndCertificates::key).orElse(pair.getPrivate()));
            return new KeyAndCertificates(pair.getPrivate(), List.of(certificate));
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("can't make a certificate", e);
        }
    }
}
