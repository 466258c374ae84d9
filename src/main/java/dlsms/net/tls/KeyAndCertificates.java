package dlsms.net.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;

/** A private key with its certificate chain, which begins with the owner's certificate. */
public record KeyAndCertificates(PrivateKey key, List<X509Certificate> chain) {

    /** {@code clientAuth} in RFC 5280, 4.2.1.12. */
    private static final String CLIENTS = "1.3.6.1.5.5.7.3.2";

    private static final String ANY_PURPOSE = "2.5.29.37.0";

    public KeyAndCertificates {
        chain = List.copyOf(chain);
    }

    /** @throws IllegalArgumentException names the file and the problem */
    static KeyAndCertificates read(Path certificate, Path key) {
        var found = new KeyAndCertificates(Pem.key(key), Pem.certificates(certificate));
        if (!found.belongTogether()) {
            throw new IllegalArgumentException(key + " is not the key of " + certificate);
        }
        return found;
    }

    /** The moment when the first certificate of the chain expires. */
    public Instant end() {
        return end(chain);
    }

    static Instant end(List<X509Certificate> chain) {
        return chain.stream()
                .map(each -> each.getNotAfter().toInstant())
                .min(Instant::compareTo)
                .orElseThrow();
    }

    /** Whether the owner may show it to servers that it calls. A certificate that names no purpose is for all. */
    boolean isForClients() {
        try {
            List<String> purposes = chain.getFirst().getExtendedKeyUsage();
            return purposes == null || purposes.contains(CLIENTS) || purposes.contains(ANY_PURPOSE);
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    /** For servers that use the JDK's interfaces. */
    public KeyManagerFactory managers() {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("node", key, new char[0], certificates());
            var factory = KeyManagerFactory.getInstance("PKIX");
            factory.init(store, new char[0]);
            return factory;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the JDK takes no keys", e);
        }
    }

    X509Certificate[] certificates() {
        return chain.toArray(X509Certificate[]::new);
    }

    private boolean belongTogether() {
        try {
            PublicKey owner = chain.getFirst().getPublicKey();
            var signature = Signature.getInstance(
                    switch (owner.getAlgorithm()) {
                        case "EC" -> "SHA256withECDSA";
                        case "RSA" -> "SHA256withRSA";
                        default -> owner.getAlgorithm(); // EdDSA
                    });
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(owner);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
