package dlsms.engine.node;

import java.util.concurrent.ConcurrentLinkedQueue;

/** A fake I/O thread. The test chooses which thread plays it and when its queued tasks run. */
public final class HeldIo implements IoThread {

    private final ConcurrentLinkedQueue<Runnable> handedOver = new ConcurrentLinkedQueue<>();
    private volatile Thread thread;

    @Override
    public void execute(Runnable task) {
        handedOver.add(task);
    }

    @Override
    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Makes the calling thread the I/O thread. */
    public void begin() {
        thread = Thread.currentThread();
    }

    /** Returns the number of queued tasks. */
    public int waiting() {
        return handedOver.size();
    }

    /** Runs all queued tasks on the calling thread. */
    public void run() {
        for (Runnable task = handedOver.poll(); task != null; task = handedOver.poll()) {
            task.run();
        }
    }
}
