package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.engine.node.ReadLevel;
import dlsms.engine.node.ReadResult;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.NodeId;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** A simulated cluster that a test drives directly. It has no random faults, and all invariants are checked. */
final class ControlledCluster {
    /** The maximum duration of an election. */
    static final long ELECTION_MICROS = 2 * 16 * 25_000;

    private static final long TIMEOUT_MICROS = 60_000_000;
    private static final long DEADLINE_MICROS = 2_000_000;

    private final SimulatedCluster cluster;
    private final World world;

    private ControlledCluster(Scenario scenario, Defect listener) {
        cluster = new SimulatedCluster(scenario, EnumSet.allOf(Invariant.class), listener);
        world = cluster.world();
        cluster.start();
    }

    /** Creates a cluster of nodes n1, n2 and so on. The seed determines all random choices. */
    static ControlledCluster of(int nodes, long seed, Fault... nature) {
        return new ControlledCluster(new Scenario(seed, nodes, 0, new TreeSet<>(List.of(nature))), Defect.NONE);
    }

    /** Creates a cluster with a listener that sees every message as it is sent. */
    static ControlledCluster withListener(int nodes, long seed, BiConsumer<NodeId, Envelope> listener) {
        return new ControlledCluster(new Scenario(seed, nodes, 0, Set.of()), new Defect() {
            @Override
            public Envelope onMessage(NodeId from, Envelope envelope) {
                listener.accept(from, envelope);
                return envelope;
            }
        });
    }

    World world() {
        return world;
    }

    SimulatedNode node(String name) {
        return world.nodes().get(new NodeId(name));
    }

    SimulatedDisk disk(SimulatedNode node) {
        return world.disks().of(node.id());
    }

    List<SimulatedNode> all() {
        return List.copyOf(world.nodes().values());
    }

    List<SimulatedNode> allBut(SimulatedNode... without) {
        return all().stream().filter(each -> !List.of(without).contains(each)).toList();
    }

    /** Returns the shortest election timeout. */
    long electionMicros() {
        return cluster.electionMicros();
    }

    void advance(long micros) {
        long until = world.timeline().nowMicros() + micros;
        while (world.timeline().nowMicros() < until && world.timeline().runNext()) {}
    }

    /** Runs the cluster until the condition holds, and fails after one simulated minute. */
    void await(String what, BooleanSupplier condition) {
        long until = world.timeline().nowMicros() + TIMEOUT_MICROS;
        while (!condition.getAsBoolean()
                && world.timeline().nowMicros() < until
                && world.timeline().runNext()) {}
        assertThat(condition.getAsBoolean()).as(what).isTrue();
    }

    /** Waits for a leader, and returns the running leader with the highest term. */
    SimulatedNode leader() {
        await("a leader", () -> newestLeader().isPresent());
        return newestLeader().orElseThrow();
    }

    /** Waits until one of the given nodes is the leader, and returns it. */
    SimulatedNode leaderAmong(List<SimulatedNode> some) {
        await(
                "a leader among " + some.stream().map(SimulatedNode::id).toList(),
                () -> newestLeader().filter(some::contains).isPresent());
        return newestLeader().orElseThrow();
    }

    private Optional<SimulatedNode> newestLeader() {
        return all().stream()
                .filter(node -> node.isUp() && node.observe().isLeader())
                .max((one, other) -> Long.compare(term(one), term(other)));
    }

    long term(SimulatedNode node) {
        return node.observe().status().term();
    }

    /** Partitions the given nodes from the rest of the cluster. */
    void isolate(SimulatedNode... group) {
        var ids = new TreeSet<NodeId>();
        List.of(group).forEach(each -> ids.add(each.id()));
        world.network().partition(ids, world.nodes().keySet());
    }

    void heal() {
        world.network().heal();
    }

    static byte[] register(String requestId, String student) {
        var command = new LibraryCommand.Register(student, student, "hash", Role.STUDENT);
        return CommandCodec.encode(new Request(requestId, new Actor(new UserId(0), Role.STAFF, "staff"), command));
    }

    /** Proposes a command at the node and waits for its outcome. Fails unless it is applied. */
    Outcome write(SimulatedNode node, byte[] command) {
        CompletableFuture<ProposalOutcome> answer = node.propose(command, DEADLINE_MICROS);
        await("an answer", answer::isDone);
        assertThat(answer.join()).isInstanceOf(AppliedProposal.class);
        return CommandAnswer.of(((AppliedProposal) answer.join()).answer()).outcome();
    }

    /** Proposes a command at the node without waiting. */
    CompletableFuture<ProposalOutcome> propose(SimulatedNode node, byte[] command) {
        return node.propose(command, DEADLINE_MICROS);
    }

    CompletableFuture<ReadResult<History.ReadObservation>> read(SimulatedNode node) {
        return node.read(new ReadLevel.Linearizable(), Optional.empty(), DEADLINE_MICROS);
    }

    /** Waits until the given nodes have applied every committed entry. */
    void awaitApplied(List<SimulatedNode> nodes) {
        await(
                "one state",
                () -> nodes.stream()
                        .allMatch(node -> node.isUp()
                                && node.observe().appliedIndex()
                                        == world.invariants().highestCommitted()));
    }

    static int userCount(SimulatedNode node) {
        return node.state().users().size();
    }
}
