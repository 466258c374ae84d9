package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.client.NodeAddress;
import dlsms.process.FreePorts;
import dlsms.process.Tool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Nodes as {@code bin/dlsms-cluster} starts them, and an operator who types commands. One thread. */
final class ScriptedCluster implements AutoCloseable {

    private static final int NODES_MAX = 9;
    private static final Pattern LEADER = Pattern.compile("(?m)^n([1-9]) +\\S+ +leader ");

    private final Path folder;
    private final int grpcBase = FreePorts.takeRun(NODES_MAX) - 1;
    private final int peerBase = FreePorts.takeRun(NODES_MAX) - 1;
    private final int httpBase = FreePorts.takeRun(NODES_MAX) - 1;

    /** @param folder of the nodes' data and logs */
    ScriptedCluster(Path folder) {
        this.folder = folder;
    }

    /** What a command said, stdout and stderr as they came. */
    record Said(int exitCode, String text) {}

    /** Starts five nodes. */
    void up(String... nodeOptions) {
        var words = new ArrayList<>(List.of("up", "--small", "--grpc-port-base", "" + grpcBase));
        words.addAll(List.of("--peer-port-base", "" + peerBase, "--http-port-base", "" + httpBase, "--"));
        words.addAll(List.of(nodeOptions));
        succeeds("bin/dlsms-cluster", words);
    }

    /** {@code bin/dlsms-cluster}; it must succeed. */
    String cluster(String... words) {
        return succeeds("bin/dlsms-cluster", List.of(words));
    }

    /** {@code bin/dlsms}; it must succeed. */
    String dlsms(String... words) {
        return succeeds("bin/dlsms", List.of(words));
    }

    /** {@code bin/dlsms}, however it ends. */
    Said tried(String... words) {
        return run("bin/dlsms", List.of(words));
    }

    /** {@code bin/dlsms}, repeated until it succeeds. It is for commands that ask each node once, for a short time. */
    String repeated(String... words) {
        return await("dlsms " + String.join(" ", words))
                .until(() -> tried(words), said -> said.exitCode() == 0)
                .text();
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

    NodeAddress grpc(int number) {
        return new NodeAddress("127.0.0.1", grpcBase + number);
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
