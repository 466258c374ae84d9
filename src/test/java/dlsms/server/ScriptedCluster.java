package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.cli.EmbeddedTool;
import dlsms.process.FreePorts;
import dlsms.process.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A cluster that is started with {@code bin/dlsms-cluster} and managed with {@code bin/dlsms}. Not thread-safe. */
final class ScriptedCluster implements AutoCloseable {

    private static final int NODES_MAX = 9;
    private static final Pattern LEADER = Pattern.compile("(?m)^n([1-9]) +\\S+ +leader ");

    private final Path folder;
    private final int grpcBase = FreePorts.takeConsecutive(NODES_MAX) - 1;
    private final int peerBase = FreePorts.takeConsecutive(NODES_MAX) - 1;
    private final int httpBase = FreePorts.takeConsecutive(NODES_MAX) - 1;

    /** @param folder the folder for the nodes' data and logs */
    ScriptedCluster(Path folder) {
        this.folder = folder;
    }

    /** A command's exit code and its interleaved stdout and stderr. */
    record Said(int exitCode, String text) {}

    /** Starts three nodes. */
    void up() throws IOException {
        Files.writeString(Files.createDirectories(folder).resolve("ids"), "n1 n2 n3\n");
        var words = new ArrayList<>(List.of("up", "--small", "--grpc-port-base", "" + grpcBase));
        words.addAll(List.of("--peer-port-base", "" + peerBase, "--http-port-base", "" + httpBase));
        succeeds("bin/dlsms-cluster", words);
    }

    /** Runs {@code bin/dlsms-cluster} and asserts that it succeeds. */
    String cluster(String... words) {
        return succeeds("bin/dlsms-cluster", List.of(words));
    }

    /** Runs {@code bin/dlsms} and asserts that it succeeds. */
    String dlsms(String... words) {
        Said said = tried(words);
        assertThat(said.exitCode())
                .as("dlsms " + List.of(words) + ": " + said.text())
                .isZero();
        return said.text();
    }

    /** Runs {@code bin/dlsms}, which may fail. Only a command that opens a data folder gets its own process. */
    Said tried(String... words) {
        var all = new ArrayList<>(List.of(words));
        if (all.contains("--data")) {
            return run("bin/dlsms", all);
        }
        if (!all.contains("--nodes")) {
            all.addAll(List.of("--nodes", addresses()));
        }
        all.addAll(List.of("--token-file", tokenFile().toString()));
        Tool.Result result = EmbeddedTool.run(all);
        return new Said(result.exitCode(), result.output());
    }

    private String addresses() {
        try {
            return Files.readString(folder.resolve("nodes")).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the token file of any node that has one, because tests delete the data of some nodes. */
    private Path tokenFile() {
        return await("an operator's token")
                .pollDelay(Duration.ZERO)
                .until(
                        () -> IntStream.rangeClosed(1, NODES_MAX)
                                .mapToObj(number -> data(number).resolve("operator-token"))
                                .filter(Files::exists)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until a node leads, and returns its number. */
    int leader() {
        var leader = await("somebody leads")
                .until(() -> LEADER.matcher(tried("status").text()), Matcher::find);
        return Integer.parseInt(leader.group(1));
    }

    Path data(int number) {
        return folder.resolve("n" + number);
    }

    private String succeeds(String program, List<String> words) {
        Said said = run(program, words);
        assertThat(said.exitCode())
                .as(program + " " + words + ": " + said.text())
                .isZero();
        return said.text();
    }

    private Said run(String program, List<String> words) {
        Tool.Result result = Tool.run(program, words, Map.of("DLSMS_CLUSTER_DIR", folder.toString()));
        return new Said(result.exitCode(), result.output());
    }

    @Override
    public void close() {
        run("bin/dlsms-cluster", List.of("down"));
    }
}
