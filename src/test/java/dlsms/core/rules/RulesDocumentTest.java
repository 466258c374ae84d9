package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.value.TextRule;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the manual and the API description match the limits and rules in the code. */
class RulesDocumentTest {

    /** Returns the rows of a page's tables whose first cell is in backticks, keyed by that cell. */
    private static TreeMap<String, List<String>> rows(String page) throws IOException {
        var rows = new TreeMap<String, List<String>>();
        for (String line : Files.readAllLines(Path.of(page))) {
            List<String> cells = Stream.of(line.split("\\|")).map(String::strip).toList();
            if (cells.size() > 2 && cells.get(1).startsWith("`")) {
                rows.put(cells.get(1).replace("`", ""), cells.subList(2, cells.size()));
            }
        }
        return rows;
    }

    @Test
    void everyPolicyLimitIsDocumented() throws IOException, ReflectiveOperationException {
        var rows = rows("docs/running/reference.md");
        for (RecordComponent number : Policy.class.getRecordComponents()) {
            Object value = number.getAccessor().invoke(Policy.DEFAULT);
            assertThat(rows).containsKey(number.getName());
            assertThat(rows.get(number.getName()).getFirst()).isEqualTo(inWords(value));
        }
    }

    @Test
    void everyTextLengthLimitIsDocumented() throws IOException {
        String text = Files.readString(Path.of("docs/api/api.md")).replaceAll("\\s+", " ");
        for (TextRule rule : TextRule.values()) {
            String max = inWords(rule.max());
            assertThat(text).contains(rule == TextRule.PASSWORD ? max + " bytes" : "`" + rule.field() + "` " + max);
        }
    }

    @Test
    void apiDocumentsTheValidValuesOfEachBookingRule() throws IOException {
        String api = Files.readString(Path.of("proto/dlsms/v1/booking_rules.proto"));
        for (BookingRule rule : BookingRule.values()) {
            var field = Pattern.compile("((?: *//.*\n)+) *optional \\w+ " + rule.field() + " =")
                    .matcher(api);
            assertThat(field.find()).as(rule.field()).isTrue();
            assertThat(field.group(1).replaceAll("\\s+//", ""))
                    .contains(
                            switch (rule.kind()) {
                                case NUMBER -> inWords(rule.min()) + " to " + inWords(rule.max());
                                case TIME_OF_DAY -> "time of day";
                                case FLAG -> "Whether";
                                case TEXT ->
                                    switch (rule) {
                                        case PRESENCE -> "`desk`";
                                        case ROOM_QUESTION -> TextRule.ROOM_QUESTION.max() + " characters";
                                        default -> "A list of";
                                    };
                            });
        }
    }

    @Test
    void eligibilityTableMatchesTheCode() throws IOException {
        String paths =
                Stream.of(BookingPath.values()).map(RulesDocumentTest::label).collect(Collectors.joining(" | "));
        var table = new StringBuilder("| requirement | rules | " + paths + " |\n|---|---|");
        table.append("---|".repeat(BookingPath.values().length)).append('\n');
        for (Requirement requirement : Requirement.values()) {
            String rules = Stream.of(BookingRule.values())
                    .filter(rule -> requirementOf(rule).equals(Optional.of(requirement)))
                    .map(rule -> "`" + rule.field() + "`")
                    .collect(Collectors.joining(", "));
            table.append("| ").append(label(requirement)).append(requirement.isRuleForUsers() ? "" : " (also staff)");
            table.append(" | ").append(rules).append(rules.isEmpty() ? "|" : " |");
            for (BookingPath path : BookingPath.values()) {
                table.append(
                        switch (path == BookingPath.UNDO && requirement.isOnlyForNewTime()
                                ? Requirement.Cell.N
                                : requirement.on(path)) {
                            case N -> " |";
                            case G -> " guests |";
                            case F, Y, L -> " yes |";
                        });
            }
            table.append('\n');
        }
        assertThat(Files.readString(Path.of("docs/using/rules.md"))).contains(table);
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns the requirement that enforces a rule, or empty if the rule doesn't decide who may have a seat. */
    private static Optional<Requirement> requirementOf(BookingRule rule) {
        return Optional.ofNullable(
                switch (rule) {
                    case APPROVAL_HOURS -> Requirement.APPROVAL;
                    case HOLD_MINUTES -> Requirement.FREE_SEAT;
                    case NO_SHOWS_MAX, NO_SHOW_DAYS, PAUSE_DAYS, FURTHER_PAUSE_DAYS, LATE_RETURN_COUNTS ->
                        Requirement.STANDING;
                    case LATE_CANCEL_COUNTS, LEAVING_COUNTS -> Requirement.STANDING;
                    case PAUSE_ONLY_HERE -> Requirement.STANDING;
                    case EXTENSIONS_MAX -> Requirement.NOTICE;
                    case NO_SHOWS_USE_QUOTA, LIMITS_FOR_GUESTS -> Requirement.DAILY_QUOTA;
                    case DAILY_DRAW -> Requirement.DRAW_OVER;
                    case GAP_MINUTES -> Requirement.GAP;
                    case GROUPS_ONLY, GROUPS_EXCLUDED -> Requirement.GROUP;
                    case RESERVE_BEFORE_MINUTES, RESERVE_BEFORE_DAYS, RESERVATION_NEEDED, EXTEND_WITHIN_MINUTES ->
                        Requirement.NOTICE;
                    case SLOTS, LENGTH_STEP_MINUTES -> Requirement.SLOTS;
                    case MINUTES_MIN, MINUTES_MAX, START_STEP_MINUTES, EXTRA_MINUTES -> Requirement.LENGTH;
                    case AHEAD_HOURS_MAX, ONLY_FOR_NOW -> Requirement.HOURS_AHEAD;
                    case SEATS_AT_A_TIME_MAX -> Requirement.SEATS_AT_A_TIME;
                    case OPEN_RESERVATIONS_MAX -> Requirement.OPEN_RESERVATIONS;
                    case AHEAD_DAYS_MAX, AHEAD_FROM -> Requirement.DAYS_AHEAD;
                    case DAY_MINUTES_MAX, DAY_RESERVATIONS_MAX, SITTING_DOWN_IS_FREE -> Requirement.DAILY_QUOTA;
                    case WEEK_MINUTES_MAX, WEEK_RESERVATIONS_MAX, MONTH_MINUTES_MAX, MONTH_RESERVATIONS_MAX ->
                        Requirement.PERIOD_QUOTA;
                    case TERM_MINUTES_MAX, TERM_RESERVATIONS_MAX, TERM_STARTS, WEEK_START -> Requirement.PERIOD_QUOTA;
                    case PEOPLE_MIN, CONFIRMATIONS_MIN -> Requirement.PEOPLE;
                    case CHECK_IN_EARLY_MINUTES, CHECK_IN_LATE_MINUTES, CANCEL_BEFORE_MINUTES, CONFIRM_MINUTES -> null;
                    case AWAY_MINUTES, MEAL_AWAY_MINUTES, MEAL_FROM, MEAL_UNTIL, MEALTIMES -> null;
                    case NO_CHECK_IN, OFFER_MINUTES, PRESENCE, NETWORKS, PRESENCE_ON_RETURN, ROOM_QUESTION -> null;
                    case LIMITS_FOR_DESK_STAFF -> null;
                });
    }

    /** Students don't see the library's network addresses, and see the question in the form for rooms. */
    @Test
    void myRulesMentionsEveryRule() throws IOException {
        String page = Files.readString(Path.of("src/main/resources/dlsms/pages/student/account/rules.js"));
        assertThat(Stream.of(BookingRule.values())
                        .filter(rule -> !page.contains("rules." + rule.field()) && !page.contains(rule.field() + ": ")))
                .containsExactly(BookingRule.NETWORKS, BookingRule.ROOM_QUESTION);
    }

    @Test
    void everyStatusIsExplained() throws IOException {
        String text = Files.readString(Path.of("docs/using/rules.md"));
        assertThat(Stream.of(Status.values()).map(Enum::name)).allMatch(text::contains);
    }

    private static String inWords(Object value) {
        return value instanceof Duration duration ? inWords(duration) : String.format(Locale.ROOT, "%,d", value);
    }

    private static String inWords(Duration duration) {
        if (duration.toHours() > 24) {
            return duration.toDays() + " days";
        }
        return duration.toHours() > 0 ? duration.toHours() + " hours" : duration.toMinutes() + " minutes";
    }
}
