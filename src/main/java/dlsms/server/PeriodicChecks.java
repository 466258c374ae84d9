package dlsms.server;

import dlsms.threads.Threads;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs short tasks once a second on one thread, to poll for conditions that raise no event. */
final class PeriodicChecks implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeriodicChecks.class);

    private static final long INTERVAL_MILLIS = 1_000;

    private final List<Runnable> checks;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Threads.named("periodic-checks").factory());

    PeriodicChecks(List<Runnable> checks) {
        this.checks = List.copyOf(checks);
    }

    void start() {
        thread.scheduleWithFixedDelay(this::round, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void round() {
        for (Runnable check : checks) {
            try {
                check.run();
            } catch (RuntimeException e) {
                // A failed check must not stop later checks.
                LOG.error("event=look-failed", e);
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
