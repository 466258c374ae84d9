package dlsms.engine.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that nodes ignore candidates while they hear from a leader (T§4.2.3), and that a leader without a majority
 * steps down (CheckQuorum, T§6.2).
 */
class LeaderStickinessTest {

    private final TranscriptCluster wired = TranscriptCluster.of("a", "b", "c");

    @ParameterizedTest
    @ValueSource(strings = {"ELECTION", "PRE_VOTE"})
    void followerWithALiveLeaderIgnoresAHigherTermCandidate(String reason) {
        wired.run("elect a", "b tick 9");

        assertThat(wired.run("b receive c RequestVote term=2 last=1.1 " + reason))
                .isEmpty();
        assertThat(wired.machine("b").role()).isEqualTo("FOLLOWER of a in 1");
    }

    @Test
    void followerVotesAfterTheMinimumElectionTimeout() {
        wired.run("elect a", "b tick 10");

        assertThat(wired.run("b receive c RequestVote term=2 last=1.1 ELECTION"))
                .contains("b => c Vote term=2 granted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ELECTION", "PRE_VOTE"})
    void leaderIgnoresAHigherTermCandidate(String reason) {
        wired.run("elect a");

        assertThat(wired.run("a receive c RequestVote term=2 last=1.1 " + reason))
                .isEmpty();
        assertThat(wired.machine("a").role()).isEqualTo("LEADER in 1");
    }

    @Test
    void voteRequestForALeadershipTransferIsNotIgnored() {
        wired.run("elect a");

        assertThat(wired.run("b receive c RequestVote term=2 last=1.1 TRANSFER"))
                .contains("b => c Vote term=2 granted");
        assertThat(wired.run("a receive c RequestVote term=2 last=1.1 TRANSFER"))
                .contains("a is FOLLOWER in 2", "a => c Vote term=2 granted");
    }

    @Test
    void restartedNodeVotesImmediately() {
        wired.run("elect a", "restart b");

        assertThat(wired.run("b receive c RequestVote term=2 last=1.1 ELECTION"))
                .contains("b => c Vote term=2 granted");
    }

    @Test
    void leaderWithoutAMajorityStepsDownAndKeepsItsTerm() {
        wired.run("elect a", "cut a b", "cut a c");

        assertThat(wired.run("a tick 9")).noneMatch(line -> line.contains(" is "));
        assertThat(wired.run("a tick 1")).containsExactly("a is FOLLOWER in 1");
        assertThat(wired.machine("a").hardState().term()).isEqualTo(1);
    }

    /** Node a is elected by b, which then dies. Node c has just started and is not connected yet. */
    @Test
    void newLeaderWaitsLongerForPeersThatHaveNotAnsweredYet() {
        wired.run("cut a c", "a tick 10", "settle");
        assertThat(wired.machine("a").role()).isEqualTo("LEADER in 1");
        wired.run("cut a b", "a tick 15");
        assertThat(wired.machine("a").role()).isEqualTo("LEADER in 1");

        wired.run("heal a c", "settle 8");

        assertThat(wired.machine("a").role()).isEqualTo("LEADER in 1");
        assertThat(wired.machine("c").role()).isEqualTo("FOLLOWER of a in 1");
    }

    @Test
    void newLeaderStepsDownAfterTwoTimeoutsWithoutAnAnswer() {
        wired.run("a tick 10", "deliver a b", "deliver b a", "deliver a b", "deliver b a");
        wired.run("drop", "cut a b", "cut a c");

        assertThat(wired.run("a tick 19")).noneMatch(line -> line.contains(" is "));
        assertThat(wired.run("a tick 1")).containsExactly("a is FOLLOWER in 1");
    }

    @Test
    void leaderWithAMajorityStaysLeader() {
        wired.run("elect a", "cut a b");

        wired.run("settle 40");

        assertThat(wired.machine("a").role()).isEqualTo("LEADER in 1");
    }

    @Test
    void rejectionCountsAsAnAnswerForCheckQuorum() {
        wired.run("elect a", "cut a b", "cut a c", "a tick 9");
        wired.run("a receive b AppendRejected term=1 rejected=1 hint=0.0");

        wired.run("a tick 5");

        assertThat(wired.machine("a").role()).isEqualTo("LEADER in 1");
    }

    @Test
    void nodeWithAHigherTermRejoinsThroughAnElection() {
        // c starts term 2, but its requests are lost. The other nodes still follow a in term 1.
        wired.run("elect a", "c receive b TimeoutNow term=1", "drop");
        assertThat(wired.machine("c").role()).isEqualTo("CANDIDATE in 2");

        wired.run("settle 60");

        assertThat(wired.machine("c").status().leader()).isPresent();
        assertThat(wired.machine("a").status().leader())
                .isEqualTo(wired.machine("c").status().leader());
    }
}
