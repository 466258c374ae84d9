package dlsms.sim;

import dlsms.engine.port.Deadline;
import dlsms.engine.port.Peers;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.sim.SimulatedNetwork.Link;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The simulated {@link Peers} of a node, valid until the node crashes. */
final class SimulatedPeers implements Peers {
    /**
     * The dependencies of the peer links.
     *
     * @param alive whether the node has not crashed since they were created
     */
    record Dependencies(
            NodeId self,
            SimulatedClock clock,
            CrashPlan crashPlan,
            World world,
            SimulatedLogStore log,
            SimulatedDisk disk,
            BooleanSupplier alive) {}

    private final Dependencies dependencies;
    private final World world;
    private final SortedMap<NodeId, SimulatedSnapshot> openSnapshots = new TreeMap<>();
    private final SortedSet<NodeId> sending = new TreeSet<>();

    SimulatedPeers(Dependencies parts) {
        this.dependencies = parts;
        this.world = parts.world();
    }

    @Override
    public void send(List<Envelope> messages) {
        boolean dies =
                dependencies.log().isWritten() && dependencies.crashPlan().isPlanned(CrashPoint.AMONG_PROMISES);
        int leaving = dies ? messages.size() / 2 : messages.size();
        messages.subList(0, leaving).forEach(this::send);
        if (dies) {
            dependencies.crashPlan().crashIfPlanned(CrashPoint.AMONG_PROMISES);
        }
    }

    private void send(Envelope said) {
        NodeId self = dependencies.self();
        world.invariants().onSend(self, said);
        Envelope arriving = world.defect().onMessage(self, said);
        world.log().add(self + " -> " + arriving.to() + ": " + arriving.message());
        SimulatedNode there = world.nodes().get(arriving.to());
        world.network()
                .send(
                        new Link(self, arriving.to()),
                        dependencies.clock().micros(),
                        () -> there.receive(self, arriving.message()));
    }

    /** Sends a snapshot, resuming an interrupted transfer to the same node. */
    @Override
    public void sendSnapshot(NodeId to) {
        if (!sending.add(to)) {
            return;
        }
        SimulatedSnapshot snapshot = openSnapshots.computeIfAbsent(
                to,
                id -> world.defect()
                        .onSnapshotSend(dependencies
                                .disk()
                                .snapshot(world.faultSampler().random().nextLong())));
        world.log().add(dependencies.self() + " sends " + to + " the snapshot " + snapshot.meta());
        if (world.defect().installsOwnSnapshot()) {
            installLocally(snapshot);
        }
        var stream = new SnapshotStream.Transfer(
                dependencies.self(),
                world.nodes().get(to),
                snapshot,
                world,
                dependencies.alive(),
                arrived -> snapshotSent(to, arrived));
        new SnapshotStream(stream).start();
    }

    private void installLocally(SimulatedSnapshot snapshot) {
        SimulatedDisk disk = dependencies.disk();
        for (int chunk = disk.stage(snapshot); chunk < snapshot.chunks(); chunk++) {
            disk.acceptChunk(snapshot, chunk);
        }
        world.invariants().beforeInstall(dependencies.self(), snapshot.meta());
        disk.install(snapshot.meta());
        world.invariants().afterInstall(dependencies.self());
    }

    private void snapshotSent(NodeId to, boolean arrived) {
        sending.remove(to);
        if (arrived) {
            openSnapshots.remove(to);
        }
        if (dependencies.alive().getAsBoolean()) {
            world.nodes().get(dependencies.self()).snapshotSent(to, arrived);
        }
    }

    @Override
    public CompletableFuture<ClockReport> readClock(NodeId peer) {
        var answer = new CompletableFuture<ClockReport>();
        if (world.defect().withholdsClockReadings()) {
            return CompletableFuture.completedFuture(
                    new ClockReport(dependencies.clock().wallMicros(), false));
        }
        SimulatedNode there = world.nodes().get(peer);
        var back = new Link(peer, dependencies.self());
        world.network()
                .sendOnce(
                        new Link(dependencies.self(), peer),
                        dependencies.clock().micros(),
                        () -> there.clockReport()
                                .ifPresent(told -> world.network()
                                        .sendOnce(back, there.clock().micros(), () -> complete(answer, told))));
        return answer;
    }

    @Override
    public void updateMembers(Membership membership) {
        world.log().add(dependencies.self() + " knows the members " + membership);
    }

    @Override
    public CompletableFuture<ProposalOutcome> forward(NodeId leader, byte[] command, Deadline deadline) {
        var answer = new CompletableFuture<ProposalOutcome>();
        SimulatedNode there = world.nodes().get(leader);
        var way = new Link(dependencies.self(), leader);
        var back = new Link(leader, dependencies.self());
        world.network().sendOnce(way, dependencies.clock().micros(), () -> {
            if (there.isUp()) {
                long leftMicros = deadline.remaining(dependencies.clock()).toNanos() / 1_000;
                there.proposeHere(command, leftMicros)
                        .thenAccept(result ->
                                world.network().sendOnce(back, there.clock().micros(), () -> complete(answer, result)));
            } else {
                complete(answer, new ProposalOutcome.Refused("connection refused"));
            }
        });
        long leftMicros = deadline.remaining(dependencies.clock()).toNanos() / 1_000;
        world.timeline()
                .scheduleAt(
                        dependencies.clock().micros() + leftMicros,
                        () -> complete(answer, new ProposalOutcome.Unknown("no answer from " + leader)));
        return answer;
    }

    // Completes the future, unless the node that asked has crashed since.
    private <T> void complete(CompletableFuture<T> answer, T result) {
        if (dependencies.alive().getAsBoolean()) {
            answer.complete(result);
        }
    }
}
