package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.server.config.NodeOption;
import dlsms.server.exit.ExitCode;
import dlsms.server.tools.MailCheck;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code mail} command: tests the mail server settings. */
@Command(description = "Tests the email settings.", synopsisSubcommandLabel = "COMMAND")
final class MailCommand {

    static final String NAME = "mail";

    private MailCommand() {}

    static CommandLine commandLine() {
        return NodeCommand.withTestSubcommand(new MailCommand(), new Test());
    }

    /** The {@code mail test} command: sends a test email. */
    @Command(
            name = "test",
            description = "Sends a test email with a node's settings. If the mail server rejects it,"
                    + " explains what to do and exits with code 10. Reads the node's options, its"
                    + " environment or the package's configuration file. Run it as the node's user,"
                    + " who can read the password.")
    static final class Test implements Callable<Integer> {

        @Spec
        private CommandSpec spec;

        @Mixin
        private Output output;

        @Mixin
        private NodeVariables variables;

        @Parameters(paramLabel = "ADDRESS", description = "the recipient, such as your own address")
        private String address;

        @Override
        public Integer call() {
            Map<NodeOption, String> options =
                    NodeCommand.matchedOptions(spec.commandLine().getParseResult());
            MailCheck result = MailCheck.run(options, variables.read(options), address);
            output.print(() -> formatResult(result), () -> toJson(result));
            return (result.problem().isEmpty() ? ExitCode.OK : ExitCode.PROBLEMS_FOUND).number();
        }

        private String formatResult(MailCheck result) {
            return result.problem()
                    .map(problem -> "WRONG  " + problem)
                    .orElse(result.server() + " has accepted a mail to " + address
                            + ". If it doesn't arrive, look among the unwanted mails, and whether the address exists");
        }

        private static JsonObject toJson(MailCheck result) {
            var json = new JsonObject();
            json.addProperty("server", result.server());
            json.addProperty("accepted", result.problem().isEmpty());
            json.addProperty("problem", result.problem().orElse(""));
            return json;
        }
    }
}
