package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.process.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** An RSA key with a self-signed certificate for the loopback address. */
record SelfSignedKey(PrivateKey key, Certificate certificate) {

    private static final String REQUEST =
            "req -x509 -newkey rsa:2048 -nodes -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1";

    /** Creates the files NAME.key and NAME.crt. */
    static SelfSignedKey create(Path folder, String name) throws IOException, GeneralSecurityException {
        Path key = folder.resolve(name + ".key");
        Path certificate = folder.resolve(name + ".crt");
        var arguments = new ArrayList<>(List.of(REQUEST.split(" ")));
        arguments.addAll(List.of("-keyout", key.toString(), "-out", certificate.toString()));
        assertThat(Tool.run("/usr/bin/openssl", arguments).exitCode()).isZero();
        byte[] encoded = Base64.getMimeDecoder().decode(Files.readString(key).replaceAll("-----.*-----", ""));
        try (var input = Files.newInputStream(certificate)) {
            return new SelfSignedKey(
                    KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(encoded)),
                    CertificateFactory.getInstance("X.509").generateCertificate(input));
        }
    }

    SSLContext trustingContext() throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("trusted", certificate);
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
