package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a node whose disk hangs, fails or is full gives up leadership and recovers without a restart. */
class DiskFailureTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int SECOND = 40; // in ticks

    private final NodeHarness rig = new NodeHarness(N1, N2, N3);

    private void lead() {
        rig.elected();
        rig.appendedAtN2(1);
        rig.clearRecorded();
    }

    private boolean handedOver() {
        return rig.sent.stream().anyMatch(each -> each.message() instanceof Message.TimeoutNow);
    }

    // Verified to fail if NodeLoop.runTurn writes without timed(): the node then stays leader and no follower
    // campaigns.
    @Test
    void bug14LeaderWithASlowWriteTransfersLeadership() {
        lead();
        rig.writeDuration = Duration.ofMillis(1_001);
        rig.propose("a", LONG);
        rig.node.advance();
        assertThat(rig.node.view().disk().health()).isEqualTo("sick");
        rig.appendedAtN2(2);
        rig.node.advance();
        assertThat(rig.node.isLeader()).isFalse();
        assertThat(handedOver()).isTrue();
        assertThat(rig.node.counters().maintenance().diskSick()).isEqualTo(1);
    }

    @Test
    void oneSecondWriteDoesNotMarkTheDiskSick() {
        lead();
        rig.writeDuration = Duration.ofMillis(1_000);
        rig.propose("a", LONG);
        rig.node.advance();
        rig.node.advance();
        assertThat(rig.node.view().disk().health()).isEqualTo("good");
        assertThat(rig.node.isLeader()).isTrue();
    }

    @Test
    void slowDiskIsProbedEverySecondUntilItRecovers() {
        lead();
        rig.writeDuration = Duration.ofMillis(2_000);
        rig.propose("a", LONG);
        rig.node.advance();
        rig.ticks(SECOND + 1);
        assertThat(rig.effects.stream().filter("probe"::equals)).hasSize(1);
        assertThat(rig.node.view().disk().health()).isEqualTo("sick");
        rig.writeDuration = Duration.ZERO;
        rig.ticks(SECOND / 2);
        assertThat(rig.node.view().disk().health()).isEqualTo("sick");
        rig.ticks(SECOND);
        assertThat(rig.node.view().disk().health()).isEqualTo("good");
    }

    @Test
    void nodeWithASickDiskDoesNotCampaign() {
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
        rig.node.reportDiskHealth(DiskHealth.SICK);
        rig.clearRecorded();
        rig.ticks(200);
        assertThat(rig.sent).isEmpty();
        rig.node.reportDiskHealth(DiskHealth.GOOD);
        rig.ticks(60);
        assertThat(rig.sent).isNotEmpty();
    }

    @Test
    void failedWriteTransfersLeadershipAndStopsAllPromises() {
        lead();
        var lost = rig.propose("lost", LONG);
        rig.diskFails = true;
        rig.node.advance();
        assertThat(lost.join()).isInstanceOf(ProposalOutcome.Unknown.class);
        assertThat(rig.node.isLeader()).isFalse();
        assertThat(handedOver()).isTrue();
        assertThat(rig.node.view().disk().health()).isEqualTo("sick");
        rig.clearRecorded();
        rig.node.receive(N3, new Message.RequestVote(7, new LogPosition(6, 9), Message.RequestVote.Reason.ELECTION));
        rig.ticks(10);
        assertThat(rig.sent).isEmpty();
    }

    @Test
    void nodeWithABrokenDiskRefusesProposalsButServesStaleReads() {
        lead();
        var before = rig.propose("before", LONG);
        rig.node.advance();
        rig.appendedAtN2(2);
        assertThat(before.join()).isInstanceOf(AppliedProposal.class);
        rig.diskFails = true;
        rig.propose("lost", LONG);
        rig.node.advance();
        var here = rig.proposeHere("here", LONG);
        var anywhere = rig.propose("anywhere", Duration.ofMillis(60));
        var stale = rig.node.read(new ReadLevel.AtLeast(0), rig.state::commands, Deadline.in(LONG, rig.clock));
        var fresh = rig.node.read(
                new ReadLevel.Linearizable(), rig.state::commands, Deadline.in(Duration.ofMillis(60), rig.clock));
        rig.ticks(4);
        assertThat(here.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(anywhere.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(stale.join()).isEqualTo(new ReadResult.Value<>(List.of("before"), 2));
        assertThat(fresh.join()).isInstanceOf(ReadResult.NotConfirmed.class);
    }

    @Test
    void brokenDiskIsReopenedEverySecondAndTheNodeRejoinsAsAFollower() {
        lead();
        rig.diskFails = true;
        rig.propose("lost", LONG);
        rig.node.advance();
        rig.clearRecorded();
        rig.ticks(2 * SECOND + 2);
        assertThat(rig.effects).containsExactly("reopen", "reopen");
        rig.clearRecorded();
        rig.diskFails = false;
        rig.ticks(SECOND);
        assertThat(rig.effects).startsWith("reopen", "reload", "probe");
        assertThat(rig.node.view().disk().health()).isEqualTo("good");
        assertThat(rig.node.status().role()).isEqualTo(RaftStatus.RoleName.FOLLOWER);
        assertThat(rig.node.status().last())
                .as("what was not durable is forgotten")
                .isEqualTo(new LogPosition(1, 1));

        var noop = LogEntry.chained(
                rig.node.status().lastChain(), new LogPosition(2, 2), LogEntry.Kind.NOOP, 0, new byte[0]);
        rig.appendFromN2(2, new LogPosition(1, 1), List.of(noop), 2);
        assertThat(rig.state.appliedIndex()).isEqualTo(2);
        var forwarded = rig.propose("again", LONG);
        assertThat(rig.forwards).hasSize(1);
        assertThat(forwarded).isNotDone();
    }

    /** The leader already has the proposal and will still answer it. */
    @Test
    void forwardedProposalKeepsWaitingAfterALocalDiskFailure() {
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
        var forwarded = rig.propose("forwarded", LONG);
        rig.diskFails = true;
        rig.appendFromN2(
                1,
                LogPosition.NONE,
                List.of(LogEntry.chained(0, new LogPosition(1, 1), LogEntry.Kind.NOOP, 0, new byte[0])),
                0);
        assertThat(rig.node.view().disk().health()).isEqualTo("sick");
        assertThat(forwarded).isNotDone();
    }

    @Test
    void pendingReadIsRetriedAfterADiskFailure() {
        lead();
        var read = rig.node.read(new ReadLevel.Linearizable(), rig.state::commands, Deadline.in(LONG, rig.clock));
        rig.node.advance();
        rig.propose("lost", LONG);
        rig.diskFails = true;
        rig.node.advance();
        rig.diskFails = false;
        rig.ticks(SECOND + 2);
        assertThat(read).isNotDone();
        rig.sent.clear();
        rig.appendFromN2(2, new LogPosition(1, 1), List.of(), 1);
        rig.tick();
        rig.node.advance();
        Message.ReadRequest request = rig.sent.stream()
                .map(each -> each.message())
                .filter(Message.ReadRequest.class::isInstance)
                .map(Message.ReadRequest.class::cast)
                .findFirst()
                .orElseThrow();
        rig.node.receive(N2, new Message.ReadGranted(2, request.round(), 1));
        rig.node.advance();
        assertThat(read.join()).isInstanceOf(ReadResult.Value.class);
    }

    @Test
    void corruptionStopsTheNode() {
        lead();
        rig.corrupt = true;
        rig.propose("a", LONG);
        assertThatThrownBy(rig.node::advance).hasMessage("the log is wrong");
    }

    @Test
    void nodeWithAFullDiskRefusesProposalsAsBusyButServesReads() {
        lead();
        rig.node.reportDiskHealth(DiskHealth.FULL);
        var refused = rig.propose("a", LONG);
        rig.node.advance();
        assertThat(refused.join()).isEqualTo(new ProposalOutcome.Busy("disk-reserve", 1_000));
        var read = rig.node.read(new ReadLevel.AtLeast(0), rig.state::commands, Deadline.in(LONG, rig.clock));
        rig.node.advance();
        assertThat(read.join()).isInstanceOf(ReadResult.Value.class);
        assertThat(rig.node.view().disk().health()).isEqualTo("full");
    }

    @Test
    void nodeWithAFullDiskReportsBusyEvenWithoutALeader() {
        rig.node.reportDiskHealth(DiskHealth.FULL);
        assertThat(rig.propose("a", LONG).join()).isEqualTo(new ProposalOutcome.Busy("disk-reserve", 1_000));
        rig.node.reportDiskHealth(DiskHealth.GOOD);
        assertThat(rig.propose("a", LONG)).isNotDone();
    }

    /** The free-space monitor and the write monitor report independently of each other. */
    @Test
    void worseOfTwoDiskHealthReportsWins() {
        lead();
        rig.writeDuration = Duration.ofMillis(2_000);
        rig.propose("a", LONG);
        rig.node.advance();
        rig.node.reportDiskHealth(DiskHealth.GOOD);
        assertThat(rig.node.view().disk().health()).isEqualTo("sick");
        rig.writeDuration = Duration.ZERO;
        rig.node.reportDiskHealth(DiskHealth.FULL);
        rig.ticks(SECOND + 1);
        assertThat(rig.node.view().disk().health()).isEqualTo("full");
    }
}
