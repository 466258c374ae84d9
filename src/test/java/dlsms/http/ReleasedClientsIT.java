package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.process.FreePorts;
import dlsms.process.LibrarySettingsData;
import dlsms.process.NodeClient;
import dlsms.process.OperatorCalls;
import dlsms.process.ReleasedVersion;
import dlsms.process.Tool;
import dlsms.server.Server;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.tier.Tier;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the example programs of the previous release against a current node. Their clients are generated from that
 * release's own OpenAPI document, with its own settings.
 */
@Tier.Release
class ReleasedClientsIT {

    /** Copies the examples of the release in $1, and generates the TypeScript types that its check.sh expects. */
    private static final String PREPARE = """
            mkdir -p src/test target/pages
            cp -r "$1/src/test/clients" src/test/
            cp "$1"/src/test/pages/package*.json target/pages/
            cd target/pages
            npm ci --no-audit --no-fund --loglevel=error
            npx openapi-typescript ../openapi.json -o api.d.ts""";

    private static final String RUN_EXAMPLES = "src/test/clients/check.sh \"$1\"";

    @TempDir
    Path folder;

    @Test
    void examplesOfThePreviousReleasePass() throws Exception {
        prepareExamples(ReleasedVersion.PREVIOUS.home());

        Tool.Result result = runExamplesOnNode();

        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).contains("TypeScript: cancelled", "Java: cancelled");
    }

    private void prepareExamples(Path home) throws Exception {
        String document = documentOf(home);
        Files.writeString(Files.createDirectory(folder.resolve("target")).resolve("openapi.json"), document);
        Tool.Result prepared = run(PREPARE, home.toString());
        assertThat(prepared.exitCode()).as(prepared.output()).isZero();
    }

    private static String documentOf(Path home) throws IOException, ReflectiveOperationException {
        var classPath =
                new ArrayList<>(List.of(home.resolve("target/classes").toUri().toURL()));
        classPath.add(home.resolve("src/test/resources").toUri().toURL()); // for the log level
        try (Stream<Path> libraries = Files.list(home.resolve("target/lib"))) {
            for (Path library : libraries.toList()) {
                classPath.add(library.toUri().toURL());
            }
        }
        try (var loader = new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Method text = loader.loadClass("dlsms.http.OpenApi").getDeclaredMethod("text");
            text.setAccessible(true);
            return (String) text.invoke(null);
        }
    }

    private Tool.Result runExamplesOnNode() throws IOException {
        Path data = Files.createTempDirectory(folder, "node");
        List<Integer> ports = FreePorts.take(2);
        var options = new TreeMap<NodeOption, String>();
        options.put(NodeOption.ID, "n1");
        options.put(NodeOption.DATA, data.toString());
        options.put(NodeOption.GRPC_PORT, ports.getFirst().toString());
        options.put(NodeOption.HTTP_PORT, ports.getLast().toString());
        options.put(NodeOption.SAMPLE_DATA, "true");
        try (var _ = new Server(ServerConfig.read(options, Map.of()));
                var client = NodeClient.of("127.0.0.1", ports.getFirst(), Optional.empty())) {
            client.awaitSampleData();
            String node = "http://127.0.0.1:" + ports.getLast();
            String token = Files.readString(data.resolve("operator-token")).strip();
            LibrarySettingsData.addTo(new OperatorCalls(() -> node, token));
            return run(RUN_EXAMPLES, node);
        }
    }

    /** Runs a script in the test's folder, with Maven tuned as for a build. */
    private Tool.Result run(String script, String argument) {
        String whole = ". \"$PWD/bin/lib/run.sh\"; tune_maven; cd \"$0\"\n" + script;
        return Tool.run(
                "/usr/bin/env",
                List.of("bash", "-ec", whole, folder.toString(), argument),
                Map.of("JAVA_HOME", System.getProperty("java.home")));
    }
}
