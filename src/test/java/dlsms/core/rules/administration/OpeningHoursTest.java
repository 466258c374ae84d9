package dlsms.core.rules.administration;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.BookingRule;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests opening hours. The clock starts on Monday, 2 March 2026, at 08:00 UTC. */
class OpeningHoursTest {

    private static final LocalDate TODAY = LocalDate.parse("2026-03-02");

    private static final Outcome CLOSED_AFTER_SIX = Refusal.CLOSED
            .rejected(new Slot(hour(10), hour(24)))
            .with(new Refusal.Setting("open_times", "08:00-18:00"));

    private final Library library = Library.open();

    private Outcome open(String branch, OpenSpan... hours) {
        var week = new TreeMap<>(Map.of(DayOfWeek.MONDAY, List.of(hours), DayOfWeek.TUESDAY, List.of(hours)));
        return usual(branch, Optional.empty(), week);
    }

    private Outcome usual(String branch, Optional<ZoneOffsets> zone, SortedMap<DayOfWeek, List<OpenSpan>> week) {
        return library.does(new LibraryCommand.SetOpeningHours(
                new Scope(branch, ""),
                Optional.of(new LibraryCommand.UsualHours(zone, week)),
                new TreeMap<>(),
                new TreeSet<>(),
                false));
    }

    private Outcome special(LocalDate day, boolean cancel, OpenSpan... hours) {
        return library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.empty(),
                new TreeMap<>(Map.of(day, new SpecialDay(List.of(hours), "Holiday"))),
                new TreeSet<>(),
                cancel));
    }

    private Outcome reserve(Slot slot) {
        return library.does(student(1), new LibraryCommand.Reserve(new UserId(1), new SeatId(1), slot));
    }

    private void rule(BookingRule rule, int value) {
        library.does(new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(rule, value))));
    }

    @Test
    void onlyStaffCanReserveOutsideOpeningHours() {
        open("Main", new OpenSpan(8 * 60, 18 * 60));
        assertThat(reserve(hours(9, 11))).isEqualTo(CLOSED_AFTER_SIX);
        assertThat(reserve(hours(9, 10))).isInstanceOf(Outcome.Reserved.class);
        assertThat(library.reserve(1, 1, hours(10, 12))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void extensionStaysWithinTheOpeningHours() {
        open("Main", new OpenSpan(8 * 60, 18 * 60));
        var reservation = ((Outcome.Reserved) reserve(hours(8, 9))).reservation();
        assertThat(library.does(student(1), new LibraryCommand.ChangeEnd(reservation.id(), hour(11))))
                .isEqualTo(CLOSED_AFTER_SIX);
        assertThat(library.does(student(1), new LibraryCommand.ChangeEnd(reservation.id(), hour(10))))
                .isInstanceOf(Outcome.Changed.class);
    }

    @Test
    void closingADayRequiresConsentToCancelItsReservations() {
        var hit = library.reserved(1, 1, hours(1, 2));
        var other = library.reserved(2, 1, hours(25, 26));
        assertThat(special(TODAY, false)).isEqualTo(Refusal.CLOSING_HITS_RESERVATIONS.rejected(1));
        assertThat(library.status(hit)).contains(Reservation.Status.CONFIRMED);
        assertThat(special(TODAY, true)).isInstanceOf(Outcome.Changed.class);
        assertThat(library.status(hit)).contains(Reservation.Status.CANCELLED);
        assertThat(library.status(other)).contains(Reservation.Status.CONFIRMED);
        assertThat(reserve(hours(3, 4))).isEqualTo(Refusal.CLOSED.rejected(new Slot(hour(3), hour(16))));
    }

    @Test
    void openingHoursCanBeRemoved() {
        open("main ", new OpenSpan(8 * 60, 18 * 60));
        special(TODAY, false, new OpenSpan(8 * 60, 9 * 60));
        assertThat(library.state.calendars().all())
                .extracting(OpeningHours::scope)
                .containsExactly(new Scope("Main", ""), Scope.ALL);
        library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL, Optional.empty(), new TreeMap<>(), new TreeSet<>(List.of(TODAY)), false));
        usual("Main", Optional.empty(), new TreeMap<>());
        assertThat(library.state.calendars().all()).isEmpty();
        assertThat(open("Nowhere")).isEqualTo(Refusal.BRANCH_UNKNOWN.rejected());
    }

    @Test
    void reservationMayLast25HoursWhenClocksGoBack() {
        var evening = new ZoneOffsets.Change(hour(20), 0);
        var zone = new ZoneOffsets(
                "Here", "a", List.of(new ZoneOffsets.Change(Instant.EPOCH, 3_600), evening), Instant.MAX);
        assertThat(reserve(hours(15, 40))).isEqualTo(Refusal.TOO_LONG.rejected(24));
        usual("Main", Optional.of(zone), new TreeMap<>());
        assertThat(reserve(hours(15, 41))).isEqualTo(Refusal.TOO_LONG.rejected(24));
        assertThat(reserve(hours(21, 46))).isEqualTo(Refusal.TOO_LONG.rejected(24));
        assertThat(reserve(hours(15, 40))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void newDayBecomesReservableAtTheConfiguredTime() {
        var rules = new TreeMap<>(Map.of(BookingRule.AHEAD_DAYS_MAX, 3, BookingRule.AHEAD_FROM, 9 * 60));
        library.does(new LibraryCommand.SetBookingRules(Scope.ALL, rules));
        Slot thursday = hours(72, 74);
        assertThat(reserve(thursday))
                .isEqualTo(Refusal.DAY_NOT_OPEN_YET.rejected(3).retryableFrom(hour(1)));
        library.later(Duration.ofHours(1));
        assertThat(reserve(thursday)).isInstanceOf(Outcome.Reserved.class);
        assertThat(reserve(hours(96, 97)))
                .isEqualTo(Refusal.DAY_NOT_OPEN_YET.rejected(3).retryableFrom(hour(25)));
    }

    @Test
    void dailyMinutesAndReservationsPerUserAreLimited() {
        rule(BookingRule.DAY_MINUTES_MAX, 240);
        reserve(hours(1, 3));
        Outcome tooLong = Refusal.DAY_TOO_LONG.rejected(240).retryableFrom(hour(16));
        assertThat(reserve(hours(4, 7))).isEqualTo(tooLong);
        assertThat(reserve(hours(15, 19))).as("two of them today").isInstanceOf(Outcome.Reserved.class);
        assertThat(reserve(hours(20, 23)))
                .as("two were used")
                .isEqualTo(Refusal.DAY_TOO_LONG.rejected(240).retryableFrom(hour(40)));
        rule(BookingRule.DAY_RESERVATIONS_MAX, 2);
        assertThat(reserve(hours(5, 6)))
                .isEqualTo(Refusal.DAY_HAS_ENOUGH.rejected(2).retryableFrom(hour(16)));
        assertThat(reserve(hours(20, 23))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void breakAtMealtimeMayLastLonger() {
        library.does(new LibraryCommand.SetBookingRules(
                Scope.ALL,
                new TreeMap<>(Map.of(
                        BookingRule.AWAY_MINUTES,
                        30,
                        BookingRule.MEAL_AWAY_MINUTES,
                        60,
                        BookingRule.MEAL_FROM,
                        12 * 60,
                        BookingRule.MEAL_UNTIL,
                        14 * 60))));
        var reservation = library.reserved(1, 1, hours(0, 8));
        library.checkIn(reservation);
        assertThat(away(reservation)).contains(Library.MORNING.plus(Duration.ofMinutes(30)));
        library.checkIn(reservation);
        library.waitUntil(hour(4));
        assertThat(away(reservation)).contains(hour(5));
    }

    private Optional<Instant> away(Reservation reservation) {
        return library.does(new LibraryCommand.StepAway(reservation.id()))
                        instanceof Outcome.Changed(Reservation changed)
                ? changed.checkInDeadline()
                : Optional.empty();
    }
}
