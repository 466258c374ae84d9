package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.Deadline;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the order of a node's effects within a turn. */
class TurnTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void leaderSendsEntriesBeforeWritingThemAndAppliesLast() {
        var rig = new NodeHarness(N1, N2, N3).elected();
        rig.appendedAtN2(1);
        rig.clearRecorded();

        rig.propose("a", LONG);
        rig.node.advance();
        assertThat(rig.effects).containsExactly("send Append>n2", "append 2", "apply");
        rig.clearRecorded();

        rig.appendedAtN2(2);
        assertThat(rig.effects.getLast()).isEqualTo("apply 2");
    }

    @Test
    void followerAcknowledgesOnlyAfterWriting() {
        var rig = new NodeHarness(N1, N2, N3);
        var entry = LogEntry.chained(0, new LogPosition(1, 1), LogEntry.Kind.NOOP, 0, new byte[0]);
        rig.appendFromN2(1, LogPosition.NONE, List.of(entry), 1);

        assertThat(rig.effects).containsExactly("append term 1 1", "send Appended>n2", "apply 1");
    }

    @Test
    void busyFollowerAppliesOncePerTick() {
        NodeHarness rig = followerWithDelayedEntries();
        rig.clearRecorded();

        rig.tick();

        assertThat(rig.effects).containsSubsequence("apply 1 2");
    }

    @Test
    void followerAppliesAtOnceWhenTheLeaderHasNothingNew() {
        NodeHarness rig = followerWithDelayedEntries();

        rig.appendFromN2(1, new LogPosition(1, 3), List.of(), 3);

        assertThat(rig.effects.getLast()).isEqualTo("apply 1 2 3");
    }

    @Test
    void followerAppliesAtOnceWhenAReadWaits() {
        NodeHarness rig = followerWithDelayedEntries();

        var read = rig.node.read(new ReadLevel.AtLeast(2), () -> "seen", Deadline.in(LONG, rig.clock));
        rig.appendFromN2(1, new LogPosition(1, 3), List.of(noop(4)), 3);

        assertThat(read).isCompletedWithValue(new ReadResult.Value<>("seen", 3));
    }

    /** Returns a follower that has three entries and knows that two are committed, but has applied none. */
    private static NodeHarness followerWithDelayedEntries() {
        var rig = new NodeHarness(N1, N2, N3);
        rig.appendFromN2(1, LogPosition.NONE, List.of(noop(1)), 0);
        rig.appendFromN2(1, new LogPosition(1, 1), List.of(noop(2)), 1);
        rig.appendFromN2(1, new LogPosition(1, 2), List.of(noop(3)), 2);
        assertThat(rig.node.status().commitIndex()).isEqualTo(2);
        assertThat(rig.state.appliedIndex()).isZero();
        return rig;
    }

    private static LogEntry noop(long index) {
        long chain = index == 1 ? 0 : noop(index - 1).chain();
        return LogEntry.chained(chain, new LogPosition(1, index), LogEntry.Kind.NOOP, 0, new byte[0]);
    }

    /** Known bug 2: a candidate that requests votes before its own vote is durable may vote twice after a crash. */
    @Test
    void candidateRequestsVotesOnlyAfterItsOwnVoteIsDurable() {
        var rig = new NodeHarness(N1, N2, N3);
        for (int i = 0; i < 40 && rig.sent.isEmpty(); i++) {
            rig.tick();
        }
        rig.clearRecorded();
        rig.node.receive(N2, new Message.Vote(1, true, true));
        rig.node.advance();

        assertThat(rig.effects).containsExactly("append term 1", "send RequestVote>n2 RequestVote>n3", "apply");
    }

    @Test
    void candidatesOwnVoteCountsOnlyInTheTurnAfterItIsDurable() {
        var rig = new NodeHarness(N1);
        while (rig.node.status().role() != RaftStatus.RoleName.CANDIDATE) {
            rig.tick();
        }
        assertThat(rig.effects).contains("append term 1");
        rig.node.advance();
        assertThat(rig.node.isLeader()).isTrue();
    }

    @Test
    void messagesToSelfBypassTheTransport() {
        var rig = new NodeHarness(N1);
        for (int i = 0; i < 60; i++) {
            rig.tick();
        }
        rig.propose("a", LONG);
        rig.node.advance();
        rig.node.advance();

        assertThat(rig.sent).isEmpty();
        assertThat(rig.state.commands()).containsExactly("a");
    }

    @Test
    void countersTrackTurnsWritesAndEntries() {
        var rig = new NodeHarness(N1).elected();
        rig.node.advance();
        NodeCounters before = rig.node.counters();
        rig.propose("a", LONG);
        rig.propose("b", LONG);
        rig.node.advance();
        assertThat(rig.node.counters().proposalsWaiting()).isEqualTo(2);
        rig.node.advance();
        NodeCounters after = rig.node.counters();

        assertThat(after.turns() - before.turns()).isEqualTo(2);
        assertThat(after.writes() - before.writes()).isEqualTo(1);
        assertThat(after.entriesWritten() - before.entriesWritten()).isEqualTo(2);
        assertThat(after.entriesApplied() - before.entriesApplied()).isEqualTo(2);
        assertThat(after.proposalsWaiting()).isZero();
    }
}
