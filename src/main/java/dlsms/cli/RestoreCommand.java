package dlsms.cli;

import dlsms.server.DataTools;
import dlsms.server.ExitCode;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code restore} command: creates the first node of a new cluster from a backup. */
@Command(description = "Makes a data folder of a backup: the first node of a new cluster, which others can join.")
final class RestoreCommand implements Callable<Integer> {

    @Mixin
    private Output output;

    @Parameters(paramLabel = "FILE", arity = "1", description = "as backup wrote it")
    private Path file;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "the new node's data folder")
    private Path data;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "the new node's name; without it, that of the one that made the backup")
    private String id;

    @Option(
            names = "--peer-address",
            paramLabel = "HOST:PORT",
            description = "where its peer port will be, for others that join")
    private String peerAddress;

    @Option(names = "--force", description = "delete data that is in the folder")
    private boolean force;

    @Option(
            names = "--erasures-from",
            paramLabel = "DIR",
            description = "a stopped node's newer data folder: whoever is erased there is erased again")
    private Path newer;

    @Override
    public Integer call() {
        var wanted =
                new DataTools.Restoring(file, data, Optional.ofNullable(id), Optional.ofNullable(peerAddress), force);
        String restored = DataTools.restore(wanted, Optional.ofNullable(newer));
        restored.lines().forEach(output::line);
        output.end();
        return ExitCode.OK.number();
    }
}
