package dlsms.engine.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Faults that other implementations of Raft had. There are 28, and the name of each test begins with the fault's number
 * and says what must happen instead. Faults of other parts are tested beside them ({@code OthersBugsOf...}); 10, 12, 15
 * and 16 also have scenes in {@code src/test/resources/raft}.
 */
class OthersBugsTest {

    private final Wired wired = Wired.of("a", "b", "c");

    // Put back by sending the vote at once, in Election.answer: red.
    @Test
    void bug1AVoteIsNotGivenWhenItsWriteFails() {
        assertThat(wired.run("a crash-writing receive b RequestVote term=1 last=0.0 ELECTION"))
                .isEmpty();

        // It left no trace: after the crash another candidate may have the vote.
        assertThat(wired.run("a receive c RequestVote term=1 last=0.0 ELECTION"))
                .contains("a => c Vote term=1 granted");
    }

    // Put back by sending the requests at once, in Election.campaign: red.
    @Test
    void bug2ACandidateAsksNobodyBeforeItsTermAndOwnVoteAreWritten() {
        wired.run("a tick 10");

        assertThat(wired.run("a crash-writing receive b Vote term=1 pre granted"))
                .isEmpty();
        assertThat(wired.machine("a").hardState()).isEqualTo(HardState.INITIAL);
    }

    // Put back by counting its own vote as it begins to stand, in RaftState.becomeCandidate: red.
    @Test
    void bug2ACandidatesOwnVoteCountsOnlyWhenItIsWritten() {
        wired.run("a tick 10");

        // Of three, b's vote and the own one elect; in this turn the own one isn't written yet.
        // As a leader it would send its first entry.
        assertThat(wired.run("a crash-writing receive b Vote term=1 pre granted & receive b Vote term=1 granted"))
                .isEmpty();
        assertThat(wired.machine("a").role()).isEqualTo("FOLLOWER in 0");
    }

    // Put back by sending Appended at once, in Following.onAppend: red.
    @Test
    void bug5NothingIsAcknowledgedAheadOfTheDisk() {
        assertThat(wired.run("b crash-writing receive a Append term=1 prev=0.0 entries=1.1"))
                .isEmpty();
        assertThat(wired.run("b crash-writing receive a Append term=1 prev=0.0 entries=1.1 "
                        + "& receive a Append term=1 prev=0.0 entries=1.1"))
                .isEmpty();
        assertThat(wired.run("b crash-writing receive a Append term=1 prev=0.0 entries=1.1 "
                        + "& receive a Append term=1 prev=1.1"))
                .isEmpty();
    }

    // Put back by acknowledging the log's end, in Following.onAppend: red.
    @Test
    void bug5AnEmptyAppendAcknowledgesItsOwnPreviousEntryNotTheLogsEnd() {
        wired.run("node b of a,b,c term=1 log=1,1,1");

        assertThat(wired.run("b receive a Append term=1 prev=1.1")).contains("b => a Appended term=1 match=1");
    }

    // Put back by going on as a candidate where the vote is its own, in the constructor of RaftState: red.
    @Test
    void bug6ALeaderThatLostEntriesOfItsTermDoesNotLeadInThatTermAgain() {
        wired.run("elect a", "a crash-writing propose x", "deliver a b", "drop");

        // b has the entry that a lost. Now votes of term 1 arrive that were delayed.
        wired.run("a receive b Vote term=1 granted", "a receive c Vote term=1 granted");
        assertThat(wired.machine("a").role()).isEqualTo("FOLLOWER in 1");

        wired.run("b tick 10", "c tick 10", "drop", "elect a");
        assertThat(wired.machine("a").role()).isEqualTo("LEADER in 2");
        assertThat(Text.of(wired.machine("b").disk())).isEqualTo("1.1,2.2");
    }

    // Put back by cutting off what stands behind a request's last entry, in Following.store: red.
    @Test
    void bug8ALateShorterAppendDoesNotCutAnAcknowledgedTail() {
        wired.run("b receive a Append term=1 prev=0.0 entries=1.1,1.2:x,1.3:y");

        assertThat(wired.run("b receive a Append term=1 prev=0.0 entries=1.1"))
                .containsExactly("b => a Appended term=1 match=1");
        assertThat(Text.of(wired.machine("b").disk())).isEqualTo("1.1,1.2:x,1.3:y");
        assertThat(wired.run("status b")).containsExactly("b FOLLOWER term=1 last=1.3 commit=0");
    }

    // Put back by committing up to the log's end, in Following.onAppend: red.
    @Test
    void bug9NothingIsCommittedBeyondWhatTheRequestMatched() {
        // b's 2 and 3 are of a leader whose entries never were committed; the new leader's heartbeat covers 1 only.
        wired.run("node b of a,b,c term=2 log=1,2,2");

        assertThat(wired.run("b receive a Append term=3 prev=1.1 commit=3")).contains("b applies 1.1");
        assertThat(wired.machine("b").status().commitIndex()).isEqualTo(1);
    }

    // Put back by committing up to the log's end, in Following.learnCommit: red.
    @Test
    void bug9AReadsAnswerCommitsNothingBeyondWhatMatchedEither() {
        wired.run("node b of a,b,c term=2 log=1,2,2", "b receive a Append term=3 prev=1.1", "b read 1");

        wired.run("b receive a ReadGranted term=3 round=1 index=3");

        assertThat(wired.machine("b").status().commitIndex()).isEqualTo(1);
    }

    // Put back by committing whatever a majority has, in Replication.commit: red.
    @Test
    void bug10AnEntryOfAnEarlierTermIsNotCommittedByCounting() {
        wired.run("node a of a,b,c term=3 log=1,2", "a tick 10", "a receive b Vote term=4 pre granted");
        wired.run("a receive b Vote term=4 granted");

        wired.run("a receive b Appended term=4 match=2", "a receive c Appended term=4 match=2");
        assertThat(wired.machine("a").status().commitIndex()).isZero();

        wired.run("a receive b Appended term=4 match=3");
        assertThat(wired.machine("a").status().commitIndex()).isEqualTo(3);
    }

    // Put back by beginning rounds at once, in ReadIndex.beginRound: red.
    @Test
    void bug11ANewLeaderAnswersNoReadBeforeItsFirstCommit() {
        wired.run("node a of a,b,c term=1 log=1,1", "a tick 10");
        wired.run("a receive b Vote term=2 pre granted", "a receive b Vote term=2 granted", "a read 1");

        assertThat(wired.run("a receive b Appended term=2 match=2 round=1 & receive c Appended term=2 match=2 round=1"))
                .noneMatch(line -> line.contains("read 1"));
    }

    // Put back by not comparing the rounds' numbers, in ReadIndex.confirm: red.
    @Test
    void bug12AnAnswerToAnOldRoundDoesNotConfirmANewRead() {
        wired.run("elect a", "a read 1", "settle", "a read 2", "drop");

        assertThat(wired.run("a receive b Appended term=1 match=1 round=1")).noneMatch(line -> line.contains("read 2"));
        assertThat(wired.run("a tick")).noneMatch(line -> line.contains("read 2"));
        assertThat(wired.run("a receive b Appended term=1 match=1 round=2")).contains("a read 2 at 1");
    }

    // Put back by beginning with round 1 after each start, in the constructor of ReadIndex: red.
    @Test
    void bug12AnAnswerThatComesAfterARestartDoesNotFitANewQuestion() {
        // The first number is drawn at each start.
        var settings = wired.machine("b").settings();
        var before = new Raft(settings, RecoveredState.EMPTY, new Random(1));
        var after = new Raft(settings, RecoveredState.EMPTY, new Random(2));

        assertThat(roundAsked(before)).isNotEqualTo(roundAsked(after));
    }

    private static long roundAsked(Raft raft) {
        var append = Text.message("Append term=1 prev=0.0");
        Ready ready = raft.step(List.of(new Input.Received(new NodeId("a"), append), new Input.Read(1)));
        return ((Message.ReadRequest) ready.messages().getFirst().message()).round();
    }

    // Put back by leaving CheckQuorum out, in Replication.onTick: red.
    @Test
    void bug15ALeaderWithoutAMajorityReleasesTheOneWhoHearsIt() {
        // a hears only b, which hears a, and c and d; e is down. Only with b's vote there are three of five.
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

    // Put back by answering only with a yes, in Election.answerBeforehand: red.
    @Test
    void bug16ARefusedPreVoteTellsTheNewerTerm() {
        wired.run("node a of a,b,c term=2 log=1,1,2", "node b of a,b,c term=5 log=1,1", "node c of a,b,c term=2");
        wired.run("cut a c", "cut b c", "settle 60");

        assertThat(wired.machine("a").status().role()).isEqualTo(RaftStatus.RoleName.LEADER);
    }

    // Put back by counting a yes to a PreVote, in Election.onVote, and by giving votes to PreVotes: both red.
    @Test
    void bug17AYesToAPreVoteIsNoVoteAndTakesNoneBack() {
        wired.run("a receive b RequestVote term=1 last=0.0 ELECTION");
        wired.run("a tick 10", "a receive c RequestVote term=2 last=0.0 PRE_VOTE");
        assertThat(wired.machine("a").hardState().vote()).contains(new NodeId("b"));

        wired.run("nodes a b c", "a tick 10", "a receive b Vote term=1 pre granted");
        wired.run("a receive c Vote term=1 pre granted", "a receive b Vote term=1 pre granted");
        assertThat(wired.machine("a").role()).isEqualTo("CANDIDATE in 1");
    }

    // Put back by sending entries only when all windows have room, in Replication.flush: red.
    @Test
    void bug24ASilentPeerDoesNotKeepTheOthersFromGettingEntries() {
        wired.run("limits messages=1", "nodes a b c", "elect a", "cut a c");

        for (int i = 0; i < 20; i++) {
            wired.run("a propose x" + i, "settle");
        }
        wired.run("settle 1");

        assertThat(wired.machine("b").appliedCommands()).hasSize(20);
    }

    // Put back by probing on after an Append that fitted, in Progress.matched: red.
    @Test
    void bug28ABatchThatEndsShortOfTheConflictMakesProgress() {
        // An Append has room for two entries; the logs differ from the fourth on.
        wired.run("limits append=100 messages=1", "node a of a,b term=5 log=1,1,1,4,4,4,4,5");
        wired.run("node b of a,b term=3 log=1,1,1,2,2,3,3,3,3,3", "elect a");

        assertThat(wired.machine("b").disk()).isEqualTo(wired.machine("a").disk());
    }

    // As above: red.
    @Test
    void bug28NoMatterWhereTheBatchesEnd() {
        for (int bytes = 48; bytes <= 600; bytes += 48) {
            wired.run("limits append=" + bytes + " messages=2 suffix=96");
            wired.run("node a of a,b,c term=6 log=1,1,1,1,1,1,4,4,5,5,6,6", "node c of a,b,c term=3 log=1,2,2,3,3,3");
            wired.run("node b of a,b,c term=6 log=1,1,1,1,1,1,4,4,5,5,6,6", "elect a", "settle 10");

            assertThat(wired.machine("c").disk()).isEqualTo(wired.machine("a").disk());
        }
    }

    @Test
    void aCommittedEntryThatALeaderContradictsStopsTheNode() {
        wired.run("b receive a Append term=1 prev=0.0 entries=1.1,1.2:x commit=2");

        assertThatThrownBy(() -> wired.run("b receive c Append term=2 prev=1.1 entries=2.2"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("2 is committed here");
    }
}
