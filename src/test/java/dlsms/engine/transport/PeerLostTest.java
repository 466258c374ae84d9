package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.engine.raft.NodeId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that a broken connection is reported immediately, unlike a silent one. n3 is reached through a
 * {@link BlockableProxy}.
 */
class PeerLostTest {

    private static final NodeId N3 = new NodeId("n3");

    /** A timeout shorter than the 8 s that an unanswered ping needs, so that a ping cannot be what detects the loss. */
    private static final Duration BEFORE_A_PING_FAILS = Duration.ofSeconds(5);

    private BlockableProxy valve;
    private LoopbackCluster cluster;

    @BeforeEach
    void start() {
        cluster = LoopbackCluster.of(3, this::valveBeforeN3).start();
        await().atMost(LoopbackNode.TIMEOUT).until(() -> cluster.leader() != cluster.members.get(2) || handedOver());
        await().atMost(LoopbackNode.TIMEOUT)
                .until(() -> cluster.members.stream()
                        .allMatch(member -> cluster.members.stream()
                                .allMatch(peer -> peer == member || member.links.isConnected(peer.id))));
        cluster.leader().propose("heard by all").join();
        cluster.awaitApplied(1);
        cluster.members.forEach(member -> member.lost.clear());
    }

    private boolean handedOver() {
        cluster.leader().node.transferTo("n1");
        return false;
    }

    @AfterEach
    void close() throws IOException {
        valve.close();
        cluster.close();
    }

    @Test
    void deadPeerIsReportedLostOnlyOnce() {
        LoopbackNode leader = cluster.leader();
        cluster.kill(leader);
        List<LoopbackNode> others =
                cluster.members.stream().filter(each -> each != leader).toList();

        for (LoopbackNode each : others) {
            await().atMost(BEFORE_A_PING_FAILS).until(() -> each.lost.contains(leader.id));
        }
        cluster.leader();
        for (LoopbackNode each : others) {
            assertThat(Collections.frequency(each.lost, leader.id)).isEqualTo(1);
        }
        assertThat(leader.lost).as("what it closed itself").isEmpty();
    }

    @Test
    void followerImmediatelyDetectsACutConnectionFromItsLeader() {
        LoopbackNode third = cluster.members.get(2);
        NodeId leader = cluster.leader().id;
        valve.closeConnections();

        await().atMost(BEFORE_A_PING_FAILS).until(() -> third.lost.contains(leader));
        await().atMost(BEFORE_A_PING_FAILS).until(() -> cluster.leader().lost.equals(List.of(N3)));
        cluster.leader().propose("after it").join();
        cluster.awaitApplied(2);
        assertThat(third.lost).containsOnly(leader);

        valve.closeConnections();
        await().atMost(LoopbackNode.TIMEOUT)
                .until(() -> Collections.frequency(cluster.members.get(0).lost, N3)
                                + Collections.frequency(cluster.members.get(1).lost, N3)
                        >= 3);
    }

    /** The election timeout fires first. The connection is reported lost only after a ping goes unanswered. */
    @Test
    void idleConnectionCountsAsLostOnlyAfterAPingTimesOut() {
        LoopbackNode third = cluster.members.get(2);
        NodeId leader = cluster.leader().id;
        valve.block();

        await().atMost(LoopbackNode.TIMEOUT).until(() -> third.node.leader().isEmpty());
        assertThat(third.lost).isEmpty();
        await().atMost(LoopbackNode.TIMEOUT).until(() -> third.lost.contains(leader));
    }

    @Test
    void lossIsReportedOnceUntilThePeerReconnects() {
        var reported = new java.util.ArrayList<NodeId>();
        var connected = new java.util.HashSet<NodeId>();
        var losses = new PeerLossDetector(connected::contains, reported::add);
        losses.onConnectionBroken(N3);
        losses.onMessage(N3); // a message sent before the break, on the other connection
        losses.onConnectionBroken(N3);
        assertThat(reported).containsExactly(N3);
        connected.add(N3);
        losses.onMessage(N3);
        losses.onConnectionBroken(N3);
        assertThat(reported).containsExactly(N3, N3);
    }

    private SortedMap<NodeId, InetSocketAddress> valveBeforeN3(SortedMap<NodeId, InetSocketAddress> listen) {
        valve = new BlockableProxy(listen.get(N3));
        var found = new TreeMap<>(listen);
        found.put(N3, valve.address());
        return found;
    }
}
