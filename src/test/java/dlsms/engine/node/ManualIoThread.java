package dlsms.engine.node;

import dlsms.engine.port.IoThread;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A fake I/O thread. The test chooses which thread plays it and when its queued tasks run. */
public final class ManualIoThread implements IoThread {

    private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private volatile Thread thread;

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Makes the calling thread the I/O thread. */
    public void bindToCurrentThread() {
        thread = Thread.currentThread();
    }

    /** Returns the number of queued tasks. */
    public int queuedTasks() {
        return tasks.size();
    }

    /** Runs all queued tasks on the calling thread. */
    public void runQueued() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }
}
