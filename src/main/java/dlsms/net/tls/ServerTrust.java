package dlsms.net.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Trusts other servers of the university, whose certificates its own authority has signed. */
public final class ServerTrust {

    private ServerTrust() {}

    /**
     * Trusts the authorities in a file, and no others.
     *
     * @throws IllegalArgumentException names the file and the problem
     */
    public static SSLContext in(Path file) {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {NodeTrust.trust(Pem.certificates(file))}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is in every JDK", e);
        }
    }
}
