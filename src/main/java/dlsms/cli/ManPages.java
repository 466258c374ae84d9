package dlsms.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Generates man pages from the {@code --help} descriptions: one page for {@code dlsms}, and one for each command with
 * its subcommands. Called by {@code bin/package}.
 */
final class ManPages {

    /** Options that every command has. The man pages omit them. */
    private static final List<String> COMMON_OPTIONS = List.of("--help", "--version");

    private ManPages() {}

    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        CommandLine all = Main.commandLine();
        write(folder, all, formatOverview(all));
        for (CommandLine command : visibleSubcommands(all)) {
            write(folder, command, formatPage(command));
        }
    }

    private static void write(Path folder, CommandLine command, String text) throws IOException {
        Files.writeString(folder.resolve(title(command) + ".1"), text);
    }

    private static String formatOverview(CommandLine all) {
        String commands = visibleSubcommands(all).stream()
                .map(command -> formatDefinition(command.getCommandName(), description(command.getCommandSpec())))
                .collect(Collectors.joining());
        return formatHeader(all)
                + ".SH COMMANDS\nEach has a manual page of its own, such as dlsms\\-seat(1).\n"
                + commands
                + ".SH FILES\n"
                + formatDefinition("/etc/dlsms/dlsms.conf", "options of this machine's node, as environment variables")
                + formatDefinition("/var/lib/dlsms", "its data")
                + ".SH SEE ALSO\n"
                + formatLine("/usr/share/doc/dlsms has the whole documentation; docs/runbook.md says what to"
                        + " do when something is wrong.");
    }

    private static String formatPage(CommandLine command) {
        String parts = visibleSubcommands(command).isEmpty() ? "" : ".SH COMMANDS\n" + subcommandSections(command);
        return formatHeader(command)
                + formatArguments(command.getCommandSpec(), ".SH OPTIONS\n")
                + parts
                + ".SH SEE ALSO\ndlsms(1)\n";
    }

    private static String subcommandSections(CommandLine command) {
        return visibleSubcommands(command).stream()
                .map(subcommand -> ".SS " + escape(subcommand.getCommandSpec().qualifiedName(" ")) + "\n"
                        + formatLine(description(subcommand.getCommandSpec()))
                        + formatArguments(subcommand.getCommandSpec(), "") + subcommandSections(subcommand))
                .collect(Collectors.joining());
    }

    private static String formatHeader(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        return ".TH " + escape(title(command).toUpperCase(Locale.ROOT)) + " 1 \"\" DL\\-SMS\n"
                + ".SH NAME\n" + escape(title(command)) + " \\- " + escape(description(spec)) + "\n"
                + ".SH SYNOPSIS\n" + formatLine(synopsis(command))
                + Stream.of(spec.usageMessage().footer())
                        .filter(line -> !line.isBlank())
                        .map(ManPages::formatLine)
                        .collect(Collectors.joining("", ".SH DESCRIPTION\n" + formatLine(description(spec)), ""));
    }

    private static String formatArguments(CommandSpec spec, String heading) {
        Stream<String> positionals = spec.positionalParameters().stream()
                .filter(positional -> !positional.hidden())
                .map(positional -> formatDefinition(label(positional), description(positional)));
        Stream<String> options = spec.options().stream()
                .filter(option -> !option.hidden() && !COMMON_OPTIONS.contains(option.longestName()))
                .map(option -> formatDefinition(label(option), description(option)));
        String all = Stream.concat(positionals, options).collect(Collectors.joining());
        return all.isEmpty() ? "" : heading + all;
    }

    private static Collection<CommandLine> visibleSubcommands(CommandLine command) {
        return command.getSubcommands().values().stream()
                .distinct()
                .filter(subcommand ->
                        !subcommand.getCommandSpec().usageMessage().hidden())
                .toList();
    }

    private static String title(CommandLine command) {
        return command.getCommandSpec().qualifiedName("-");
    }

    private static String synopsis(CommandLine command) {
        return new CommandLine.Help(command.getCommandSpec(), CommandLine.Help.defaultColorScheme(Ansi.OFF))
                .synopsis(0)
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static String label(ArgSpec argument) {
        return switch (argument) {
            case OptionSpec option ->
                String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
            case PositionalParamSpec positional -> positional.paramLabel();
            default -> throw new IllegalStateException("an argument is an option or has a place");
        };
    }

    private static String description(ArgSpec argument) {
        return render(argument.description());
    }

    private static String description(CommandSpec spec) {
        return render(spec.usageMessage().description());
    }

    /** Renders a description the way {@code --help} does, as a picocli format string. */
    private static String render(String... lines) {
        return Ansi.OFF.string(String.format(String.join(" ", lines)));
    }

    private static String formatDefinition(String term, String meaning) {
        return ".TP\n.B " + escape(term) + "\n" + formatLine(meaning);
    }

    private static String formatLine(String line) {
        return "\\&" + escape(line) + "\n";
    }

    private static String escape(String text) {
        return text.replace("\\", "\\e").replace("-", "\\-");
    }
}
