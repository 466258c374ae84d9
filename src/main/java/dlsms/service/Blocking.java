package dlsms.service;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts use cases on virtual threads, and lets them wait. Never wait on the main loop or on an event loop. */
public final class Blocking {

    private static final Logger LOG = LoggerFactory.getLogger(Blocking.class);

    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    /** Long enough for each step of a student's call. */
    private static final Duration COMPUTE_TURN_MAX = Duration.ofMillis(50);

    private static final ComputeThreads COMPUTE_THREADS =
            new ComputeThreads(Math.ceilDiv(PROCESSORS, 2), COMPUTE_TURN_MAX, 4 * PROCESSORS);

    private Blocking() {}

    /** Runs the work of one call on a new virtual thread. The work must handle its own failures. */
    public static void start(Runnable work) {
        Thread.startVirtualThread(logFailure(work));
    }

    private static Runnable logFailure(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                LOG.error("event=call-failed", e);
            }
        };
    }

    /**
     * Runs work that keeps a processor or the disk busy for more than a millisecond, and waits for it. Virtual threads
     * aren't preempted, so such work would hold up all other calls. See also {@link ComputeThreads}.
     */
    public static <T> T compute(Supplier<T> work) {
        if (!Thread.currentThread().isVirtual()) {
            return work.get();
        }
        var task = new FutureTask<>(work::get);
        COMPUTE_THREADS.execute(task);
        return await(task);
    }

    /** Like {@link #compute}, for a result that several calls share. */
    public static <T> CompletableFuture<T> computeShared(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, COMPUTE_THREADS);
    }

    /** Like {@link #compute}, for an event loop, which must not wait. The work must handle its own failures. */
    public static void startComputing(Runnable work) {
        COMPUTE_THREADS.executeNextStep(logFailure(work));
    }

    /** Waits for a future, and throws what has failed it. */
    public static <T> T await(Future<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** Waits for a permit, and returns false if there was none in time. */
    static boolean acquire(Semaphore permits, Duration timeout) {
        try {
            return permits.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    public static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static FailureException interrupted() {
        Thread.currentThread().interrupt();
        return new FailureException(new Failure.Unavailable(Failure.Reason.OUTCOME_UNKNOWN, "the node is closing"));
    }
}
