package dlsms.bench;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Warms up a workload until its throughput is steady, and then measures it. Not thread-safe. */
final class Runner {
    private static final int STEADY_SLICES = 5;
    private static final double STEADY_TOLERANCE = 0.05;
    private static final long BURST_SECONDS_MAX = 300;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Times times;

    /**
     * @param warmupSecondsMin the minimum warm-up, because throughput may plateau while the JIT is still compiling
     * @param warmupSecondsMax the maximum warm-up, after which measuring starts anyway
     * @param windows the number of windows in each series
     */
    record Times(int warmupSecondsMin, int warmupSecondsMax, int settleSeconds, int windowSeconds, int windows) {

        boolean isWarm(int second, SteadyStateDetector steadiness) {
            return second >= warmupSecondsMax || second >= warmupSecondsMin && steadiness.isSteady();
        }
    }

    Runner(Times times) {
        this.times = times;
    }

    Times times() {
        return times;
    }

    /** Returns a runner without a minimum warm-up time. */
    Runner withoutMinimumWarmUp() {
        return new Runner(
                new Times(0, times.warmupSecondsMax(), times.settleSeconds(), times.windowSeconds(), times.windows()));
    }

    /** Runs until the throughput per second is steady or the warm-up times out. Returns whether it became steady. */
    boolean warmUp(Workload workload, LoadLevel step) throws InterruptedException {
        var steadiness = new SteadyStateDetector(STEADY_SLICES, STEADY_TOLERANCE);
        int second = 0;
        while (!times.isWarm(second, steadiness)) {
            prepare(workload);
            try (var load = step.start(workload)) {
                // Skip the first slice, in which the queues are still empty.
                skip(load);
                second += 1;
                while (!times.isWarm(second, steadiness) && !workload.isFull()) {
                    steadiness.add(slice(load));
                    second += 1;
                }
            }
        }
        return steadiness.isSteady();
    }

    /** Prepares the workload and frees capacity, so that it can run for a while. Blocks. */
    static void prepare(Workload workload) throws InterruptedException {
        workload.prepare();
        if (workload.isFull()) {
            workload.makeRoom();
        }
    }

    private static void skip(Load load) throws InterruptedException {
        TimeUnit.SECONDS.sleep(1);
        load.meter().read();
    }

    private static double slice(Load load) throws InterruptedException {
        long begun = System.nanoTime();
        TimeUnit.SECONDS.sleep(1);
        return load.meter().read().definiteCount() * NANOS_PER_SECOND / (System.nanoTime() - begun);
    }

    /** Starts the load, lets it settle, measures one window and stops the load. */
    Window window(SystemUnderTest contender, Workload workload, LoadLevel step) throws InterruptedException {
        prepare(workload);
        try (var load = step.start(workload)) {
            TimeUnit.SECONDS.sleep(times.settleSeconds());
            long sampled = System.nanoTime();
            var before = contender.samples();
            load.meter().read();
            long begun = System.nanoTime();
            var cpu = cpu();
            TimeUnit.SECONDS.sleep(times.windowSeconds());
            var reading = load.meter().read();
            double seconds = (System.nanoTime() - begun) / NANOS_PER_SECOND;
            double own = cpu().minus(cpu).toNanos() / NANOS_PER_SECOND;
            long backlog = load.backlog();
            long sampledAgain = System.nanoTime();
            var used = Usage.between(before, contender.samples());
            // Sampling the servers takes time, so scale their usage down to the length of the window.
            return new Window(
                    seconds, reading, own, backlog, used.times(seconds * NANOS_PER_SECOND / (sampledAgain - sampled)));
        }
    }

    /** Measures a load from its very first call. */
    static Window fromFirstCall(SystemUnderTest contender, Workload workload, LoadLevel step, int seconds)
            throws InterruptedException {
        var before = contender.samples();
        long begun = System.nanoTime();
        var cpu = cpu();
        try (var load = step.start(workload)) {
            TimeUnit.SECONDS.sleep(seconds);
            var reading = load.meter().read();
            double took = (System.nanoTime() - begun) / NANOS_PER_SECOND;
            double own = cpu().minus(cpu).toNanos() / NANOS_PER_SECOND;
            return new Window(took, reading, own, load.backlog(), Usage.between(before, contender.samples()));
        }
    }

    /** Makes a fixed number of calls as fast as possible, and measures until the last answer. */
    Window burst(SystemUnderTest contender, Workload workload, int clients, long calls) throws InterruptedException {
        var before = contender.samples();
        long begun = System.nanoTime();
        var cpu = cpu();
        try (var load = new ClosedLoop(workload, clients, calls)) {
            load.awaitAll(BURST_SECONDS_MAX);
            double seconds = (System.nanoTime() - begun) / NANOS_PER_SECOND;
            double own = cpu().minus(cpu).toNanos() / NANOS_PER_SECOND;
            return new Window(seconds, load.meter().read(), own, 0, Usage.between(before, contender.samples()));
        }
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
