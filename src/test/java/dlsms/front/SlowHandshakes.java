package dlsms.front;

import dlsms.net.tls.TlsFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/** A TLS port on loopback that delays each handshake, as a cold JVM does, and relays to a plain port. */
final class SlowHandshakes implements AutoCloseable {
    /** Longer than the connect timeout after which nginx tries the next node. */
    private static final Duration DELAY = Duration.ofMillis(1_200);

    private final ServerSocket listener;
    private final int plainPort;

    SlowHandshakes(Path keys, int plainPort) throws IOException, GeneralSecurityException {
        var context = SSLContext.getInstance("TLS");
        context.init(
                new TlsFolder(keys)
                        .currentMaterial()
                        .node()
                        .createKeyManagerFactory()
                        .getKeyManagers(),
                null,
                null);
        this.listener = context.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        this.plainPort = plainPort;
        Thread.startVirtualThread(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket secure = listener.accept();
                Thread.startVirtualThread(() -> relay(secure));
            }
        } catch (IOException e) {
            // The listener is closed.
        }
    }

    private void relay(Socket secure) {
        try (secure;
                var plain = new Socket(InetAddress.getLoopbackAddress(), plainPort)) {
            // The first read or write starts the handshake.
            Thread.sleep(DELAY);
            Thread.startVirtualThread(() -> copy(plain, secure));
            copy(secure, plain);
        } catch (IOException | InterruptedException e) {
            // The test is over.
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // nginx has given up or closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
