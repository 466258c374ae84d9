package dlsms.backing;

import dlsms.backing.Load.Measured;
import dlsms.process.RealCluster;
import dlsms.process.Stack;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Implements {@code bin/chaos --measure}: measures the overhead of PostgreSQL and Redis, and PostgreSQL's lag. Each
 * measurement returns the problems that it found: failed reservations, gaps or rebuilds. Not thread-safe.
 */
public final class Backing {
    private static final int NODES = 5;
    private static final Duration CATCH_UP_STEP = Duration.ofSeconds(1);
    private static final Duration CALM_MAX = Duration.ofSeconds(5);
    private static final Duration SETTLE = Duration.ofSeconds(3);
    private static final long RESERVATIONS_PER_SECOND_MAX = 10_000;
    private static final double SECOND = 1e9;

    private final Settings settings;

    /**
     * @param clients the number of concurrent clients
     * @param window the duration of each measurement
     * @param rounds the number of rounds of {@link #beside}
     * @param sendsRequestIds whether writes have a request id; without one, a leader change may fail them
     */
    public record Settings(int clients, Duration warmup, Duration window, int rounds, boolean sendsRequestIds) {
        private long reservationsMax(int windows) {
            long seconds = warmup.toSeconds() + windows * window.plus(SETTLE).toSeconds();
            return RESERVATIONS_PER_SECOND_MAX * seconds;
        }
    }

    public Backing(Settings settings) {
        this.settings = settings;
    }

    /** Compares a cluster with PostgreSQL and Redis to one without, loading them in turn and alternating the order. */
    public List<String> beside() {
        try (var stack = Stack.start("backed", NODES)) {
            return beside(stack);
        }
    }

    List<String> beside(Stack stack) {
        try (var plain = RealCluster.start("plain", stack.cluster().nodes().size(), List.of("--sample-data"))) {
            var correctness = CorrectnessCheck.from(stack);
            var without = side(plain, settings.rounds());
            var with = side(stack.cluster(), settings.rounds());
            without.warmUp(settings.warmup());
            with.warmUp(settings.warmup());
            stack.awaitProjected();
            var plainRates = new ArrayList<Double>();
            var backedRates = new ArrayList<Double>();
            for (int round = 0; round < settings.rounds(); round++) {
                if (round % 2 == 0) {
                    plainRates.add(plainWindow(without));
                    backedRates.add(backedWindow(with, stack));
                } else {
                    backedRates.add(backedWindow(with, stack));
                    plainRates.add(plainWindow(without));
                }
            }
            say(
                    "%d clients, %d windows each: without %,.0f commits/s, with both servers %,.0f: %.1f %%",
                    settings.clients(),
                    settings.rounds(),
                    mean(plainRates),
                    mean(backedRates),
                    100 * mean(backedRates) / mean(plainRates));
            var wrong = new ArrayList<>(correctness.wrong(with.failures()));
            wrong.addAll(CorrectnessCheck.failed(without.failures()));
            return wrong;
        }
    }

    private Side side(RealCluster cluster, int windows) {
        return Side.of(cluster, settings.reservationsMax(windows), settings.sendsRequestIds());
    }

    private double plainWindow(Side side) {
        var measured = side.window(settings.clients(), settings.window());
        say("without: %s", measured);
        return measured.perSecond();
    }

    // Measures a window and lets PostgreSQL catch up, so that its backlog does not slow the other cluster's window.
    private double backedWindow(Side side, Stack stack) {
        var measured = side.window(settings.clients(), settings.window());
        long behind = behind(stack);
        long begun = System.nanoTime();
        stack.awaitProjected();
        say("with:    %s; PostgreSQL %,d entries behind, had them %,d ms later", measured, behind, millisSince(begun));
        return measured.perSecond();
    }

    private static double mean(List<Double> rates) {
        return rates.stream().mapToDouble(Double::doubleValue).average().orElse(0);
    }

    /** Measures how far PostgreSQL lags while the clients reserve as fast as they can. */
    public List<String> lag() {
        try (var stack = Stack.start("lag", NODES)) {
            return lag(stack);
        }
    }

    List<String> lag(Stack stack) {
        var correctness = CorrectnessCheck.from(stack);
        var side = side(stack.cluster(), 1);
        side.warmUp(settings.warmup());
        stack.awaitProjected();
        try (var load = side.loop(settings.clients());
                var meter = LagMeter.start(stack)) {
            Side.settle(settings.window());
            long before = events(stack);
            long begun = System.nanoTime();
            meter.figures();
            var measured = load.measure(settings.window());
            var behind = meter.figures();
            double perSecond = (events(stack) - before) * SECOND / (System.nanoTime() - begun);
            say("%d clients: %s; %,.0f events/s into PostgreSQL", settings.clients(), measured, perSecond);
            say("PostgreSQL behind: %s", behind);
        }
        long begun = System.nanoTime();
        stack.awaitProjected();
        say("it had all %,d ms after the last answer", millisSince(begun));
        return correctness.wrong(side.failures());
    }

    /** Measures how fast an idle cluster projects the backlog that built up while PostgreSQL was stopped. */
    public List<String> rate() {
        try (var stack = Stack.start("rate", NODES)) {
            var correctness = CorrectnessCheck.from(stack);
            var side = side(stack.cluster(), 1);
            side.warmUp(settings.warmup());
            stack.awaitProjected();
            long before = events(stack);
            long position = stack.projectedIndex();
            stack.postgres().stop();
            say("while PostgreSQL is stopped: %s", side.window(settings.clients(), settings.window()));
            stack.postgres().launch();
            long answers = System.nanoTime();
            while (stack.projectedIndex() == position) {
                Side.sleep(Duration.ofMillis(20));
            }
            say("the first came to PostgreSQL %,d ms after it answered again", millisSince(answers));
            long begun = System.nanoTime();
            long had = events(stack);
            stack.awaitProjected();
            long took = System.nanoTime() - begun;
            long has = events(stack);
            say("%,d events had gathered", has - before);
            say("%,d events in %,d ms: %,.0f events/s", has - had, took / 1_000_000, (has - had) * SECOND / took);
            return correctness.wrong(side.failures());
        }
    }

    /** Stops PostgreSQL for one window and restarts it, both under load. */
    public List<String> outage() {
        try (var stack = Stack.start("outage", NODES)) {
            return outage(stack);
        }
    }

    List<String> outage(Stack stack) {
        var correctness = CorrectnessCheck.from(stack);
        // Allow twice the outage for catching up; after that, the load runs out of free slots.
        var side = side(stack.cluster(), 4);
        side.warmUp(settings.warmup());
        stack.awaitProjected();
        var calm = settings.window().compareTo(CALM_MAX) < 0 ? settings.window() : CALM_MAX;
        try (var load = side.loop(settings.clients())) {
            Side.settle(settings.window());
            say("before: %s", load.measure(calm));
            stack.postgres().stop();
            say("PostgreSQL stopped: %s", load.measure(settings.window()));
            stack.postgres().launch();
            catchUp(stack, load);
            say("after: %s", load.measure(calm));
        }
        return correctness.wrong(side.failures());
    }

    private void catchUp(Stack stack, Load load) {
        long begun = System.nanoTime();
        long first = stack.projectedIndex();
        long goal = stack.appliedIndex();
        say("PostgreSQL answers again, %,d entries behind", goal - first);
        // PostgreSQL has caught up once it reaches the applied index of the previous poll.
        for (long position = first; position < goal; position = stack.projectedIndex()) {
            goal = stack.appliedIndex();
            Measured measured = load.measure(CATCH_UP_STEP);
            say("catching up: %s, %,d entries behind", measured, behind(stack));
        }
        long took = System.nanoTime() - begun;
        long entries = stack.projectedIndex() - first;
        say("caught up under load in %.1f s: %,d entries, %,.0f/s", took / SECOND, entries, entries * SECOND / took);
    }

    // Returns the lag in entries. The position is read after the applied index, so it may be ahead.
    private static long behind(Stack stack) {
        return Math.max(0, stack.appliedIndex() - stack.projectedIndex());
    }

    private static long events(Stack stack) {
        return stack.postgres()
                .queryValue("SELECT count(*) FROM audit_log")
                .map(Long::parseLong)
                .orElse(0L);
    }

    private static long millisSince(long begun) {
        return (System.nanoTime() - begun) / 1_000_000;
    }

    private static void say(String format, Object... values) {
        System.out.printf(Locale.ROOT, format + "%n", values);
    }
}
