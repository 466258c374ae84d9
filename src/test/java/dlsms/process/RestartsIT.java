package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Checks that READY is a safe signal for rolling restarts, and that starting nodes never wait for each other forever.
 * Whether the leader changes depends on the machine's load, so {@code ReturningNodeTest} checks that in simulated time.
 */
@Tier.All
class RestartsIT {
    @RegisterExtension
    static final ClusterExtension extension = ClusterExtension.ofNodes(3, "--sample-data");

    private static void restart(RealNode node) {
        node.launch();
        node.awaitReady();
    }

    private static String readyLine(RealNode node) {
        return node.outLines().getFirst();
    }

    @Test
    void rollingRestartLosesNoWritesAndEachReadyNodeKnowsTheLeader() {
        var cluster = extension.cluster();
        try (var load = ReservationLoad.start(cluster, 4)) {
            for (RealNode node : cluster.nodes()) {
                load.awaitAcknowledged(load.acknowledged() + 20);
                node.terminate();
                restart(node);
                assertThat(readyLine(node)).doesNotContain("lacks=");
            }
            var leader = cluster.awaitLeader();
            leader.kill();
            load.awaitAcknowledged(load.acknowledged() + 20);
            restart(leader);
            load.stop();
            load.assertEachIsThereOnce();
        }
    }

    @Test
    void clusterStartsIfEachNodeIsLaunchedAfterThePreviousIsReady() {
        var cluster = extension.cluster();
        cluster.nodes().forEach(RealNode::terminate);

        cluster.nodes().forEach(RestartsIT::restart);

        assertThat(readyLine(cluster.node(0))).endsWith(" lacks=leader");
        assertThat(readyLine(cluster.node(2))).doesNotContain("lacks=");
    }
}
