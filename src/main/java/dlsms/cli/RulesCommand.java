package dlsms.cli;

import com.google.gson.JsonPrimitive;
import dlsms.client.LibraryClient;
import dlsms.server.ExitCode;
import dlsms.server.FatalCondition;
import dlsms.wire.v1.BookingRules;
import dlsms.wire.v1.BookingRulesServiceGrpc;
import dlsms.wire.v1.BookingRulesTrial;
import dlsms.wire.v1.ListBookingRulesRequest;
import dlsms.wire.v1.TryBookingRulesRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code rules} command: shows and sets the booking rules. */
@Command(description = "Shows and sets the rules for booking.", synopsisSubcommandLabel = "COMMAND")
final class RulesCommand {

    private static final List<String> HEADER = List.of("BRANCH", "AREA", "GROUP", "DAYS", "RULES");

    @Command(name = "list", description = "Shows what was set: for all seats, for branches and for areas.")
    int list(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            List<BookingRules> all = client.call(
                            BookingRulesServiceGrpc.getListBookingRulesMethod(),
                            ListBookingRulesRequest.getDefaultInstance())
                    .getBookingRulesList();
            output.print(() -> TextTable.of(HEADER, all, RulesCommand::row), () -> Json.list(all, Json::of));
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "set",
            description = {
                "Sets all rules of one place at once, from a file with a JSON object. Its fields are those of"
                        + " BookingRules in the API, such as:",
                "  {\"branch\": \"Main Library\", \"minutes_max\": 240, \"ahead_hours_max\": 72}",
                "Without branch they are for all seats. What is left out is as in the wider place. A list of such"
                        + " objects sets several places and groups.",
                "With first_day and last_day the rules apply only on these days, and replace only those that were set"
                        + " for the same days. An object without any rule removes what was set."
            })
    int set(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "FILE", description = "the rules") Path file) {
        List<BookingRules> rules = JsonFile.readAll(file, BookingRules::newBuilder, "rules for booking");
        try (LibraryClient client = cluster.open()) {
            List<BookingRules> set = rules.stream()
                    .map(each -> client.call(BookingRulesServiceGrpc.getSetBookingRulesMethod(), each))
                    .toList();
            output.print(
                    () -> TextTable.of(HEADER, set, RulesCommand::row),
                    () -> set.size() == 1 ? Json.of(set.getFirst()) : Json.list(set, Json::of));
            return ExitCode.OK.number();
        }
    }

    @Command(name = "try", description = "Says what such a file would have changed in the past weeks. Nothing is set.")
    int tryOut(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Option(names = "--days", paramLabel = "N", description = "looks back so far, 1 to 100 (28)") int days,
            @Parameters(paramLabel = "FILE", description = "the rules, as for set") Path file) {
        List<BookingRules> places = JsonFile.readAll(file, BookingRules::newBuilder, "rules for booking");
        if (places.isEmpty()) {
            throw new FatalCondition(ExitCode.USAGE, file + " has no rules");
        }
        var request = TryBookingRulesRequest.newBuilder()
                .setBookingRules(places.getFirst())
                .addAllMoreBookingRules(places.subList(1, places.size()))
                .setDayCount(days);
        try (LibraryClient client = cluster.open()) {
            BookingRulesTrial trial = client.call(BookingRulesServiceGrpc.getTryBookingRulesMethod(), request.build());
            output.print(() -> text(trial), () -> Json.of(trial));
            return ExitCode.OK.number();
        }
    }

    private static String text(BookingRulesTrial trial) {
        return ("Of %,d reservations made since %s, %,d would have been refused."
                        + " Seats would have been free for %,d more hours.%s")
                .formatted(
                        trial.getReservationCount(),
                        TimeText.of(trial.getSinceTime()),
                        trial.getRefusedCount(),
                        trial.getFreedMinutes() / 60,
                        trial.getReasonsList().stream()
                                .map(each -> "\n  %s %,d".formatted(each.getReason(), each.getCount()))
                                .collect(Collectors.joining()));
    }

    private static List<String> row(BookingRules rules) {
        String values = rules.getAllFields().entrySet().stream()
                .filter(each -> each.getKey().hasPresence()
                        || each.getKey().getNumber() == BookingRules.EXPLANATION_FIELD_NUMBER)
                .map(each ->
                        each.getKey().getName() + "=" + quoteIfNeeded(each.getValue().toString()))
                .collect(Collectors.joining(" "));
        return List.of(
                rules.getBranch().isEmpty() ? "all" : rules.getBranch(),
                rules.getArea().isEmpty() ? "all" : rules.getArea(),
                rules.getGroup().isEmpty() ? "all" : rules.getGroup(),
                rules.getFirstDay().isEmpty() ? "all" : rules.getFirstDay() + " to " + rules.getLastDay(),
                values.isEmpty() ? "-" : values);
    }

    /** Quotes a value that is empty or contains whitespace, because the output separates rules with spaces. */
    private static String quoteIfNeeded(String value) {
        return value.matches("\\S+") ? value : new JsonPrimitive(value).toString();
    }
}
