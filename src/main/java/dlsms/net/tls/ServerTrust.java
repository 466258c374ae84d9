package dlsms.net.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Trusts other university servers whose certificates are signed by the university's own authority. */
public final class ServerTrust {

    private ServerTrust() {}

    /**
     * Returns a context that trusts only the certificate authorities in {@code file}.
     *
     * @throws IllegalArgumentException if the file is invalid; the message names the file and the problem
     */
    public static SSLContext fromFile(Path file) {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(
                    null, new TrustManager[] {NodeTrustManager.createTrustManager(Pem.readCertificates(file))}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is in every JDK", e);
        }
    }
}
