package dlsms.engine.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Continues {@link KnownRaftBugsTest} with the bugs that involve snapshots, membership and large messages. Bugs 21 and
 * 22 also have transcripts: {@code members-undone.txt} and {@code two-leaders-change-members.txt}.
 */
class KnownMembershipAndSnapshotBugsTest {

    private final TranscriptCluster wired = TranscriptCluster.of("a", "b", "c");

    // Verified to fail if AppendHandler.onSnapshot installs every snapshot that it receives.
    @Test
    void bug18SnapshotOlderThanTheLogDeletesNothing() {
        wired.run("elect a", "a propose x", "settle");
        var old = wired.machine("a").snapshot();
        wired.run("a propose y", "settle", "cut a c", "a propose z", "settle");

        assertThat(wired.machine("b").receive(old)).isEmpty();
        assertThat(TranscriptFormat.of(wired.machine("b").disk())).isEqualTo("1.1,1.2:x,1.3:y,1.4:z");
    }

    // Verified to fail if AppendHandler.onSnapshot installs a snapshot ahead of the commit index even though the
    // log covers it.
    @Test
    void bug18SnapshotCoveredByTheLogKeepsTheAcknowledgedTail() {
        wired.run("b receive a Append term=1 prev=0.0 entries=1.1,1.2:x,1.3:y commit=1");
        LogEntry x = wired.machine("b").disk().get(1);
        var founders = new MembershipAt(0, wired.machine("b").settings().founders());
        var meta = new SnapshotMeta(7, new LogBase(x.position(), x.chain()), founders);

        var ahead = new TestRaftNode.Snapshot(meta, List.of());

        assertThat(wired.machine("b").receive(ahead)).containsExactly("b applies 1.2:x");
        assertThat(TranscriptFormat.of(wired.machine("b").disk())).isEqualTo("1.1,1.2:x,1.3:y");
    }

    // Verified to fail if AppendHandler.onSnapshot keeps any log that reaches the snapshot's index.
    @Test
    void bug19ConflictAtTheSnapshotsLastEntryDiscardsTheWholeLog() {
        wired.run("node a of a,b,c log=1,1,3 applied=3", "a compact 3");
        wired.run("node c of a,b,c log=1,2,2,2 term=3"); // as long as a's log, but diverges at index 2

        assertThat(wired.run("snapshot a c")).containsExactly("c installs 3.3");
        assertThat(wired.run("status c")).containsExactly("c FOLLOWER term=3 last=3.3 commit=3");

        // The leader's next Append now matches, so no second snapshot is needed.
        wired.run("cut a b", "a tick 10", "settle");
        assertThat(wired.machine("a").role()).isEqualTo("LEADER in 4");
        assertThat(wired.run("settle 30")).noneMatch(line -> line.contains("snapshot"));
    }

    // Verified to fail if RaftLog.install leaves deliveredIndex unchanged.
    @Test
    void bug20EntriesCoveredByASnapshotAreNotAppliedAgain() {
        wired.run("elect a", "a propose x", "settle", "a propose y", "settle");
        var machine = wired.machine("c");
        var raft = new Raft(machine.settings(), RecoveredState.EMPTY, TestRaftNode.ZERO_RANDOM);
        var two = TranscriptFormat.message("Append term=1 prev=0.0 entries=1.1,1.2:x commit=2");

        // In the same turn, entries are committed but not yet applied, and a snapshot that contains them arrives.
        var meta = wired.machine("a").snapshot().meta();
        Ready ready = raft.step(List.of(new Input.Received(new NodeId("a"), two), new Input.SnapshotReceived(meta)));

        assertThat(ready.snapshotToInstall()).contains(meta);
        assertThat(ready.committed()).isEmpty();
        assertThat(ready.entries()).isEmpty();
        var next = TranscriptFormat.message("Append term=1 prev=1.3 entries=1.4:z commit=4");
        assertThat(TranscriptFormat.of(raft.step(List.of(new Input.Received(new NodeId("a"), next)))
                        .committed()))
                .isEqualTo("1.4:z");
    }

    // Verified to fail if MembershipHistory.truncateFrom does nothing.
    @Test
    void bug21TruncatedMembershipChangeIsReverted() {
        wired.run("b receive a Append term=1 prev=0.0 entries=1.1,1.2:[a;b],1.3:[a;b;+d]");
        assertThat(wired.run("members b")).containsExactly("b [a;b;+d] from 3");

        wired.run("b receive c Append term=2 prev=1.2 entries=2.3");
        assertThat(wired.run("members b")).containsExactly("b [a;b] from 2");

        wired.run("b receive c Append term=3 prev=1.1 entries=3.2", "restart b");
        assertThat(wired.run("members b")).containsExactly("b [a;b;c] from 0");
    }

    // Verified to fail if MemberChangeHandler.checkCanChangeNow does not require an entry of the current term. In the
    // transcript, b then removes d and commits that with c.
    @Test
    void bug22MembersCannotChangeBeforeACommitInTheCurrentTerm() {
        wired.run("nodes a b c d", "a tick 10", "a receive b Vote term=1 pre granted");
        wired.run("a receive c Vote term=1 pre granted", "a receive b Vote term=1 granted");
        wired.run("a receive c Vote term=1 granted", "a receive b Appended term=1 match=1");

        assertThat(wired.run("a remove d").toString()).contains("has not committed an entry of its own term yet");
        assertThat(wired.run("members a")).containsExactly("a [a;b;c;d] from 0");

        wired.run("a receive c Appended term=1 match=1");
        assertThat(wired.run("a remove d")).contains("a proposal 2 appended at 1.2");
    }

    // Verified to fail if Leader.applyMembership counts the leader even when it is not a voter.
    @Test
    void bug23RemovedLeaderDoesNotCountItself() {
        wired.run("elect a", "a remove a", "a propose x", "drop");

        // The new majority needs both b and c. The removed leader does not count.
        wired.run("a receive b Appended term=1 match=3");
        assertThat(wired.machine("a").status().commitIndex()).isEqualTo(1);

        wired.run("a read 1", "a receive b Appended term=1 match=3 round=1");
        assertThat(wired.run("a tick")).noneMatch(line -> line.contains("read 1"));

        assertThat(wired.run("a receive c Appended term=1 match=2")).contains("a applies 1.2:[b;c]");
    }

    // Verified to fail if RaftLog.slice has no size limit.
    @Test
    void bug25MessagesToALaggingFollowerStayWithinTheSizeLimit() {
        for (String suffix : new String[] {"suffix=0", "suffix=100000"}) {
            wired.run("limits append=200 messages=3 " + suffix, "nodes a b c", "heal", "elect a", "cut a c");
            for (int i = 0; i < 30; i++) {
                wired.run("a propose " + "x".repeat(i + 1), "settle");
            }
            wired.run("heal");
            for (String line : wired.run("settle 20")) {
                assertThat(bytesOf(line)).isLessThanOrEqualTo(200);
            }
            assertThat(wired.machine("c").disk()).hasSize(31);
        }
    }

    private static long bytesOf(String line) {
        int entries = line.indexOf("entries=");
        if (entries < 0) {
            return 0;
        }
        String text = line.substring(entries + "entries=".length(), line.indexOf(' ', entries));
        return TranscriptFormat.entries(text).stream().mapToLong(LogEntry::size).sum();
    }

    // Verified to fail if Replication.onLoaded sends all loaded entries at once.
    @Test
    void bug25OversizedLogReadIsSplitIntoSeveralMessages() {
        wired.run("limits append=100 suffix=0", "nodes a b c", "elect a", "cut a c");
        wired.run("a propose x", "settle", "a propose y", "settle", "a propose z", "settle", "cut a b");
        var machine = wired.machine("a");
        var c = new NodeId("c");
        machine.raft()
                .step(List.of(
                        new Input.Received(c, TranscriptFormat.message("AppendRejected term=1 rejected=4 hint=1.1")),
                        new Input.Received(c, TranscriptFormat.message("Appended term=1 match=1"))));

        Ready ready = machine.raft()
                .step(List.of(new Input.EntriesLoaded(machine.disk().subList(1, 4))));

        List<String> sent = new ArrayList<>();
        ready.messages().forEach(envelope -> sent.add(TranscriptFormat.of(envelope.message())));
        assertThat(sent)
                .containsExactly(
                        "Append term=1 prev=1.1 entries=1.2:x,1.3:y commit=4",
                        "Append term=1 prev=1.3 entries=1.4:z commit=4");
    }
}
