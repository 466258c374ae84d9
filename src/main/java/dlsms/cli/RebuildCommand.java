package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.server.tools.RebuildTool;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code rebuild} command: empties a node's data folder, so that the node receives all data from the cluster again.
 */
@Command(
        description = "Empties the data folder of a stopped node. At its next start with --peers, the"
                + " node receives all data from the cluster. Checks the other nodes first, and"
                + " refuses if they don't have the library's data or can't continue without this"
                + " node. Run it on the node's own server.")
final class RebuildCommand implements Callable<Integer> {

    @Mixin
    private Output output;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "the node's data folder")
    private Path dataDir;

    @Option(
            names = "--peers",
            paramLabel = "ID@HOST:PORT,...",
            description = "the other nodes, if the folder doesn't have their current addresses")
    private String peers;

    @Option(
            names = "--tls",
            paramLabel = "DIR",
            description = "folder with the node's keys, if the data folder doesn't name it")
    private Path tlsKeysDir;

    @Option(
            names = "--force",
            description = "delete the data even if the other nodes may lack it or may need this node")
    private boolean force;

    @Option(names = "--yes", description = "don't ask for confirmation")
    private boolean skipConfirmation;

    @Override
    public Integer call() {
        var tool = new RebuildTool(dataDir, Optional.ofNullable(peers), Optional.ofNullable(tlsKeysDir));
        if (!force) {
            tool.findUnsafeReason().ifPresent(reason -> {
                throw new FatalCondition(
                        ExitCode.CLUSTER_REFUSED,
                        "nothing was deleted: " + reason + " (--force deletes the data anyway)");
            });
        }
        if (!skipConfirmation && !Confirmation.ask(output, "Delete log and state in " + dataDir + "? Type yes: ")) {
            throw new FatalCondition(ExitCode.USAGE, "nothing was done");
        }
        tool.wipe();
        var json = new JsonObject();
        json.addProperty("emptied", dataDir.toString());
        output.print(() -> dataDir + " is empty: start the node with --peers", () -> json);
        return ExitCode.OK.number();
    }
}
