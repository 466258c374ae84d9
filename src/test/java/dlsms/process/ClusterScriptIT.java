package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the README: starts, kills, restarts and stops nodes with {@code bin/dlsms-cluster}. */
@Tier.All
class ClusterScriptIT {
    private static final int NODES = 5;

    @TempDir
    private Path folder;

    private List<String> bases;
    private String addresses;

    @BeforeEach
    void findPorts() {
        // Node N listens on base port + N, so reserve three ranges of consecutive ports.
        int grpc = FreePorts.takeConsecutive(NODES) - 1;
        int peer = FreePorts.takeConsecutive(NODES) - 1;
        int http = FreePorts.takeConsecutive(NODES) - 1;
        bases = List.of("--grpc-port-base", "" + grpc, "--peer-port-base", "" + peer, "--http-port-base", "" + http);
        addresses = "127.0.0.1:" + (grpc + 1);
    }

    @AfterEach
    void endAll() {
        cluster("down");
    }

    @Test
    void upStartsTheSampleLibraryAndDownStopsEverything() throws IOException {
        Files.writeString(folder.resolve("ids"), "n1\n"); // one node starts faster than five
        String said = cluster(words("up", bases));
        assertThat(said).contains(addresses, "for librarian with password123");
        assertThat(page(said)).contains("<title>").contains("student.js");
        long visitors = visitors();

        assertThat(cluster("up")).as("again, which changes nothing").contains(addresses);
        assertThat(visitors()).isEqualTo(visitors);
        assertThat(run("bin/dlsms-cluster", List.of("up", "--empty")).output()).contains("--empty is for new data");
        assertThat(cluster("status")).contains("leader");

        assertThat(cluster("stop", "1")).contains("n1 ended");
        assertThat(cluster("down")).contains("all nodes are down");
        assertThat(ProcessHandle.of(visitors).flatMap(process -> process.info().command()))
                .isEmpty();
        assertThat(cluster("down")).as("again, which changes nothing").contains("all nodes are down");
    }

    @Test
    @Tier.Release
    void fiveNodesGetTheSampleHistoryAndAKilledNodeCatchesUp() {
        assertThat(cluster(words("up", bases))).contains("Five nodes serve", addresses);
        await("the sample library has its history")
                .atMost(Duration.ofSeconds(120))
                .until(() -> Files.readString(folder.resolve("visitors.log")).matches("(?s).*imported \\d{5} past.*"));
        assertThat(dlsms("submit", "hello")).contains("Executed hello at index");

        assertThat(cluster("kill", "1")).contains("n1 ended");
        await("the others answer in time")
                .untilAsserted(() -> assertThat(cluster("status")).contains("unreachable", "n2", "n3", "n4", "n5"));
        assertThat(cluster("start", "1")).contains("n1 serves");
        // A restarted node serves as soon as it knows a leader, while it is still catching up.
        await("n1 has it")
                .untilAsserted(
                        () -> assertThat(dlsms("log", "tail", "-n", "100")).contains("operation hello"));
    }

    @Test
    void emptyOptionStartsAClusterWithoutSeatsOrVisitors() throws IOException {
        Files.writeString(folder.resolve("ids"), "n1\n"); // one node starts faster than five
        assertThat(cluster(words("up", words("--empty", bases)))).contains("bin/dlsms staff add");
        cluster("down");
        assertThat(cluster(words("up", bases))).as("it stays empty").contains("none yet");
        assertThat(dlsms("seat", "list", "--json").strip()).isEqualTo("[]");
        assertThat(folder.resolve("visitors.log")).doesNotExist();
    }

    private long visitors() throws IOException {
        return Long.parseLong(Files.readString(folder.resolve("visitors.pid")).strip());
    }

    @Test
    void invalidArgumentsGiveAOneLineError() {
        assertThat(run("bin/dlsms-cluster", List.of("kill", "6")).exitCode()).isEqualTo(2);
        assertThat(run("bin/dlsms-cluster", List.of("no-such-command")).output())
                .contains("unknown command");
        assertThat(run("bin/dlsms-cluster", List.of("up", "--grpc-port-base", "x"))
                        .output())
                .contains("must be a port");
    }

    /** Fetches the page for finding a seat, from the URL that the script printed. */
    private static String page(String said) {
        URI address = URI.create(said.replaceFirst("(?s).* seats +([^,]+),.*", "$1"));
        try (InputStream page = address.toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> words(String first, List<String> more) {
        return Stream.concat(Stream.of(first), more.stream()).toList();
    }

    private String cluster(String... arguments) {
        return cluster(List.of(arguments));
    }

    private String cluster(List<String> arguments) {
        return succeeds(run("bin/dlsms-cluster", arguments));
    }

    private String dlsms(String... arguments) {
        return succeeds(run("bin/dlsms", List.of(arguments)));
    }

    private static String succeeds(Tool.Result result) {
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    private Tool.Result run(String program, List<String> arguments) {
        return Tool.run(program, arguments, Map.of("DLSMS_CLUSTER_DIR", folder.toString()));
    }
}
