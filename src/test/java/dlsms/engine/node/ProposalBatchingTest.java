package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Clock;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.IoThread;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.MemberChange;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how the leader's main loop groups proposals into batches. */
class ProposalBatchingTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration UNDER_WAY_MAX = NodeSettings.Batching.DEFAULT.inFlightWaitMax();
    private static final NodeSettings.Limits WIDE = new NodeSettings.Limits(100, 10_000, 50, 100, 5_000, 30, 200);

    private final NodeHarness rig = new NodeHarness(WIDE, N1, N2, N3).elected();

    @Test
    void proposalsArrivingDuringABatchFormTheNextBatch() {
        rig.propose("a", LONG);
        rig.node.advance();
        assertThat(lastIndex()).isEqualTo(2);
        var second = rig.propose("b", LONG);
        rig.node.advance();
        var third = rig.propose("c", LONG);
        rig.node.advance();
        assertThat(lastIndex()).as("the second and the third wait").isEqualTo(2);

        rig.appendedAtN2(2);
        rig.node.advance();
        assertThat(lastIndex()).isEqualTo(4);
        rig.appendedAtN2(4);
        assertThat(second).isCompletedWithValueMatching(AppliedProposal.class::isInstance);
        assertThat(third).isCompletedWithValueMatching(AppliedProposal.class::isInstance);
    }

    @Test
    void slowBatchDelaysTheNextBatchOnlyUntilATimeout() {
        rig.propose("a", LONG);
        rig.node.advance();
        rig.propose("b", LONG);
        rig.clock.advance(UNDER_WAY_MAX.minusNanos(1));
        rig.node.advance();
        assertThat(lastIndex()).isEqualTo(2);
        rig.clock.advance(Duration.ofNanos(1));
        rig.node.advance();
        assertThat(lastIndex()).isEqualTo(3);
    }

    /** The timeout starts when the batch is taken, because the leader's own disk may be the slow part. */
    @Test
    void batchTimeoutIncludesTheLeadersOwnWrite() {
        rig.writeDuration = UNDER_WAY_MAX;
        rig.propose("a", LONG);
        rig.node.advance();
        rig.propose("b", LONG);
        rig.node.advance();
        assertThat(lastIndex()).isEqualTo(3);
    }

    @Test
    void refusedRequestDoesNotExtendTheBatchTimeout() {
        rig.propose("a", LONG);
        rig.node.advance();
        rig.clock.advance(UNDER_WAY_MAX);
        var refused =
                rig.node.changeMembers(new MemberChange.Promote(new NodeId("nobody")), Deadline.in(LONG, rig.clock));
        rig.node.advance();
        assertThat(refused.join()).isInstanceOf(ProposalOutcome.Refused.class);
        rig.propose("b", LONG);
        rig.node.advance();
        assertThat(lastIndex()).isEqualTo(3);
    }

    /** The deposed leader's batch can never complete, so later proposals must not wait for it. */
    @Test
    void waitingProposalsAreForwardedWhenTheLeaderIsDeposed() {
        rig.propose("a", LONG);
        rig.node.advance();
        rig.propose("b", LONG);
        rig.node.receive(N2, new Message.Append(2, LogPosition.NONE, 0, List.of(), 0, 0));
        rig.node.advance();
        rig.ticks(1);
        assertThat(rig.forwards).extracting(NodeHarness.Forward::command).contains("b");
    }

    @Test
    void leaderWaitsToFillAnEquallyLargeBatchAfterALargeBatch() {
        proposals(8);
        rig.node.advance();
        rig.clock.advance(Duration.ofMillis(1));
        rig.appendedAtN2(9);
        proposals(7);
        rig.node.advance();
        assertThat(lastIndex()).isEqualTo(9);
        proposals(1);
        rig.node.advance();
        assertThat(lastIndex()).isEqualTo(17);
    }

    /** Batching delays only proposals, not messages or reads. */
    @Test
    void readsDoNotWaitForABatch() {
        rig.propose("a", LONG);
        rig.node.advance();
        rig.propose("b", LONG);
        var read = rig.node.read(new ReadLevel.AtLeast(0), () -> "now", Deadline.in(LONG, rig.clock));
        rig.node.advance();
        assertThat(read.join()).isEqualTo(new ReadResult.Value<>("now", 0));
        assertThat(lastIndex()).isEqualTo(2);
    }

    @Test
    void proposalsWaitingForABatchCountTowardsTheInboxLimit() {
        var inbox =
                new Inbox(settings(NodeHarness.LIMITS), rig.clock, new Counters(), Inbox.WaitMode.NEVER, IoThread.NONE);
        inbox.onBatchStarted();
        for (int i = 0; i < NodeHarness.LIMITS.inboxInputsMax(); i++) {
            assertThat(inbox.offer(proposal(rig.clock))).isTrue();
        }
        assertThat(inbox.offer(proposal(rig.clock))).isFalse();
        assertThat(inbox.offer(clock -> Optional.empty())).isFalse();
    }

    /** The sleeping loop must wake when the timeout expires, long before its next tick. */
    @Test
    void loopWakesItselfWhenTheBatchTimeoutExpires() throws Exception {
        var clock = Clock.system();
        var inbox = sleeper(clock, Duration.ofSeconds(2));
        inbox.onBatchStarted();
        inbox.offer(proposal(clock));
        assertThat(InboxDrainer.of(inbox).get(20, TimeUnit.SECONDS)).hasSize(1);
    }

    @Test
    void proposalAfterTheBatchTimeoutWakesTheLoop() throws Exception {
        var clock = new ManualClock();
        var inbox = sleeper(clock, Duration.ofHours(1));
        inbox.onBatchStarted();
        var drained = InboxDrainer.of(inbox);
        clock.advance(Duration.ofHours(1));
        inbox.offer(proposal(clock));
        assertThat(drained.get(20, TimeUnit.SECONDS)).hasSize(1);
    }

    @Test
    void lastExpectedProposalWakesTheLoop() throws Exception {
        var clock = new ManualClock();
        var inbox = sleeper(clock, Duration.ofHours(1));
        inbox.offer(proposal(clock));
        inbox.drain(10);
        inbox.onBatchStarted();
        clock.advance(Duration.ofMinutes(10));
        inbox.onBatchEnded(2);
        var drained = InboxDrainer.of(inbox);
        inbox.offer(proposal(clock));
        assertThat(inbox.isEmpty()).isTrue();
        inbox.offer(proposal(clock));
        assertThat(drained.get(20, TimeUnit.SECONDS)).hasSize(2);
    }

    private void proposals(int count) {
        IntStream.range(0, count).forEach(i -> rig.propose("p" + i, LONG));
    }

    private long lastIndex() {
        return rig.node.status().last().index();
    }

    private static CallerRequest proposal(Clock clock) {
        return new Proposal(1, NodeHarness.bytes("p"), Deadline.in(LONG, clock), Proposal.Routing.ONLY_HERE);
    }

    private static NodeSettings settings(NodeSettings.Limits limits) {
        var raft = new RaftSettings(N1, new TreeSet<>(List.of(N1, N2)), 10, 2, RaftSettings.Limits.DEFAULT);
        return new NodeSettings(raft, Duration.ofHours(1), limits);
    }

    /**
     * Returns an inbox whose next tick is two hours away.
     *
     * @param gather the maximum wait, both during a batch and after it
     */
    private static Inbox sleeper(Clock clock, Duration gather) {
        var settings = new NodeSettings(
                settings(WIDE).raft(),
                Duration.ofHours(2),
                WIDE,
                NodeSettings.Maintenance.DEFAULT,
                NodeSettings.AdmissionLimits.DEFAULT,
                new NodeSettings.Batching(gather, gather, 2),
                NodeSettings.ClockSync.DEFAULT);
        return new Inbox(settings, clock, new Counters(), Inbox.WaitMode.UNTIL_TICK, IoThread.NONE);
    }
}
