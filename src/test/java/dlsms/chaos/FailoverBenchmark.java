package dlsms.chaos;

import static org.awaitility.Awaitility.await;

import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.wire.library.GetStatusResponse;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Measures how long writes are unavailable after different kinds of leader failure. Not thread-safe. */
final class FailoverBenchmark {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final Duration STABLE_PERIOD = Duration.ofSeconds(2);
    private static final Duration HANG_DURATION = Duration.ofSeconds(30);
    private static final int LAG_ENTRIES_MAX = 200;

    private FailoverBenchmark() {}

    /** Measures the outage after killing the leader, with one retrying client and default settings on loopback. */
    static void measureKills(int times) {
        try (var cluster = RealCluster.start("failover", ChaosEnvironment.NODES, List.of("--sample-data"));
                var pulse = new AvailabilityProbe(cluster, 1)) {
            var gaps = new ArrayList<Duration>();
            for (int i = 0; i < times; i++) {
                var leader = awaitStableLeader(cluster);
                long moment = System.nanoTime();
                leader.kill();
                gaps.add(print("kill -9 of " + leader.id(), pulse.untilNextWrite(moment)));
                leader.launch();
                leader.awaitReady();
            }
            printSummary("kill -9 of the leader", gaps);
        }
    }

    /** Measures the outage after silently dropping the leader's packets or pausing it, with one client per node. */
    static void measureCuts(int times) {
        try (var site = new ChaosEnvironment("cut");
                var cluster = RealCluster.prepare(site.folder(), site.places(), List.of("--sample-data"))
                        .startAll();
                var pulse = new AvailabilityProbe(cluster, ChaosEnvironment.NODES)) {
            for (var fault : List.of(Fault.CUT, Fault.CUT_OUT, Fault.PAUSE)) {
                if (fault.isPossible(site)) {
                    printSummary(
                            "leader: " + fault.description(),
                            measureCuts(site, cluster, pulse, new Round(fault, times)));
                }
            }
        }
    }

    private record Round(Fault fault, int times) {}

    private static List<Duration> measureCuts(
            ChaosEnvironment site, RealCluster cluster, AvailabilityProbe pulse, Round round) {
        var strike = new NodeFaultInjector(cluster, site, new java.util.Random(0));
        var gaps = new ArrayList<Duration>();
        for (int i = 0; i < round.times(); i++) {
            var leader = awaitStableLeader(cluster);
            int place = cluster.nodes().indexOf(leader);
            var cure = strike.inject(round.fault(), place);
            long moment = System.nanoTime();
            gaps.add(print(round.fault() + " of " + leader.id(), pulse.untilNextWrite(moment)));
            cure.heal().join();
        }
        return gaps;
    }

    /** Measures the outage while the leader's fsync hangs for half a minute, with one client per node. */
    static void measureHang() {
        try (var site = new ChaosEnvironment("hang");
                var cluster = RealCluster.prepare(site.folder(), site.places(), List.of("--sample-data"))
                        .startAll();
                var pulse = new AvailabilityProbe(cluster, ChaosEnvironment.NODES)) {
            if (!site.hasSyscallFaults()) {
                return;
            }
            var leader = awaitStableLeader(cluster);
            long pid = leader.pid();
            var knobs = site.syscallFaults(cluster.nodes().indexOf(leader));
            long moment = System.nanoTime();
            knobs.set(SyscallFaults.Setting.HANG_SYNC, 1);
            print("the disk of " + leader.id() + " hangs: the next write", pulse.untilNextWrite(moment));
            await().pollDelay(HANG_DURATION.minusNanos(System.nanoTime() - moment))
                    .atMost(HANG_DURATION.multipliedBy(2))
                    .until(() -> true);
            long healed = System.nanoTime();
            knobs.set(SyscallFaults.Setting.HANG_SYNC, 0);
            awaitCaughtUp(cluster);
            print(leader.id() + " has caught up after its disk is well", Duration.ofNanos(System.nanoTime() - healed));
            System.out.println("restarted: " + (leader.pid() == pid ? "no" : "yes"));
        }
    }

    /** Waits until all nodes have caught up and the cluster has been stable for a while, and returns the leader. */
    private static RealNode awaitStableLeader(RealCluster cluster) {
        awaitCaughtUp(cluster);
        await().pollDelay(STABLE_PERIOD).atMost(STABLE_PERIOD.multipliedBy(2)).until(() -> true);
        return cluster.awaitLeader();
    }

    static void awaitCaughtUp(RealCluster cluster) {
        cluster.awaitLeader();
        await("all have caught up")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> {
                    var views = cluster.nodes().stream()
                            .map(node -> status(cluster, node))
                            .toList();
                    return views.stream().allMatch(Optional::isPresent) && spread(views) <= LAG_ENTRIES_MAX;
                });
    }

    private static Optional<GetStatusResponse> status(RealCluster cluster, RealNode node) {
        try {
            cluster.operator(node).reconnect();
            return Optional.of(
                    cluster.operator(node).withTimeout(Duration.ofSeconds(2)).status());
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    private static long spread(List<Optional<GetStatusResponse>> views) {
        var applied = views.stream()
                .map(view -> view.orElseThrow().getAppliedIndex())
                .sorted()
                .toList();
        return applied.getLast() - applied.getFirst();
    }

    private static Duration print(String what, Duration took) {
        System.out.printf("%s: %,d ms%n", what, took.toMillis());
        return took;
    }

    private static void printSummary(String what, List<Duration> gaps) {
        var sorted = gaps.stream().sorted(Comparator.naturalOrder()).toList();
        System.out.printf(
                "%s, %d times: until the next committed write median %,d ms, maximum %,d ms%n",
                what,
                sorted.size(),
                sorted.get(sorted.size() / 2).toMillis(),
                sorted.getLast().toMillis());
    }
}
