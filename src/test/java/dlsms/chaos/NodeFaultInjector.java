package dlsms.chaos;

import static org.awaitility.Awaitility.await;

import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.wire.library.TransferLeadershipRequest;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Injects each kind of fault into a node, and undoes it. Not thread-safe; slow steps run in the background. */
final class NodeFaultInjector {
    private static final long HOUR_MICROS = 3_600_000_000L;
    private static final long FULL_MIB_LEFT = 20;

    private final RealCluster cluster;
    private final ChaosEnvironment site;
    private final Random random;
    private final MembershipAdmin members;
    private final AtomicInteger lastNodeNumber = new AtomicInteger(ChaosEnvironment.NODES);

    /** Undoes a fault. The returned future completes when the node has recovered. */
    interface Recovery {
        CompletableFuture<Void> heal();
    }

    NodeFaultInjector(RealCluster cluster, ChaosEnvironment site, Random random) {
        this.cluster = cluster;
        this.site = site;
        this.random = random;
        this.members = new MembershipAdmin(cluster);
    }

    Recovery inject(Fault fault, int place) {
        return switch (fault) {
            case KILL -> kill(place);
            case PAUSE -> pause(place);
            case CUT -> cut(links(place, true), links(place, false));
            case CUT_IN -> cut(links(place, false), List.of());
            case CUT_OUT -> cut(links(place, true), List.of());
            case CUT_SOME -> cutSome(place);
            case EMPTY_DISK -> inBackground(() -> emptyDisk(place));
            case TRANSFER -> inBackground(() -> transfer(cluster.node(place)));
            case REPLACE -> inBackground(() -> replace(place));
            case FULL_DISK -> fill(place, FULL_MIB_LEFT);
            case NO_SPACE -> fill(place, 0);
            case FAILING_SYNC -> setSyscallFault(place, SyscallFaults.Setting.FAIL_SYNC, 1);
            case FAILING_WRITE -> setSyscallFault(place, SyscallFaults.Setting.FAIL_WRITE, 1);
            case HANGING_SYNC -> setSyscallFault(place, SyscallFaults.Setting.HANG_SYNC, 1);
            case CLOCK -> jumpClock(place);
        };
    }

    private static Recovery immediate(Runnable healing) {
        return () -> {
            healing.run();
            return CompletableFuture.completedFuture(null);
        };
    }

    private static Recovery inBackground(Runnable work) {
        var done = CompletableFuture.runAsync(work, Thread::startVirtualThread);
        return () -> done;
    }

    private Recovery kill(int place) {
        var node = cluster.node(place);
        node.kill();
        return () -> {
            node.launch();
            return CompletableFuture.runAsync(node::awaitReady, Thread::startVirtualThread);
        };
    }

    private Recovery pause(int place) {
        var node = cluster.node(place);
        node.signal("STOP");
        return immediate(() -> node.signal("CONT"));
    }

    private record Link(int from, int to) {}

    private List<Link> links(int place, boolean out) {
        return network().others(place).stream()
                .map(other -> out ? new Link(place, other) : new Link(other, place))
                .toList();
    }

    private Network network() {
        return site.network().orElseThrow();
    }

    private Recovery cut(List<Link> some, List<Link> more) {
        var links = new ArrayList<>(some);
        links.addAll(more);
        links.forEach(link -> network().cut(link.from(), link.to()));
        return immediate(() -> links.forEach(link -> network().heal(link.from(), link.to())));
    }

    private Recovery cutSome(int place) {
        var others = new ArrayList<>(network().others(place));
        Collections.shuffle(others, random);
        var two = others.subList(0, 2);
        return cut(
                two.stream().map(other -> new Link(place, other)).toList(),
                two.stream().map(other -> new Link(other, place)).toList());
    }

    private void emptyDisk(int place) {
        var node = cluster.wipe(cluster.node(place));
        node.launch();
        node.awaitReady();
        awaitVoter(node);
    }

    private void awaitVoter(RealNode node) {
        await(node.id() + " votes again")
                .atMost(Duration.ofSeconds(120))
                .pollInterval(Duration.ofMillis(300))
                .until(() -> {
                    cluster.operator(node).reconnect();
                    return members.ownRole(node).filter("voter"::equals).isPresent();
                });
    }

    private void transfer(RealNode to) {
        var request = TransferLeadershipRequest.newBuilder().setTo(to.id()).build();
        for (var node : cluster.operators()) {
            try {
                node.withTimeout(Duration.ofSeconds(2)).operator().transferLeadership(request);
                return;
            } catch (StatusRuntimeException e) {
                // Only the leader can transfer leadership, and it may be down.
                node.reconnect();
            }
        }
    }

    private void replace(int place) {
        var old = cluster.node(place);
        members.remove(old.id());
        var fresh = cluster.replace(old, "n" + lastNodeNumber.incrementAndGet());
        fresh.launch();
        members.add(fresh);
        fresh.awaitReady();
        members.promote(fresh.id());
        awaitVoter(fresh);
    }

    private Recovery fill(int place, long mibLeft) {
        site.smallDisk(place).fill(mibLeft);
        return immediate(() -> site.smallDisk(place).freeSpace());
    }

    private Recovery setSyscallFault(int place, SyscallFaults.Setting knob, long to) {
        site.syscallFaults(place).set(knob, to);
        return immediate(() -> site.syscallFaults(place).set(knob, 0));
    }

    /** Shifts the node's clock until it is healed. A cluster with a majority of wrong clocks accepts no writes. */
    private Recovery jumpClock(int place) {
        return setSyscallFault(place, SyscallFaults.Setting.CLOCK_MICROS, random.nextLong(-HOUR_MICROS, HOUR_MICROS));
    }
}
