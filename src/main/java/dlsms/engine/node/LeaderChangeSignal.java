package dlsms.engine.node;

import java.util.concurrent.CompletableFuture;

/** Completes futures when the leader changes. Any thread may call {@link #next}. */
final class LeaderChangeSignal {

    private final IoThread io;
    private volatile CompletableFuture<Void> next = new CompletableFuture<>();

    LeaderChangeSignal(IoThread io) {
        this.io = io;
    }

    CompletableFuture<Void> next() {
        return next.copy();
    }

    /** Completes the futures that wait for a leader change. Must be called on the main loop's thread. */
    void signal() {
        CompletableFuture<Void> previous = next;
        next = new CompletableFuture<>();
        io.execute(() -> previous.complete(null));
    }
}
