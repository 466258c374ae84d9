package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.exit.ExitCode;
import dlsms.server.tools.DataTools;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code backup} command: saves the state of a running cluster to a file. */
@Command(description = "Writes a consistent backup of the state of the first node that responds.")
final class BackupCommand implements Callable<Integer> {

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "FILE", arity = "1", description = "the backup file; it appears only when it is complete")
    private Path file;

    @Option(names = "--force", description = "overwrite an existing file")
    private boolean force;

    @Option(names = "--with-activity", description = "add the activity log from PostgreSQL, if the node has one")
    private boolean withActivity;

    @Override
    public Integer call() {
        try (LibraryClient client = cluster.open()) {
            long bytes = FirstAnswer.of(client, node -> save(client, node));
            var json = new JsonObject();
            json.addProperty("file", file.toString());
            json.addProperty("bytes", bytes);
            output.print(() -> "backup of " + bytes + " bytes in " + file, () -> json);
            return ExitCode.OK.number();
        }
    }

    private long save(LibraryClient client, NodeAddress node) {
        try (var target = new BackupFile(file, force)) {
            if (withActivity) {
                client.backupWithActivity(node, target::write);
            } else {
                client.backup(node, target::write);
            }
            return target.commit(DataTools::checkBackup);
        }
    }
}
