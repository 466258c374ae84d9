package dlsms.cli;

import dlsms.server.exit.ExitCode;
import dlsms.server.tools.DataTools;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code verify} command: checks the log and state of a stopped node for corruption. */
@Command(
        description = "Verifies the whole log and state of a stopped node, without changing them. Exits with"
                + " code 10 if anything is damaged.")
final class VerifyCommand implements Callable<Integer> {

    @Mixin
    private Output output;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "the node's data folder")
    private Path dataDir;

    @Override
    public Integer call() {
        DataTools.VerificationResult result = DataTools.verify(dataDir);
        result.lines().forEach(output::printLine);
        output.printLine(result.isValid() ? "nothing is damaged in " + dataDir : "DAMAGED: " + dataDir);
        output.end();
        return (result.isValid() ? ExitCode.OK : ExitCode.PROBLEMS_FOUND).number();
    }
}
