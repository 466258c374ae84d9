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

    /** The OID of {@code clientAuth} (RFC 5280, 4.2.1.12). */
    private static final String CLIENT_AUTH_OID = "1.3.6.1.5.5.7.3.2";

    private static final String ANY_PURPOSE_OID = "2.5.29.37.0";

    public KeyAndCertificates {
        chain = List.copyOf(chain);
    }

    /** @throws IllegalArgumentException if a file is invalid; the message names the file and the problem */
    static KeyAndCertificates read(Path certificate, Path key) {
        var keys = new KeyAndCertificates(Pem.readPrivateKey(key), Pem.readCertificates(certificate));
        if (!keys.keyMatchesCertificate()) {
            throw new IllegalArgumentException(key + " is not the key of " + certificate);
        }
        return keys;
    }

    /** Returns the earliest expiry time of the certificates in the chain. */
    public Instant expiry() {
        return expiry(chain);
    }

    static Instant expiry(List<X509Certificate> chain) {
        return chain.stream()
                .map(each -> each.getNotAfter().toInstant())
                .min(Instant::compareTo)
                .orElseThrow();
    }

    /**
     * Returns whether the certificate is valid for client authentication. A certificate without an extended key usage
     * is valid for all purposes.
     */
    boolean allowsClientAuth() {
        try {
            List<String> purposes = chain.getFirst().getExtendedKeyUsage();
            return purposes == null || purposes.contains(CLIENT_AUTH_OID) || purposes.contains(ANY_PURPOSE_OID);
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    /** Returns key managers for servers that use the JDK's TLS interfaces. */
    public KeyManagerFactory createKeyManagerFactory() {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("node", key, new char[0], certificates());
            // SunX509 decrypts the key once. PKIX would repeat the store's slow key derivation for each handshake.
            var factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, new char[0]);
            return factory;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the JDK takes no keys", e);
        }
    }

    X509Certificate[] certificates() {
        return chain.toArray(X509Certificate[]::new);
    }

    private boolean keyMatchesCertificate() {
        try {
            PublicKey publicKey = chain.getFirst().getPublicKey();
            var signature = Signature.getInstance(
                    switch (publicKey.getAlgorithm()) {
                        case "EC" -> "SHA256withECDSA";
                        case "RSA" -> "SHA256withRSA";
                        default -> publicKey.getAlgorithm(); // EdDSA
                    });
            signature.initSign(key);
            byte[] signatureBytes = signature.sign();
            signature.initVerify(publicKey);
            return signature.verify(signatureBytes);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
