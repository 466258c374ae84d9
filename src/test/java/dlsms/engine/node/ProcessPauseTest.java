package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.RaftStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that a node serves no stale reads and runs no overdue work after a process pause, and that wall clock jumps
 * are harmless.
 */
class ProcessPauseTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final LogPosition FIRST = new LogPosition(1, 1);

    private final NodeHarness rig = new NodeHarness(N1, N2, N3);

    private void lead() {
        rig.elected();
        rig.appendedAtN2(1);
        rig.clearRecorded();
    }

    private Deadline tomorrow() {
        return Deadline.in(DAY, rig.clock);
    }

    // The expiry proposal was made before this node knew of the new leader.
    // Verified to fail if Inbox.drain takes requests before messages.
    @Test
    void bug13PausedLeaderLearnsOfItsSuccessorBeforeTakingAProposal() {
        lead();
        var expiry = rig.node.proposeLocally(NodeHarness.bytes("expire"), tomorrow());
        rig.clock.advance(HOUR);
        rig.node.receive(N3, new Message.Append(2, FIRST, 0, List.of(), 1, 0));
        rig.node.advance();
        assertThat(rig.node.status().last()).isEqualTo(FIRST);
        assertThat(expiry.join()).isInstanceOf(ProposalOutcome.Refused.class);
    }

    @Test
    void entryAppendedByAPausedLeaderIsNotAppliedAfterALeaderChange() {
        lead();
        var expiry = rig.node.proposeLocally(NodeHarness.bytes("expire"), tomorrow());
        rig.clock.advance(HOUR);
        rig.node.advance();
        assertThat(rig.node.status().last()).isEqualTo(new LogPosition(1, 2));
        long chain =
                LogEntry.chained(0, FIRST, LogEntry.Kind.NOOP, 0, new byte[0]).chain();
        var noop = LogEntry.chained(chain, new LogPosition(2, 2), LogEntry.Kind.NOOP, 0, new byte[0]);
        rig.node.receive(N3, new Message.Append(2, FIRST, 0, List.of(noop), 2, 0));
        rig.node.advance();
        assertThat(expiry.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(rig.state.commands()).isEmpty();
    }

    @Test
    void readAtAPausedLeaderWaitsForAMajorityToConfirmLeadership() {
        lead();
        var read = rig.node.read(new ReadLevel.Linearizable(), rig.state::commands, tomorrow());
        rig.clock.advance(HOUR);
        rig.node.advance();
        rig.node.advance();
        assertThat(read).isNotDone();
        rig.node.receive(N3, new Message.Append(2, FIRST, 0, List.of(), 1, 0));
        rig.ticks(2);
        assertThat(read).as("now the next leader is to say").isNotDone();
    }

    /** Time that the follower itself spent paused does not count as silence from the leader. */
    @Test
    void followerDoesNotCampaignBecauseOfItsOwnPause() {
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
        rig.clearRecorded();
        rig.clock.advance(HOUR);
        rig.node.advance();
        rig.node.advance();
        assertThat(rig.sent).isEmpty();
        assertThat(rig.node.status().role()).isEqualTo(RaftStatus.RoleName.FOLLOWER);
    }

    @Test
    void wallClockJumpsAffectOnlyTimestamps() {
        lead();
        var wallTimes = new ArrayList<Long>();
        for (Duration jump : List.of(HOUR, HOUR.negated().multipliedBy(2), DAY)) {
            rig.clock.jumpWall(jump);
            for (int tick = 0; tick < 100 && rig.node.view().clock().offsetMicros() != 0; tick++) {
                rig.tick(); // until the leader has read the other clocks, which have jumped too
                rig.appendedAtN2(rig.node.status().last().index());
            }
            wallTimes.add(rig.clock.wallMicros());
            rig.propose("x", DAY);
            rig.node.advance();
            rig.appendedAtN2(rig.node.status().last().index());
            assertThat(rig.node.isLeader()).isTrue();
        }
        assertThat(rig.state.commands()).hasSize(3);
        List<Long> stamps = rig.state.entries().stream()
                .filter(entry -> entry.kind() == LogEntry.Kind.COMMAND)
                .map(LogEntry::stampMicros)
                .toList();
        assertThat(stamps).isEqualTo(wallTimes);
    }
}
