package dlsms.cli;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * All commands by name, in the order in which the help lists them.
 *
 * <p>Commands use the current API, except for status, upgrade, submit, transfer, member, backup and projection status.
 * An operator needs those commands during an upgrade from commit 9b81a0e, whose nodes offer only the original system's
 * OperatorService.
 */
final class CommandList {

    private static final Map<String, Class<?>> ALL = new LinkedHashMap<>();

    static {
        ALL.put("status", StatusCommand.class);
        ALL.put("doctor", DoctorCommand.class);
        ALL.put("seat", SeatsCommand.class);
        ALL.put("branch", BranchCommand.class);
        ALL.put("library", LibraryDetailsCommand.class);
        ALL.put("terms", TermsCommand.class);
        ALL.put("reservation", ReservationCommand.class);
        ALL.put("waitlist", WaitlistCommand.class);
        ALL.put("loan", LoansCommand.class);
        ALL.put("user", UserCommand.class);
        ALL.put("accounts", AccountsCommand.class);
        ALL.put("rules", RulesCommand.class);
        ALL.put("hours", HoursCommand.class);
        ALL.put("import-status", ImportStatusCommand.class);
        ALL.put("message", MessageCommand.class);
        ALL.put("webhook", WebhookCommand.class);
        ALL.put("report", ReportCommand.class);
        ALL.put("staff", StaffCommand.class);
        ALL.put("log", LogCommand.class);
        ALL.put("submit", SubmitCommand.class);
        ALL.put("member", MemberCommand.class);
        ALL.put("transfer", TransferCommand.class);
        ALL.put("upgrade", UpgradeCommand.class);
        ALL.put("backup", BackupCommand.class);
        ALL.put("restore", RestoreCommand.class);
        ALL.put("verify", VerifyCommand.class);
        ALL.put("rebuild", RebuildCommand.class);
        ALL.put("recover", RecoverCommand.class);
        ALL.put("retention", RetentionCommand.class);
        ALL.put("privacy", PrivacyCommand.class);
        ALL.put("projection", ProjectionCommand.class);
        ALL.put("certs", CertsCommand.class);
        ALL.put(SignInCommand.NAME, SignInCommand.class);
        ALL.put(MailCommand.NAME, MailCommand.class);
        ALL.put("clock", ClockCommand.class);
        ALL.put("wait", WaitCommand.class);
        ALL.put("completion", CompletionCommand.class);
        ALL.put(SampleCommand.NAME, SampleCommand.class);
        ALL.put("training", TrainingCommand.class);
        ALL.put(ToolTrainingCommand.NAME, ToolTrainingCommand.class);
        ALL.put(NodeCommand.NAME, NodeCommand.class);
    }

    private CommandList() {}

    /** Adds all commands with their subcommands and options. */
    static void addAll(CommandLine main) {
        ALL.keySet().forEach(name -> main.addSubcommand(name, fullCommand(name)));
    }

    /**
     * Adds the command named in the arguments, with all its options. The other commands are skipped, because building
     * them all takes longer than running most commands. If the command name is not the first argument, the names and
     * descriptions of the other commands are still added for the help text.
     */
    static void addNeeded(CommandLine main, String... arguments) {
        String named = Stream.of(arguments)
                .filter(argument -> !argument.startsWith("-"))
                .findFirst()
                .orElse("");
        boolean isOnlyCommand = ALL.containsKey(named) && arguments[0].equals(named);
        ALL.forEach((name, type) -> {
            if (name.equals(named)) {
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
            default -> new CommandLine(ALL.get(name));
        };
    }

    private static CommandLine helpStub(Class<?> type) {
        Command annotation = type.getAnnotation(Command.class);
        CommandSpec spec = CommandSpec.create();
        spec.usageMessage().description(annotation.description()).hidden(annotation.hidden());
        return new CommandLine(spec);
    }
}
