package dlsms.cli;

import dlsms.training.ToolTrainingCommand;
import dlsms.training.TrainingCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** All commands by name, in the order in which the help lists them. */
final class CommandList {

    private static final Map<String, Class<?>> COMMANDS_BY_NAME = new LinkedHashMap<>();

    static {
        COMMANDS_BY_NAME.put("status", StatusCommand.class);
        COMMANDS_BY_NAME.put("doctor", DoctorCommand.class);
        COMMANDS_BY_NAME.put("seat", SeatsCommand.class);
        COMMANDS_BY_NAME.put("branch", BranchCommand.class);
        COMMANDS_BY_NAME.put("library", LibraryDetailsCommand.class);
        COMMANDS_BY_NAME.put("terms", TermsCommand.class);
        COMMANDS_BY_NAME.put("reservation", ReservationCommand.class);
        COMMANDS_BY_NAME.put("waitlist", WaitlistCommand.class);
        COMMANDS_BY_NAME.put("loan", LoansCommand.class);
        COMMANDS_BY_NAME.put("user", UserCommand.class);
        COMMANDS_BY_NAME.put("accounts", AccountsCommand.class);
        COMMANDS_BY_NAME.put("rules", RulesCommand.class);
        COMMANDS_BY_NAME.put("hours", HoursCommand.class);
        COMMANDS_BY_NAME.put("import-status", ImportStatusCommand.class);
        COMMANDS_BY_NAME.put("message", MessageCommand.class);
        COMMANDS_BY_NAME.put("webhook", WebhookCommand.class);
        COMMANDS_BY_NAME.put("report", ReportCommand.class);
        COMMANDS_BY_NAME.put("staff", StaffCommand.class);
        COMMANDS_BY_NAME.put("log", LogCommand.class);
        COMMANDS_BY_NAME.put("submit", SubmitCommand.class);
        COMMANDS_BY_NAME.put("member", MemberCommand.class);
        COMMANDS_BY_NAME.put("transfer", TransferCommand.class);
        COMMANDS_BY_NAME.put("upgrade", UpgradeCommand.class);
        COMMANDS_BY_NAME.put("backup", BackupCommand.class);
        COMMANDS_BY_NAME.put("restore", RestoreCommand.class);
        COMMANDS_BY_NAME.put("verify", VerifyCommand.class);
        COMMANDS_BY_NAME.put("rebuild", RebuildCommand.class);
        COMMANDS_BY_NAME.put("recover", RecoverCommand.class);
        COMMANDS_BY_NAME.put("convert", ConvertCommand.class);
        COMMANDS_BY_NAME.put("retention", RetentionCommand.class);
        COMMANDS_BY_NAME.put("privacy", PrivacyCommand.class);
        COMMANDS_BY_NAME.put("projection", ProjectionCommand.class);
        COMMANDS_BY_NAME.put("certs", CertsCommand.class);
        COMMANDS_BY_NAME.put(SignInCommand.NAME, SignInCommand.class);
        COMMANDS_BY_NAME.put(MailCommand.NAME, MailCommand.class);
        COMMANDS_BY_NAME.put("clock", ClockCommand.class);
        COMMANDS_BY_NAME.put("wait", WaitCommand.class);
        COMMANDS_BY_NAME.put("completion", CompletionCommand.class);
        COMMANDS_BY_NAME.put(SampleCommand.NAME, SampleCommand.class);
        COMMANDS_BY_NAME.put(TrainingCommand.NAME, TrainingCommand.class);
        COMMANDS_BY_NAME.put(ToolTrainingCommand.NAME, ToolTrainingCommand.class);
        COMMANDS_BY_NAME.put(NodeCommand.NAME, NodeCommand.class);
    }

    private CommandList() {}

    /** Adds all commands with their subcommands and options. */
    static void addAll(CommandLine main) {
        COMMANDS_BY_NAME.keySet().forEach(name -> main.addSubcommand(name, fullCommand(name)));
    }

    /**
     * Adds the command named in the arguments, with all its options. The other commands are skipped, because building
     * them all takes longer than running most commands.
     *
     * <p>If the first argument is not a command name, as in {@code --help}, the general help may be needed. The other
     * commands are then added with only their names and descriptions.
     */
    static void addForArguments(CommandLine main, String... arguments) {
        String commandName = Stream.of(arguments)
                .filter(argument -> !argument.startsWith("-"))
                .findFirst()
                .orElse("");
        boolean isOnlyCommand = COMMANDS_BY_NAME.containsKey(commandName) && arguments[0].equals(commandName);
        COMMANDS_BY_NAME.forEach((name, type) -> {
            if (name.equals(commandName)) {
                main.addSubcommand(name, fullCommand(name));
            } else if (!isOnlyCommand) {
                main.addSubcommand(name, helpStub(type));
            }
        });
    }

    private static CommandLine fullCommand(String name) {
        return switch (name) {
            case NodeCommand.NAME -> NodeCommand.commandLine();
            case SignInCommand.NAME -> SignInCommand.commandLine();
            case MailCommand.NAME -> MailCommand.commandLine();
            case TrainingCommand.NAME ->
                new CommandLine(new TrainingCommand(Main.class, Main::prepareNodeProcess, Main::nodeCommandLine));
            case ToolTrainingCommand.NAME -> new CommandLine(new ToolTrainingCommand(Main::commandLineFor));
            default -> new CommandLine(COMMANDS_BY_NAME.get(name));
        };
    }

    private static CommandLine helpStub(Class<?> type) {
        Command annotation = type.getAnnotation(Command.class);
        CommandSpec spec = CommandSpec.create();
        spec.usageMessage().description(annotation.description()).hidden(annotation.hidden());
        return new CommandLine(spec);
    }
}
