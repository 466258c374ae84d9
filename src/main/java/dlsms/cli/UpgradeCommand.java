package dlsms.cli;

import com.google.gson.JsonArray;
import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.library.GetStatusResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code upgrade} command: shows the cluster's level and controls when an upgrade becomes final. */
@Command(
        description = "Shows the levels of the cluster and its nodes, and holds the cluster's level or lets it rise.",
        synopsisSubcommandLabel = "COMMAND")
final class UpgradeCommand {

    /**
     * The prefix of the text that is submitted to the log to put an upgrade on hold or release the hold.
     * {@code UpgradeHold} parses the text.
     */
    private static final String OPERATION_PREFIX = "upgrade ";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /**
     * The responses of all nodes.
     *
     * @param rows the rows of the text output
     * @param json the JSON output
     */
    private record NodeResponses(List<GetStatusResponse> statuses, List<List<String>> rows, JsonArray json) {

        boolean reportsHold(boolean isHeld) {
            return statuses.stream().anyMatch(status -> status.getUpgradeHeld() == isHeld);
        }
    }

    /**
     * Returns whether the cluster is already at the highest level that any node supports. If so, it is too late to hold
     * the upgrade.
     */
    static boolean isAtHighestLevel(List<GetStatusResponse> statuses) {
        int highestLevel = statuses.stream()
                .mapToInt(GetStatusResponse::getLevelKnown)
                .max()
                .orElse(0);
        return statuses.stream().anyMatch(status -> status.getLevel() == highestLevel);
    }

    @Command(name = "status", description = "Shows the cluster's level and the highest level that each node supports.")
    int status(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            print(output, queryAll(client));
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "hold",
            description = "Keeps the cluster at its level, so that each node can be rolled back to the"
                    + " previous release. Run it after upgrading the first node and before upgrading"
                    + " the last.")
    int hold(@Mixin ClusterOptions cluster, @Mixin Output output) {
        return setHold(cluster, output, true);
    }

    @Command(name = "release", description = "Lets the level rise once all nodes are upgraded. This can't be undone.")
    int release(@Mixin ClusterOptions cluster, @Mixin Output output) {
        return setHold(cluster, output, false);
    }

    private int setHold(ClusterOptions cluster, Output output, boolean isHeld) {
        try (LibraryClient client = cluster.open()) {
            if (isHeld && isAtHighestLevel(queryAll(client).statuses)) {
                throw new FatalCondition(
                        ExitCode.CLUSTER_REFUSED, "too late: the cluster has the newest level of its nodes already");
            }
            client.submit(OPERATION_PREFIX + (isHeld ? "hold" : "release"));
            print(output, awaitChange(client, cluster.timeout(), isHeld));
            return ExitCode.OK.number();
        }
    }

    /** Waits until a node reports the new hold state, because the nodes may not have applied the change yet. */
    private static NodeResponses awaitChange(LibraryClient client, Duration timeout, boolean isHeld) {
        long deadline = System.nanoTime() + timeout.toNanos();
        NodeResponses answers = queryAll(client);
        while (!answers.reportsHold(isHeld)) {
            if (System.nanoTime() - deadline >= 0) {
                throw new FatalCondition(ExitCode.CLUSTER_UNREACHABLE, "it was recorded, but no node shows it yet");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            answers = queryAll(client);
        }
        return answers;
    }

    private static NodeResponses queryAll(LibraryClient client) {
        var answers = new NodeResponses(new ArrayList<>(), new ArrayList<>(), new JsonArray());
        answers.rows.add(List.of("NODE", "ADDRESS", "LEVEL", "KNOWS", "UPGRADE"));
        Optional<ClusterError> lastError = Optional.empty();
        for (NodeAddress node : client.nodes()) {
            try {
                GetStatusResponse status = client.status(node, false);
                answers.statuses.add(status);
                answers.rows.add(row(node, status));
                answers.json.add(StatusJson.levelJson(node, status));
            } catch (ClusterError e) {
                lastError = Optional.of(e);
                answers.rows.add(List.of("-", node.toString(), e.unreachable() ? "unreachable" : "refused"));
                answers.json.add(StatusJson.failureJson(StatusResult.Failed.of(node, e)));
            }
        }
        if (answers.statuses.isEmpty() && lastError.isPresent()) {
            throw lastError.get();
        }
        return answers;
    }

    private static List<String> row(NodeAddress node, GetStatusResponse status) {
        return List.of(
                status.getNodeId(),
                node.toString(),
                Integer.toString(status.getLevel()),
                Integer.toString(status.getLevelKnown()),
                status.getUpgradeHeld() ? "held" : "-");
    }

    private static void print(Output output, NodeResponses answers) {
        output.print(() -> TextTable.of(answers.rows), () -> answers.json);
    }
}
