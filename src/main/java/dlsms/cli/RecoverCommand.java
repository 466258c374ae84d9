package dlsms.cli;

import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.server.tools.RecoveryTool;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code recover} command: lets the surviving nodes continue after a majority has been permanently lost. */
@Command(
        description = "Lets the surviving nodes continue after a majority of the cluster is permanently"
                + " lost. Stop each survivor and run this on it twice: first without --survivors,"
                + " which prints the position of its log, then with --survivors.")
final class RecoverCommand implements Callable<Integer> {

    @Mixin
    private Output output;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "the node's data folder")
    private Path dataDir;

    @Option(
            names = "--survivors",
            paramLabel = "ID=TERM.INDEX,...",
            description = "all survivors, as this command prints them; use the same list on each survivor")
    private String survivors;

    @Option(names = "--yes", description = "don't ask for confirmation")
    private boolean skipConfirmation;

    @Override
    public Integer call() {
        var tool = new RecoveryTool(dataDir);
        if (survivors == null) {
            output.printLine(tool.formatSurvivorEntry());
            tool.describeCluster().forEach(output::printLine);
        } else {
            RecoveryTool.Plan plan = tool.plan(survivors);
            plan.lines().forEach(output::printLine);
            if (!plan.isAlreadyDone()) {
                confirmAndExecute(tool, plan);
            }
        }
        output.end();
        return ExitCode.OK.number();
    }

    private void confirmAndExecute(RecoveryTool tool, RecoveryTool.Plan plan) {
        if (!skipConfirmation && !Confirmation.ask(output, "Go on without them? Type yes: ")) {
            throw new FatalCondition(ExitCode.USAGE, "nothing was done");
        }
        tool.execute(plan).lines().forEach(output::printLine);
    }
}
