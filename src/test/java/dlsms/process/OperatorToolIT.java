package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.server.EmbeddedCluster;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code bin/dlsms status}, {@code log tail}, {@code submit} and {@code seat list}. */
@Tier.All
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatorToolIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    private static EmbeddedCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) {
        cluster = new EmbeddedCluster(folder, 3, id -> Map.of());
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void statusLogTailAndSubmitReportTheClusterState() {

        var submitted = cluster.dlsms("submit", "lights out at ten");
        assertThat(submitted.output()).matches("(?s).*Executed lights out at ten at index \\d+ \\(term \\d+\\).*");
        assertThat(submitted.exitCode()).isZero();

        await("all nodes answer in time").atMost(SOON).untilAsserted(() -> {
            var status = cluster.dlsms("status");
            assertThat(status.exitCode()).as(status.output()).isZero();
            assertThat(status.output())
                    .contains("n1", "n2", "n3")
                    .containsPattern("(?m)^" + cluster.leader().id() + " +\\S+ +leader ");
        });

        // The tool shows the first node's log, which may lag behind the leader's.
        await("the entry is there").atMost(SOON).untilAsserted(() -> {
            var tail = cluster.dlsms("log", "tail", "-n", "50");
            assertThat(tail.exitCode()).as(tail.output()).isZero();
            assertThat(tail.output()).contains("lights out at ten");
        });
    }

    @Test
    void staffLookUpSeatsAndUsers() {

        await("the sample data is there").atMost(SOON).untilAsserted(() -> {
            var seats =
                    cluster.dlsms("seat", "list", "--branch", "Main Library", "--monitor", "--limit", "2", "--json");
            assertThat(seats.exitCode()).as(seats.output()).isZero();
            assertThat(seats.output().lines()).hasSize(2).allMatch(line -> line.contains("\"features\":[\"power\""));
        });
        assertThat(cluster.dlsms("user", "find", "alice").output()).contains("S2021001", "Alice Johnson");
        assertThat(cluster.dlsms("reservation", "show", "999").exitCode()).isEqualTo(8);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void statusShowsANodeThatIsDown() {
        var leader = cluster.leader();
        var follower = cluster.members().get(leader.id().equals("n2") ? 2 : 1);
        cluster.stop(follower.id());
        await("a leader names it")
                .atMost(SOON)
                .untilAsserted(() -> assertThat(cluster.dlsms("status").output())
                        .containsPattern(":" + follower.grpcPort() + " +unreachable")
                        .containsPattern(follower.id() + ":\\d+\\(silent\\)"));
    }
}
