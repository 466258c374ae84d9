package dlsms.cli;

import dlsms.docs.GeneratedPage;
import dlsms.docs.Markdown;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates docs/running/commands.md from the definitions of the commands. */
class CommandsPageTest {

    private static final String INTRODUCTION = """
            # Commands

            The tool is `dlsms` with the package, and `bin/dlsms` in a checkout. `dlsms COMMAND --help` has the full
            description and the further options. All commands have the same [exit codes](reference.md#exit-codes).
            `node`, `mail test` and `sign-in test` take the [options of a node](options.md).
            """;

    private final List<CommandSpec> commands = runnable(Main.commandLine())
            .sorted(Comparator.comparing(CommandsPageTest::name))
            .toList();

    @Test
    void pageIsCurrent() {
        String page = INTRODUCTION
                + "\n## Shared options\n\n"
                + sharedOptions(ClusterOptions.class)
                + "\n"
                + sharedOptions(Output.class)
                + "\n## All commands\n\n"
                + commands.stream()
                        .map(command -> Markdown.item(synopsis(command), summary(command)))
                        .collect(Collectors.joining());
        GeneratedPage.assertCurrent(Path.of("docs/running/commands.md"), getClass(), page);
    }

    /** Leaves out the hidden commands, and those that only group others. */
    private static Stream<CommandSpec> runnable(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .distinct()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .flatMap(command -> Stream.concat(
                        isGroup(command) ? Stream.empty() : Stream.of(command.getCommandSpec()), runnable(command)));
    }

    private static boolean isGroup(CommandLine command) {
        return !command.getSubcommands().isEmpty() && !(command.getCommand() instanceof Callable);
    }

    private String sharedOptions(Class<?> mixin) {
        String exceptions = commands.stream()
                .filter(command -> optionsOf(mixin, command).findAny().isEmpty())
                .map(command -> "`" + name(command) + "`")
                .collect(Collectors.joining(", "));
        return Markdown.wrapped("All commands except " + exceptions + " take:", "")
                + "\n"
                + optionsOf(mixin, commands.getFirst())
                        .map(option -> Markdown.item(label(option), text(option.description()) + "."))
                        .collect(Collectors.joining());
    }

    private static Stream<OptionSpec> optionsOf(Class<?> mixin, CommandSpec command) {
        return command.mixins().values().stream()
                .flatMap(
                        part -> mixin.isInstance(part.userObject()) ? part.options().stream() : optionsOf(mixin, part));
    }

    /** Returns the command with its parameters and required options. */
    private static String synopsis(CommandSpec command) {
        var words = new ArrayList<>(List.of(name(command)));
        command.positionalParameters()
                .forEach(parameter ->
                        words.add(isRequired(parameter) ? parameter.paramLabel() : "[" + parameter.paramLabel() + "]"));
        command.options().stream().filter(CommandsPageTest::isRequired).forEach(option -> words.add(label(option)));
        return String.join(" ", words);
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName(" ").substring(Main.NAME.length() + 1);
    }

    private static String label(OptionSpec option) {
        return option.longestName() + (option.arity().max() == 0 ? "" : "=" + option.paramLabel());
    }

    /** An argument of a group is required only together with that group. */
    private static boolean isRequired(ArgSpec argument) {
        return argument.required() && argument.group() == null;
    }

    /** Returns the first sentence of the description, without an example. */
    private static String summary(CommandSpec command) {
        return text(command.usageMessage().description()).split("\\.( |$)|, for example:")[0] + ".";
    }

    /** A description is a format string, as in {@code --help}. */
    private static String text(String... description) {
        return String.join(" ", description).formatted();
    }
}
