package dlsms.engine.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests for bugs known from other Raft implementations. There are 28, and each test name begins with the bug's number
 * and states the correct behaviour. Bugs in other components are tested next to them ({@code OthersBugsOf...}). Bugs
 * 10, 12, 15 and 16 also have transcripts in {@code src/test/resources/raft}.
 */
class KnownRaftBugsTest {

    private final TranscriptCluster wired = TranscriptCluster.of("a", "b", "c");

    // Verified to fail if Election.answerVote sends the vote before writing it.
    @Test
    void bug1VoteIsNotGrantedIfItCannotBePersisted() {
        assertThat(wired.run("a crash-writing receive b RequestVote term=1 last=0.0 ELECTION"))
                .isEmpty();

        // The vote was neither written nor sent, so another candidate may get it after the crash.
        assertThat(wired.run("a receive c RequestVote term=1 last=0.0 ELECTION"))
                .contains("a => c Vote term=1 granted");
    }

    // Verified to fail if Election.campaign sends the requests before the write.
    @Test
    void bug2CandidateRequestsNoVotesBeforeWritingItsTermAndVote() {
        wired.run("a tick 10");

        assertThat(wired.run("a crash-writing receive b Vote term=1 pre granted"))
                .isEmpty();
        assertThat(wired.machine("a").hardState()).isEqualTo(HardState.INITIAL);
    }

    // Verified to fail if RaftState.becomeCandidate counts the candidate's own vote immediately.
    @Test
    void bug2CandidatesOwnVoteCountsOnlyOnceDurable() {
        wired.run("a tick 10");

        // b's vote and a's own would be two of three, but a's is not written yet in this turn. If a became leader, it
        // would send its first entry.
        assertThat(wired.run("a crash-writing receive b Vote term=1 pre granted & receive b Vote term=1 granted"))
                .isEmpty();
        assertThat(wired.machine("a").role()).isEqualTo("FOLLOWER in 0");
    }

    // Verified to fail if AppendHandler.onAppend sends Appended before the write.
    @Test
    void bug5NothingIsAcknowledgedBeforeItIsWritten() {
        assertThat(wired.run("b crash-writing receive a Append term=1 prev=0.0 entries=1.1"))
                .isEmpty();
        assertThat(wired.run("b crash-writing receive a Append term=1 prev=0.0 entries=1.1 "
                        + "& receive a Append term=1 prev=0.0 entries=1.1"))
                .isEmpty();
        assertThat(wired.run("b crash-writing receive a Append term=1 prev=0.0 entries=1.1 "
                        + "& receive a Append term=1 prev=1.1"))
                .isEmpty();
    }

    // Verified to fail if AppendHandler.onAppend acknowledges the end of the log.
    @Test
    void bug5HeartbeatAcknowledgesItsPreviousEntryInsteadOfTheLogEnd() {
        wired.run("node b of a,b,c term=1 log=1,1,1");

        assertThat(wired.run("b receive a Append term=1 prev=1.1")).contains("b => a Appended term=1 match=1");
    }

    // Verified to fail if the RaftState constructor resumes as a candidate when the stored vote is the node's
    // own.
    @Test
    void bug6LeaderThatLostEntriesCannotLeadAgainInTheSameTerm() {
        wired.run("elect a", "a crash-writing propose x", "deliver a b", "drop");

        // b has the entry that a lost in the crash. Now delayed votes of term 1 arrive at a.
        wired.run("a receive b Vote term=1 granted", "a receive c Vote term=1 granted");
        assertThat(wired.machine("a").role()).isEqualTo("FOLLOWER in 1");

        wired.run("b tick 10", "c tick 10", "drop", "elect a");
        assertThat(wired.machine("a").role()).isEqualTo("LEADER in 2");
        assertThat(TranscriptFormat.of(wired.machine("b").disk())).isEqualTo("1.1,2.2");
    }

    // Verified to fail if AppendHandler.store truncates the log after a request's last entry.
    @Test
    void bug8DelayedShorterAppendDoesNotTruncateAcknowledgedEntries() {
        wired.run("b receive a Append term=1 prev=0.0 entries=1.1,1.2:x,1.3:y");

        assertThat(wired.run("b receive a Append term=1 prev=0.0 entries=1.1"))
                .containsExactly("b => a Appended term=1 match=1");
        assertThat(TranscriptFormat.of(wired.machine("b").disk())).isEqualTo("1.1,1.2:x,1.3:y");
        assertThat(wired.run("status b")).containsExactly("b FOLLOWER term=1 last=1.3 commit=0");
    }

    // Verified to fail if AppendHandler.onAppend commits up to the end of the log.
    @Test
    void bug9AppendCommitsNothingBeyondTheMatchedEntries() {
        // b's entries 2 and 3 come from an old leader and were never committed. The heartbeat matches only entry 1.
        wired.run("node b of a,b,c term=2 log=1,2,2");

        assertThat(wired.run("b receive a Append term=3 prev=1.1 commit=3")).contains("b applies 1.1");
        assertThat(wired.machine("b").status().commitIndex()).isEqualTo(1);
    }

    // Verified to fail if AppendHandler.onLeaderCommit commits up to the end of the log.
    @Test
    void bug9ReadGrantCommitsNothingBeyondTheMatchedEntries() {
        wired.run("node b of a,b,c term=2 log=1,2,2", "b receive a Append term=3 prev=1.1", "b read 1");

        wired.run("b receive a ReadGranted term=3 round=1 index=3");

        assertThat(wired.machine("b").status().commitIndex()).isEqualTo(1);
    }

    // Verified to fail if Replication.commit commits every entry that a majority has.
    @Test
    void bug10EntryFromAnEarlierTermIsNotCommittedByCountingReplicas() {
        wired.run("node a of a,b,c term=3 log=1,2", "a tick 10", "a receive b Vote term=4 pre granted");
        wired.run("a receive b Vote term=4 granted");

        wired.run("a receive b Appended term=4 match=2", "a receive c Appended term=4 match=2");
        assertThat(wired.machine("a").status().commitIndex()).isZero();

        wired.run("a receive b Appended term=4 match=3");
        assertThat(wired.machine("a").status().commitIndex()).isEqualTo(3);
    }

    // Verified to fail if ReadIndex.beginRound starts a round before the first commit.
    @Test
    void bug11NewLeaderAnswersNoReadBeforeItsFirstCommit() {
        wired.run("node a of a,b,c term=1 log=1,1", "a tick 10");
        wired.run("a receive b Vote term=2 pre granted", "a receive b Vote term=2 granted", "a read 1");

        assertThat(wired.run("a receive b Appended term=2 match=2 round=1 & receive c Appended term=2 match=2 round=1"))
                .noneMatch(line -> line.contains("read 1"));
    }

    // Verified to fail if ReadIndex.confirm does not compare round numbers.
    @Test
    void bug12AnswerToAnOldRoundDoesNotConfirmANewRead() {
        wired.run("elect a", "a read 1", "settle", "a read 2", "drop");

        assertThat(wired.run("a receive b Appended term=1 match=1 round=1")).noneMatch(line -> line.contains("read 2"));
        assertThat(wired.run("a tick")).noneMatch(line -> line.contains("read 2"));
        assertThat(wired.run("a receive b Appended term=1 match=1 round=2")).contains("a read 2 at 1");
    }

    // Verified to fail if the ReadIndex constructor always starts with round 1.
    @Test
    void bug12ReadRoundNumbersDifferAfterARestart() {
        // The first round number is chosen randomly at each start.
        var settings = wired.machine("b").settings();
        var before = new Raft(settings, RecoveredState.EMPTY, new Random(1));
        var after = new Raft(settings, RecoveredState.EMPTY, new Random(2));

        assertThat(roundAsked(before)).isNotEqualTo(roundAsked(after));
    }

    private static long roundAsked(Raft raft) {
        var append = TranscriptFormat.message("Append term=1 prev=0.0");
        Ready ready = raft.step(List.of(new Input.Received(new NodeId("a"), append), new Input.Read(1)));
        return ((Message.ReadRequest) ready.messages().getFirst().message()).round();
    }

    // Verified to fail if Replication.onTick omits CheckQuorum.
    @Test
    void bug15LeaderWithoutAMajorityStepsDownSoItsFollowerCanVote() {
        // a reaches only b; b reaches a, c and d; e is down. A new leader needs b's vote to get three of five.
        wired.run("nodes a b c d", "node e of a,b,c,d,e");
        for (String id : new String[] {"a", "b", "c", "d"}) {
            wired.run("node " + id + " of a,b,c,d,e");
        }
        wired.run("elect a", "cut a c", "cut a d", "cut a e");
        for (int i = 0; i < 30; i++) {
            wired.run("a tick", "b tick", "deliver a b", "deliver b a", "drop");
        }
        wired.run("cut b e", "cut c e", "cut d e", "d tick 10", "drop", "c tick 10", "settle");

        assertThat(wired.machine("c").role()).isEqualTo("LEADER in 2");
    }

    // Verified to fail if Election.answerPreVote answers only the PreVotes that it grants.
    @Test
    void bug16RefusedPreVoteReportsTheNewerTerm() {
        wired.run("node a of a,b,c term=2 log=1,1,2", "node b of a,b,c term=5 log=1,1", "node c of a,b,c term=2");
        wired.run("cut a c", "cut b c", "settle 60");

        assertThat(wired.machine("a").status().role()).isEqualTo(RaftStatus.RoleName.LEADER);
    }

    // Verified to fail if Election.onVote counts a granted PreVote, and also if a PreVote request is given a real
    // vote.
    @Test
    void bug17GrantedPreVoteNeitherCountsAsNorReplacesARealVote() {
        wired.run("a receive b RequestVote term=1 last=0.0 ELECTION");
        wired.run("a tick 10", "a receive c RequestVote term=2 last=0.0 PRE_VOTE");
        assertThat(wired.machine("a").hardState().vote()).contains(new NodeId("b"));

        wired.run("nodes a b c", "a tick 10", "a receive b Vote term=1 pre granted");
        wired.run("a receive c Vote term=1 pre granted", "a receive b Vote term=1 pre granted");
        assertThat(wired.machine("a").role()).isEqualTo("CANDIDATE in 1");
    }

    // Verified to fail if Replication.flush sends entries only when all peers' windows have room.
    @Test
    void bug24SilentPeerDoesNotBlockReplicationToOthers() {
        wired.run("limits messages=1", "nodes a b c", "elect a", "cut a c");

        for (int i = 0; i < 20; i++) {
            wired.run("a propose x" + i, "settle");
        }
        wired.run("settle 1");

        assertThat(wired.machine("b").appliedCommands()).hasSize(20);
    }

    // Verified to fail if Progress.onMatched keeps probing after a successful Append.
    @Test
    void bug28BatchThatEndsBeforeTheConflictMakesProgress() {
        // An Append holds two entries, and the logs diverge at the fourth entry.
        wired.run("limits append=100 messages=1", "node a of a,b term=5 log=1,1,1,4,4,4,4,5");
        wired.run("node b of a,b term=3 log=1,1,1,2,2,3,3,3,3,3", "elect a");

        assertThat(wired.machine("b").disk()).isEqualTo(wired.machine("a").disk());
    }

    // Verified to fail if Progress.onMatched keeps probing after a successful Append.
    @Test
    void bug28DivergentLogIsRepairedWithAnyBatchSize() {
        for (int bytes = 48; bytes <= 600; bytes += 48) {
            wired.run("limits append=" + bytes + " messages=2 suffix=96");
            wired.run("node a of a,b,c term=6 log=1,1,1,1,1,1,4,4,5,5,6,6", "node c of a,b,c term=3 log=1,2,2,3,3,3");
            wired.run("node b of a,b,c term=6 log=1,1,1,1,1,1,4,4,5,5,6,6", "elect a", "settle 10");

            assertThat(wired.machine("c").disk()).isEqualTo(wired.machine("a").disk());
        }
    }

    @Test
    void conflictWithACommittedEntryStopsTheNode() {
        wired.run("b receive a Append term=1 prev=0.0 entries=1.1,1.2:x commit=2");

        assertThatThrownBy(() -> wired.run("b receive c Append term=2 prev=1.1 entries=2.2"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("2 is committed here");
    }
}
