package dlsms.server;

import dlsms.threads.Threads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs tasks periodically on one thread, to poll for conditions that raise no event. */
final class PeriodicChecks implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeriodicChecks.class);

    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(1);

    private final List<Runnable> checks;
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
            Threads.named("periodic-checks").factory());

    PeriodicChecks(List<Runnable> checks) {
        this.checks = List.copyOf(checks);
    }

    /** Runs the tasks now, and then once a second. */
    void start() {
        start(Duration.ZERO, DEFAULT_INTERVAL);
    }

    void start(Duration delay, Duration interval) {
        executor.scheduleWithFixedDelay(this::runChecks, delay.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void runChecks() {
        for (Runnable check : checks) {
            try {
                check.run();
            } catch (RuntimeException e) {
                // A failed check must not stop later checks.
                if (!executor.isShutdown()) {
                    LOG.error("event=look-failed", e);
                }
            }
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
