package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how nodes and tools start, and what they print. */
@Tier.Release
class StartIT {

    /** 127.0.0.1 in the kernel's hex notation; also matches inside an IPv6 address. */
    private static final String LOOPBACK = "0100007F";

    @BeforeAll
    static void buildTheArchives() {
        var build = Tool.run("bin/build", List.of());
        assertThat(build.exitCode()).as(build.output()).isZero();
    }

    @Test
    void jvmUsesTheAotArchiveFromTheBuild() {
        assertThat(version("-XX:AOTMode=on").output()).startsWith("DL-SMS ");
        // Control: with a different object layout, the JVM must refuse the archive.
        assertThat(version("-XX:AOTMode=on -XX:-UseCompactObjectHeaders").exitCode())
                .isNotZero();
    }

    @Test
    void aotArchiveContainsTheOperatorToolClasses() {
        var help = Tool.run("bin/dlsms", List.of("--help"), Map.of("DLSMS_JAVA_OPTS", "-Xlog:class+load:stdout"));

        assertThat(help.exitCode()).isZero();
        assertThat(help.output().lines().filter(line -> line.contains(" dlsms.cli.") && !line.contains("$$Lambda")))
                .anyMatch(line -> line.contains(" dlsms.cli.ReservationCommand "))
                .allMatch(line -> line.contains("shared objects file"));
    }

    /** Each class that is missing from the archive must be loaded, verified and linked, which delays READY. */
    @Test
    void aotArchiveContainsTheNodeStartupClasses() throws IOException {
        Path classes = RealCluster.newFolder("start-classes").resolve("classes");
        startAlone(
                "start-archive",
                List.of("/usr/bin/env", "DLSMS_JAVA_OPTS=-Xlog:class+load:file=" + classes),
                node -> assertThat(Files.readAllLines(classes))
                        .anyMatch(line -> line.contains(" dlsms.server.Server source: shared objects file"))
                        .filteredOn(line -> line.contains("source: file:"))
                        .hasSizeLessThan(10)); // allows for classes that load only on a busy machine
    }

    @Test
    void bothGarbageCollectorsUseTheSameAotArchive() throws IOException {
        Path log = RealCluster.newFolder("start-collector").resolve("gc");
        String options = "DLSMS_JAVA_OPTS=-XX:AOTMode=on -Xlog:gc:file=" + log;
        startAlone(
                "start-g1",
                List.of("/usr/bin/env", "DLSMS_COLLECTOR=g1", "DLSMS_HEAP=64m", options),
                node -> assertThat(log).content().contains("Using G1"));
    }

    @Test
    void logCanBeJsonLines() throws IOException {
        startAlone(
                "start-json",
                List.of("/usr/bin/env", "DLSMS_LOG_FORMAT=json"),
                node -> assertThat(node.tailOfLog(100).strip().lines().dropWhile(line -> !line.startsWith("{")))
                        .map(line -> JsonParser.parseString(line).getAsJsonObject())
                        .allMatch(line -> line.has("timestamp") && line.has("level"))
                        .anyMatch(line ->
                                line.get("formattedMessage").getAsString().startsWith("event=ready node=n1 ")));
    }

    @Test
    void unknownLogFormatIsRefused(@TempDir Path data) {
        var refused = Tool.run(
                "bin/dlsms-node", List.of("--id", "n1", "--data", data.toString()), Map.of("DLSMS_LOG_FORMAT", "xml"));

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.output()).contains("DLSMS_LOG_FORMAT must be text or json, not 'xml'");
    }

    @Test
    void unknownCollectorIsRefused() {
        var refused = Tool.run("bin/dlsms-node", List.of("--help"), Map.of("DLSMS_COLLECTOR", "zgc"));

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.output()).contains("DLSMS_COLLECTOR is serial or g1, not zgc");
    }

    @Test
    void scriptsWorkWhenRunFromTheirOwnFolder() {
        var inside = Tool.run("/usr/bin/env", List.of("--chdir=bin", "bash", "dlsms", "--version"));
        assertThat(inside.output()).startsWith("DL-SMS ");
    }

    // Returns whether the line comes from the start script, which builds the project if necessary.
    private static boolean isOfTheScript(String line) {
        return !line.startsWith("time=");
    }

    private static Tool.Result version(String javaOptions) {
        return Tool.run("bin/dlsms", List.of("--version"), Map.of("DLSMS_JAVA_OPTS", javaOptions));
    }

    /** Other machines can reach a node only if it is configured for that. */
    @Test
    void nodeListensOnlyOnLoopbackByDefaultAndLogsOneLinePerEvent() throws IOException {
        startAlone("start-alone", List.of(), node -> {
            assertThat(listening(node.pid())).hasSize(2).allMatch(address -> address.endsWith(LOOPBACK));
            assertLogsOneLinePerEvent(node);
        });
    }

    /** @param before the words put before the node's command */
    private static void startAlone(String name, List<String> before, NodeCheck nodeCheck) throws IOException {
        var place = NodeEnvironment.onLoopback(RealCluster.newFolder(name));
        String data = place.folder().resolve("n1/data").toString();
        var command = new ArrayList<>(before);
        command.add(Path.of("bin/dlsms-node").toAbsolutePath().toString());
        command.addAll(List.of("--id", "n1", "--data", data, "--grpc-port", "0", "--http-port", "0"));
        var node = new RealNode(new RealNode.NodePlan("n1", place, new RealNode.Ports(0, 0, 0), command));
        try {
            node.launch();
            node.awaitReady();
            nodeCheck.at(node);
        } finally {
            node.kill();
        }
    }

    /** A check that runs against a ready node. */
    private interface NodeCheck {
        void at(RealNode node) throws IOException;
    }

    /** Returns the addresses that a process listens on, in the kernel's notation. */
    private static List<String> listening(long pid) throws IOException {
        Set<String> own;
        try (var files = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            own = files.map(StartIT::target).collect(Collectors.toSet());
        }
        List<String> found = new ArrayList<>();
        for (String table : List.of("tcp", "tcp6")) {
            for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/net/" + table))) {
                String[] words = line.strip().split("\\s+");
                if (words[3].equals("0A") && own.contains("socket:[" + words[9] + "]")) {
                    found.add(words[1].split(":")[0]);
                }
            }
        }
        return found;
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException e) {
            return ""; // the descriptor was closed in the meantime
        }
    }

    private static void assertLogsOneLinePerEvent(RealNode node) {
        assertThat(node.outLines()).singleElement().asString().startsWith("READY node=n1 ");
        assertThat(node.tailOfLog(100).strip().lines().dropWhile(StartIT::isOfTheScript))
                .anyMatch(line -> line.contains(" source=Server event=ready node=n1 "))
                .allMatch(line ->
                        line.matches("time=\\d{4}-\\d\\d-\\d\\dT[0-9:.]{12}Z level=(INFO|WARN) source=\\w+ event=.*"));
    }
}
