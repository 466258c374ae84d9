package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.MemberChange;
import dlsms.engine.raft.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that membership changes go through the log and are reported to the transport and to operators. */
class MembersTest {

    private static final NodeId N4 = new NodeId("n4");

    private final NodeHarness rig = new NodeHarness(N1, N2, N3);

    private Deadline soon() {
        return Deadline.in(Duration.ofMinutes(1), rig.clock);
    }

    @Test
    void transportIsNotifiedOfMembersAtStartAndOnEachChange() {
        rig.elected();
        assertThat(rig.memberships)
                .singleElement()
                .satisfies(first -> assertThat(first.members()).hasSize(3));
        rig.appendedAtN2(1);
        rig.node.changeMembers(new MemberChange.Add(N4, "host:1"), soon());
        rig.node.advance();
        assertThat(rig.memberships).hasSize(2);
        assertThat(rig.memberships.getLast().contains(N4)).isTrue();
    }

    @Test
    void memberChangeIsAnsweredWhenItIsApplied() {
        rig.elected();
        rig.appendedAtN2(1);
        var added = rig.node.addMember("n4", "host:1", soon());
        rig.node.advance();
        assertThat(added).isNotDone();
        assertThat(rig.node.view().members().committed()).isFalse();
        rig.appendedAtN2(2);
        assertThat(added.join())
                .isInstanceOfSatisfying(
                        AppliedProposal.class,
                        applied -> assertThat(applied.index()).isEqualTo(2));
        assertThat(rig.node.view().members())
                .isEqualTo(new NodeView.MembersView(
                        2,
                        true,
                        List.of(
                                new NodeView.MemberView("n1", "", "voter", 0),
                                new NodeView.MemberView("n2", "", "voter", 0),
                                new NodeView.MemberView("n3", "", "voter", 0),
                                new NodeView.MemberView("n4", "host:1", "learner", 0))));
    }

    @Test
    void refusedMemberChangeIncludesTheReason() {
        rig.elected();
        var early = rig.node.addMember("n4", "host:1", soon());
        rig.node.advance();
        assertThat(early.join())
                .isInstanceOfSatisfying(
                        ProposalOutcome.Refused.class,
                        refused -> assertThat(refused.reason()).contains("own term"));
        rig.appendedAtN2(1);
        var known = rig.node.addMember("n2", "host:1", soon());
        rig.node.advance();
        assertThat(known.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(rig.node.status().last()).isEqualTo(new LogPosition(1, 1));
    }

    @Test
    void followerRefusesAMemberChangeAndNamesTheLeader() {
        assertThat(rig.node.removeMember("n2", soon()).join())
                .isEqualTo(new ProposalOutcome.Refused("this node does not lead"));
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
        assertThat(rig.node.promoteMember("n3", soon()).join())
                .isEqualTo(new ProposalOutcome.Refused("this node does not lead, n2 does"));
        assertThat(rig.forwards).isEmpty();
    }

    @Test
    void memberChangeOverwrittenByANewLeaderIsRefused() {
        rig.elected();
        rig.appendedAtN2(1);
        var lost = rig.node.addMember("n4", "host:1", soon());
        rig.node.advance();
        long chain = chainOfFirst();
        var other = LogEntry.chained(chain, new LogPosition(2, 2), LogEntry.Kind.NOOP, 0, new byte[0]);
        rig.appendFromN2(2, new LogPosition(1, 1), List.of(other), 2);
        assertThat(lost.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(rig.memberships.getLast().contains(N4)).isFalse();
    }

    private static long chainOfFirst() {
        return LogEntry.chained(0, new LogPosition(1, 1), LogEntry.Kind.NOOP, 0, new byte[0])
                .chain();
    }

    @Test
    void invalidNodeNameIsRefusedImmediately() {
        assertThatThrownBy(() -> rig.node.addMember("no name", "host:1", soon()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void leadershipIsTransferredOnlyToVoters() {
        rig.elected();
        rig.appendedAtN2(1);
        rig.node.addMember("n4", "host:1", soon());
        rig.node.advance();
        rig.appendedAtN2(2);
        assertThat(rig.node.transferTo("n4")).isFalse();
        assertThat(rig.node.transferTo("n2")).isTrue();
    }
}
