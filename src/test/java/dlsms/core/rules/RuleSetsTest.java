package dlsms.core.rules;

import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that each file in docs/using/rules behaves as docs/reference/presets.md describes. The clock starts at 08:00.
 */
class RuleSetsTest {

    private static final int LINES_MAX = 20;
    private static final int DAY = 24;

    private static final Map<String, Consumer<RuleSetsTest>> WALKS = Map.of(
            "two-hours-at-a-time", RuleSetsTest::twoHoursAtATime,
            "today-and-tomorrow", RuleSetsTest::todayAndTomorrow,
            "only-for-now", RuleSetsTest::onlyForNow,
            "full-hours", RuleSetsTest::fullHours,
            "group-tables", RuleSetsTest::groupTables,
            "before-the-exams", RuleSetsTest::beforeTheExams,
            "be-on-time", RuleSetsTest::beOnTime,
            "guests", RuleSetsTest::guests,
            "a-new-day-opens-at-seven", RuleSetsTest::aNewDayOpensAtSeven,
            "the-whole-day-at-one-desk", RuleSetsTest::theWholeDayAtOneDesk);

    private final Campus campus = new Campus();
    private final Library library = campus.library;

    /** Returns the contents of the rule files, keyed by file name without the extension. */
    private static Map<String, String> sets() throws IOException {
        var sets = new TreeMap<String, String>();
        try (Stream<Path> files = Files.list(Path.of("docs/using/rules"))) {
            for (Path file : files.toList()) {
                sets.put(file.getFileName().toString().replace(".json", ""), Files.readString(file));
            }
        }
        return sets;
    }

    static List<String> names() throws IOException {
        return List.copyOf(sets().keySet());
    }

    @Test
    void eachRuleSetIsTestedDocumentedAndShort() throws IOException {
        assertThat(Stream.of(WALKS, TimeRuleScenarios.ALL, AccessRuleScenarios.ALL)
                        .flatMap(walks -> walks.keySet().stream()))
                .containsExactlyInAnyOrderElementsOf(names());
        String manual = Files.readString(Path.of("docs/reference/presets.md"));
        JsonObject texts = RuleReferenceTest.staffTexts();
        assertThat(sets().keySet()).allMatch(name -> manual.contains(link(texts, name)));
        assertThat(sets().values()).allSatisfy(file -> assertThat(file.lines()).hasSizeLessThanOrEqualTo(LINES_MAX));
    }

    /** Returns the link to a preset's file, with the name that the staff page shows. */
    private static String link(JsonObject texts, String name) {
        return "[" + texts.get("preset." + name).getAsString() + "](../using/rules/" + name + ".json)";
    }

    @ParameterizedTest
    @MethodSource("names")
    void ruleSetBehavesAsDocumented(String name) throws IOException {
        campus.sets(sets().get(name));
        RuleBook book = library.state.rules();
        assertThat(book.all())
                .allMatch(
                        set -> {
                            BookingRules rules = book.at(
                                    set.scope(),
                                    set.terms()
                                            .days()
                                            .map(RuleTerms.Days::first)
                                            .orElse(LocalDate.EPOCH));
                            return rules.isEnabled(BookingRule.LIMITS_FOR_DESK_STAFF)
                                    && rules.upperLimit(BookingRule.SEATS_AT_A_TIME_MAX)
                                            <= (name.contains("group-tables") ? 6 : 1)
                                    && rules.upperLimit(BookingRule.OPEN_RESERVATIONS_MAX) <= 100;
                        },
                        "limits the seats of students and desk staff");
        if (WALKS.containsKey(name)) {
            WALKS.get(name).accept(this);
        } else {
            TimeRuleScenarios.ALL
                    .getOrDefault(name, AccessRuleScenarios.ALL.get(name))
                    .accept(campus);
        }
    }

    private Outcome reserve(int user, int seat, Slot slot) {
        return library.does(student(user), new LibraryCommand.Reserve(new UserId(user), new SeatId(seat), slot));
    }

    private void assertReserves(int seat, Slot slot) {
        assertThat(reserve(1, seat, slot)).isInstanceOf(Outcome.Reserved.class);
    }

    private void refused(Refusal why, int seat, Slot slot) {
        assertThat(reserve(1, seat, slot))
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class, no -> assertThat(no.refusal()).isEqualTo(why));
    }

    private static Slot onDay(int day, int from, int to) {
        return hours(DAY * day + from, DAY * day + to);
    }

    /** Advances the clock and processes the deadlines that have passed. */
    private void later(int minutes) {
        library.later(Duration.ofMinutes(minutes));
        library.tick();
    }

    private Reservation reserveAndCheckIn(int seat, Slot slot) {
        var made = ((Outcome.Reserved) reserve(1, seat, slot)).reservation();
        assertThat(library.does(student(1), new LibraryCommand.CheckIn(made.id())))
                .isInstanceOf(Outcome.CheckedIn.class);
        return made;
    }

    private void missed(int seat, Slot slot, int minutes) {
        assertReserves(seat, slot);
        later(minutes);
    }

    private void twoHoursAtATime() {
        refused(Refusal.LONGER_THAN_ALLOWED, 1, hours(1, 4));
        assertReserves(1, hours(1, 3));
        assertReserves(2, hours(3, 5));
        refused(Refusal.DAY_TOO_LONG, 1, hours(5, 6));
        assertReserves(1, onDay(3, 1, 3));
        refused(Refusal.DAY_NOT_OPEN_YET, 1, onDay(4, 1, 3));
        campus.ben.joins("doctoral");
        assertThat(reserve(2, 1, onDay(14, 1, 3))).isInstanceOf(Outcome.Reserved.class);
        library.waitUntil(onDay(3, 1, 3).start());
        later(20); // all three reservations are no-shows by now
        refused(Refusal.PAUSED, 2, onDay(4, 1, 2));
        library.later(Duration.ofDays(7));
        assertReserves(2, onDay(11, 1, 2));
    }

    private void todayAndTomorrow() {
        assertReserves(1, onDay(1, 0, 4));
        refused(Refusal.HAS_SEAT_THEN, 2, onDay(1, 3, 4));
        refused(Refusal.DAY_TOO_LONG, 2, onDay(1, 4, 7));
        assertReserves(2, onDay(1, 4, 5));
        refused(Refusal.DAY_HAS_ENOUGH, 1, onDay(1, 6, 7));
        refused(Refusal.DAY_NOT_OPEN_YET, 1, onDay(2, 0, 1));
    }

    private void onlyForNow() {
        refused(Refusal.NOT_OPEN_YET, 1, hours(2, 3));
        refused(Refusal.LONGER_THAN_ALLOWED, 1, hours(0, 4));
        Reservation there = reserveAndCheckIn(1, hours(0, 3));
        refused(Refusal.HAS_SEAT_THEN, 2, hours(0, 1));
        library.does(student(1), new LibraryCommand.StepAway(there.id()));
        later(15);
        assertThat(library.status(there)).contains(Reservation.Status.COMPLETED);
    }

    private void fullHours() {
        refused(Refusal.START_BETWEEN_STEPS, 1, Library.minutes(90, 180));
        refused(Refusal.TOO_SHORT, 1, Library.minutes(60, 90));
        refused(Refusal.LONGER_THAN_ALLOWED, 1, hours(1, 10));
        assertReserves(1, onDay(7, 1, 9));
        refused(Refusal.HAS_SEAT_THEN, 2, onDay(7, 2, 3));
    }

    private void groupTables() {
        assertReserves(3, onDay(14, 1, 3));
        assertReserves(4, onDay(14, 1, 3));
        refused(Refusal.HAS_SEAT_THEN, 1, onDay(14, 1, 3));
        refused(Refusal.LONGER_THAN_ALLOWED, 3, onDay(14, 3, 6));
    }

    private void beforeTheExams() {
        refused(Refusal.LONGER_THAN_ALLOWED, 1, hours(1, 7));
        assertReserves(1, hours(1, 6));
        refused(Refusal.DAY_HAS_ENOUGH, 2, hours(7, 8));
        WaitlistEntry waiter = library.waits(2, 1);
        library.waitUntil(Library.hour(1));
        later(15);
        assertThat(library.notifiedEntries()).containsExactly(waiter.id());
        refused(Refusal.OFFERED, 1, hours(2, 6));
        missed(2, onDay(1, 1, 2), DAY * 60);
        refused(Refusal.PAUSED, 2, onDay(2, 1, 2));
    }

    private void beOnTime() {
        assertReserves(1, hours(1, 3));
        var made = library.state.reservationsOf(new UserId(1)).getFirst();
        WaitlistEntry first = library.waits(2, 1);
        later(49);
        assertThat(library.does(student(1), new LibraryCommand.CheckIn(made.id())))
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class,
                        why -> assertThat(why.refusal()).isEqualTo(Refusal.TOO_EARLY_TO_CHECK_IN));
        later(21);
        assertThat(library.status(made)).contains(Reservation.Status.NO_SHOW);
        assertThat(library.notifiedEntries()).containsExactly(first.id());
    }

    private void guests() {
        assertReserves(1, onDay(7, 1, 9));
        campus.ann.joins("guest");
        refused(Refusal.DAY_NOT_OPEN_YET, 1, onDay(1, 1, 2));
        assertReserves(1, hours(1, 3));
        refused(Refusal.DAY_TOO_LONG, 1, hours(4, 5));
    }

    private void aNewDayOpensAtSeven() {
        assertReserves(1, onDay(2, 1, 2));
        refused(Refusal.DAY_NOT_OPEN_YET, 1, onDay(3, 1, 2));
        refused(Refusal.TOO_SHORT, 1, Library.minutes(60, 80));
        library.waitUntil(onDay(1, -1, 0).start()); // 07:00 on the next day
        assertReserves(1, onDay(3, 1, 2));
    }

    private void theWholeDayAtOneDesk() {
        assertReserves(1, onDay(30, 0, 12));
        refused(Refusal.LONGER_THAN_ALLOWED, 1, onDay(29, 0, 13));
        Reservation there = reserveAndCheckIn(1, hours(0, 12));
        refused(Refusal.HAS_SEAT_THEN, 2, hours(3, 4));
        library.does(student(1), new LibraryCommand.StepAway(there.id()));
        later(59);
        assertThat(library.status(there)).contains(Reservation.Status.CHECKED_IN);
    }
}
