package dlsms.engine.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests PreVote (T§9.6): a node first asks whether it could win, and asking changes no state. */
class PreVoteTest {

    private final TranscriptCluster wired = TranscriptCluster.of("a", "b", "c");

    @Test
    void partitionedNodeDoesNotIncreaseItsTerm() {
        wired.run("elect a", "settle", "cut c a", "cut c b");

        wired.run("c tick 100");

        assertThat(wired.machine("c").hardState().term()).isEqualTo(1);
    }

    @Test
    void partitionedNodeDoesNotDisruptTheLeaderWhenItReturns() {
        wired.run("elect a", "cut c a", "cut c b", "c tick 10", "heal");

        wired.run("c tick 10", "settle 4");

        assertThat(wired.machine("a").role()).isEqualTo("LEADER in 1");
        assertThat(wired.machine("c").role()).isEqualTo("FOLLOWER of a in 1");
    }

    @Test
    void requestingPreVotesWritesNothing() {
        assertThat(wired.run("a tick 10")).noneMatch(line -> line.contains("writes"));
    }

    /** With known bug 17, a granted PreVote would bind the voter. */
    @Test
    void grantingAPreVoteWritesNothingAndIsNotBinding() {
        assertThat(wired.run("a receive b RequestVote term=1 last=0.0 PRE_VOTE"))
                .containsExactly("a -> b Vote term=1 pre granted");
        assertThat(wired.run("a receive c RequestVote term=1 last=0.0 PRE_VOTE"))
                .containsExactly("a -> c Vote term=1 pre granted");
        assertThat(wired.run("a receive c RequestVote term=1 last=0.0 ELECTION"))
                .contains("a => c Vote term=1 granted");
    }

    @Test
    void grantingAPreVoteDoesNotResetTheElectionTimer() {
        wired.run("a tick 9", "a receive b RequestVote term=1 last=0.0 PRE_VOTE");

        assertThat(wired.run("a tick 1")).contains("a is PRE_CANDIDATE in 0");
    }

    @Test
    void minorityOfPreVotesDoesNotStartATerm() {
        wired.run("nodes a b c d e", "a tick 10", "a receive b Vote term=1 pre granted");

        assertThat(wired.machine("a").role()).isEqualTo("PRE_CANDIDATE in 0");
    }

    @Test
    void preVoteForAnotherTermDoesNotCount() {
        wired.run("node a of a,b,c term=4 log=1", "a tick 10");

        wired.run("a receive b Vote term=4 pre granted", "a receive b Vote term=6 pre granted");

        assertThat(wired.machine("a").role()).isEqualTo("PRE_CANDIDATE in 4");
    }

    @Test
    void preCandidateAdoptsAHigherTermFromARefusal() {
        wired.run("a tick 10");

        assertThat(wired.run("a receive b Vote term=8 pre refused"))
                .containsExactly("a is FOLLOWER in 8", "a writes term=8 vote=-");
    }

    @Test
    void preCandidateStillVotesForOthers() {
        wired.run("a tick 10");

        assertThat(wired.run("a receive b RequestVote term=1 last=0.0 ELECTION"))
                .containsExactly("a is FOLLOWER in 1", "a writes term=1 vote=b", "a => b Vote term=1 granted");
    }

    @Test
    void preCandidateFollowsALeaderInTheSameTerm() {
        wired.run("node a of a,b,c term=1 log=1", "a tick 10");

        wired.run("a receive b Append term=1 prev=1.1");

        assertThat(wired.machine("a").role()).isEqualTo("FOLLOWER of b in 1");
    }
}
