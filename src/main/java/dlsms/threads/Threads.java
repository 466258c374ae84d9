package dlsms.threads;

import java.util.concurrent.Executor;

/**
 * Creates platform threads. Use them instead of virtual threads wherever only a few threads are needed.
 *
 * <p>A virtual thread is pinned to its carrier while it initializes a class. If a library takes locks during
 * initialization, as ICU does, a few pinned threads can occupy all carriers and deadlock the node.
 */
public final class Threads {

    private Threads() {}

    /** Returns a builder of daemon threads. */
    public static Thread.Builder named(String name) {
        return Thread.ofPlatform().name(name).daemon();
    }

    /** Returns an executor that starts a new thread for each task. */
    public static Executor threadPerTaskExecutor(String name) {
        return task -> named(name).start(task);
    }
}
