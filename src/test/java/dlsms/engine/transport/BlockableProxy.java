package dlsms.engine.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** A TCP proxy between two nodes. When shut, it accepts connections but reads nothing, like a hung machine. */
final class BlockableProxy implements AutoCloseable {

    private final InetSocketAddress target;
    private final ServerSocket server;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private boolean block;

    BlockableProxy(InetSocketAddress target) {
        this.target = target;
        try {
            server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().start(this::accept);
    }

    InetSocketAddress address() {
        return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
    }

    void block() {
        setBlocked(true);
    }

    void unblock() {
        setBlocked(false);
    }

    /** Closes all current connections. New connections are still accepted. */
    void closeConnections() {
        sockets.forEach(BlockableProxy::closeQuietly);
        sockets.clear();
    }

    int connections() {
        return sockets.size();
    }

    private void setBlocked(boolean now) {
        lock.lock();
        try {
            block = now;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket near = server.accept();
                sockets.add(near);
                Thread.ofVirtual().start(() -> connect(near));
            }
        } catch (IOException e) {
            // The socket was closed because the test is over.
        }
    }

    private void connect(Socket near) {
        try {
            awaitUnblocked();
            var far = new Socket(target.getAddress(), target.getPort());
            sockets.add(far);
            Thread.ofVirtual().start(() -> copy(far, near));
            copy(near, far);
        } catch (IOException e) {
            closeQuietly(near);
        }
    }

    private void copy(Socket from, Socket to) {
        var buffer = new byte[16 << 10];
        try {
            awaitUnblocked();
            for (int read = from.getInputStream().read(buffer);
                    read > 0;
                    read = from.getInputStream().read(buffer)) {
                awaitUnblocked();
                to.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException e) {
            // One side has closed, so close the other too.
        }
        closeQuietly(from);
        closeQuietly(to);
    }

    private void awaitUnblocked() {
        lock.lock();
        try {
            while (block) {
                changed.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        unblock();
        server.close();
        closeConnections();
    }
}
