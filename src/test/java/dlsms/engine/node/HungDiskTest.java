package dlsms.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Clock;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.NodePorts;
import dlsms.engine.port.Peers;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a hanging disk on three nodes with real threads and clocks, connected by direct method calls. */
class HungDiskTest {

    private static final List<NodeId> MEMBERS = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private record TestNode(Node node, BreakableLog log, ListMachine machine) {}

    private final SortedMap<NodeId, TestNode> places = new TreeMap<>();

    @BeforeEach
    void start() {
        for (NodeId id : MEMBERS) {
            var raft = new RaftSettings(id, new TreeSet<>(MEMBERS), 10, 2, RaftSettings.Limits.DEFAULT);
            var settings = new NodeSettings(raft, Duration.ofMillis(10), NodeSettings.Limits.DEFAULT);
            var log = new BreakableLog();
            var machine = new ListMachine();
            var ports = new NodePorts(log, new NoOpDisk(), machine, new Calls(id), Clock.system());
            places.put(id, new TestNode(new Node(settings, ports), log, machine));
        }
        places.values().forEach(place -> place.node().start());
    }

    @AfterEach
    void close() {
        places.values().forEach(place -> {
            place.log().blocksWrites = false;
            place.log().release.countDown();
        });
        places.values().forEach(place -> place.node().close());
    }

    // Verified to fail if NodeLoop.runTurn keeps sending heartbeats while another thread writes: no other node then
    // becomes leader.
    @Test
    void bug14LeaderWithAHungDiskIsReplacedAndLaterCatchesUp() {
        TestNode old = hungLeader();

        await().atMost(PATIENCE)
                .until(() -> any(place -> place != old && applies(place, "without it")), Optional::isPresent);
        assertThat(old.machine().commands()).doesNotContain("without it");

        old.log().blocksWrites = false;
        old.log().release.countDown();
        await().atMost(PATIENCE).until(() -> old.machine().commands().contains("without it"));
    }

    /** Makes the current leader's disk hang, and returns that node. */
    private TestNode hungLeader() {
        TestNode leader = await().atMost(PATIENCE)
                .until(() -> any(place -> applies(place, "before")), Optional::isPresent)
                .orElseThrow();
        leader.log().blocksWrites = true;
        propose(leader, "hangs");
        await().atMost(PATIENCE).until(() -> leader.log().writeBlocked.getCount() == 0);
        return leader;
    }

    private Optional<TestNode> any(Predicate<TestNode> condition) {
        return places.values().stream().filter(condition).findFirst();
    }

    private static boolean applies(TestNode place, String command) {
        return propose(place, command).join() instanceof AppliedProposal;
    }

    private static CompletableFuture<ProposalOutcome> propose(TestNode place, String command) {
        Deadline deadline = Deadline.in(Duration.ofSeconds(1), place.node().clock());
        return place.node().proposeLocally(NodeHarness.bytes(command), deadline);
    }

    private final class Calls implements Peers {

        private final NodeId self;

        private Calls(NodeId self) {
            this.self = self;
        }

        @Override
        public void send(List<Envelope> messages) {
            messages.forEach(each -> places.get(each.to()).node().receive(self, each.message()));
        }

        @Override
        public CompletableFuture<ProposalOutcome> forward(NodeId leader, byte[] command, Deadline deadline) {
            return CompletableFuture.completedFuture(new ProposalOutcome.Refused("only here"));
        }

        @Override
        public CompletableFuture<ClockReport> readClock(NodeId peer) {
            return CompletableFuture.completedFuture(
                    new ClockReport(places.get(self).node().clock().wallMicros(), true));
        }

        @Override
        public void sendSnapshot(NodeId to) {}

        @Override
        public void updateMembers(Membership membership) {}
    }
}
