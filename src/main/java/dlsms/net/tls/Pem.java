package dlsms.net.tls;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/**
 * Reads keys and certificates from PEM files, as written by OpenSSL and certificate authorities. All errors name the
 * file.
 */
final class Pem {

    private static final String BEGIN_MARKER = "-----BEGIN ";
    private static final int FILE_BYTES_MAX = 1 << 20;

    private Pem() {}

    /**
     * Returns all certificates in the file, in order.
     *
     * @throws IllegalArgumentException if the file contains no certificate
     */
    static List<X509Certificate> readCertificates(Path file) {
        List<X509Certificate> certificates = new ArrayList<>();
        var converter = new JcaX509CertificateConverter();
        for (Object pemObject : readObjects(file)) {
            if (pemObject instanceof X509CertificateHolder certificate) {
                try {
                    certificates.add(converter.getCertificate(certificate));
                } catch (GeneralSecurityException e) {
                    throw new IllegalArgumentException(file + " has a certificate that can't be read", e);
                }
            }
        }
        if (certificates.isEmpty()) {
            throw new IllegalArgumentException(
                    file + " has no certificate in PEM form (" + BEGIN_MARKER + "CERTIFICATE-----)");
        }
        return certificates;
    }

    /**
     * Returns the first key in the file.
     *
     * @throws IllegalArgumentException if the file contains no key, or the key is password-protected
     */
    static PrivateKey readPrivateKey(Path file) {
        for (Object pemObject : readObjects(file)) {
            try {
                switch (pemObject) {
                    case PrivateKeyInfo key -> {
                        return readPrivateKey(key);
                    }
                    case PEMKeyPair pair -> {
                        return readPrivateKey(pair.getPrivateKeyInfo());
                    }
                    case PEMEncryptedKeyPair encrypted -> throw encryptedKeyError(file);
                    case PKCS8EncryptedPrivateKeyInfo encrypted -> throw encryptedKeyError(file);
                    default -> {} // skip curve parameters and certificates
                }
            } catch (IOException | GeneralSecurityException e) {
                throw new IllegalArgumentException(file + " has a key of an unknown kind", e);
            }
        }
        throw new IllegalArgumentException(file + " has no key in PEM form (" + BEGIN_MARKER + "PRIVATE KEY-----)");
    }

    private static IllegalArgumentException encryptedKeyError(Path file) {
        return new IllegalArgumentException(
                file + " has a password, for which nobody can be asked here: openssl pkey -in"
                        + " OLD -out NEW writes the key without it");
    }

    private static PrivateKey readPrivateKey(PrivateKeyInfo info) throws IOException, GeneralSecurityException {
        String algorithmId = info.getPrivateKeyAlgorithm().getAlgorithm().getId();
        return KeyFactory.getInstance(algorithmId).generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
    }

    private static List<Object> readObjects(Path file) {
        String text = readText(file);
        List<Object> pemObjects = new ArrayList<>();
        try (var parser = new PEMParser(new StringReader(text.substring(Math.max(0, text.indexOf(BEGIN_MARKER)))))) {
            for (Object pemObject = parser.readObject(); pemObject != null; pemObject = parser.readObject()) {
                pemObjects.add(pemObject);
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " is damaged: " + e.getMessage(), e);
        }
        return pemObjects;
    }

    private static String readText(Path file) {
        try {
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new IllegalArgumentException(file + " is larger than " + FILE_BYTES_MAX + " bytes");
            }
            byte[] bytes = Files.readAllBytes(file);
            return new String(bytes, detectCharset(bytes));
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException("there is no file " + file, e);
        } catch (IOException e) {
            throw new IllegalArgumentException("can't read " + file + ": " + e.getMessage(), e);
        }
    }

    /** Detects UTF-16 by its byte order mark, because Windows writes redirected output in UTF-16. */
    private static Charset detectCharset(byte[] bytes) {
        boolean isUtf16 = bytes.length > 1 && (bytes[0] & bytes[1] & 0xFE) == 0xFE && bytes[0] != bytes[1];
        return isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1;
    }
}
