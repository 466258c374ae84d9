package dlsms.browser;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A TCP proxy between the browser and a node, which tests can disconnect to simulate a network failure. */
public final class BrowserProxy implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> ends = ConcurrentHashMap.newKeySet();
    private final int port;
    private volatile boolean isPulled;
    private volatile boolean isDeaf;

    public BrowserProxy(int port) throws IOException {
        this.port = port;
        Thread.startVirtualThread(this::accept);
    }

    public URI uri(String path) {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort() + path);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket near = listener.accept();
                if (isDeaf) {
                    ends.add(near);
                    continue;
                }
                Socket far = new Socket(InetAddress.getLoopbackAddress(), port);
                ends.add(near);
                ends.add(far);
                Thread.startVirtualThread(() -> carry(near, far));
                Thread.startVirtualThread(() -> carry(far, near));
                if (isPulled) {
                    pull();
                }
            } catch (IOException e) {
                // Either the listener was closed, which ends the loop, or the browser disconnected.
            }
        }
    }

    private static void carry(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // The connection was closed by pull() or by either side.
        }
    }

    public void pull() throws IOException {
        isPulled = true;
        for (Socket end : ends) {
            end.close();
        }
        ends.clear();
    }

    /** Makes the proxy accept connections but never respond. */
    public void deafen() throws IOException {
        isDeaf = true;
        pull();
        isPulled = false;
    }

    public void plug() {
        isPulled = false;
        isDeaf = false;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        pull();
    }
}
