package dlsms.net.gate;

import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An HTTP/2 stream. It always reports its end, even if gRPC rejects the headers and reports nothing. Confined to the
 * connection's thread.
 */
public final class HttpStream {

    // The stream whose headers this thread is processing. gRPC doesn't say which stream a new call belongs to. However,
    // it creates the call's tracer on this thread while processing the headers, so the stream can be looked up here. A
    // test with real sockets fails if a new version of gRPC behaves differently.
    private static final ThreadLocal<HttpStream> CURRENT_STREAM = new ThreadLocal<>();

    private final SocketAddress peer;
    private final BoundedCount watchCounter;
    private final Runnable resetAction;
    private final List<Runnable> endCallbacks = new ArrayList<>(1);

    private HttpStream(SocketAddress peer, BoundedCount watchCounter, Runnable resetAction) {
        this.peer = peer;
        this.watchCounter = watchCounter;
        this.resetAction = resetAction;
    }

    /**
     * Registers a stream whose headers are about to be processed.
     *
     * @param watchCounter the connection's counter of watch streams
     * @param resetAction ends the stream immediately
     */
    static HttpStream begin(SocketAddress peer, BoundedCount watchCounter, Runnable resetAction) {
        var stream = new HttpStream(peer, watchCounter, resetAction);
        CURRENT_STREAM.set(stream);
        return stream;
    }

    /**
     * Returns and clears the stream whose headers this thread is processing; empty if the call didn't arrive over
     * HTTP/2.
     */
    public static Optional<HttpStream> takeCurrent() {
        Optional<HttpStream> current = Optional.ofNullable(CURRENT_STREAM.get());
        CURRENT_STREAM.remove();
        return current;
    }

    SocketAddress peer() {
        return peer;
    }

    BoundedCount watchCounter() {
        return watchCounter;
    }

    /** Runs a task when the stream ends, regardless of the cause. */
    public void onEnd(Runnable task) {
        endCallbacks.add(task);
    }

    /** Ends the stream immediately with an HTTP/2 error. Thread-safe. */
    public void reset() {
        resetAction.run();
    }

    void notifyEnded() {
        endCallbacks.forEach(Runnable::run);
        endCallbacks.clear();
    }
}
