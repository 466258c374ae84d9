package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableFilesTest {

    @Test
    void optionsMapATable(@TempDir Path folder) throws Exception {
        String file = Files.writeString(folder.resolve("rooms.csv"), "Title,State,Power\nR1,Repair,230 V\n")
                .toString();
        try (var node = new NodeAtHand(folder, Map.of())) {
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
        }
    }
}
