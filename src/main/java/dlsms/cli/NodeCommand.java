package dlsms.cli;

import dlsms.server.NodeProcess;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The {@code node} command: runs one node until it is stopped. {@link NodeOption} defines its options. */
@Command(description = "Runs one node. Prints a line that begins with READY when the node is ready.")
final class NodeCommand implements Callable<Integer> {

    static final String NAME = "node";

    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this);

    private NodeCommand() {}

    static CommandLine commandLine() {
        CommandSpec spec = new NodeCommand().spec;
        spec.name(NAME);
        spec.mixinStandardHelpOptions(true);
        spec.usageMessage()
                .sortOptions(false)
                .description(NodeCommand.class.getAnnotation(Command.class).description())
                .footer(
                        "",
                        "Each option is also an environment variable (--grpc-port: DLSMS_GRPC_PORT) and a key in",
                        "the configuration file (grpc-port).",
                        "The command line overrides the environment, which overrides the file.");
        return new CommandLine(withOptions(spec));
    }

    private static CommandSpec withOptions(CommandSpec spec) {
        for (NodeOption option : NodeOption.values()) {
            spec.addOption(specOf(option));
        }
        return spec;
    }

    /** Builds a command with a {@code test} subcommand that accepts all node options. */
    static CommandLine withTestSubcommand(Object command, Callable<Integer> test) {
        var testCommand = new CommandLine(test);
        withOptions(testCommand.getCommandSpec());
        return new CommandLine(command).addSubcommand(testCommand);
    }

    private static OptionSpec specOf(NodeOption option) {
        String shownDefault =
                option.isSwitch() || option.defaultValue().isEmpty() ? "" : " (" + option.defaultValue() + ")";
        OptionSpec.Builder builder = OptionSpec.builder(option.flag()).description(option.help() + shownDefault);
        if (option.isSwitch()) {
            return builder.type(boolean.class).arity("0").build();
        }
        return builder.type(String.class)
                .arity("1")
                .paramLabel(option.placeholder())
                .build();
    }

    /**
     * Parses the options directly, which is ten times faster than using picocli. Returns empty if an option is repeated
     * or is not of the form {@code --option value} ({@code --option} for a switch). The caller then lets picocli report
     * the error or show the help.
     */
    static Optional<Map<NodeOption, String>> parseSimpleOptions(String... arguments) {
        Map<String, NodeOption> optionsByFlag = new TreeMap<>();
        for (NodeOption option : NodeOption.values()) {
            optionsByFlag.put(option.flag(), option);
        }
        Map<NodeOption, String> values = new EnumMap<>(NodeOption.class);
        Iterator<String> words = List.of(arguments).iterator();
        while (words.hasNext()) {
            NodeOption option = optionsByFlag.remove(words.next());
            if (option == null) {
                return Optional.empty();
            }
            String value = option.isSwitch() ? "true" : words.hasNext() ? words.next() : "";
            if (value.isEmpty() || value.startsWith("-")) {
                return Optional.empty();
            }
            values.put(option, value);
        }
        return Optional.of(values);
    }

    /**
     * Runs the node until it is stopped.
     *
     * @return the exit code
     */
    static int serve(Map<NodeOption, String> options) {
        return NodeProcess.run(ServerConfig.read(options, System.getenv())).number();
    }

    @Override
    public Integer call() {
        return serve(matchedOptions(spec.commandLine().getParseResult()));
    }

    static Map<NodeOption, String> matchedOptions(ParseResult arguments) {
        Map<NodeOption, String> values = new EnumMap<>(NodeOption.class);
        for (NodeOption option : NodeOption.values()) {
            if (arguments.hasMatchedOption(option.flag())) {
                values.put(option, String.valueOf(arguments.<Object>matchedOptionValue(option.flag(), "true")));
            }
        }
        return values;
    }
}
