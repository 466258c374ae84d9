package dlsms.chaos;

import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/** Measures write gaps while nodes restart, with default settings on loopback. Not thread-safe. */
final class RestartBenchmark {
    private static final Duration DOWNTIME = Duration.ofMillis(500);
    private static final int STARTUP_MILLIS = 1_500;

    private RestartBenchmark() {}

    /** Measures a rolling restart with five writers. Each node is stopped as soon as the previous one is READY. */
    static List<String> measureRollingRestart(int rounds) {
        try (var cluster = RealCluster.start("restarts", ChaosEnvironment.NODES, List.of("--sample-data"));
                var pulse = new AvailabilityProbe(cluster, ChaosEnvironment.NODES)) {
            var pauses = new ArrayList<Duration>();
            FailoverBenchmark.awaitCaughtUp(cluster);
            pulse.longestGap();
            for (int round = 1; round <= rounds; round++) {
                for (RealNode node : cluster.nodes()) {
                    node.terminate();
                    restart(node);
                }
                pauses.add(pulse.longestGap());
                System.out.printf(
                        "round %d: longest time without a write %,d ms%n",
                        round, pauses.getLast().toMillis());
            }
            printSummary("restarts of all five, one after another: longest time without a write", pauses);
            return Leaderships.unforcedStepDowns(cluster);
        }
    }

    /**
     * Measures killing the leader while another node restarts. In every second round a third node is down, and the
     * leader is killed when the restarted node is READY, so that the majority depends on that node.
     */
    static List<String> measureKillsDuringRestart(int times) {
        try (var cluster = RealCluster.start("returns", ChaosEnvironment.NODES, List.of("--sample-data"));
                var pulse = new AvailabilityProbe(cluster, ChaosEnvironment.NODES)) {
            var gaps = new ArrayList<Duration>();
            var dice = new Random(0);
            for (int i = 0; i < times; i++) {
                gaps.add(killDuringRestart(cluster, pulse, i % 2 == 0 ? dice.nextInt(STARTUP_MILLIS) : -1));
            }
            printSummary("kill -9 of the leader while another node comes back: until the next write", gaps);
            return Leaderships.unforcedStepDowns(cluster);
        }
    }

    /**
     * @param afterMillis the delay from the other node's start to the kill; if negative, the kill is at that node's
     *     READY, with a third node down
     */
    private static Duration killDuringRestart(RealCluster cluster, AvailabilityProbe pulse, int afterMillis) {
        FailoverBenchmark.awaitCaughtUp(cluster);
        RealNode leader = cluster.awaitLeader();
        List<RealNode> others = cluster.nodesExcept(leader);
        RealNode returning = others.getFirst();
        RealNode third = others.getLast();
        returning.kill();
        LockSupport.parkNanos(DOWNTIME.toNanos());
        if (afterMillis < 0) {
            third.kill();
            restart(returning);
        } else {
            returning.launch();
            LockSupport.parkNanos(Duration.ofMillis(afterMillis).toNanos());
        }
        long moment = System.nanoTime();
        leader.kill();
        Duration gap = pulse.untilNextWrite(moment);
        System.out.printf(
                "kill -9 of %s %s of %s: %,d ms%n",
                leader.id(),
                afterMillis < 0 ? "at READY" : afterMillis + " ms after the start",
                returning.id(),
                gap.toMillis());
        returning.awaitReady();
        restart(leader);
        if (afterMillis < 0) {
            restart(third);
        }
        return gap;
    }

    private static void restart(RealNode node) {
        node.launch();
        node.awaitReady();
    }

    private static void printSummary(String what, List<Duration> all) {
        var sorted = all.stream().sorted(Comparator.naturalOrder()).toList();
        System.out.printf(
                "%s, %d times: median %,d ms, maximum %,d ms%n",
                what,
                sorted.size(),
                sorted.get(sorted.size() / 2).toMillis(),
                sorted.getLast().toMillis());
    }
}
