package dlsms.training;

import dlsms.server.exit.ExitCode;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Runs typical commands once per build, so that the JVM records which classes {@code bin/dlsms} needs.
 * {@link TrainingCommand} starts a temporary cluster and runs this command against it.
 */
@Command(hidden = true, description = "Runs typical commands against a few nodes, as a training run for the build.")
public final class ToolTrainingCommand implements Callable<Integer> {

    public static final String NAME = "training-tool";

    private static final List<String> COMMANDS = List.of(
            "wait",
            "status",
            "status --json",
            "submit hello",
            "log tail",
            "member list",
            "seat list --help",
            "seat list --json",
            "seat list --free",
            "reservation list 1",
            "user find a");

    @Parameters(index = "0", paramLabel = "HOST:PORT,...", description = "the nodes")
    private String nodes = "";

    @Parameters(index = "1", paramLabel = "FOLDER", description = "the data folder of one of the nodes")
    private String dataDir = "";

    private final Function<String[], CommandLine> commandLineFor;

    /** @param commandLineFor builds the command line for some arguments, as {@code bin/dlsms} does */
    public ToolTrainingCommand(Function<String[], CommandLine> commandLineFor) {
        this.commandLineFor = commandLineFor;
    }

    @Override
    public Integer call() {
        for (String command : COMMANDS) {
            var words = new ArrayList<>(List.of(command.split(" ")));
            words.addAll(List.of("--nodes", nodes, "--data", dataDir));
            execute(words.toArray(String[]::new));
        }
        execute("--help");
        execute("seat", "lits");
        return ExitCode.OK.number();
    }

    private void execute(String... words) {
        var nullWriter = new PrintWriter(Writer.nullWriter());
        commandLineFor.apply(words).setOut(nullWriter).setErr(nullWriter).execute(words);
    }
}
