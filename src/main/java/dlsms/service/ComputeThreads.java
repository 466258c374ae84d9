package dlsms.service;

import dlsms.threads.Threads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Runs the long work of calls in turns, so that processors remain for reservations, however many callers repeat a
 * costly call. Work that outlasts its turn goes on beside the others, so a report doesn't hold up the short lists.
 * Thread-safe.
 */
final class ComputeThreads implements Executor {

    private static final ScopedValue<ComputeThreads> CURRENT = ScopedValue.newInstance();

    private final Executor threads;
    private final Semaphore turns;
    private final Duration turnMax;

    /**
     * @param turnsMax how many tasks can have their turn at once
     * @param threadsMax how many can run at once, including those whose turn is over
     */
    ComputeThreads(int turnsMax, Duration turnMax, int threadsMax) {
        this.threads = Executors.newFixedThreadPool(
                threadsMax, Threads.named("compute").factory());
        this.turns = new Semaphore(turnsMax, true);
        this.turnMax = turnMax;
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(() -> runInTurn(task));
    }

    /**
     * Like {@link #execute}, but runs the step immediately if the caller is one of these tasks. If the step were
     * queued, its large input could be promoted to the old generation.
     */
    void executeNextStep(Runnable step) {
        if (CURRENT.isBound() && CURRENT.get() == this) {
            step.run();
        } else {
            execute(step);
        }
    }

    private void runInTurn(Runnable task) {
        turns.acquireUninterruptibly();
        var turn = new CompletableFuture<Void>();
        turn.thenRun(turns::release);
        try {
            turn.completeOnTimeout(null, turnMax.toNanos(), TimeUnit.NANOSECONDS);
            ScopedValue.where(CURRENT, this).run(task);
        } finally {
            turn.complete(null);
        }
    }
}
