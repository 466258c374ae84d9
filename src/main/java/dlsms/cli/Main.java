package dlsms.cli;

import dlsms.server.LogLines;
import dlsms.server.NodeProcess;
import dlsms.server.Release;
import java.util.Arrays;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/** The main class of {@code bin/dlsms} and {@code bin/dlsms-node}. */
@Command(
        name = Main.NAME,
        description = "Manages seat reservations for a university library: runs a node, and queries and"
                + " administers a cluster.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        version = Main.VERSION,
        synopsisSubcommandLabel = "COMMAND")
public final class Main {

    static final String NAME = "dlsms";
    static final String VERSION = "DL-SMS 2.0.0";

    public static void main(String[] arguments) {
        LogLines.install();
        if (arguments.length > 0 && arguments[0].equals(NodeCommand.NAME)) {
            prepareNodeProcess();
            NodeProcess.exit(runNode(Arrays.copyOfRange(arguments, 1, arguments.length)));
        }
        String[] rewritten = rewriteHelp(arguments);
        int exitCode = commandLineFor(rewritten).execute(rewritten);
        System.out.flush();
        System.err.flush();
        // Use halt, because System.exit would scan the whole class path for a System.Logger just to log the exit.
        Runtime.getRuntime().halt(exitCode);
    }

    static void prepareNodeProcess() {
        DnsCache.disable();
        NodeProcess.installHandlers();
    }

    /** Turns {@code help seat} into {@code seat --help}. */
    static String[] rewriteHelp(String... arguments) {
        return arguments.length > 0 && arguments[0].equals("help")
                ? Stream.concat(Stream.of(arguments).skip(1), Stream.of("--help"))
                        .toArray(String[]::new)
                : arguments;
    }

    /** Starts a node without building the other commands. Skips picocli entirely if the options are simple. */
    private static int runNode(String[] arguments) {
        var options = NodeCommand.parseSimpleOptions(arguments);
        if (options.isEmpty()) {
            return nodeCommandLine().execute(arguments);
        }
        try {
            return NodeCommand.serve(options.get());
        } catch (Exception e) {
            return FailureReport.report(e, nodeCommandLine());
        }
    }

    static CommandLine nodeCommandLine() {
        var commandLine = NodeCommand.commandLine();
        commandLine.getCommandSpec().name(NAME + " " + NodeCommand.NAME).version(VERSION);
        return configure(commandLine);
    }

    /** Builds the complete command line, with all commands and their options. */
    static CommandLine commandLine() {
        CommandLine commandLine = createRootCommand();
        CommandList.addAll(commandLine);
        return configure(commandLine);
    }

    /** Builds only the commands that these arguments need, which is faster than building all of them. */
    static CommandLine commandLineFor(String... arguments) {
        CommandLine commandLine = createRootCommand();
        CommandList.addForArguments(commandLine, arguments);
        return configure(commandLine);
    }

    private static CommandLine createRootCommand() {
        var commandLine = new CommandLine(new Main());
        Release.text().ifPresent(text -> commandLine.getCommandSpec().version(VERSION, text));
        return commandLine;
    }

    private static CommandLine configure(CommandLine commandLine) {
        // Treat an argument that starts with '@' as plain text, not as the name of an argument file.
        commandLine.setExpandAtFiles(false);
        commandLine.setParameterExceptionHandler(FailureReport::reportUsageError);
        commandLine.setExecutionExceptionHandler((failure, command, parsed) -> FailureReport.report(failure, command));
        return commandLine;
    }
}
