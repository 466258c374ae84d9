package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Input;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks that the main loop and the I/O thread pass work to each other in batches. */
class ThreadHandoffTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Message VOTE = new Message.Vote(1, false, true);

    private final ManualIoThread io = new ManualIoThread();

    @Test
    void answersFromOneTurnAreDeliveredInOneIoTask() {
        var rig = leader();
        var first = rig.propose("a", LONG);
        var second = rig.propose("b", LONG);
        var read = rig.node.read(new ReadLevel.AtLeast(3), rig.state::commands, Deadline.in(LONG, rig.clock));
        rig.node.advance();
        rig.node.advance();

        assertThat(rig.state.commands()).containsExactly("a", "b");
        assertThat(List.of(first, second, read)).noneMatch(CompletableFuture::isDone);
        assertThat(io.queuedTasks()).isEqualTo(1);
        io.runQueued();
        assertThat(first.join()).isInstanceOf(AppliedProposal.class);
        assertThat(second.join()).isInstanceOf(AppliedProposal.class);
        assertThat(read.join()).isEqualTo(new ReadResult.Value<>(List.of("a", "b"), 3));
    }

    @Test
    void turnWithoutAnswersSchedulesNoIoTask() {
        var rig = leader();
        rig.ticks(10);
        assertThat(io.queuedTasks()).isZero();
    }

    @Test
    void nextLeaderFutureCompletesOnTheIoThread() {
        var rig = new NodeHarness(NodeHarness.LIMITS, NodeSettings.Maintenance.DEFAULT, io, N1);
        CompletableFuture<Void> next = rig.node.nextLeaderChange();
        rig.elected();
        assertThat(next).isNotDone();
        io.runQueued();

        assertThat(next).isDone();
        assertThat(rig.node.nextLeaderChange()).isNotDone();
    }

    @Test
    void failingQueryCompletesTheReadExceptionally() {
        var rig = leader();
        CompletableFuture<ReadResult<String>> read = rig.node.read(
                new ReadLevel.AtLeast(0),
                () -> {
                    throw new IllegalStateException("no such thing");
                },
                Deadline.in(LONG, rig.clock));
        rig.node.advance();
        assertThat(read).isNotDone();
        io.runQueued();
        assertThat(read.handle((value, error) -> error).join())
                .isInstanceOf(IllegalStateException.class)
                .isNotInstanceOf(CompletionException.class);
    }

    /** Once the outcome is decided, a deadline that passes before its delivery changes nothing. */
    @Test
    void answerAwaitingDeliveryDoesNotTimeOut() {
        var rig = leader();
        var applied = rig.propose("a", Duration.ofMillis(60));
        rig.node.advance();
        rig.node.advance();
        rig.ticks(10);
        rig.node.close();
        io.runQueued();
        assertThat(applied.join()).isInstanceOf(AppliedProposal.class);
    }

    /** A refused proposal must have no effect, even if the refusal is delivered late. */
    @Test
    void refusedProposalIsNotAppendedWhileItsAnswerAwaitsDelivery() {
        var rig = new NodeHarness(NodeHarness.LIMITS, NodeSettings.Maintenance.DEFAULT, io, N1, N2, N3).elected();
        rig.appendedAtN2(1);
        rig.node.transfer(N2);
        var refused = rig.proposeHere("theirs", LONG);
        rig.node.advance();
        assertThat(refused).isNotDone();
        rig.ticks(3);
        io.runQueued();

        assertThat(refused.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(rig.node.status().last().index()).as("the NOOP").isEqualTo(1);
    }

    @Test
    void ioThreadWakesTheLoopOnceForAllItsInputs() throws Exception {
        var inbox = inbox();
        io.bindToCurrentThread();
        var drained = InboxDrainer.of(inbox);
        inbox.offer(N2, VOTE);
        inbox.offer(unused -> Optional.of(new Input.Transfer(N2)));
        inbox.putStatusUpdate(new Input.PeerLost(N2), Optional.of(N2));
        assertThat(io.queuedTasks()).isEqualTo(1);
        assertThat(drained).isNotDone();
        io.runQueued();

        assertThat(drained.get(20, TimeUnit.SECONDS)).hasSize(3);
    }

    @Test
    void inputFromANonIoThreadWakesTheLoopImmediately() throws Exception {
        var inbox = inbox();
        io.bindToCurrentThread();
        var drained = InboxDrainer.of(inbox);
        inbox.offer(N2, VOTE);
        Thread.ofPlatform().start(() -> inbox.offer(N3, VOTE)).join();

        assertThat(drained.get(20, TimeUnit.SECONDS)).hasSize(2);
    }

    @Test
    void busyLoopIsNotWoken() {
        var inbox = inbox();
        io.bindToCurrentThread();
        inbox.offer(N2, VOTE);
        assertThat(io.queuedTasks()).isZero();
        assertThat(InboxDrainer.of(inbox)).succeedsWithin(Duration.ofSeconds(20));
    }

    private NodeHarness leader() {
        var rig = new NodeHarness(NodeHarness.LIMITS, NodeSettings.Maintenance.DEFAULT, io, N1).elected();
        io.runQueued();
        return rig;
    }

    /** Returns an inbox whose tick is never due. */
    private Inbox inbox() {
        var raft = new RaftSettings(N1, new TreeSet<>(List.of(N1, N2)), 10, 2, RaftSettings.Limits.DEFAULT);
        var settings = new NodeSettings(raft, Duration.ofHours(1), NodeHarness.LIMITS);
        return new Inbox(settings, new ManualClock(), new Counters(), Inbox.WaitMode.UNTIL_TICK, io);
    }
}
