package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.RuleTextFormat;
import dlsms.core.model.Scope;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.eligibility.Requirement;
import dlsms.core.rules.waitlist.ChangeExtent;
import dlsms.docs.GeneratedPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the reference of booking rules, and generates the table of their checks. Defaults come
 * from the API's comments, and topics and labels from the staff page.
 */
class RuleReferenceTest {
    private static final Path REFERENCE = Path.of("docs/reference/rules.md");
    private static final Path CHECKS = Path.of("src/test/resources/rule-checks.md");
    private static final Path API = Path.of("proto/dlsms/v1/booking_rules.proto");
    private static final Path CATALOGUE = Path.of("src/main/resources/dlsms/pages/staff/common/rule-catalogue.js");
    private static final Path TEXTS = Path.of("src/main/resources/dlsms/languages/en.json");

    /** A topic in the catalogue: its name and its rules. */
    private static final Pattern TOPIC = Pattern.compile("(?ms)^  ['\"]?([a-z-]+)['\"]?: \\{$(.*?)^  },?$");

    /** A rule of a topic: its name and its properties. */
    private static final Pattern RULE = Pattern.compile("(?ms)^    (\\w+): (.*?)(?=^    \\w|\\z)");

    private static final Pattern DEFAULT_IN_API = Pattern.compile(" Defaults to `?([^.`]+)`?\\.");
    private static final Pattern DEFAULT_IN_CATALOGUE = Pattern.compile("(?:byDefault: |shownDefault\\()([\\d_]+)");

    private static final Pattern DEFAULT_IN_REFERENCE = Pattern.compile(", default (\\S+)\\. \\|$");

    private static final String REQUIREMENTS = """
            # Which rule applies when

            Every way of getting a seat uses one eligibility check. `BookingPath` describes the actions. The
            [rules](../../../docs/reference/rules.md) that are not listed don't decide who may have a seat.
            Where a requirement is also checked for staff, they are still exempt from its rules.

            | requirement | rules | checked for |
            |---|---|---|
            """;

    private final String api = Files.readString(API);
    private final JsonObject texts = staffTexts();

    RuleReferenceTest() throws IOException {}

    static JsonObject staffTexts() throws IOException {
        return JsonParser.parseString(Files.readString(TEXTS)).getAsJsonObject().getAsJsonObject("staff");
    }

    @Test
    void referencePageIsCurrent() throws IOException {
        String page = Files.readString(REFERENCE);
        var listed = new ArrayList<BookingRule>();
        for (MatchResult topic :
                TOPIC.matcher(Files.readString(CATALOGUE)).results().toList()) {
            List<String> rows = ruleRows(page, text("rules.topic-" + topic.group(1)));
            List<MatchResult> entries = RULE.matcher(topic.group(2)).results().toList();
            assertThat(rows).as(topic.group(1)).hasSameSizeAs(entries);
            for (int i = 0; i < rows.size(); i++) {
                BookingRule rule = BookingRule.valueOf(entries.get(i).group(1).toUpperCase(Locale.ROOT));
                listed.add(rule);
                assertDescribes(rows.get(i), rule, entries.get(i).group(2));
            }
        }
        assertThat(listed).containsExactlyInAnyOrder(BookingRule.values());
        assertThat(page).contains("A list has up to " + RuleTextFormat.ITEMS_MAX + " items");
    }

    @Test
    void tableOfChecksIsCurrent() {
        String rows = Stream.of(Requirement.values())
                .map(RuleReferenceTest::requirementRow)
                .collect(Collectors.joining());
        GeneratedPage.assertCurrent(CHECKS, RuleReferenceTest.class, REQUIREMENTS + rows);
    }

    @Test
    void waitingUsersAreCheckedAgainAfterAChangeOfAnyRuleInTheTable() {
        for (BookingRule rule : BookingRule.values()) {
            if (requirementOf(rule).isPresent()) {
                assertThat(ChangeExtent.mayAffectEligibility(changeOf(rule)))
                        .as(rule.field())
                        .isTrue();
            }
        }
        assertThat(ChangeExtent.mayAffectEligibility(changeOf(BookingRule.AWAY_MINUTES)))
                .isFalse();
    }

    private static LibraryEvent.Changed changeOf(BookingRule rule) {
        var values = new TreeMap<BookingRule, Integer>();
        var ruleTexts = new TreeMap<BookingRule, String>();
        if (rule.textFormat().isPresent()) {
            ruleTexts.put(rule, "");
        } else {
            values.put(rule, rule.max());
        }
        var after =
                new BookingRules(0, Scope.ALL, values, new RuleTerms(ruleTexts, Optional.empty(), ""), new TreeMap<>());
        return LibraryEvent.Changed.updated(Cause.BOOKING_RULES_SET, BookingRules.NONE, after);
    }

    private String text(String key) {
        return texts.get(key).getAsString();
    }

    /** Returns the rows of the table under a heading, without its titles. */
    private static List<String> ruleRows(String page, String heading) {
        String start = "\n## " + heading + "\n";
        assertThat(page).contains(start);
        String section = page.split(Pattern.quote(start))[1].split("\n## ")[0];
        return section.lines().filter(line -> line.startsWith("| ")).skip(1).toList();
    }

    /** @param properties the rule's entry in the catalogue */
    private void assertDescribes(String row, BookingRule rule, String properties) {
        assertThat(row).startsWith("| " + text("rules.label-" + rule.field()) + " `" + rule.field() + "` | ");
        Optional<String> defaultValue = firstGroup(DEFAULT_IN_API, apiComment(rule))
                .or(() -> firstGroup(DEFAULT_IN_CATALOGUE, properties).map(number -> number.replace('_', ',')));
        assertThat(firstGroup(DEFAULT_IN_REFERENCE, row)).as(row).isEqualTo(defaultValue);
    }

    private String apiComment(BookingRule rule) {
        return firstGroup(Pattern.compile("((?: *//.*\n)+) *optional \\w+ " + rule.field() + " ="), api)
                .orElseThrow()
                .replaceAll("\\s*//", "")
                .strip();
    }

    private static Optional<String> firstGroup(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(found -> found.group(1));
    }

    private static String row(String... cells) {
        return ("| " + String.join(" | ", cells) + " |\n").replace("|  |", "| |");
    }

    private static String requirementRow(Requirement requirement) {
        String rules = Stream.of(BookingRule.values())
                .filter(rule -> requirementOf(rule).equals(Optional.of(requirement)))
                .map(rule -> "`" + rule.field() + "`")
                .collect(Collectors.joining(", "));
        return row(
                label(requirement) + (requirement.exemptsStaff() ? "" : " (also staff)"),
                rules,
                checkedFor(requirement));
    }

    /** Lists the actions that check the requirement, or those that don't if they are fewer. */
    private static String checkedFor(Requirement requirement) {
        List<String> always = new ArrayList<>();
        List<String> withGuestLimits = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (BookingPath path : BookingPath.values()) {
            switch (requirement.cellFor(path)) {
                case F, Y, L -> always.add(label(path));
                case G -> withGuestLimits.add(label(path));
                case N -> others.add(label(path));
            }
        }
        String actions =
                always.size() <= others.size() ? String.join(", ", always) : "all except " + String.join(", ", others);
        return withGuestLimits.isEmpty()
                ? actions
                : actions + "; " + String.join(", ", withGuestLimits) + " only with `limits_for_guests`";
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns the requirement that enforces a rule, or empty if the rule doesn't decide who may have a seat. */
    private static Optional<Requirement> requirementOf(BookingRule rule) {
        return Optional.ofNullable(
                switch (rule) {
                    case APPROVAL_HOURS -> Requirement.APPROVAL;
                    case HOLD_MINUTES, TURNOVER_MINUTES -> Requirement.FREE_SEAT;
                    case NO_SHOWS_MAX, NO_SHOW_DAYS, PAUSE_DAYS, FURTHER_PAUSE_DAYS, LATE_RETURN_COUNTS ->
                        Requirement.STANDING;
                    case LATE_CANCEL_COUNTS, LEAVING_COUNTS -> Requirement.STANDING;
                    case PAUSE_ONLY_HERE -> Requirement.STANDING;
                    case EXTENSIONS_MAX -> Requirement.NOTICE;
                    case NO_SHOWS_USE_QUOTA, LIMITS_FOR_GUESTS -> Requirement.DAILY_QUOTA;
                    case DAILY_DRAW -> Requirement.DRAW_OVER;
                    case GAP_MINUTES -> Requirement.MINIMUM_GAP;
                    case GROUPS_ONLY, GROUPS_EXCLUDED -> Requirement.GROUP;
                    case RESERVE_BEFORE_MINUTES, RESERVE_BEFORE_DAYS, RESERVATION_NEEDED, EXTEND_WITHIN_MINUTES ->
                        Requirement.NOTICE;
                    case SLOTS, LENGTH_STEP_MINUTES -> Requirement.SLOTS;
                    case MINUTES_MIN, MINUTES_MAX, START_STEP_MINUTES, EXTRA_MINUTES -> Requirement.LENGTH;
                    case AHEAD_HOURS_MAX, ONLY_FOR_NOW -> Requirement.HOURS_AHEAD;
                    case SEATS_AT_A_TIME_MAX -> Requirement.SEATS_AT_A_TIME;
                    case OPEN_RESERVATIONS_MAX -> Requirement.OPEN_RESERVATIONS;
                    case OPEN_MINUTES_MAX -> Requirement.OPEN_TIME;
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
}
