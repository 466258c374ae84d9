package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tier.All
class TableFilesTest {

    @Test
    void optionsMapATable(@TempDir Path folder) throws Exception {
        String file = Files.writeString(folder.resolve("rooms.csv"), "Title,State,Power\nR1,Repair,230 V\n")
                .toString();
        try (var node = new CliTestNode(folder, Map.of())) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> node.type("accounts", "unused", "24").out().contains("accounts: 10 of"));
            assertThat(node.type("seat", "import", file).err()).contains("Power=power", "--column");
            assertThat(node.type("seat", "import", file, "--word", "Repair=no").err())
                    .contains("needs a column");
            assertThat(node.type(
                                    "seat",
                                    "import",
                                    file,
                                    "--column=Title=label",
                                    "--column=State=active",
                                    "--column=Power=",
                                    "--word=active:Repair=no",
                                    "--set=branch=Main Library",
                                    "--set=area=Loft",
                                    "--yes")
                            .out())
                    .contains("Main Library, Loft, R1", "closed: yes", "0 problems: done");
            skipsInvalidRows(node, folder);
        }
    }

    private static void skipsInvalidRows(CliTestNode node, Path folder) throws Exception {
        String file = Files.writeString(
                        folder.resolve("more.csv"), "branch,area,label,power\nOak,Hall,A1,yes\nOak,Hall,A2,maybe")
                .toString();
        Path skipped = folder.resolve("skipped.csv");
        assertThat(node.type("seat", "import", file, "--yes").err()).contains("--skip-invalid");
        assertThat(node.type("seat", "import", file, "--skip-invalid=" + skipped)
                        .out())
                .contains("1 row skipped");
        assertThat(skipped).doesNotExist();
        assertThat(node.type("seat", "import", file, "--skip-invalid=" + skipped, "--yes")
                        .out())
                .contains("1 new", "done");
        assertThat(node.type("seat", "import", file, "--skip-invalid=" + skipped, "--yes")
                        .err())
                .contains("can't make");
        Files.writeString(skipped, Files.readString(skipped).replace("maybe", "no"));
        assertThat(node.type("seat", "import", skipped.toString(), "--yes").out())
                .contains("A2", "1 new", "done");

        Path hours = Files.writeString(folder.resolve("hours.csv"), "day,opens,closes,Where\nMo,8:00,9:00,Oak");
        var refused = node.type("hours", "import", hours.toString(), "--skip-invalid=" + skipped);
        assertThat(refused.out()).contains("the library or the area");
        assertThat(refused.err()).doesNotContain("--skip-invalid");
    }
}
