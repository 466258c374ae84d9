package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.process.Tool;
import dlsms.server.config.Environment;
import dlsms.server.config.NodeOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what needs neither Helm nor Kubernetes. The rest is in bin/lib/chart.sh and bin/check-kubernetes. */
class ChartFilesTest {

    @Test
    void chartAcceptsExactlyTheVariablesThatANodeAccepts() throws IOException {
        assertThat(Files.readAllLines(Path.of("package/chart/variables.txt")))
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                Stream.of(NodeOption.values()).map(NodeOption::environmentVariable),
                                Environment.NON_OPTION_VARIABLES.stream())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dlsms      |                                                     | library
            test-dlsms | ".failed": ""                                       | library.test-dlsms
            test-dlsms | ".complete": "2027"                                 | library
            test-dlsms | ".complete": "2027", ".folder": "library.test-dlsms" | library.test-dlsms
            """)
    void newReleaseGetsItsOwnFolderAndAnOldOneKeepsIt(String name, String status, String expected, @TempDir Path folder)
            throws IOException {
        String script = Files.readString(Path.of("compose/pod"))
                .replace("/var/run/secrets/kubernetes.io/serviceaccount", folder.toString());
        var files = Map.of(
                "pod", script,
                "namespace", "library",
                "token", "made-up",
                "curl", "#!/bin/sh\necho '{\"data\": {" + (status == null ? "" : status) + "}}'",
                "backup", "#!/bin/sh\necho $DLSMS_ID");
        for (var file : files.entrySet()) {
            Path path = Files.writeString(folder.resolve(file.getKey()), file.getValue());
            assertThat(path.toFile().setExecutable(true)).isTrue();
        }

        Tool.Result result = Tool.run(
                folder + "/pod",
                List.of("backup", name + "-backup-status"),
                Map.of("PATH", folder + ":" + System.getenv("PATH")));

        assertThat(result.output().strip()).isEqualTo(expected);
    }
}
