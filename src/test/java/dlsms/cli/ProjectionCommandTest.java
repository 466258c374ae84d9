package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.server.config.NodeOption;
import dlsms.servers.RealPostgres;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code projection} commands on a node with a real PostgreSQL. */
class ProjectionCommandTest {

    private static final String WAITS =
            "SELECT pid FROM pg_locks WHERE relation = 'projection.waitlist'::regclass AND NOT granted";

    @TempDir
    Path folder;

    private static void awaitOutput(CliTestNode node, String text, String... words) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> node.type(words).text().contains(text));
    }

    @Test
    @Tier.All
    void operatorCanInspectVerifyAndRebuildTheProjection() throws SQLException {
        try (var postgres = RealPostgres.start("projection-command")) {
            try (var node = new CliTestNode(folder, Map.of(NodeOption.POSTGRES, postgres.uri()))) {
                awaitOutput(node, "projecting", "projection", "status");
                await().atMost(Duration.ofSeconds(60))
                        .until(() -> postgres.queryValue("SELECT count(*) FROM users")
                                .filter("10"::equals)
                                .isPresent());
                assertThat(node.type("status").text()).contains("POSTGRES").contains("projecting:-");
                assertThat(node.type("status", "--json").text()).contains("\"projection\":{\"state\":\"projecting\"");
                CliTestNode.Said same = node.type("projection", "verify");
                assertThat(same.text()).contains("the same at index").contains("rows compared");
                assertThat(same.code()).isZero();
                assertThatOneComparisonIsMadeAtATime(node, postgres);

                try (var connection = postgres.connect();
                        var statement = connection.createStatement()) {
                    // Not a seat: the node may yet label the sample seats, which would repair the row.
                    statement.execute("UPDATE projection.users SET name = 'x' WHERE id = 3");
                }
                CliTestNode.Said different = node.type("projection", "verify");
                assertThat(different.text())
                        .contains("users 3: not as in the state")
                        .contains("DIFFERENT");
                assertThat(different.code()).isEqualTo(10);

                assertThat(node.type("projection", "rebuild").code()).isZero();
                awaitOutput(node, "the same at index", "projection", "verify");
            }
        }
    }

    private static void assertThatOneComparisonIsMadeAtATime(CliTestNode node, RealPostgres postgres)
            throws SQLException {
        try (var connection = postgres.connect();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("LOCK TABLE projection.waitlist IN ACCESS EXCLUSIVE MODE");
            var first = CompletableFuture.supplyAsync(() -> node.type("projection", "verify"));
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> postgres.queryValue(WAITS).isPresent());
            CliTestNode.Said second = node.type("projection", "verify");
            connection.rollback();

            assertThat(second.text()).contains("Busy: verificationsMax is reached");
            assertThat(second.code()).isEqualTo(8);
            assertThat(first)
                    .succeedsWithin(Duration.ofSeconds(60))
                    .extracting(CliTestNode.Said::code)
                    .isEqualTo(0);
        }
    }

    @Test
    void projectionCommandsReportThatPostgresIsNotConfigured() {
        try (var node = new CliTestNode(folder, Map.of())) {
            awaitOutput(node, "off", "projection", "status");
            assertThat(node.type("projection", "rebuild").text()).contains("without --postgres");
            assertThat(node.type("projection", "verify").code()).isEqualTo(8);
        }
    }
}
