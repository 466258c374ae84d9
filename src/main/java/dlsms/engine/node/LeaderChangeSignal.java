package dlsms.engine.node;

import dlsms.engine.port.IoThread;
import java.util.concurrent.CompletableFuture;

/** Completes futures when the leader changes. Any thread may call {@link #nextChange}. */
final class LeaderChangeSignal {

    private final IoThread io;
    private volatile CompletableFuture<Void> nextChange = new CompletableFuture<>();

    LeaderChangeSignal(IoThread io) {
        this.io = io;
    }

    CompletableFuture<Void> nextChange() {
        return nextChange.copy();
    }

    /** Completes the futures that wait for a leader change. Must be called on the main loop's thread. */
    void signal() {
        CompletableFuture<Void> previous = nextChange;
        nextChange = new CompletableFuture<>();
        io.execute(() -> previous.complete(null));
    }
}
