package dlsms.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyAndCertificatesTest {

    /** Decrypting the key costs many times more than the rest of a handshake. */
    @Test
    void handshakesShareTheDecryptedKey(@TempDir Path folder) throws IOException {
        Path keys = CertificateAuthority.openOrCreate(folder, Instant.now())
                .issue("n1", List.of("localhost"), Instant.now());
        var manager = (X509KeyManager) new TlsFolder(keys)
                .currentMaterial()
                .node()
                .createKeyManagerFactory()
                .getKeyManagers()[0];

        assertThat(keyForHandshake(manager)).isNotNull().isSameAs(keyForHandshake(manager));
    }

    private static PrivateKey keyForHandshake(X509KeyManager manager) {
        return manager.getPrivateKey(manager.chooseServerAlias("EC", null, null));
    }
}
