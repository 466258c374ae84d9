package dlsms.engine.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a member is identified by both its name and its disk. {@code lost-disk.txt} has a complete scenario. */
class LostDiskTest {

    private static final String OF = " of a/1,b/2,c/3 ";
    private final TranscriptCluster wired = new TranscriptCluster();
    private int questions;

    @BeforeEach
    void createThreeNodesWithDisks() {
        wired.run("node a" + OF + "disk=1", "node b" + OF + "disk=2", "node c" + OF + "disk=3");
    }

    private void leaderAndEmptyC() {
        wired.run("elect a", "node c" + OF + "disk=33");
    }

    @Test
    void voteRequestNamesTheVotersExpectedDisk() {
        assertThat(wired.run("a tick 10"))
                .contains(
                        "a -> b RequestVote term=1 last=0.0 disk=2 PRE_VOTE",
                        "a -> c RequestVote term=1 last=0.0 disk=3 PRE_VOTE");
    }

    @Test
    void nodeIgnoresVoteRequestsForAnotherDisk() {
        wired.run("node c" + OF + "disk=33");

        for (String reason : new String[] {"PRE_VOTE", "ELECTION", "TRANSFER"}) {
            assertThat(wired.run("c receive a RequestVote term=1 last=0.0 disk=3 " + reason))
                    .isEmpty();
        }
        assertThat(wired.run("c receive a RequestVote term=1 last=0.0 disk=33 ELECTION"))
                .contains("c => a Vote term=1 granted");
    }

    @Test
    void nodeOnANewDiskNeverCampaignsEvenWhenAsked() {
        wired.run("node c" + OF + "disk=33");

        assertThat(wired.run("c tick 40")).isEmpty();
        assertThat(wired.run("c receive a TimeoutNow term=0")).isEmpty();
    }

    /** Nodes whose membership still names the old disk would count this node as that voter. */
    @Test
    void nodeOnTheWrongDiskDoesNotCampaignEvenIfItsLogBlocksAnElection() {
        wired.run("node c of a/1,b/2,c/33 disk=3 log=1");
        wired.run("c receive a RequestVote term=2 last=0.0 disk=3 PRE_VOTE");

        assertThat(wired.run("c tick 40")).isEmpty();
    }

    @Test
    void returningMemberCampaignsIfItsLogBlocksAnElection() {
        wired.run("node c of a/1,b/2,~c/33 disk=33 log=1");
        wired.run("c receive a RequestVote term=2 last=0.0 disk=33 PRE_VOTE");

        assertThat(wired.run("c tick 20")).contains("c is PRE_CANDIDATE in 1");
    }

    @Test
    void returningMemberOnAnUnrecordedDiskDoesNotCampaign() {
        wired.run("node c of a/1,b/2,~c/33 disk=34 log=1");
        wired.run("c receive a RequestVote term=2 last=0.0 disk=34 PRE_VOTE");

        assertThat(wired.run("c tick 40")).isEmpty();
    }

    @Test
    void acknowledgementFromANewDiskDoesNotCommit() {
        leaderAndEmptyC();
        wired.run("cut a b", "a propose x");

        assertThat(wired.run("a receive c Appended term=1 match=2 disk=33")).noneMatch(it -> it.contains("applies"));
    }

    @Test
    void answerFromANewDiskDoesNotCountForCheckQuorum() {
        leaderAndEmptyC();
        wired.run("cut a b");

        assertThat(wired.run("settle 20")).contains("a is FOLLOWER in 1");
    }

    @Test
    void answerFromANewDiskDoesNotConfirmARead() {
        leaderAndEmptyC();
        wired.run("cut a b", "a read 1");

        assertThat(wired.run("a receive c Appended term=1 match=1 round=1 disk=33"))
                .noneMatch(it -> it.contains("read 1"));
        wired.run("node c" + OF + "disk=3");
    }

    @Test
    void answerFromTheRecordedDiskConfirmsARead() {
        wired.run("elect a", "cut a b", "a read 1");

        assertThat(wired.run("a receive c Appended term=1 match=1 round=1 disk=3"))
                .contains("a read 1 at 1");
    }

    @Test
    void matchIndexIsResetWhenTheDiskChanges() {
        wired.run("elect a", "a propose x", "settle");

        aHearsC("rejected=2 hint=0.0 disk=33");

        assertThat(wired.run("status a")).anyMatch(line -> line.startsWith("c ") && line.contains("match=0"));
    }

    /** Simulates c reporting a disk number to the leader a, and then confirming it when asked. */
    private void aHearsC(String rejection) {
        wired.run("a receive c AppendRejected term=1 " + rejection);
        questions++;
        wired.run("a receive c AppendRejected term=1 round=" + questions + " " + rejection);
    }

    @Test
    void memberOnANewDiskBecomesAVoterAgainAfterCatchingUp() {
        leaderAndEmptyC();

        assertThat(wired.run("settle 2").toString()).contains("[a/1;b/2;~c/33]", "[a/1;b/2;c/33]");
        assertThat(wired.run("members b")).containsExactly("b [a/1;b/2;c/33] from 3");
    }

    @Test
    void removedMemberCanBeAddedAgainWithItsOldDisk() {
        wired.run("elect a", "a remove c", "settle 20", "a add c", "settle 40");

        assertThat(wired.run("status a")).anyMatch(line -> line.startsWith("c ") && line.contains("replicating"));
        assertThat(wired.run("members a").toString()).contains("c/3");
    }

    // Found by the simulator: the leader concluded that the voter had lost its disk again, leaving two of four voters.
    @Test
    void delayedMessageFromTheOldDiskChangesNothing() {
        leaderAndEmptyC();
        wired.run("settle 2");

        wired.run("a receive c Appended term=1 match=1 disk=3", "settle 2");
        wired.run("a receive c AppendRejected term=1 rejected=1 hint=0.0 disk=3", "settle 2");

        assertThat(wired.run("members a")).containsExactly("a [a/1;b/2;c/33] from 3");
    }

    // Found by the simulator: an isolated leader treated the delayed message as a new disk change. Another voter then
    // lost its disk, leaving two of four voters.
    @Test
    void delayedMessageFromTheOldDiskChangesNothingAfterALongSilence() {
        leaderAndEmptyC();
        wired.run("settle 2", "cut a c", "settle 40");

        wired.run("a receive c Appended term=1 match=1 disk=3", "settle 2");
        wired.run("a receive c Appended term=1 match=1 round=1 disk=3", "heal", "settle 2");

        assertThat(wired.run("members a")).containsExactly("a [a/1;b/2;c/33] from 3");
    }

    @Test
    void droppedDiskConfirmationRequestIsResentWithTheNextHeartbeat() {
        wired.run("elect a", "a receive c AppendRejected term=1 rejected=1 hint=0.0 disk=33", "drop a c");

        assertThat(wired.run("a tick 2"))
                .anyMatch(line -> line.startsWith("a -> c Append") && line.contains("round=1"));
    }

    @Test
    void messageFromTheRecordedDiskCancelsAPendingDiskChange() {
        wired.run("elect a", "a receive c AppendRejected term=1 rejected=1 hint=0.0 disk=33");
        wired.run("a receive c Appended term=1 match=1 disk=3");

        wired.run(
                "a receive c AppendRejected term=1 rejected=1 hint=0.0 round=1 disk=33", "deliver a b", "deliver b a");

        assertThat(wired.run("members a")).containsExactly("a [a/1;b/2;c/3] from 0");
    }

    @Test
    void returningMemberCannotBePromotedManually() {
        leaderAndEmptyC();
        aHearsC("rejected=1 hint=0.0 disk=33");
        wired.run("cut a c", "settle");

        assertThat(wired.run("a promote c"))
                .containsExactly("a proposal 1 refused: c becomes a voter by itself as soon as it has caught up");
    }

    @Test
    void secondDiskLossWhileReturningIsRecorded() {
        leaderAndEmptyC();
        aHearsC("rejected=1 hint=0.0 disk=33");
        wired.run("deliver a b", "deliver b a");

        aHearsC("rejected=2 hint=0.0 disk=34");
        wired.run("deliver a b", "deliver b a");

        assertThat(wired.run("members a")).containsExactly("a [a/1;b/2;~c/34] from 3");
    }

    @Test
    void diskChangeWaitsForACommitInTheCurrentTerm() {
        wired.run("node a" + OF + "disk=1 log=1", "a tick 10", "a receive b Vote term=2 pre granted");
        wired.run("a receive b Vote term=2 granted");

        wired.run("a receive c AppendRejected term=2 rejected=1 hint=0.0 disk=33");

        assertThat(wired.run("members a")).containsExactly("a [a/1;b/2;c/3] from 0");
    }

    @Test
    void learnersDiskIsRecordedAtFirstContactAndWhenItChanges() {
        wired.run("elect a", "a add d", "settle", "node d" + OF + "disk=4", "settle 4");
        assertThat(wired.run("members a")).containsExactly("a [a/1;b/2;c/3;+d/4] from 3");

        wired.run("node d" + OF + "disk=44");
        wired.run("settle 4");

        assertThat(wired.run("members d")).containsExactly("d [a/1;b/2;c/3;+d/44] from 4");
    }

    @Test
    void learnerIsPromotedOnlyAfterItsDiskIsCommitted() {
        wired.run("elect a", "a add d", "settle", "node d" + OF + "disk=4", "cut a b", "cut a c");
        wired.run("settle 2");

        assertThat(wired.run("a promote d").toString()).contains("is not committed yet");
        wired.run("heal", "settle 4");
        assertThat(wired.run("a promote d")).contains("a proposal 3 appended at 1.4");
    }

    @Test
    void answerWithoutADiskNumberDoesNotCountOnceADiskIsRecorded() {
        wired.run("elect a", "cut a b", "a propose x");

        assertThat(wired.run("a receive c Appended term=1 match=2")).noneMatch(line -> line.contains("applies"));
        assertThat(wired.run("members a")).containsExactly("a [a/1;b/2;c/3] from 0");
    }
}
