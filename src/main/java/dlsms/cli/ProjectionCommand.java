package dlsms.cli;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.exit.ExitCode;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.ProjectionStatus;
import dlsms.wire.v1.OperatorServiceGrpc;
import dlsms.wire.v1.RebuildProjectionRequest;
import dlsms.wire.v1.VerifyProjectionRequest;
import dlsms.wire.v1.VerifyProjectionResponse;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code projection} command: checks and rebuilds the copy of the data in PostgreSQL. */
@Command(description = "Manages the copy of the cluster's data in PostgreSQL.", synopsisSubcommandLabel = "COMMAND")
final class ProjectionCommand {

    @Command(
            name = "status",
            description = "Shows how up to date PostgreSQL is. Exits with code 10 if an operator must intervene.")
    int status(@Mixin ClusterOptions cluster, @Mixin Output output) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("NODE", "STATE", "INDEX", "LAG", "SECONDS", "EPOCH", "DATABASE", "PROBLEM"));
        var json = new JsonArray();
        boolean hasAlarm = false;
        List<ClusterError> errors = new ArrayList<>();
        try (LibraryClient client = cluster.open()) {
            for (NodeAddress node : client.nodes()) {
                try {
                    GetStatusResponse status = client.status(node, false);
                    rows.add(row(status));
                    json.add(StatusJson.projectionJson(node, status));
                    hasAlarm |= status.getProjection().getAlarm();
                } catch (ClusterError e) {
                    errors.add(e);
                    rows.add(List.of("-", e.unreachable() ? "unreachable" : "refused", node.toString()));
                    json.add(StatusJson.failureJson(StatusResult.Failed.of(node, e)));
                }
            }
            if (errors.size() == client.nodes().size()) {
                throw errors.getFirst();
            }
        }
        output.print(() -> TextTable.of(rows), () -> json);
        return (hasAlarm ? ExitCode.PROBLEMS_FOUND : ExitCode.OK).number();
    }

    private static List<String> row(GetStatusResponse status) {
        if (!status.hasProjection()) {
            return List.of(status.getNodeId(), "off");
        }
        ProjectionStatus projection = status.getProjection();
        boolean hasIndex = projection.hasIndex();
        return List.of(
                status.getNodeId(),
                projection.getState(),
                hasIndex ? Long.toString(projection.getIndex()) : "-",
                hasIndex ? Long.toString(projection.getLagEntries()) : "-",
                hasIndex || projection.getLagMillis() > 0 ? formatLagSeconds(projection) : "-",
                hasIndex ? Long.toString(projection.getEpoch()) : "-",
                projection.getDatabase(),
                projection.getProblem().isEmpty() ? "-" : projection.getProblem());
    }

    /** Returns the age of the oldest entry that is not yet in PostgreSQL, in seconds with one decimal place. */
    static String formatLagSeconds(ProjectionStatus projection) {
        return projection.getLagMillis() / 1_000 + "." + projection.getLagMillis() % 1_000 / 100;
    }

    @Command(
            name = "rebuild",
            description = "Starts rewriting all rows from the state and returns at once. Readers see"
                    + " the old rows in the meantime.")
    int rebuild(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Option(
                            names = "--adopt",
                            description = "rebuild even if the database contains the rows of another cluster")
                    boolean adopt) {
        try (LibraryClient client = cluster.open()) {
            client.call(
                    OperatorServiceGrpc.getRebuildProjectionMethod(),
                    RebuildProjectionRequest.newBuilder().setAdopt(adopt).build());
        }
        var json = new JsonObject();
        json.addProperty("rebuilding", true);
        output.print(() -> "the leader rebuilds: see bin/dlsms projection status", () -> json);
        return ExitCode.OK.number();
    }

    @Command(
            name = "verify",
            description = "Compares PostgreSQL row by row with the state of the first node that can do"
                    + " so. Exits with code 10 if they differ.")
    int verify(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Option(
                            names = "--whole-history",
                            description =
                                    "check the whole audit log for tampering, not only the newest" + " million rows")
                    boolean wholeHistory) {
        var request = VerifyProjectionRequest.newBuilder()
                .setWholeHistory(wholeHistory)
                .build();
        try (LibraryClient client = cluster.open()) {
            VerifyProjectionResponse report = FirstAnswer.of(
                    client, node -> client.callLongAt(node, OperatorServiceGrpc.getVerifyProjectionMethod(), request));
            output.print(() -> formatReport(report), () -> toJson(report));
            return (isConsistent(report) ? ExitCode.OK : ExitCode.PROBLEMS_FOUND).number();
        }
    }

    private static boolean isConsistent(VerifyProjectionResponse report) {
        return report.getDifferencesCount() == 0;
    }

    private static String formatReport(VerifyProjectionResponse report) {
        var text = new StringBuilder();
        report.getDifferencesList().forEach(line -> text.append(line).append('\n'));
        if (report.getMore() > 0) {
            text.append("and ").append(report.getMore()).append(" more\n");
        }
        return text.append(isConsistent(report) ? "the same" : "DIFFERENT")
                .append(" at index ")
                .append(report.getIndex())
                .append(", ")
                .append(report.getRows())
                .append(" rows compared")
                .toString();
    }

    private static JsonObject toJson(VerifyProjectionResponse report) {
        var json = new JsonObject();
        json.addProperty("same", isConsistent(report));
        json.addProperty("index", report.getIndex());
        json.addProperty("rows", report.getRows());
        json.add("differences", Json.stringArray(report.getDifferencesList()));
        json.addProperty("more_differences", report.getMore());
        return json;
    }
}
