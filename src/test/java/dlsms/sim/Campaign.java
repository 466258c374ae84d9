package dlsms.sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs seeds in parallel until one fails or the seeds or the time run out. Each run uses one thread and shares no
 * state, so its outcome does not depend on scheduling.
 */
final class Campaign {
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(30);

    /** A run that failed. */
    record Failure(Scenario scenario, Throwable cause) {}

    private final Options options;
    private final CampaignStatistics statistics = new CampaignStatistics();
    private final AtomicLong nextSeed;
    private final long startNanos = System.nanoTime();
    private long lastProgressNanos = startNanos;
    private Optional<Failure> failure = Optional.empty();

    Campaign(Options options) {
        this.options = options;
        this.nextSeed = new AtomicLong(options.fromSeed());
    }

    CampaignStatistics statistics() {
        return statistics;
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Runs the campaign to its end, and returns the failed run with the lowest seed, if any. */
    Optional<Failure> run() throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int number = 0; number < options.threads(); number++) {
            threads.add(Thread.ofPlatform().name("seeds-" + number).start(this::runSeeds));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        return failure;
    }

    private void runSeeds() {
        while (shouldContinue()) {
            long seed = nextSeed.getAndIncrement();
            if (seed > options.toSeed()) {
                return;
            }
            Scenario scenario = options.scenario(seed);
            try {
                recordSuccess(Simulation.run(scenario, options.showsLog() ? System.out::println : line -> {}));
            } catch (Throwable e) {
                recordFailure(new Failure(scenario, e));
            }
        }
    }

    private synchronized boolean shouldContinue() {
        boolean late = options.duration()
                .filter(most -> elapsed().compareTo(most) >= 0)
                .isPresent();
        return failure.isEmpty() && !late;
    }

    private synchronized void recordSuccess(Report report) {
        statistics.add(report);
        if (options.duration().isEmpty()) {
            System.out.println(report);
        } else if (System.nanoTime() - lastProgressNanos > PROGRESS_INTERVAL.toNanos()) {
            lastProgressNanos = System.nanoTime();
            System.out.println(statistics.summaryLine(elapsed()));
        }
    }

    private synchronized void recordFailure(Failure next) {
        boolean lower = failure.filter(
                        known -> known.scenario().seed() < next.scenario().seed())
                .isEmpty();
        if (lower) {
            failure = Optional.of(next);
        }
    }
}
