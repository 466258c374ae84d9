package dlsms.net.gate;

import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An HTTP/2 stream. It reports its end in all cases, even if gRPC rejects the headers and reports nothing. Confined to
 * the connection's thread.
 */
public final class HttpStream {

    // gRPC asks for a tracer of a new call while it processes the headers, on the same thread, but doesn't tell which
    // stream they belong to. A test with real sockets fails if a new version of gRPC changes the order of these calls.
    private static final ThreadLocal<HttpStream> NEWEST = new ThreadLocal<>();

    private final SocketAddress peer;
    private final BoundedCount watches;
    private final Runnable reset;
    private final List<Runnable> afterwards = new ArrayList<>(1);

    private HttpStream(SocketAddress peer, BoundedCount watches, Runnable reset) {
        this.peer = peer;
        this.watches = watches;
        this.reset = reset;
    }

    /**
     * Registers a stream whose headers are about to be processed.
     *
     * @param watches the connection's counter of watches
     * @param reset ends the stream at once
     */
    static HttpStream begin(SocketAddress peer, BoundedCount watches, Runnable reset) {
        var stream = new HttpStream(peer, watches, reset);
        NEWEST.set(stream);
        return stream;
    }

    /**
     * Returns the stream whose headers are being processed on this thread, once. Empty if the call didn't arrive over
     * HTTP/2.
     */
    public static Optional<HttpStream> takeNewest() {
        Optional<HttpStream> newest = Optional.ofNullable(NEWEST.get());
        NEWEST.remove();
        return newest;
    }

    SocketAddress peer() {
        return peer;
    }

    BoundedCount watches() {
        return watches;
    }

    /** Runs a task when the stream has ended, for whatever reason. */
    public void whenOver(Runnable task) {
        afterwards.add(task);
    }

    /** Ends the stream at once with an HTTP/2 error. Any thread. */
    public void reset() {
        reset.run();
    }

    void isOver() {
        afterwards.forEach(Runnable::run);
        afterwards.clear();
    }
}
