package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.server.exit.ExitCode;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tier.All
class PlaceLookupTest {

    @Test
    void commandsShowAndAcceptTheCurrentNamesAndRefuseAnAmbiguousOne(@TempDir Path folder) {
        try (var node = new CliTestNode(folder, Map.of())) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> node.type("branch", "areas", "Engineering Library")
                            .out()
                            .contains("Collaborative"));
            node.type("branch", "change", "Science Library", "--name", "Harbour");
            node.type("branch", "change", "Harbour", "--area", "Reading Room", "--name", "Great Hall");

            assertThat(node.type("seat", "list", "--branch", "harbour", "--area", "Great Hall")
                            .out())
                    .containsPattern("31 .*Harbour +Great Hall")
                    .doesNotContain("Science Library", "Reading Room");
            assertThat(node.type("user", "change", "S2021001", "--staff-of", "Harbour")
                            .out())
                    .contains("staff of Harbour");
            assertThat(node.type("report", "Harbour").out())
                    .startsWith("Harbour")
                    .contains("Great Hall");
            CliTestNode.Said byId = node.type("seat", "list", "--area", "Reading Room", "--json");
            assertThat(byId.out()).contains("Science Library", "Reading Room");
            assertThat(byId.err()).contains("'Reading Room' is now called 'Great Hall'.");

            node.type("branch", "change", "Harbour", "--area", "Quiet Zone", "--name", "Reading Room");

            CliTestNode.Said refused = node.type("seat", "add", "--branch", "Harbour", "--area", "Reading Room");
            assertThat(refused.code()).isEqualTo(ExitCode.USAGE.number());
            assertThat(refused.err()).contains("write 'Great Hall' or 'Quiet Zone'");
        }
    }
}
