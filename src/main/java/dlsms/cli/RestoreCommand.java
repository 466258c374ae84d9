package dlsms.cli;

import dlsms.server.exit.ExitCode;
import dlsms.server.tools.DataTools;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code restore} command: creates the first node of a new cluster from a backup. */
@Command(
        description =
                "Restores a backup into a data folder, as the first node of a new cluster that other nodes can join.")
final class RestoreCommand implements Callable<Integer> {

    @Mixin
    private Output output;

    @Parameters(paramLabel = "FILE", arity = "1", description = "a file written by 'backup'")
    private Path file;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "the new node's data folder")
    private Path dataDir;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "the new node's name; by default that of the node that made the backup")
    private String id;

    @Option(
            names = "--peer-address",
            paramLabel = "HOST:PORT",
            description = "address of the new node's peer port, for nodes that join later")
    private String peerAddress;

    @Option(names = "--force", description = "delete existing data in the folder")
    private boolean force;

    @Option(
            names = "--erasures-from",
            paramLabel = "DIR",
            description = "newer data folder of a stopped node; users who were erased there are erased again,"
                    + " and its blocks and withdrawn keys stay. By default the data that --force replaces")
    private Path erasuresSourceDir;

    @Option(
            names = "--no-newer-folder",
            description = "state that no such folder is left; later erasures, blocks and withdrawals must then be"
                    + " repeated by hand")
    private boolean hasNoNewerFolder;

    @Option(
            names = "--renew-secrets",
            description = "after a break-in: end all sessions, keys, calendar addresses, one-time codes, email links"
                    + " and push subscriptions, and disable all webhooks")
    private boolean renewSecrets;

    @Option(
            names = "--activity-only",
            description = "leave the data as it is, and only fill gaps in PostgreSQL's activity log; the node in DIR"
                    + " may be running")
    private boolean isActivityOnly;

    @Override
    public Integer call() {
        var options = new DataTools.RestoreOptions(
                file, dataDir, Optional.ofNullable(id), Optional.ofNullable(peerAddress), force, hasNoNewerFolder);
        String report = isActivityOnly
                ? DataTools.restoreActivity(file, dataDir)
                : DataTools.restore(options, Optional.ofNullable(erasuresSourceDir), renewSecrets);
        report.lines().forEach(output::printLine);
        output.end();
        return ExitCode.OK.number();
    }
}
