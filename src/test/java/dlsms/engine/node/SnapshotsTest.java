package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.SnapshotMeta;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests how a node sends and installs snapshots when a follower is too far behind for the log. */
class SnapshotsTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    private final NodeHarness rig = new NodeHarness(
            new NodeSettings.Limits(1_000, 100_000, 1_000, 1_000, 100_000, 100, 200),
            new NodeSettings.Maintenance(8, 1 << 20, Duration.ofSeconds(1)),
            N1,
            N2,
            N3);

    private static SnapshotMeta snapshot(long term, long index) {
        var members = Membership.ofVoters(new TreeSet<>(List.of(N1, N2, N3)));
        return new SnapshotMeta(7, new LogBase(new LogPosition(term, index), index * 31), new MembershipAt(0, members));
    }

    @Test
    void stagedSnapshotIsInstalledBeforeItIsAcknowledged() {
        rig.appendFromN2(3, LogPosition.NONE, List.of(), 0);
        rig.clearRecorded();
        rig.node.onSnapshotReceived(snapshot(2, 50));
        rig.node.advance();
        assertThat(rig.effects.subList(0, 4)).containsExactly("install 50", "reload", "append", "send Appended>n2");
        assertThat(rig.node.view().appliedIndex()).isEqualTo(50);
        assertThat(rig.node.view().disk().snapshotInstalled()).isEqualTo(50);
        assertThat(rig.node.view().disk().logBase()).isEqualTo(50);
        assertThat(rig.node.counters().maintenance().snapshotsInstalled()).isEqualTo(1);
    }

    @Test
    void snapshotThatIsNotAheadIsIgnored() {
        rig.elected();
        rig.appendedAtN2(1);
        rig.clearRecorded();
        rig.node.onSnapshotReceived(snapshot(1, 1));
        rig.node.advance();
        assertThat(rig.effects).noneMatch(each -> each.startsWith("install"));
    }

    @Test
    void installingASnapshotAnswersCoveredProposalsAsUnknownAndServesWaitingReads() {
        rig.elected();
        var swallowed = rig.propose("swallowed", LONG);
        rig.node.advance();
        var read = rig.node.read(new ReadLevel.AtLeast(40), () -> "read", Deadline.in(LONG, rig.clock));
        rig.appendFromN2(5, LogPosition.NONE, List.of(), 0);
        rig.node.onSnapshotReceived(snapshot(4, 50));
        rig.node.advance();
        assertThat(swallowed.join()).isInstanceOf(ProposalOutcome.Unknown.class);
        assertThat(read.join()).isEqualTo(new ReadResult.Value<>("read", 50));
    }

    @Test
    void truncatedProposalIsRetriedAfterASnapshotOfANewTerm() {
        rig.elected();
        var covered = rig.propose("covered", LONG);
        var forwardedHere = rig.proposeHere("theirs", LONG);
        rig.propose("own", LONG);
        rig.node.advance();

        rig.appendFromN2(2, LogPosition.NONE, List.of(), 0);
        rig.node.onSnapshotReceived(snapshot(2, 2));
        rig.tick();

        assertThat(covered).isCompletedWithValueMatching(ProposalOutcome.Unknown.class::isInstance);
        assertThat(forwardedHere).isCompletedWithValueMatching(ProposalOutcome.Refused.class::isInstance);
        assertThat(rig.forwards).extracting(NodeHarness.Forward::command).containsExactly("own");
    }

    @Test
    void diskFailureDuringInstallMarksTheDiskSick() {
        rig.appendFromN2(3, LogPosition.NONE, List.of(), 0);
        rig.clearRecorded();
        rig.diskFails = true;
        rig.node.onSnapshotReceived(snapshot(2, 50));
        rig.node.advance();
        assertThat(rig.sent).isEmpty();
        assertThat(rig.node.view().disk().health()).isEqualTo("sick");
        assertThat(rig.node.view().appliedIndex()).isZero();
    }

    private void compactedBeyondN3() {
        rig.elected();
        rig.appendedAtN2(1);
        for (int i = 0; i < 20; i++) {
            rig.propose("x", LONG);
        }
        rig.node.advance();
        rig.appendedAtN2(21);
        rig.ticks(2);
        assertThat(rig.node.view().disk().logBase()).isPositive();
    }

    @Test
    void snapshotForALaggingFollowerCountsAsSentOnlyOnSuccess() {
        compactedBeyondN3();
        rejectedByN3();
        assertThat(rig.snapshots).containsExactly(N3);
        rig.node.onSnapshotSent(N3, false);
        rig.node.advance();
        assertThat(rig.node.counters().maintenance().snapshotsSent()).isZero();
        rig.node.onSnapshotSent(N3, true);
        rig.node.advance();
        assertThat(rig.node.counters().maintenance().snapshotsRequested()).isPositive();
        assertThat(rig.node.counters().maintenance().snapshotsSent()).isEqualTo(1);
        assertThat(rig.node.view().disk().snapshotSent()).isEqualTo(21);
    }

    @Test
    void sentSnapshotIsCountedEvenWhileTheDiskIsBroken() {
        compactedBeyondN3();
        rejectedByN3();
        rig.diskFails = true;
        rig.propose("x", LONG);
        rig.node.advance();
        assertThat(rig.node.view().disk().health()).isEqualTo("sick");
        rig.node.onSnapshotSent(N3, true);
        rig.node.advance();
        assertThat(rig.node.counters().maintenance().snapshotsSent()).isEqualTo(1);
        assertThat(rig.node.view().disk().snapshotSent()).isEqualTo(21);
    }

    private void rejectedByN3() {
        for (int i = 0; i < 40 && rig.snapshots.isEmpty(); i++) {
            long term = rig.node.status().term();
            rig.sent.stream()
                    .filter(each -> each.to().equals(N3))
                    .map(each -> each.message())
                    .filter(Message.Append.class::isInstance)
                    .map(Message.Append.class::cast)
                    .toList()
                    .forEach(append -> rig.node.receive(
                            N3,
                            new Message.AppendRejected(term, append.previous().index(), LogPosition.NONE, 0)));
            rig.sent.clear();
            rig.appendedAtN2(21);
            rig.tick();
        }
    }
}
