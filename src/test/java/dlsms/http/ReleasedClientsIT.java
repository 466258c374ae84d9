package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dlsms.process.FreePorts;
import dlsms.process.LevelFiveData;
import dlsms.process.NodeClient;
import dlsms.process.OperatorCalls;
import dlsms.process.ReleasedVersion;
import dlsms.process.Tool;
import dlsms.server.Server;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.tier.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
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
 * Runs the example programs of released versions against a current node. Their clients are generated from the release's
 * own OpenAPI document, with its own settings. The library uses the features of later releases.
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
    private static final String RUN_JAVA_AGAIN = "mvn -q -B -f src/test/clients/pom.xml exec:java -Dexec.args=\"$1\"";

    @TempDir
    Path folder;

    @Test
    void examplesOfTheSeventhReleasePass() throws Exception {
        prepare(ReleasedVersion.SEVENTH);

        assertBothPassed(runOnNode(RUN_EXAMPLES, Map.of(), false));
    }

    @Test
    void examplesOfTheSixthReleasePass() throws Exception {
        prepare(ReleasedVersion.SIXTH);

        assertBothPassed(runOnNode(RUN_EXAMPLES, Map.of(), false));
    }

    @Test
    void examplesOfTheFifthReleasePass() throws Exception {
        prepare(ReleasedVersion.FIFTH);

        assertBothPassed(runOnNode(RUN_EXAMPLES, Map.of(), false));
    }

    @Test
    void examplesOfTheFourthReleasePass() throws Exception {
        assertPinned("0.4", prepare(ReleasedVersion.FOURTH));

        assertBothPassed(runOnNode(RUN_EXAMPLES, Map.of(), true));
    }

    @Test
    void examplesOfTheThirdReleasePassOnlyWithTheOption() throws Exception {
        assertPinned("0.3", prepare(ReleasedVersion.THIRD));

        assertBothPassed(runOnNode(RUN_EXAMPLES, Map.of(NodeOption.OLD_CLIENTS, "0.3"), true));

        Tool.Result withoutOption = runOnNode(RUN_JAVA_AGAIN, Map.of(), true);
        assertThat(withoutOption.exitCode()).isNotZero();
        assertThat(withoutOption.output()).contains("The field `local_suspensions` in the JSON string is not defined");
    }

    private static void assertPinned(String release, String document) {
        assertThat(PinnedSchemas.ofRelease(release))
                .as("the pinned schemas are those of the released document")
                .isEqualTo(PinnedSchemas.of(JsonParser.parseString(document).getAsJsonObject()));
    }

    /** Prepares the version's examples, and returns its OpenAPI document. */
    private String prepare(ReleasedVersion version) throws Exception {
        Path home = version.home();
        String document = documentOf(home);
        Files.writeString(Files.createDirectory(folder.resolve("target")).resolve("openapi.json"), document);
        Tool.Result prepared = run(PREPARE, home.toString());
        assertThat(prepared.exitCode()).as(prepared.output()).isZero();
        return document;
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

    /** @param isOldClient whether the node must restrict its responses to the client's schemas */
    private Tool.Result runOnNode(String script, Map<NodeOption, String> more, boolean isOldClient) throws IOException {
        Path data = Files.createTempDirectory(folder, "node");
        List<Integer> ports = FreePorts.take(2);
        var options = new TreeMap<>(more);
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
            LevelFiveData.addTo(new OperatorCalls(() -> node, token));
            Tool.Result result = run(script, node);
            try (InputStream metrics = URI.create(node + "/metrics").toURL().openStream()) {
                assertThat(new String(metrics.readAllBytes(), StandardCharsets.UTF_8))
                        .as(result.output())
                        .containsPattern("\ndlsms_old_client_calls_total " + (isOldClient ? "[1-9]" : "0"));
            }
            return result;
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

    private static void assertBothPassed(Tool.Result result) {
        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).contains("TypeScript: cancelled", "Java: cancelled");
    }
}
