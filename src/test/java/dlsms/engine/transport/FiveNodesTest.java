package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.engine.node.NodeSettings;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.ProposalOutcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests five nodes over real connections. */
class FiveNodesTest {

    private static final int ELECTIONS_MAX = 5;
    private static final ProposalOutcome LEADER_CHANGED = new ProposalOutcome.Unknown("the leader changed");

    private LoopbackCluster cluster;

    @BeforeEach
    void start() {
        cluster = LoopbackCluster.of(5).start();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void everyNodeAcceptsProposalsAndAllApplyTheSameCommands() {
        cluster.leader();
        var answers = new ArrayList<CompletableFuture<ProposalOutcome>>();
        for (int i = 0; i < 200; i++) {
            for (LoopbackNode member : cluster.members) {
                answers.add(member.propose(member.id + "-" + i));
            }
        }
        assertThat(answers).allSatisfy(answer -> assertThat(answer.join()).isInstanceOf(AppliedProposal.class));
        cluster.awaitApplied(1_000);
        assertThat(cluster.leader().machine.commands()).doesNotHaveDuplicates();
    }

    @Test
    void followerReadsWhatAnotherNodeHasJustWritten() {
        LoopbackNode leader = cluster.leader();
        for (int i = 0; i < 20; i++) {
            String command = "a" + i;
            leader.propose(command).join();
            assertThat(cluster.follower().read()).contains(command);
        }
    }

    @Test
    void clusterSurvivesAKilledLeaderWhichLaterCatchesUp() {
        LoopbackNode old = cluster.leader();
        old.propose("before").join();
        cluster.kill(old);
        LoopbackNode next = cluster.leader();
        assertThat(next.propose("without it").join()).isInstanceOf(AppliedProposal.class);
        cluster.start(old);

        cluster.awaitApplied(2);
    }

    @Test
    void proposalWaitsForTheNextLeaderIfTheClusterIsLeaderless() {
        List<LoopbackNode> killed = new ArrayList<>();
        while (killed.size() < 3) {
            killed.add(cluster.follower());
            cluster.kill(killed.getLast());
        }
        LoopbackNode survivor = cluster.anyRunning();
        await().until(() -> survivor.node.leader().isEmpty());
        var answer = survivor.propose("patient");
        killed.forEach(cluster::start);

        assertThat(answer.join()).isInstanceOf(AppliedProposal.class);
    }

    @Test
    void noProposalIsRefusedDuringALeadershipTransfer() {
        LoopbackNode old = cluster.leader();
        LoopbackNode target = cluster.follower();
        assertThat(old.node.transferTo("n9")).isFalse();
        var answers = new ArrayList<CompletableFuture<ProposalOutcome>>();
        // Raft aborts a transfer that takes too long, so retry it as an operator would.
        await().atMost(LoopbackNode.TIMEOUT).until(() -> {
            old.node.transferTo(target.id.value());
            answers.add(old.propose("at the old one " + answers.size()));
            answers.add(target.propose("at the new one " + answers.size()));
            return target.node.isLeader();
        });

        assertThat(answers).allSatisfy(answer -> assertThat(answer.join()).isInstanceOf(AppliedProposal.class));
        assertThat(cluster.leader()).isSameAs(target);
    }

    /** Known bug 25: a message over the transport's size limit would be resent forever and never arrive. */
    @Test
    void largestCommandIsAppliedAndAnOversizedCommandIsRefused() {
        var large = new byte[3_000_000];
        Arrays.fill(large, (byte) 'x');
        LoopbackNode follower = cluster.follower();
        assertThat(proposeWithRetries(follower, large).join()).isInstanceOf(AppliedProposal.class);
        var largest = new byte[NodeSettings.Limits.DEFAULT.commandBytesMax()];
        assertThat(proposeWithRetries(follower, largest).join()).isInstanceOf(AppliedProposal.class);
        var tooLarge = new byte[largest.length + 1];
        assertThat(follower.propose(tooLarge).join()).isEqualTo(new ProposalOutcome.Busy("commandBytesMax"));

        assertThat(proposeWithRetries(follower, new byte[] {'z'}).join()).isInstanceOf(AppliedProposal.class);
        await().atMost(LoopbackNode.TIMEOUT)
                .until(() -> cluster.members.stream()
                        .allMatch(member -> member.machine.commands().contains("z")));
    }

    @Test
    void proposalsTooLargeForOneMessageAreAllApplied() {
        LoopbackNode follower = cluster.follower();
        List<CompletableFuture<ProposalOutcome>> answers = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            var command = new byte[200_000];
            Arrays.fill(command, (byte) ('a' + i % 26));
            answers.add(proposeWithRetries(follower, command));
        }
        assertThat(answers).allSatisfy(answer -> assertThat(answer.join()).isInstanceOf(AppliedProposal.class));
    }

    /** Repeats a proposal whose leader has changed, because large commands can cause elections on a busy machine. */
    private static CompletableFuture<ProposalOutcome> proposeWithRetries(LoopbackNode member, byte[] command) {
        CompletableFuture<ProposalOutcome> answer = member.propose(command);
        for (int retry = 0; retry < ELECTIONS_MAX; retry++) {
            answer = answer.thenComposeAsync(outcome -> outcome.equals(LEADER_CHANGED)
                    ? member.propose(command)
                    : CompletableFuture.completedFuture(outcome));
        }
        return answer;
    }
}
