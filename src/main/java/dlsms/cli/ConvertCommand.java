package dlsms.cli;

import dlsms.server.conversion.ConversionTool;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code convert} command: upgrades a stopped cluster whose release is older than the previous one. */
@Command(
        description = "Converts a stopped cluster of release 1.1 or earlier. Run it on each node without --positions,"
                + " which prints the node's position. Then run it with --positions on the node that has applied the"
                + " most.")
final class ConvertCommand implements Callable<Integer> {

    @Mixin
    private Output output;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "the node's data folder")
    private Path dataDir;

    @Option(
            names = "--positions",
            paramLabel = "ID=POSITION,...",
            description = "all members, as this command prints them")
    private String positions;

    @Option(names = "--yes", description = "don't ask for confirmation")
    private boolean skipConfirmation;

    @Override
    public Integer call() {
        var tool = new ConversionTool(dataDir);
        if (positions == null) {
            tool.describe().forEach(output::printLine);
        } else {
            output.printLine(tool.convert(positions, this::confirm));
        }
        output.end();
        return ExitCode.OK.number();
    }

    private void confirm(List<String> result) {
        result.forEach(output::printLine);
        if (!skipConfirmation && !Confirmation.ask(output, "The old release can't open the result. Type yes: ")) {
            throw new FatalCondition(ExitCode.USAGE, "nothing was done");
        }
    }
}
