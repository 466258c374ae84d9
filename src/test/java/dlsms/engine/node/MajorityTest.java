package dlsms.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that requests fail quickly without a majority, and that refusals are distinguished from unknown outcomes. */
class MajorityTest {

    private static final int ELECTION_TICKS = 10;
    private static final int PATIENCE_TICKS = MajorityMonitor.GRACE_ELECTION_TIMEOUTS * ELECTION_TICKS;
    private static final Duration LONG = Duration.ofHours(1);

    private final NodeHarness rig = new NodeHarness(NodeHarness.N1, NodeHarness.N2, NodeHarness.N3);

    @Test
    void majorityIsLostAfterATimeoutAndRegainedOnReconnect() {
        rig.disconnected.addAll(List.of(NodeHarness.N2, NodeHarness.N3));

        rig.ticks(PATIENCE_TICKS - 1);
        assertThat(rig.node.majority().lost()).isFalse();
        rig.tick();

        assertThat(rig.node.majority()).isEqualTo(new Majority(1, 2, 3, List.of("n2", "n3"), true));
        assertThat(rig.node.majority().describe()).isEqualTo("1 of 3 nodes answers, 2 are needed");
        rig.disconnected.remove(NodeHarness.N3);
        rig.tick();
        assertThat(rig.node.majority()).isEqualTo(new Majority(2, 2, 3, List.of("n2"), false));
    }

    @Test
    void longElectionDoesNotCountAsALostMajority() {
        var waits = rig.propose("a", LONG);
        rig.disconnected.add(NodeHarness.N3);

        rig.ticks(10 * PATIENCE_TICKS);

        assertThat(rig.node.leader()).isEmpty();
        assertThat(rig.node.majority().lost()).isFalse();
        assertThat(waits).isNotDone();
    }

    @Test
    void briefDisconnectionsFailNoRequests() {
        var waits = rig.propose("a", LONG);
        for (int i = 0; i < 5; i++) {
            rig.disconnected.addAll(List.of(NodeHarness.N2, NodeHarness.N3));
            rig.ticks(PATIENCE_TICKS - 1);
            rig.disconnected.clear();
            rig.tick();
        }
        assertThat(waits).isNotDone();
    }

    @Test
    void lostMajorityFailsWaitingAndNewRequestsExceptStaleReads() {
        rig.disconnected.addAll(List.of(NodeHarness.N2, NodeHarness.N3));
        var waits = rig.propose("a", LONG);
        var read = rig.node.read(new ReadLevel.Linearizable(), () -> 1, Deadline.in(LONG, rig.clock));
        rig.ticks(PATIENCE_TICKS);

        assertThat(waits.join()).isEqualTo(new ProposalOutcome.Refused("1 of 3 nodes answers, 2 are needed"));
        assertThat(read.join()).isEqualTo(new ReadResult.NotConfirmed<>("1 of 3 nodes answers, 2 are needed"));

        var later = rig.propose("b", LONG);
        var stale = rig.node.read(new ReadLevel.AtLeast(0), () -> 2, Deadline.in(LONG, rig.clock));
        var laterRead = rig.node.read(new ReadLevel.Linearizable(), () -> 3, Deadline.in(LONG, rig.clock));
        var ahead = rig.node.read(new ReadLevel.AtLeast(99), () -> 4, Deadline.in(LONG, rig.clock));
        rig.tick();

        assertThat(later.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(laterRead.join()).isInstanceOf(ReadResult.NotConfirmed.class);
        assertThat(ahead.join()).isInstanceOf(ReadResult.NotConfirmed.class);
        assertThat(stale.join()).as("what needs nobody else").isEqualTo(new ReadResult.Value<>(2, 0));
    }

    @Test
    void appendedProposalHasAnUnknownOutcomeWhenTheMajorityIsLost() {
        rig.elected();
        var appended = rig.propose("a", LONG);
        rig.tick();
        rig.disconnected.addAll(List.of(NodeHarness.N2, NodeHarness.N3));

        // A new leader waits a little longer for peers that may be reconnecting.
        for (int i = 0; i < 10 * ELECTION_TICKS && rig.node.isLeader(); i++) {
            rig.tick();
        }
        assertThat(rig.node.isLeader()).isFalse();
        assertThat(appended).isNotDone();
        rig.ticks(PATIENCE_TICKS);

        assertThat(appended.join()).isEqualTo(new ProposalOutcome.Unknown("1 of 3 nodes answers, 2 are needed"));
    }

    @Test
    void singleNodeAlwaysHasAMajority() {
        var alone = new NodeHarness(NodeHarness.N1);
        alone.ticks(2 * PATIENCE_TICKS);
        assertThat(alone.node.majority()).isEqualTo(new Majority(1, 1, 1, List.of(), false));
        assertThat(alone.node.majority().describe()).isEqualTo("1 of 1 node answers, 1 is needed");
    }
}
