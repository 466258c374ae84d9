package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.server.exit.ExitCode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tier.All
class AccountsCommandTest {

    @Test
    void endingUnlistedAccountsRequiresConfirmingTheirCount(@TempDir Path folder) throws IOException {
        String list = Files.writeString(folder.resolve("all.csv"), "student_id\nS2021001\nS2021002\n")
                .toString();
        try (var node = new CliTestNode(folder, Map.of())) {
            await().untilAsserted(() -> assertThat(
                            node.type("accounts", "unused", "24").text())
                    .contains("after 24 months", "accounts: 10 of 100000"));
            assertThat(node.type("accounts", "unused", "2").text()).contains("3 to 120");
            assertThat(node.type("accounts", "missing", list).out())
                    .contains("S2021003", "add --end 8")
                    .doesNotContain("S2021002");
            assertThat(node.type("accounts", "missing", list, "--end", "7").code())
                    .isEqualTo(ExitCode.USAGE.number());
            assertThat(node.type("accounts", "show").out()).contains("about to end: 0");
            assertThat(node.type("accounts", "missing", list, "--end", "8").out())
                    .contains("about to end: 8");
            assertThat(node.type("accounts", "keep", "S2021003").out()).contains("about to end: 7");
            assertThat(node.type("accounts", "ending").out())
                    .contains("S2021004")
                    .doesNotContain("S2021003");
            await().untilAsserted(() -> {
                try (InputStream metrics = node.page("/metrics").toURL().openStream()) {
                    assertThat(new String(metrics.readAllBytes(), StandardCharsets.UTF_8))
                            .containsPattern("dlsms_accounts_limit\\S* 100000");
                }
            });
        }
    }
}
