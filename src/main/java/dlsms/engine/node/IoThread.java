package dlsms.engine.node;

import java.util.concurrent.Executor;

/**
 * The thread that serves all sockets. Messages of other nodes and requests of clients arrive on it. A task that is
 * handed over runs after all earlier tasks, and after everything that the sockets had at that moment. Any thread may
 * hand over tasks.
 */
public interface IoThread extends Executor {

    /** Runs each task at once on the caller's thread. For simulations and tests. */
    IoThread NONE = new IoThread() {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public boolean isCurrent() {
            return false;
        }
    };

    /** Whether the caller runs on this thread. */
    boolean isCurrent();
}
