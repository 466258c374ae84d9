package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.cli.EmbeddedTool;
import dlsms.tier.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the operator's commands while two of three nodes are down. */
@Tier.All
class NoMajorityIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String SENTENCE = "1 of 3 nodes answers, 2 are needed";

    @RegisterExtension
    static final ClusterExtension extension = ClusterExtension.ofNodes(3);

    @Test
    void allCommandsReportTheMissingMajorityWithoutWaitingForTheirTimeout() {
        var cluster = extension.cluster();
        awaitGoodStatus();
        var left = cluster.node(2);
        var lost = lines(left, "event=majority-lost");
        cluster.nodes().subList(0, 2).forEach(RealNode::kill);
        await().atMost(SOON)
                .until(() -> cluster.operator(left).status().getVoters().getMajorityLost());

        awaitRefused("submit", "hello");
        awaitRefused("seat add", "--branch", "A", "--area", "B");
        awaitRefused("member remove", "n1");
        awaitRefused("retention");

        // Retry on exit code 9: on a busy machine, the node may not answer within the status command's timeout.
        var status = await().atMost(SOON).until(() -> dlsms("status"), said -> said.exitCode() != 9);
        assertThat(status.exitCode()).isEqualTo(15);
        assertThat(status.output()).endsWith("dlsms status: " + SENTENCE + " (away: n1, n2)\n");
        assertThat(lines(left, "event=majority-lost")).as("once").isEqualTo(lost + 1);

        long returned = lines(left, "event=majority-returned");
        cluster.launchMissing();
        cluster.awaitLeader();
        assertThat(dlsms("submit", "hello").exitCode()).isZero();
        awaitGoodStatus();
        assertThat(lines(left, "event=majority-returned")).isEqualTo(returned + 1);
    }

    private static long lines(RealNode node, String event) {
        return node.tailOfLog(Integer.MAX_VALUE)
                .lines()
                .filter(line -> line.contains(event))
                .count();
    }

    private static void awaitGoodStatus() {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(dlsms("status").exitCode()).isZero());
    }

    /** Retries the command, because the tool correctly reports "may have been done" if the node answers too late. */
    private static void awaitRefused(String command, String... arguments) {
        var words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of(arguments));
        words.addAll(List.of("--timeout", "3600")); // the test fails if the tool waits for this timeout
        var said = await().atMost(SOON)
                .until(
                        () -> dlsms(words.toArray(String[]::new)),
                        each -> !each.output().contains("may have been done"));
        assertThat(said).isEqualTo(new Tool.Result(15, "dlsms " + command + ": Not done: " + SENTENCE + "\n"));
    }

    private static Tool.Result dlsms(String... words) {
        var nodes = extension.cluster().nodes();
        var arguments = new ArrayList<>(List.of(words));
        arguments.add("--nodes");
        arguments.add(
                nodes.stream().map(node -> node.host() + ":" + node.grpcPort()).collect(Collectors.joining(",")));
        arguments.add("--data");
        arguments.add(nodes.getLast().data().toString());
        return EmbeddedTool.run(arguments);
    }
}
