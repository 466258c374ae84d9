package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tier.All
class NodeWithoutPeersIT {

    @RegisterExtension
    final ClusterExtension extension = ClusterExtension.ofNodes(3);

    @Test
    void nodeThatRestartsAloneStillHasItsLog() {
        var cluster = extension.cluster();
        var leader = cluster.awaitLeader();
        IntStream.range(0, 20).forEach(i -> cluster.operator(leader).submit("kept " + i));
        var agreed = AgreedLog.of(cluster);
        var alone = cluster.nodes().stream()
                .filter(node -> node != leader)
                .findFirst()
                .orElseThrow();

        cluster.nodes().forEach(RealNode::kill);
        alone.launch();
        alone.awaitReady();

        await("its log, read from its own disk").ignoreExceptions().untilAsserted(() -> {
            cluster.operator(alone).reconnect();
            assertThat(AgreedLog.heldBy(cluster.operator(alone), agreed.lastIndex()))
                    .isEqualTo(agreed);
        });
        cluster.launchStopped();
        AgreedLog.of(cluster).assertExtends(agreed);
    }
}
