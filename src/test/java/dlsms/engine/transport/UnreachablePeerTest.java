package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.NodeId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Known bug 24: one unreachable peer must not delay messages to the others. */
class UnreachablePeerTest {

    private static final NodeId N3 = new NodeId("n3");

    private BlockableProxy valve;
    private LoopbackCluster cluster;

    @AfterEach
    void close() throws IOException {
        valve.close();
        cluster.close();
    }

    @Test
    void peerThatNeverReadsDoesNotDelayOtherNodes() {
        cluster = LoopbackCluster.of(3, this::valveBeforeN3);
        valve.block();
        cluster.start(cluster.members.get(0));
        cluster.start(cluster.members.get(1));
        LoopbackNode leader = cluster.leader();
        await().until(() -> valve.connections() > 0);

        assertApplied(proposeMegabytes(leader, 40));
        assertThat(leader.links.isConnected(N3)).isFalse();
    }

    @Test
    void stalledPeerDoesNotDelayOtherNodesAndLaterCatchesUp() {
        cluster = LoopbackCluster.of(3, this::valveBeforeN3).start();
        LoopbackNode leader = leaderOtherThanN3();
        assertApplied(proposeMegabytes(leader, 1));
        valve.block();
        assertApplied(proposeMegabytes(leader, 40));
        LoopbackNode third = cluster.members.get(2);
        assertThat(third.machine.commands().size()).isLessThan(410);
        valve.unblock();

        cluster.awaitApplied(410);
    }

    @Test
    void droppedPeerConnectionIsReestablished() {
        cluster = LoopbackCluster.of(3, this::valveBeforeN3).start();
        LoopbackNode leader = leaderOtherThanN3();
        for (int i = 1; i <= 3; i++) {
            valve.closeConnections();
            assertApplied(proposeMegabytes(leader, 1));
            cluster.awaitApplied(10 * i);
        }
    }

    @Test
    void peerIsReconnectedAfterItsServerRestarts() {
        cluster = LoopbackCluster.of(3, this::valveBeforeN3).start();
        LoopbackNode leader = leaderOtherThanN3();
        LoopbackNode third = cluster.members.get(2);
        third.stopServer();
        await().until(() -> !leader.links.isConnected(N3));
        assertApplied(proposeMegabytes(leader, 1));
        third.startServer();
        await().atMost(LoopbackNode.TIMEOUT).until(() -> leader.links.isConnected(N3));

        cluster.awaitApplied(10);
    }

    /** Connections opened before the nodes had a cluster id are checked again once they have one. */
    @Test
    void peerIsDisconnectedWhenItTurnsOutToBelongToAnotherCluster() {
        cluster = LoopbackCluster.of(3, this::valveBeforeN3).start();
        LoopbackNode leader = leaderOtherThanN3();
        assertApplied(proposeMegabytes(leader, 1));
        cluster.awaitApplied(10);
        cluster.members.forEach(member -> member.clusterId = Optional.of(member.id.equals(N3) ? "c2" : "c1"));
        LoopbackNode third = cluster.members.get(2);
        await().atMost(LoopbackNode.TIMEOUT).until(() -> third.node.leader().isEmpty());

        assertApplied(proposeMegabytes(leader, 1));
        assertThat(third.machine.commands()).hasSize(10);
    }

    private SortedMap<NodeId, InetSocketAddress> valveBeforeN3(SortedMap<NodeId, InetSocketAddress> listen) {
        valve = new BlockableProxy(listen.get(N3));
        var found = new TreeMap<>(listen);
        found.put(N3, valve.address());
        return found;
    }

    private LoopbackNode leaderOtherThanN3() {
        await().atMost(LoopbackNode.TIMEOUT).until(() -> {
            LoopbackNode leader = cluster.leader();
            boolean third = leader.id.equals(N3);
            return !third || !leader.node.transferTo("n1");
        });
        return cluster.leader();
    }

    private static ArrayList<CompletableFuture<ProposalOutcome>> proposeMegabytes(LoopbackNode member, int megabytes) {
        var answers = new ArrayList<CompletableFuture<ProposalOutcome>>();
        for (int i = 0; i < 10 * megabytes; i++) {
            answers.add(member.propose(new byte[100_000]));
            if (answers.size() % 100 == 0) {
                answers.getLast().join();
            }
        }
        return answers;
    }

    private static void assertApplied(ArrayList<CompletableFuture<ProposalOutcome>> answers) {
        assertThat(answers).allSatisfy(answer -> assertThat(answer.join()).isInstanceOf(AppliedProposal.class));
    }
}
