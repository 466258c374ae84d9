package dlsms.cli;

import com.google.gson.JsonPrimitive;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.BookingRules;
import dlsms.wire.v1.BookingRulesServiceGrpc;
import dlsms.wire.v1.BookingRulesTrial;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.ListBookingRulesRequest;
import dlsms.wire.v1.ListBookingRulesResponse;
import dlsms.wire.v1.TryBookingRulesRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code rules} command: shows and sets the booking rules. */
@Command(description = "Shows and sets the booking rules.", synopsisSubcommandLabel = "COMMAND")
final class RulesCommand {

    private static final String REPLACE_HELP = "remove the rules of each place that the file doesn't name";
    private static final List<String> HEADER = List.of("BRANCH", "AREA", "GROUP", "DAYS", "RULES");

    @Command(name = "list", description = "Lists the booking rules of the library, its branches and its areas.")
    int list(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            var places = new PlaceLookup(client);
            ListBookingRulesResponse response = listRules(client);
            List<BookingRules> all = Stream.concat(
                            response.getBookingRulesList().stream(), response.getWeekdayRulesList().stream())
                    .toList();
            output.print(() -> TextTable.of(HEADER, all, each -> row(each, places)), () -> Json.list(all, Json::of));
            warnOfEmptyGroups(output, response.getEmptyGroupsList());
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "set",
            description = {
                "Sets booking rules of one place from a file with a JSON object. Its fields are those"
                        + " of BookingRules in the API, for example:",
                "  {\"branch\": \"Main Library\", \"minutes_max\": 240, \"ahead_hours_max\": 72}",
                "Without branch, the rules apply to all seats. Rules that the file doesn't name"
                        + " stay. A list of such objects sets the rules of several places and groups.",
                "With first_day and last_day, the rules apply only on those days. An object without any rule"
                        + " removes the existing rules.",
                "Likewise, \"weekdays\": [\"SATURDAY\", \"SUNDAY\"] limits the rules to some days of the week."
            })
    int set(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Option(names = "--replace", description = REPLACE_HELP) boolean replace,
            @Parameters(paramLabel = "FILE", description = "JSON file with the rules") Path file) {
        List<BookingRules> rules = JsonFile.readAll(file, BookingRules::newBuilder, "rules for booking");
        try (LibraryClient client = cluster.open()) {
            var places = new PlaceLookup(client);
            rules.forEach(each -> places.check(output, each.getBranch(), each.getArea()));
            List<BookingRules> savedRules = rules.stream()
                    .map(each -> client.call(
                            BookingRulesServiceGrpc.getSetBookingRulesMethod(),
                            replace ? asReplacement(client, each) : each))
                    .toList();
            output.print(
                    () -> TextTable.of(HEADER, savedRules, each -> row(each, places)),
                    () -> savedRules.size() == 1 ? Json.of(savedRules.getFirst()) : Json.list(savedRules, Json::of));
            warnOfEmptyGroups(output, listRules(client).getEmptyGroupsList());
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "try",
            description = "Shows what effect a rules file would have had in the past weeks. Changes nothing.")
    int runTrial(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Option(names = "--days", paramLabel = "N", description = "number of past days to evaluate, 1 to 100 (28)")
                    int days,
            @Option(names = "--replace", description = REPLACE_HELP) boolean replace,
            @Parameters(paramLabel = "FILE", description = "JSON file with the rules, as for 'rules set'") Path file) {
        List<BookingRules> ruleSets = JsonFile.readAll(file, BookingRules::newBuilder, "rules for booking");
        if (ruleSets.isEmpty()) {
            throw new FatalCondition(ExitCode.USAGE, file + " has no rules");
        }
        var request = TryBookingRulesRequest.newBuilder()
                .addAllMoreBookingRules(ruleSets.subList(1, ruleSets.size()))
                .setDayCount(days);
        try (LibraryClient client = cluster.openWithLongTimeout()) {
            var places = new PlaceLookup(client);
            ruleSets.forEach(each -> places.check(output, each.getBranch(), each.getArea()));
            request.setBookingRules(replace ? asReplacement(client, ruleSets.getFirst()) : ruleSets.getFirst());
            BookingRulesTrial trial =
                    client.callLong(BookingRulesServiceGrpc.getTryBookingRulesMethod(), request.build());
            output.print(() -> formatTrial(trial) + formatConflicts(trial, places), () -> Json.of(trial));
            warnOfEmptyGroups(output, trial.getEmptyGroupsList());
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "import",
            description = {
                "Imports booking rules from a spreadsheet with one rule in each row.",
                "Columns: branch, area, group, first_day, last_day, rule, value, explanation, weekdays."
            })
    int importRules(@Mixin TableFiles table, @Mixin TableFiles.ImportOptions options) {
        return table.importTable(ImportServiceGrpc.getImportBookingRulesMethod(), options, Optional.empty());
    }

    @Command(name = "export", description = "Exports all booking rules to a new file that can be imported again.")
    int exportRules(@Mixin TableFiles table) {
        return table.exportTable(
                (client, request) -> client.callLong(ImportServiceGrpc.getExportBookingRulesMethod(), request));
    }

    private static BookingRules asReplacement(LibraryClient client, BookingRules rules) {
        return rules.toBuilder()
                .setExpectedRevision(listRules(client).getRevision())
                .build();
    }

    private static ListBookingRulesResponse listRules(LibraryClient client) {
        return client.call(
                BookingRulesServiceGrpc.getListBookingRulesMethod(), ListBookingRulesRequest.getDefaultInstance());
    }

    private static void warnOfEmptyGroups(Output output, List<String> groups) {
        groups.forEach(
                group -> output.printNote("Warning: the rules name the group '" + group + "', but nobody is in it."));
    }

    private static String formatTrial(BookingRulesTrial trial) {
        return ("Of %,d reservations made since %s, %,d would have been refused."
                        + " Seats would have been free for %,d more hours.%s%s")
                .formatted(
                        trial.getReservationCount(),
                        TimeText.format(trial.getSinceTime()),
                        trial.getRefusedCount(),
                        trial.getFreedMinutes() / 60,
                        trial.getReasonsList().stream()
                                .map(each -> "\n  %s %,d".formatted(each.getReason(), each.getCount()))
                                .collect(Collectors.joining()),
                        trial.getUntriedRulesCount() == 0
                                ? ""
                                : "\nPast reservations don't show the effect of: "
                                        + String.join(", ", trial.getUntriedRulesList()));
    }

    private static String formatConflicts(BookingRulesTrial trial, PlaceLookup places) {
        var text = new StringBuilder();
        for (BookingRulesTrial.Conflict each : trial.getConflictsList()) {
            String where = Stream.of(
                            places.branchName(each.getBranch()),
                            places.areaName(each.getBranch(), each.getArea()),
                            each.getGroup(),
                            each.getDay())
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(", "));
            text.append("\nWarning: together, these rules allow no reservation: ")
                    .append(String.join(", ", each.getRulesList()))
                    .append(where.isEmpty() ? "" : " (" + where + ")");
        }
        return text.toString();
    }

    private static List<String> row(BookingRules rules, PlaceLookup places) {
        String values = rules.getAllFields().entrySet().stream()
                .filter(each -> each.getKey().hasPresence()
                        || each.getKey().getNumber() == BookingRules.EXPLANATION_FIELD_NUMBER)
                .map(each -> each.getKey().getName() + "="
                        + quoteIfNeeded(each.getValue().toString()))
                .collect(Collectors.joining(" "));
        return List.of(
                rules.getBranch().isEmpty() ? "all" : places.branchName(rules.getBranch()),
                rules.getArea().isEmpty() ? "all" : places.areaName(rules.getBranch(), rules.getArea()),
                rules.getGroup().isEmpty() ? "all" : rules.getGroup(),
                formatDays(rules),
                values.isEmpty() ? "-" : values);
    }

    private static String formatDays(BookingRules rules) {
        String dates = rules.getFirstDay().isEmpty() ? "" : rules.getFirstDay() + " to " + rules.getLastDay();
        String weekdays = rules.getWeekdaysList().stream().map(Enum::name).collect(Collectors.joining(","));
        String days = (dates + " " + weekdays).strip();
        return days.isEmpty() ? "all" : days;
    }

    /** Quotes a value that is empty or contains whitespace, because the output separates rules with spaces. */
    private static String quoteIfNeeded(String value) {
        return value.matches("\\S+") ? value : new JsonPrimitive(value).toString();
    }
}
