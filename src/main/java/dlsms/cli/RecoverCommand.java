package dlsms.cli;

import dlsms.server.ExitCode;
import dlsms.server.FatalCondition;
import dlsms.server.RecoveryTool;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code recover} command: lets the surviving nodes continue after a majority has been permanently lost. */
@Command(
        description = "Lets the survivors of a cluster go on where most of its machines are gone for good. On each"
                + " survivor, stopped: first without --survivors, which prints how far its log goes, then with it.")
final class RecoverCommand implements Callable<Integer> {

    @Mixin
    private Output output;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "the node's data folder")
    private Path data;

    @Option(
            names = "--survivors",
            paramLabel = "ID=TERM.INDEX,...",
            description = "all survivors, as this command prints them; the same on each of them")
    private String survivors;

    @Option(names = "--yes", description = "don't ask")
    private boolean yes;

    @Override
    public Integer call() {
        var tool = new RecoveryTool(data);
        if (survivors == null) {
            output.line(tool.position());
            tool.standing().forEach(output::line);
        } else {
            RecoveryTool.Plan plan = tool.plan(survivors);
            plan.lines().forEach(output::line);
            if (!plan.done()) {
                carryOut(tool, plan);
            }
        }
        output.end();
        return ExitCode.OK.number();
    }

    private void carryOut(RecoveryTool tool, RecoveryTool.Plan plan) {
        if (!yes && !Confirmation.given(output, "Go on without them? Type yes: ")) {
            throw new FatalCondition(ExitCode.USAGE, "nothing was done");
        }
        tool.carryOut(plan).lines().forEach(output::line);
    }
}
