package dlsms.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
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
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a single-node cluster with a real thread and clock. */
class NodeTest {

    /** A deadline that passes during a test, but not before the loop has taken the request. */
    private static final Duration SHORT = Duration.ofSeconds(3);

    private static final NodeId N1 = new NodeId("n1");

    private final Clock clock = Clock.system();
    private final ListMachine machine = new ListMachine();
    private final BreakableLog log = new BreakableLog();
    private final Node node = new Node(
            new NodeSettings(
                    new RaftSettings(N1, new TreeSet<>(List.of(N1)), 4, 2, RaftSettings.Limits.DEFAULT),
                    Duration.ofMillis(5),
                    NodeSettings.Limits.DEFAULT),
            new NodePorts(log, new NoOpDisk(), machine, new NoPeers(), clock));

    @AfterEach
    void close() {
        log.release.countDown();
        node.close();
    }

    @Test
    void concurrentProposalsAreEachAppliedOnce() throws InterruptedException {
        node.start();
        var answers = new ArrayList<CompletableFuture<ProposalOutcome>>();
        var callers = new ArrayList<Thread>();
        for (int caller = 0; caller < 4; caller++) {
            int number = caller;
            callers.add(Thread.ofPlatform().start(() -> {
                for (int i = 0; i < 500; i++) {
                    var answer = propose(number + "-" + i);
                    synchronized (answers) {
                        answers.add(answer);
                    }
                }
            }));
        }
        for (Thread caller : callers) {
            caller.join();
        }
        answers.forEach(answer -> assertThat(answer.join()).isInstanceOf(AppliedProposal.class));

        assertThat(machine.commands()).hasSize(2_000).doesNotHaveDuplicates();
        assertThat(node.counters().writes()).isLessThan(2_000);
    }

    @Test
    void linearizableReadSeesEarlierWrites() {
        node.start();
        propose("a").join();
        var read = node.read(new ReadLevel.Linearizable(), machine::commands, soon());

        assertThat(read.join()).isEqualTo(new ReadResult.Value<>(List.of("a"), machine.appliedIndex()));
    }

    @Test
    void fatalDiskErrorStopsTheNodeAndAnswersAllCallers() {
        node.start();
        propose("a").join();
        log.broken = true;
        var lost = propose("b");

        assertThatThrownBy(() -> node.stopped().get(10, TimeUnit.SECONDS)).hasMessageContaining("the disk is broken");
        assertThat(lost.join()).isInstanceOf(ProposalOutcome.Unknown.class);
        assertThat(propose("c").join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(node.read(new ReadLevel.AtLeast(0), machine::commands, soon())
                        .join())
                .isInstanceOf(ReadResult.NotConfirmed.class);
        assertThat(machine.commands()).containsExactly("a");
    }

    /** With a full heap, even describing an error fails. */
    @Test
    void nodeStopsEvenIfItsErrorCannotBeReported() {
        node.start();
        propose("a").join();
        log.failure = new IllegalStateException() {
            @Override
            public String toString() {
                throw new IllegalStateException("a second error while the first is handled");
            }
        };
        log.broken = true;
        var unused = propose("b");

        // The second error escapes from the loop's thread, which Awaitility would report as a failure.
        await().dontCatchUncaughtExceptions()
                .until(() -> node.stopped().handle((none, error) -> true).isDone());
    }

    /** On a failing disk, a sync may take half a minute. */
    @Test
    void hungLoopIsDetectedAndCallersStillTimeOut() {
        node.start();
        propose("a").join();
        assertThat(node.isHung()).isFalse();
        log.blocksWrites = true;
        var inHand = node.propose(new byte[1], Deadline.in(SHORT, clock));
        await().until(() -> log.writeBlocked.getCount() == 0);
        var inInbox = node.propose(new byte[1], Deadline.in(SHORT, clock));
        var read = node.read(new ReadLevel.AtLeast(0), machine::commands, Deadline.in(SHORT, clock));
        var patient = propose("b");

        assertThat(inHand.join()).isEqualTo(new ProposalOutcome.Unknown("the node hangs"));
        assertThat(inInbox.join()).isInstanceOf(ProposalOutcome.Unknown.class);
        assertThat(read.join()).isInstanceOf(ReadResult.NotConfirmed.class);
        assertThat(node.isHung()).isTrue();
        assertThat(node.view().disk().health()).isEqualTo("sick");
        assertThat(patient).isNotDone();

        log.blocksWrites = false;
        log.release.countDown();
        assertThat(patient.join()).isInstanceOf(AppliedProposal.class);
        await().until(() -> !node.isHung() && node.counters().readsWaiting() == 0);
        assertThat(node.counters().proposalsWaiting()).isZero();
        assertThat(node.counters().maintenance().loopHangs()).isEqualTo(1);
        assertThat(machine.commands())
                .as("the one in the inbox is not made any more")
                .hasSize(3);
    }

    @Test
    void closeWaitsForTheCurrentTurn() {
        node.start();
        propose("a").join();
        log.blocksWrites = true;
        var running = propose("b");
        await().until(() -> log.writeBlocked.getCount() == 0);
        var closing = CompletableFuture.runAsync(node::close);
        assertThat(closing).isNotDone();
        log.release.countDown();
        closing.join();

        assertThat(node.stopped()).isCompleted();
        assertThat(running).isCompleted();
    }

    @Test
    void nodeThatNeverStartedCanBeClosed() {
        var waiting = propose("a");
        node.close();
        assertThat(waiting.join()).isInstanceOf(ProposalOutcome.Refused.class);
    }

    private CompletableFuture<ProposalOutcome> propose(String command) {
        return node.propose(command.getBytes(StandardCharsets.UTF_8), soon());
    }

    private Deadline soon() {
        return Deadline.in(Duration.ofSeconds(20), clock);
    }

    static final class NoPeers implements Peers {

        @Override
        public void send(List<Envelope> messages) {
            throw new AssertionError("a node that is alone sends nothing: " + messages);
        }

        @Override
        public CompletableFuture<ProposalOutcome> forward(NodeId leader, byte[] command, Deadline deadline) {
            throw new AssertionError("a node that is alone forwards nothing");
        }

        @Override
        public CompletableFuture<ClockReport> readClock(NodeId peer) {
            throw new AssertionError("a node that is alone reads no other clock");
        }

        @Override
        public void sendSnapshot(NodeId to) {}

        @Override
        public void updateMembers(Membership membership) {}
    }
}
