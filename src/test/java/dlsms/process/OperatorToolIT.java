package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code bin/dlsms status}, {@code log tail}, {@code submit} and {@code seat list}. */
@Tier.All
class OperatorToolIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    @RegisterExtension
    static final ClusterExtension extension = ClusterExtension.ofNodes(3, "--sample-data");

    @Test
    void statusLogTailAndSubmitReportTheClusterState() {
        extension.cluster().awaitLeader();

        var submitted = dlsms("submit", "lights out at ten");
        assertThat(submitted.output()).matches("(?s).*Executed lights out at ten at index \\d+ \\(term \\d+\\).*");
        assertThat(submitted.exitCode()).isZero();

        await("all nodes answer in time").atMost(SOON).untilAsserted(() -> {
            var status = dlsms("status");
            assertThat(status.exitCode()).as(status.output()).isZero();
            assertThat(status.output())
                    .contains("n1", "n2", "n3")
                    .containsPattern("(?m)^" + extension.cluster().awaitLeader().id() + " +\\S+ +leader ");
        });

        // The tool shows the first node's log, which may lag behind the leader's.
        await("the entry is there").atMost(SOON).untilAsserted(() -> {
            var tail = dlsms("log", "tail", "-n", "50");
            assertThat(tail.exitCode()).as(tail.output()).isZero();
            assertThat(tail.output()).contains("lights out at ten");
        });
    }

    @Test
    void staffLookUpSeatsAndUsers() {
        extension.cluster().awaitLeader();

        await("the sample data is there").atMost(SOON).untilAsserted(() -> {
            var seats = dlsms("seat", "list", "--branch", "Main Library", "--monitor", "--limit", "2", "--json");
            assertThat(seats.exitCode()).as(seats.output()).isZero();
            assertThat(seats.output().lines()).hasSize(2).allMatch(line -> line.contains("\"features\":[\"power\""));
        });
        assertThat(dlsms("user", "find", "alice").output()).contains("S2021001", "Alice Johnson");
        assertThat(dlsms("reservation", "show", "999").exitCode()).isEqualTo(8);
    }

    @Test
    void statusShowsANodeThatIsDown() {
        var cluster = extension.cluster();
        var leader = cluster.awaitLeader();
        var follower = cluster.nodes().stream()
                .filter(node -> node != leader)
                .findFirst()
                .orElseThrow();
        follower.kill();

        await("a leader names it")
                .atMost(SOON)
                .untilAsserted(() -> assertThat(dlsms("status").output())
                        .containsPattern(":" + follower.grpcPort() + " +unreachable")
                        .containsPattern(follower.id() + ":\\d+\\(silent\\)"));
    }

    private Tool.Result dlsms(String... arguments) {
        var cluster = extension.cluster();
        var all = new ArrayList<>(List.of(arguments));
        all.add("--nodes");
        all.add(cluster.nodes().stream()
                .map(node -> "127.0.0.1:" + node.grpcPort())
                .collect(Collectors.joining(",")));
        all.add("--token-file");
        cluster.operatorToken();
        all.add(cluster.node(0).operatorTokenFile().toString());
        return Tool.run("bin/dlsms", all);
    }
}
