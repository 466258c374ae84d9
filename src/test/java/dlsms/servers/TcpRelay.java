package dlsms.servers;

import dlsms.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * A TCP proxy on loopback that can hold or delay traffic and cut connections at any byte. Held bytes are delivered on
 * release, even if their sender has died. Thread-safe.
 */
public final class TcpRelay implements AutoCloseable {
    private static final int CHUNK_BYTES_MAX = 16 << 10;

    private final int target;
    private final ServerSocket listener;
    private final Gate toServer = new Gate();
    private final Gate toClient = new Gate();
    private final Set<RelayedConnection> connections = ConcurrentHashMap.newKeySet();
    private volatile boolean cut;
    private volatile Duration delay = Duration.ZERO;

    /** The direction of the traffic. */
    public enum Direction {
        TO_SERVER,
        TO_CLIENT
    }

    private TcpRelay(int target, ServerSocket listener) {
        this.target = target;
        this.listener = listener;
    }

    /** Starts a relay that runs until it is closed, whether or not a server listens on {@code target}. */
    public static TcpRelay to(int target) {
        try {
            var listener = new ServerSocket();
            listener.setReuseAddress(true);
            listener.bind(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), FreePorts.take(1).getFirst()));
            var relay = new TcpRelay(target, listener);
            Thread.ofVirtual().name("relay").start(relay::accept);
            return relay;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the port that the relay listens on. */
    public int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                open(listener.accept());
            } catch (IOException e) {
                // The relay is closed or the server is down. The client sees its connection close immediately.
            }
        }
    }

    private void open(Socket client) throws IOException {
        if (cut) {
            reset(client);
            return;
        }
        try {
            var line = new RelayedConnection(client, new Socket(InetAddress.getLoopbackAddress(), target));
            connections.add(line);
            if (cut || listener.isClosed()) {
                line.close();
            } else {
                line.begin();
            }
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    /** Holds all traffic in one direction. Connections stay open, so neither side notices. */
    public void hold(Direction way) {
        gate(way).close();
    }

    /** Holds the traffic after {@code bytes} more bytes over all connections. The future completes at that point. */
    public CompletableFuture<Void> holdAfter(Direction way, long bytes) {
        return gate(way).closeAfter(bytes);
    }

    /** Releases both directions and delivers the held bytes. */
    public void release() {
        gate(Direction.TO_SERVER).open();
        gate(Direction.TO_CLIENT).open();
    }

    private Gate gate(Direction way) {
        return way == Direction.TO_SERVER ? toServer : toClient;
    }

    /** Delays each chunk of data in both directions. Zero turns the delay off. */
    public void delay(Duration each) {
        delay = each;
    }

    /** Resets all connections, and new ones too until {@link #heal}. Held bytes are lost. */
    public void cut() {
        cut = true;
        drop();
    }

    public void heal() {
        cut = false;
    }

    /** Resets all connections but accepts new ones. Held bytes are lost. */
    public void drop() {
        List.copyOf(connections).forEach(RelayedConnection::close);
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        drop();
    }

    // Closes the socket with a TCP reset, so that the peer sees a broken connection instead of a normal close.
    private static void reset(Socket socket) {
        try (socket) {
            socket.setSoLinger(true, 0);
        } catch (IOException e) {
            // The socket is already closed.
        }
    }

    // Closes the socket normally, so that data already written still arrives.
    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is already closed.
        }
    }

    private final class RelayedConnection {
        private final Socket client;
        private final Socket server;
        private final Thread requests;
        private final Thread answers;

        private RelayedConnection(Socket client, Socket server) {
            this.client = client;
            this.server = server;
            this.requests = Thread.ofVirtual().unstarted(() -> pump(client, server, toServer));
            this.answers = Thread.ofVirtual().unstarted(() -> pump(server, client, toClient));
        }

        private void begin() throws IOException {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            requests.start();
            answers.start();
        }

        private void pump(Socket from, Socket to, Gate gate) {
            var piece = new byte[CHUNK_BYTES_MAX];
            try {
                var in = from.getInputStream();
                for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
                    Thread.sleep(delay); // the latency that the test has set
                    pass(piece, count, to, gate);
                }
            } catch (IOException | InterruptedException e) {
                // One side closed the connection, or the relay cut it.
            } finally {
                end(TcpRelay::close);
            }
        }

        private void pass(byte[] piece, int count, Socket to, Gate gate) throws IOException, InterruptedException {
            int sent = 0;
            while (sent < count) {
                int may = gate.take(count - sent);
                to.getOutputStream().write(piece, sent, may);
                sent += may;
            }
        }

        private void close() {
            end(TcpRelay::reset);
        }

        private void end(Consumer<Socket> each) {
            if (connections.remove(this)) {
                each.accept(client);
                each.accept(server);
                requests.interrupt();
                answers.interrupt();
            }
        }
    }

    private static final class Gate {
        private long bytesLeft = Long.MAX_VALUE;
        private CompletableFuture<Void> closed = new CompletableFuture<>();

        /** Waits while the gate is closed; returns how many of the wanted bytes may pass now, at least one. */
        private synchronized int take(int wanted) throws InterruptedException {
            while (bytesLeft == 0) {
                wait();
            }
            int given = (int) Math.min(wanted, bytesLeft);
            if (bytesLeft != Long.MAX_VALUE) {
                bytesLeft -= given;
            }
            if (bytesLeft == 0) {
                closed.complete(null);
            }
            return given;
        }

        private synchronized void close() {
            bytesLeft = 0;
            closed.complete(null);
        }

        private synchronized CompletableFuture<Void> closeAfter(long bytes) {
            closed = new CompletableFuture<>();
            bytesLeft = bytes;
            if (bytes == 0) {
                closed.complete(null);
            }
            return closed;
        }

        private synchronized void open() {
            bytesLeft = Long.MAX_VALUE;
            notifyAll();
        }
    }
}
