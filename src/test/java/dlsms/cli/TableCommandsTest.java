package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tier.All
class TableCommandsTest {

    @Test
    void loansAndRulesAreImportedWithAMappingAndExported(@TempDir Path folder) throws IOException {
        try (var node = new CliTestNode(folder, Map.of())) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> node.type("rules", "list").out().contains("offer_minutes"));
            assertThat(importAndExport(node, folder, "loan", "Box,area\nL1,Hall", "Box=label"))
                    .contains("Main Library,Hall,L1,locker");
            assertThat(importAndExport(node, folder, "rules", "Limit,value\nminutes_max,90", "Limit=rule"))
                    .contains("Main Library,,,,,minutes_max,90");
        }
    }

    @Test
    void titleRowCanBeChosenAndThePreviewProposesColumns(@TempDir Path folder) throws IOException {
        try (var node = new CliTestNode(folder, Map.of())) {
            String file = Files.writeString(folder.resolve("in.csv"), "id,name,group\nid,Who,Active\nn1,Ann,false")
                    .toString();
            String codes = folder.resolve("codes.csv").toString();
            assertThat(node.type("user", "import", file, "--codes", codes, "--title-row", "2")
                            .text())
                    .contains("1 new", "--column 'Active=status'");
            assertThat(node.type("user", "import", file, "--codes", codes, "--title-row", "3")
                            .text())
                    .contains("The titles are from row 3", "--title-row");

            Files.writeString(Path.of(file), "mira,Blocked\njonas,Active");
            assertThat(node.type(
                                    "user",
                                    "import",
                                    file,
                                    "--codes",
                                    codes,
                                    "--column",
                                    "mira=student_id",
                                    "--column",
                                    "Blocked=status")
                            .text())
                    .contains("1 new", "--no-title-row");
        }
    }

    private static String importAndExport(CliTestNode node, Path folder, String noun, String table, String column)
            throws IOException {
        Path in = Files.writeString(folder.resolve("in.csv"), table);
        CliTestNode.Said said =
                node.type(noun, "import", in.toString(), "--column", column, "--set", "branch=Main Library", "--yes");
        assertThat(said.code()).as(said.text()).isZero();
        Path out = folder.resolve(noun + ".csv");
        node.type(noun, "export", out.toString());
        return Files.readString(out);
    }
}
