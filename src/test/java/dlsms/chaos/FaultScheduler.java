package dlsms.chaos;

import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Injects a seeded sequence of faults that always leaves a majority, and heals all at the end. Not thread-safe. */
final class FaultScheduler {
    private static final int UNAVAILABLE_NODES_MAX = 2;
    private static final Duration HEAL_TIMEOUT = Duration.ofSeconds(180);

    private final RealCluster cluster;
    private final Random random;
    private final NodeFaultInjector injector;
    private final List<Fault> faultQueue;
    private final Map<Fault, Integer> counts = new EnumMap<>(Fault.class);
    private final TreeMap<Integer, ActiveFault> active = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();

    private record ActiveFault(
            Fault fault, long until, NodeFaultInjector.Recovery recovery, Optional<CompletableFuture<Void>> healing) {
        boolean isHealed() {
            return healing.filter(CompletableFuture::isDone).isPresent();
        }
    }

    FaultScheduler(RealCluster cluster, ChaosEnvironment site, Random random, List<Fault> wanted) {
        this.cluster = cluster;
        this.random = random;
        this.injector = new NodeFaultInjector(cluster, site, random);
        this.faultQueue = new ArrayList<>(
                wanted.stream().filter(fault -> fault.isPossible(site)).toList());
    }

    /** Returns how often each fault was injected. */
    Map<Fault, Integer> counts() {
        return counts;
    }

    /** Returns the problems found: nodes that exited unexpectedly, and failed recoveries. */
    List<String> violations() {
        return violations;
    }

    void injectFor(Duration lasts) {
        long end = System.nanoTime() + lasts.toNanos();
        long next = System.nanoTime();
        while (System.nanoTime() - end < 0) {
            healDue(false);
            restartExitedNodes();
            if (System.nanoTime() - next > 0) {
                injectNext();
                next = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(300 + random.nextInt(2200));
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    void healAll() {
        long deadline = System.nanoTime() + HEAL_TIMEOUT.toNanos();
        while (!active.isEmpty() && System.nanoTime() - deadline < 0) {
            healDue(true);
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
        active.forEach((place, each) -> violations.add("not healed: " + each.fault() + " at " + name(place)));
        restartExitedNodes();
        for (var node : cluster.nodes()) {
            if (!node.isRunning()) {
                node.launch();
                node.awaitReady();
            }
        }
    }

    private void healDue(boolean now) {
        for (int place : List.copyOf(active.keySet())) {
            var each = active.get(place);
            if (each.healing().isEmpty() && (now || System.nanoTime() - each.until() > 0)) {
                var healing = each.recovery().heal();
                active.put(place, new ActiveFault(each.fault(), each.until(), each.recovery(), Optional.of(healing)));
                log("heals " + each.fault() + " at " + name(place));
            } else if (each.isHealed()) {
                active.remove(place);
                each.healing()
                        .orElseThrow()
                        .exceptionally(error -> {
                            violations.add(each.fault() + " at " + name(place) + ": " + error);
                            return null;
                        })
                        .join();
            }
        }
    }

    private void restartExitedNodes() {
        for (int place = 0; place < ChaosEnvironment.NODES; place++) {
            var node = cluster.node(place);
            if (!active.containsKey(place) && !node.isRunning()) {
                violations.add(node.id() + " ended by itself:\n" + node.tailOfLog(15));
                log(node.id() + " ended by itself");
                node.launch();
                node.awaitReady();
            }
        }
    }

    /** Injects the least recently used fault that is currently allowed. */
    private void injectNext() {
        var free = IntStream.range(0, ChaosEnvironment.NODES)
                .filter(place -> !active.containsKey(place))
                .boxed()
                .toList();
        var next = faultQueue.stream()
                .limit(faultQueue.size() / 2 + 1)
                .filter(this::isAllowed)
                .findFirst();
        if (free.isEmpty() || next.isEmpty()) {
            return;
        }
        var fault = next.get();
        faultQueue.remove(fault);
        faultQueue.add(fault);
        int place = random.nextBoolean() ? leader(free).orElse(pick(free)) : pick(free);
        long lasts = TimeUnit.MILLISECONDS.toNanos(300 + random.nextInt(6000));
        log(fault + " at " + name(place));
        counts.merge(fault, 1, Integer::sum);
        active.put(
                place,
                new ActiveFault(fault, System.nanoTime() + lasts, injector.inject(fault, place), Optional.empty()));
    }

    private boolean isAllowed(Fault fault) {
        long weakened = active.values().stream()
                .filter(each -> each.fault().makesUnavailable())
                .count();
        boolean forgetful =
                active.values().stream().anyMatch(each -> each.fault().losesData());
        return !(fault.makesUnavailable() && weakened >= UNAVAILABLE_NODES_MAX || fault.losesData() && forgetful);
    }

    private int pick(List<Integer> free) {
        return free.get(random.nextInt(free.size()));
    }

    private Optional<Integer> leader(List<Integer> free) {
        return free.stream().filter(place -> isLeader(cluster.node(place))).findFirst();
    }

    private boolean isLeader(RealNode node) {
        try {
            return cluster.operator(node)
                    .withTimeout(Duration.ofMillis(300))
                    .status()
                    .getRole()
                    .equals("leader");
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    private String name(int place) {
        return cluster.node(place).id();
    }

    private static void log(String what) {
        System.out.printf("%tT.%<tL %s%n", System.currentTimeMillis(), what);
    }
}
