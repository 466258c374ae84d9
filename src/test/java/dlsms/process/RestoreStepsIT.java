package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.storage.DecodedRecords;
import dlsms.service.TestNode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the restore of the package, compose and the chart needs a newer folder or the operator's statement. */
@Tier.Release
class RestoreStepsIT {

    @TempDir
    private Path folder;

    private Path data;

    @BeforeEach
    void backUp() throws IOException {
        data = Files.createDirectory(folder.resolve("data"));
        try (var node = TestNode.withSampleData(folder.resolve("lost"))) {
            Files.write(folder.resolve("lib.backup"), DecodedRecords.backup(node.database()));
        }
    }

    @Test
    void newServerIsRefusedAtTheTrial() {
        assertThat(step("fetch", "lib.backup").exitCode()).isZero();

        Tool.Result refused = step("try");

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.output()).contains("--no-newer-folder");
        assertThat(step("try", "--no-newer-folder").exitCode()).isZero();
    }

    @Test
    void dataOfAnotherClusterStaysInPlaceUntilTheOperatorStatesThatNoneIsNewer() {
        TestNode.withSampleData(data).close();
        assertThat(step("fetch", "lib.backup").exitCode()).isZero();
        String[] before = data.toFile().list();
        String[] tables = data.resolve("db").toFile().list();

        Tool.Result refused = step("replace");

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.output()).contains("--no-newer-folder", "the former data is in place");
        assertThat(data.toFile().list()).containsExactlyInAnyOrder(before);
        assertThat(data.resolve("db").toFile().list()).containsExactlyInAnyOrder(tables);

        Tool.Result restored = step("replace", "--no-newer-folder");
        assertThat(restored.exitCode()).as(restored.output()).isZero();
        assertThat(data.toFile().list()).anyMatch(name -> name.startsWith("replaced-"));
    }

    private Tool.Result step(String... arguments) {
        List<String> command = Stream.concat(Stream.of("bash", "compose/restoring/steps"), Stream.of(arguments))
                .toList();
        return Tool.run(
                "/usr/bin/env",
                command,
                Map.of(
                        "PATH", Path.of("bin").toAbsolutePath() + ":" + System.getenv("PATH"),
                        "RESTORE_DATA", data.toString(),
                        "RESTORE_BACKUPS", folder.toString()));
    }
}
