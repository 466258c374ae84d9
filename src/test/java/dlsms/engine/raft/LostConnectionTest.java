package dlsms.engine.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Checks that a broken connection to the leader triggers an early election. {@code lost-connection.txt} has a complete
 * scenario.
 */
class LostConnectionTest {

    private final TranscriptCluster wired = TranscriptCluster.of("a", "b", "c");

    @Test
    void followerCampaignsEarlyAfterLosingTheLeadersConnection() {
        wired.run("elect a");

        assertThat(wired.run("b lost a")).containsExactly("b is FOLLOWER in 1");
        assertThat(wired.run("b tick").getFirst()).isEqualTo("b is PRE_CANDIDATE in 1");
    }

    @Test
    void followersCampaignInIdOrderStartingAfterTheLostLeader() {
        assertThat(ticksUntilCampaign("b", "a")).isEqualTo(1);
        assertThat(ticksUntilCampaign("c", "a")).isEqualTo(3);
        assertThat(ticksUntilCampaign("c", "b")).isEqualTo(1);
        assertThat(ticksUntilCampaign("a", "b")).isEqualTo(3);
        assertThat(ticksUntilCampaign("a", "c")).isEqualTo(1);
        assertThat(ticksUntilCampaign("b", "c")).isEqualTo(3);
    }

    @Test
    void campaignsAreStaggeredEvenIfTheLostLeaderIsNotAVoter() {
        assertThat(ticksUntilCampaign("a", "zz")).isEqualTo(1);
        assertThat(ticksUntilCampaign("b", "zz")).isEqualTo(3);
    }

    private int ticksUntilCampaign(String self, String lost) {
        var raft = new Raft(wired.machine(self).settings(), RecoveredState.EMPTY, new Random(1));
        var leader = new NodeId(lost);
        raft.step(List.of(new Input.Received(leader, TranscriptFormat.message("Append term=1 prev=0.0"))));
        raft.step(List.of(new Input.PeerLost(leader)));
        int ticks = 0;
        while (raft.status().role() == RaftStatus.RoleName.FOLLOWER) {
            raft.step(List.of(new Input.Tick()));
            ticks++;
        }
        return ticks;
    }

    @Test
    void losingANonLeadersConnectionChangesNothing() {
        wired.run("elect a");

        assertThat(wired.run("b lost c & lost zz")).isEmpty();
        assertThat(wired.run("a lost b")).isEmpty();
        assertThat(wired.run("b tick 9")).isEmpty();
    }

    @Test
    void followerStillConnectedToTheLeaderIgnoresCandidates() {
        wired.run("elect a", "b lost a", "b tick");

        assertThat(wired.run("deliver b c")).isEmpty();
        assertThat(wired.machine("c").role()).isEqualTo("FOLLOWER of a in 1");
    }

    @Test
    void followerThatLostTheLeaderGrantsAPreVoteImmediately() {
        wired.run("elect a", "b lost a");

        assertThat(wired.run("b receive c RequestVote term=2 last=1.1 PRE_VOTE"))
                .containsExactly("b -> c Vote term=2 pre granted");
    }

    @Test
    void normalTimeoutResumesWhenTheLeaderReturns() {
        wired.run("elect a", "b lost a", "b receive a Append term=1 prev=1.1 commit=1");

        assertThat(wired.run("b tick 9")).isEmpty();
        assertThat(wired.run("b tick").getFirst()).isEqualTo("b is PRE_CANDIDATE in 1");
    }

    @Test
    void preVotesAreRetriedQuicklyForOneElectionTimeout() {
        wired.run("elect a", "b lost a");

        long asked = wired.run("b tick 30").stream()
                .filter(line -> line.contains("-> c RequestVote"))
                .count();

        assertThat(asked).isEqualTo(12); // 9 of these, one per tick, are sent within the first timeout of 10 ticks
    }

    @Test
    void candidateAndVotersWaitLongerBeforeRetrying() {
        wired.run("elect a", "b lost a", "c lost a", "b tick", "deliver b c", "deliver c b");
        assertThat(wired.machine("b").role()).isEqualTo("CANDIDATE in 2");
        wired.run("deliver b c");

        assertThat(wired.run("c tick 4")).isEmpty();
        assertThat(wired.run("b tick 4")).isEmpty();
        assertThat(wired.run("b tick").getFirst()).isEqualTo("b is PRE_CANDIDATE in 2");
    }

    @Test
    void ineligibleFollowerForgetsTheLostLeaderButDoesNotCampaign() {
        wired.run("elect a", "b disk SICK", "b lost a");

        assertThat(wired.run("b tick 40")).isEmpty();
        assertThat(wired.machine("b").role()).isEqualTo("FOLLOWER in 1");
    }
}
