package dlsms.cli;

import dlsms.server.exit.ExitCode;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code completion} command: prints a shell completion script. */
@Command(description = "Prints a shell completion script for the commands and options of dlsms.")
final class CompletionCommand implements Callable<Integer> {

    /** The supported shells. Both get the same script, which detects the shell that runs it. */
    enum Shell {
        bash,
        zsh
    }

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "SHELL", description = "${COMPLETION-CANDIDATES}")
    private Shell shell;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        out.print(AutoComplete.bash(Main.NAME, Main.commandLine()));
        out.flush();
        return ExitCode.OK.number();
    }
}
