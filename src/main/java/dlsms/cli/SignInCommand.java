package dlsms.cli;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dlsms.server.SignInSettings;
import dlsms.server.SignInSettings.Report;
import dlsms.server.config.NodeOption;
import dlsms.server.exit.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The {@code sign-in} command: tests the settings of the university's sign-in services. */
@Command(description = "Tests the university's sign-in services.", synopsisSubcommandLabel = "COMMAND")
final class SignInCommand {

    static final String NAME = "sign-in";

    private SignInCommand() {}

    static CommandLine commandLine() {
        return NodeCommand.withTestSubcommand(new SignInCommand(), new Test());
    }

    /** The {@code sign-in test} command. */
    @Command(
            name = "test",
            description = "Checks a node's settings against the sign-in services and explains how to"
                    + " fix problems. Exits with code 10 if users can't sign in. Reads the node's"
                    + " options, its environment or the package's configuration file. Run it as the"
                    + " node's user, who can read the secrets.")
    static final class Test implements Callable<Integer> {

        @Spec
        private CommandSpec spec;

        @Mixin
        private Output output;

        @Mixin
        private NodeVariables variables;

        @Override
        public Integer call() {
            Map<NodeOption, String> options =
                    NodeCommand.matchedOptions(spec.commandLine().getParseResult());
            List<Report> reports = SignInSettings.test(options, variables.read(options));
            output.print(
                    () -> reports.stream().map(Test::formatReport).collect(Collectors.joining("\n")),
                    () -> toJson(reports));
            boolean isOk = reports.stream().allMatch(each -> each.problems().isEmpty());
            return (isOk ? ExitCode.OK : ExitCode.PROBLEMS_FOUND).number();
        }

        private static String formatReport(Report report) {
            return Stream.of(
                            Stream.of(report.subject()),
                            report.problems().stream().map(each -> "  WRONG  " + each),
                            report.notes().stream().map(each -> "  note   " + each))
                    .flatMap(lines -> lines)
                    .collect(Collectors.joining("\n"));
        }

        private static JsonArray toJson(List<Report> reports) {
            var all = new JsonArray();
            for (Report each : reports) {
                var entry = new JsonObject();
                entry.addProperty("service", each.subject());
                entry.add("problems", Json.stringArray(each.problems()));
                entry.add("notes", Json.stringArray(each.notes()));
                all.add(entry);
            }
            return all;
        }
    }
}
