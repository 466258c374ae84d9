package dlsms.process;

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
}
