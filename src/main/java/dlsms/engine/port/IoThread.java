package dlsms.engine.port;

import java.util.concurrent.Executor;

/**
 * The thread that serves all sockets, receiving peer messages and client requests. A submitted task runs after all
 * earlier tasks, and after any socket data that was pending at submission has been processed. Any thread may submit
 * tasks.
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

    /** Returns whether the current thread is the I/O thread. */
    boolean isCurrent();
}
