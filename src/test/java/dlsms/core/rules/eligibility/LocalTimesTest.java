package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import dlsms.feature.settings.RuleFiles;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that start steps and days follow the library's local time. */
class LocalTimesTest {

    private static final UserId ANN = new UserId(1);

    private Library library = Library.open();

    /** Returns the UTC offsets of a time zone from 2026 on, computed as a node would compute them. */
    private static ZoneOffsets zone(String id) {
        var rules = ZoneId.of(id).getRules();
        var first = Instant.parse("2026-01-01T00:00:00Z");
        var changes = new TreeMap<Instant, Integer>(
                Map.of(first, rules.getOffset(first).getTotalSeconds()));
        for (var next = rules.nextTransition(first);
                next != null && changes.size() < 4;
                next = rules.nextTransition(next.getInstant())) {
            changes.put(next.getInstant(), next.getOffsetAfter().getTotalSeconds());
        }
        return new ZoneOffsets(
                id,
                "",
                changes.entrySet().stream()
                        .map(each -> new ZoneOffsets.Change(each.getKey(), each.getValue()))
                        .toList(),
                Instant.MAX);
    }

    private void setZone(String zone, OpenSpan... open) {
        var week = new TreeMap<DayOfWeek, List<OpenSpan>>();
        if (open.length > 0) {
            Arrays.stream(DayOfWeek.values()).forEach(day -> week.put(day, List.of(open)));
        }
        library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.of(new LibraryCommand.UsualHours(Optional.of(zone(zone)), week)),
                new TreeMap<>(),
                new TreeSet<>(),
                false));
    }

    private void rule(BookingRule rule, int value) {
        library.does(new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(rule, value))));
    }

    private static Instant at(String zone, String local) {
        return LocalDateTime.parse(local).atZone(ZoneId.of(zone)).toInstant();
    }

    private Outcome reserve(Instant start, Instant end) {
        return library.does(student(1), new LibraryCommand.Reserve(ANN, new SeatId(1), new Slot(start, end)));
    }

    private Outcome begins(Instant start) {
        return reserve(start, start.plusSeconds(3_600));
    }

    @Test
    void startTimeGridFollowsLocalTimeInAHalfHourTimeZone() {
        setZone("Asia/Kolkata");
        rule(BookingRule.START_STEP_MINUTES, 60);
        Instant ten = at("Asia/Kolkata", "2026-03-04T10:00:00");
        assertThat(begins(ten.plusSeconds(1_800)))
                .isEqualTo(Refusal.START_BETWEEN_STEPS.rejected(60).retryableFrom(ten.plusSeconds(3_600)));
        assertThat(begins(ten)).isInstanceOf(Outcome.Reserved.class);
    }

    /** A day is not a multiple of 50 minutes, so the steps must restart at midnight. */
    @Test
    void startTimeGridRestartsAtMidnight() {
        setZone("Europe/Berlin");
        for (int step : new int[] {40, 45, 50}) {
            rule(BookingRule.START_STEP_MINUTES, step);
            Instant tenth = at("Europe/Berlin", "2026-03-05T00:00:00").plusSeconds(600L * step);
            assertThat(begins(tenth)).as("every %s minutes", step).isInstanceOf(Outcome.Reserved.class);
            library.cancel(library.state.reservationsOf(ANN).getFirst());
        }
        assertThat(begins(at("Europe/Berlin", "2026-03-05T23:30:00")))
                .isEqualTo(Refusal.START_BETWEEN_STEPS
                        .rejected(50)
                        .retryableFrom(at("Europe/Berlin", "2026-03-06T00:00:00")));
    }

    @Test
    void startTimeGridIsUnaffectedByDaylightSavingChanges() {
        setZone("Europe/Berlin");
        rule(BookingRule.START_STEP_MINUTES, 40);
        for (String day : List.of("2026-03-29", "2026-10-25")) {
            assertThat(begins(at("Europe/Berlin", day + "T10:00:00")))
                    .as("as on other days: %s", day)
                    .isInstanceOf(Outcome.Reserved.class);
        }
        // Clocks skip 02:00 to 03:00 on this day, so the next valid start is 03:20.
        assertThat(begins(at("Europe/Berlin", "2026-03-29T01:30:00")))
                .isEqualTo(Refusal.START_BETWEEN_STEPS
                        .rejected(40)
                        .retryableFrom(at("Europe/Berlin", "2026-03-29T03:20:00")));
    }

    @ParameterizedTest
    @CsvSource({
        "2026-03-28, 2026-03-29, minutes_min, TOO_SHORT",
        "2026-10-24, 2026-10-25, minutes_max, LONGER_THAN_ALLOWED",
        "2026-10-24, 2026-10-25, length_step_minutes, LENGTH_BETWEEN_STEPS"
    })
    void onlyFixedSlotsMayUseTheirWallClockLength(String evening, String morning, String rule, Refusal refusal) {
        Instant start = at("Europe/Berlin", evening + "T22:00");
        Instant end = at("Europe/Berlin", morning + "T06:00");
        openInBerlin("{%s: 480}".formatted(rule));
        refused(refusal, reserve(start, end));

        String withSlots = "{slots: '22:00-06:00', %s: 480}".formatted(rule);
        openInBerlin(withSlots);
        accepted(reserve(start, end));
    }

    @Test
    void nightSlotsCanBeExtendedAndMovedWhenClocksGoBack() {
        Student ann = openInBerlin("{slots: '06:00-07:00, 22:00-23:00, 23:00-06:00', minutes_max: 480}");
        Instant start = at("Europe/Berlin", "2026-10-24T22:00");
        Reservation night = accepted(reserve(start, start.plusSeconds(3_600)));

        refused(Refusal.LONGER_THAN_ALLOWED, ann.changesEnd(night, at("Europe/Berlin", "2026-10-25T07:00")));
        accepted(ann.changesEnd(night, at("Europe/Berlin", "2026-10-25T06:00")));
        library.waitUntil(start.plusSeconds(60));
        accepted(ann.checksIn(night));
        accepted(ann.moves(night, new SeatId(2)));
    }

    @Test
    void reservationCanBeShortenedToTheNightSlotWhenClocksGoForward() {
        Student ann = openInBerlin("{slots: '06:00-07:00, 22:00-06:00', minutes_min: 480}");
        Instant end = at("Europe/Berlin", "2026-03-29T06:00");
        Reservation night = accepted(reserve(at("Europe/Berlin", "2026-03-28T22:00"), end.plusSeconds(3_600)));

        accepted(ann.changesEnd(night, end));
    }

    private Student openInBerlin(String rules) {
        library = Library.open();
        setZone("Europe/Berlin");
        RuleFiles.commands(rules).forEach(library::does);
        return new Student(library, ANN);
    }

    @Test
    void reservationCannotExtendIntoADayThatIsNotYetReservable() {
        setZone("UTC");
        rule(BookingRule.AHEAD_DAYS_MAX, 0);
        Instant midnight = at("UTC", "2026-03-03T00:00:00");
        Outcome notYet = Refusal.DAY_NOT_OPEN_YET.rejected(0).retryableFrom(midnight);
        assertThat(reserve(midnight.minusSeconds(60), midnight.plusSeconds(82_800)))
                .isEqualTo(notYet);
        assertThat(reserve(midnight.minusSeconds(7_200), midnight)).isInstanceOf(Outcome.Reserved.class);
        Reservation evening = library.state.reservationsOf(ANN).getFirst();
        assertThat(library.does(student(1), new LibraryCommand.ChangeEnd(evening.id(), midnight.plusSeconds(60))))
                .as("by staying longer")
                .isEqualTo(notYet);
    }

    @Test
    void overnightHoursBelongToTheirStartDate() {
        setZone("Europe/Berlin", OpenSpan.of(480, 120));
        rule(BookingRule.AHEAD_DAYS_MAX, 0);
        Instant midnight = at("Europe/Berlin", "2026-03-03T00:00:00");
        assertThat(reserve(midnight.minusSeconds(3_600), midnight.plusSeconds(7_200)))
                .as("until closing time")
                .isInstanceOf(Outcome.Reserved.class);
        library.cancel(library.state.reservationsOf(ANN).getFirst());
        assertThat(reserve(midnight.plusSeconds(1_800), midnight.plusSeconds(7_200)))
                .as("only the night")
                .isInstanceOf(Outcome.Reserved.class);
        assertThat(begins(midnight.plusSeconds(10 * 3_600)))
                .as("the next morning")
                .isEqualTo(Refusal.DAY_NOT_OPEN_YET.rejected(0).retryableFrom(midnight));
    }

    @Test
    void advanceHoursLimitAppliesToTheStartTime() {
        rule(BookingRule.AHEAD_HOURS_MAX, 2);
        Instant start = library.now().plusSeconds(7_200);
        assertThat(reserve(start, start.plusSeconds(36_000))).isInstanceOf(Outcome.Reserved.class);
    }
}
