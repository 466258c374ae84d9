package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.AuditEntry;
import dlsms.wire.v1.AuditServiceGrpc;
import dlsms.wire.v1.ListAuditEntriesRequest;
import dlsms.wire.v1.ListAuditEntriesResponse;
import dlsms.wire.v1.ListLogEntriesRequest;
import dlsms.wire.v1.LogEntry;
import dlsms.wire.v1.OperatorServiceGrpc;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code log} command: shows a node's Raft log and searches the audit log. */
@Command(description = "Reads a node's log and the audit log.", synopsisSubcommandLabel = "COMMAND")
final class LogCommand {

    static final int LINES_MAX = 1_000;

    private static final List<String> AUDIT_HEADER = List.of("TIME", "WHO", "WHAT", "DETAILS", "REASON");

    private static final List<String> HEADER = List.of("INDEX", "TERM", "TIME", "HASH", "ENTRY");

    @Command(name = "tail", description = "Shows the latest log entries of the first node that responds, oldest first.")
    int tail(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Option(
                            names = "-n",
                            paramLabel = "COUNT",
                            defaultValue = "20",
                            description = "number of entries, 1 to 1000 (${DEFAULT-VALUE})")
                    int count) {
        if (count < 1 || count > LINES_MAX) {
            throw new FatalCondition(ExitCode.USAGE, "-n must be 1 to " + LINES_MAX + ", not " + count);
        }
        var request = ListLogEntriesRequest.newBuilder().setPageSize(count).build();
        try (LibraryClient client = cluster.open()) {
            List<LogEntry> entries = FirstAnswer.of(
                            client, node -> client.callAt(node, OperatorServiceGrpc.getListLogEntriesMethod(), request))
                    .getEntriesList();
            output.print(
                    () -> TextTable.of(HEADER, entries, LogCommand::row), () -> Json.list(entries, LogCommand::toJson));
            return ExitCode.OK.number();
        }
    }

    @Command(name = "search", description = "Searches the audit log in PostgreSQL and shows the newest entries first.")
    int search(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Mixin PageReader pages,
            @Mixin AuditFilter filter,
            @Option(names = "--save", paramLabel = "FILE", description = "save the result to a new CSV or .xlsx file")
                    Path file) {
        ListAuditEntriesRequest.Builder request = filter.toRequest().setPageSize(pages.pageSize());
        try (LibraryClient client = cluster.openWithLongTimeout()) {
            List<AuditEntry> auditEntries = pages.read(
                    token -> client.callLong(
                            AuditServiceGrpc.getListAuditEntriesMethod(),
                            request.setPageToken(token).build()),
                    ListAuditEntriesResponse::getEntriesList,
                    ListAuditEntriesResponse::getNextPageToken);
            if (file == null) {
                output.print(
                        () -> TextTable.of(AUDIT_HEADER, auditEntries, LogCommand::row),
                        () -> Json.list(auditEntries, Json::of));
            } else {
                TableFiles.save(output, file, AUDIT_HEADER, auditEntries, LogCommand::row);
            }
            return ExitCode.OK.number();
        }
    }

    private static List<String> row(AuditEntry entry) {
        return List.of(
                TimeText.format(entry.getCreateTime()),
                entry.getActor().isEmpty() ? "-" : entry.getActor(),
                entry.getEvent(),
                entry.getText().isEmpty() ? "-" : entry.getText(),
                entry.getReason().isEmpty() ? "-" : entry.getReason());
    }

    private static List<String> row(LogEntry entry) {
        return List.of(
                Long.toString(entry.getIndex()),
                Long.toString(entry.getTerm()),
                TimeText.format(entry.getCreateTime()),
                entry.getHash(),
                entry.getText());
    }

    private static JsonObject toJson(LogEntry entry) {
        var json = new JsonObject();
        json.addProperty("index", entry.getIndex());
        json.addProperty("term", entry.getTerm());
        json.addProperty("time", TimeText.format(entry.getCreateTime()));
        json.addProperty("hash", entry.getHash());
        json.addProperty("entry", entry.getText());
        return json;
    }
}
