package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the state of a new cluster right after its first start. */
@Tier.Release
class NewClusterIT {

    @Test
    void newClusterHasTheNewestLevelAndTokenFilesOnceReady() {
        await("a start in which no node gives up waiting for the others")
                .atMost(Duration.ofMinutes(3))
                .until(NewClusterIT::startsAndIsComplete);
    }

    /** Returns false if a node printed READY without a leader, which can happen if its peers start seconds later. */
    private static boolean startsAndIsComplete() {
        try (var cluster = RealCluster.prepare("new-cluster", 3, List.of())) {
            cluster.launchStopped();
            if (cluster.nodes().stream()
                    .anyMatch(node -> node.outLines().getFirst().endsWith(" lacks=leader"))) {
                return false;
            }
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.operatorTokenFile()).isNotEmptyFile());
            for (RealNode node : cluster.nodes()) {
                var status = cluster.operator(node).status();
                assertThat(status.getLevel()).as(node.id()).isEqualTo(status.getLevelKnown());
                assertThat(node.outLines()).noneMatch(line -> line.contains("lacks"));
            }
            return true;
        }
    }
}
