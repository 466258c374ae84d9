package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The backup scripts, laid out in a folder as in the package and the image. */
final class BackupScripts {

    private final Path folder;
    private final Map<String, String> variables = new HashMap<>();

    BackupScripts(Path folder, RealCluster cluster) throws IOException {
        this.folder = folder;
        for (String script : List.of("backup", "s3")) {
            Files.copy(Path.of("compose/image", script), folder.resolve(script));
        }
        Files.createSymbolicLink(folder.resolve("dlsms"), Path.of("bin/dlsms").toAbsolutePath());
        cluster.operatorToken();
        set("DLSMS_NODES", "127.0.0.1:" + cluster.node(0).grpcPort());
        set("DLSMS_DATA", cluster.node(0).data().toString());
        set("DLSMS_ID", "n1");
    }

    void set(String variable, String value) {
        variables.put(variable, value);
    }

    Tool.Result run(String script, String... arguments) {
        return Tool.run(folder.resolve(script).toString(), List.of(arguments), variables);
    }

    /** Writes a private key to a file in the scripts' folder, and returns its public key. */
    String newKey(String name) {
        program("age-keygen", "-o", folder.resolve(name).toString());
        return program("age-keygen", "-y", folder.resolve(name).toString());
    }

    static String program(String... command) {
        var result = Tool.run("/usr/bin/env", List.of(command));
        assumeTrue(result.exitCode() != 127, command[0] + " is not installed");
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output().strip();
    }
}
