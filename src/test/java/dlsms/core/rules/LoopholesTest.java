package dlsms.core.rules;

import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that booking rules cannot be bypassed in two steps, and that nothing counts twice against a user. */
class LoopholesTest {

    private final Library library = Library.open();

    private void rules(Map<BookingRule, Integer> rules) {
        library.does(new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(rules)));
    }

    private Outcome reserve(int seat, Slot slot) {
        return library.does(student(1), new LibraryCommand.Reserve(new UserId(1), new SeatId(seat), slot));
    }

    private Reservation reserved(int seat, Slot slot) {
        return ((Outcome.Reserved) reserve(seat, slot)).reservation();
    }

    private Outcome end(Reservation reservation, Instant end) {
        return library.does(student(1), new LibraryCommand.ChangeEnd(reservation.id(), end));
    }

    @Test
    void extensionCannotBypassTheSimultaneousSeatLimit() {
        rules(Map.of(BookingRule.SEATS_AT_A_TIME_MAX, 1));
        Reservation first = reserved(1, hours(1, 2));
        reserved(2, hours(2, 4));
        assertThat(end(first, hours(1, 3).end())).isEqualTo(Refusal.HAS_SEAT_THEN.rejected(hours(2, 4), 1));
    }

    @Test
    void blockedUserCannotExtend() {
        Reservation reservation = reserved(1, hours(1, 2));
        var blocked = UserChange.NONE.withBlocked(Optional.of(true));
        library.does(new LibraryCommand.ChangeUser(new UserId(1), blocked));
        assertThat(end(reservation, hours(1, 3).end())).isEqualTo(Refusal.BLOCKED.rejected());
    }

    @Test
    void lateScanDoesNotRestoreTheSeatOfABlockedUser() {
        Reservation missed = reserved(1, hours(1, 2));
        library.waitUntil(missed.slot().start().plus(Duration.ofMinutes(16)));
        library.tick();
        var scan = new PresenceCommand.Arrive(
                new UserId(1), Scope.ALL, library.now().minus(Duration.ofMinutes(2)), List.of(missed.id()));
        library.does(new LibraryCommand.ChangeUser(new UserId(1), UserChange.NONE.withBlocked(Optional.of(true))));
        Library unblocked = library.restarted(Policy.DEFAULT);
        assertThat(library.does(student(1), scan)).isEqualTo(new Outcome.ReservedSeveral(List.of()));

        unblocked.does(new LibraryCommand.ChangeUser(new UserId(1), UserChange.NONE.withBlocked(Optional.of(false))));
        assertThat(((Outcome.ReservedSeveral) unblocked.does(student(1), scan)).reservations())
                .hasSize(1);
    }

    @Test
    void reservationCannotBeShortenedBelowTheMinimum() {
        rules(Map.of(BookingRule.MINUTES_MIN, 15));
        Reservation reservation = reserved(1, hours(0, 1));
        Instant soon = reservation.slot().start().plusSeconds(1);
        assertThat(end(reservation, soon)).isEqualTo(Refusal.TOO_SHORT.rejected(15));
        library.checkIn(reservation);
        assertThat(end(reservation, soon)).as("who has come may leave").isInstanceOf(Outcome.Changed.class);
    }

    @Test
    void cancellingDoesNotRefundUsedTime() {
        rules(Map.of(BookingRule.DAY_MINUTES_MAX, 120));
        Reservation there = reserved(1, hours(0, 2));
        library.checkIn(there);
        library.later(Duration.ofMinutes(90));
        library.does(student(1), new LibraryCommand.Cancel(there.id()));
        assertThat(library.status(there)).contains(Status.COMPLETED);
        assertThat(((Outcome.Rejected) reserve(1, hours(2, 3))).refusal()).isEqualTo(Refusal.DAY_TOO_LONG);
    }

    @Test
    void reservationCancelledAfterCheckInIsMarkedCancelledIfNoLimitApplies() {
        Reservation there = reserved(1, hours(0, 2));
        library.checkIn(there);
        library.later(Duration.ofMinutes(90));
        library.does(student(1), new LibraryCommand.Cancel(there.id()));
        assertThat(library.status(there)).contains(Status.CANCELLED);
    }

    @Test
    void movedReservationCountsOnceTowardsLimits() {
        rules(Map.of(BookingRule.DAY_RESERVATIONS_MAX, 1, BookingRule.WEEK_RESERVATIONS_MAX, 1));
        Reservation there = reserved(1, hours(0, 2));
        library.checkIn(there);
        library.later(Duration.ofMinutes(30));
        var move = new LibraryCommand.Move(there.id(), new SeatId(2));
        var moved = (Reservation) ((Outcome.Changed) library.does(student(1), move)).record();

        assertThat(end(moved, hours(0, 3).end())).isInstanceOf(Outcome.Changed.class);
        assertThat(library.does(student(1), new LibraryCommand.Move(moved.id(), new SeatId(1))))
                .isInstanceOf(Outcome.Changed.class);
        assertThat(((Outcome.Rejected) reserve(2, hours(4, 5))).refusal()).isEqualTo(Refusal.DAY_HAS_ENOUGH);
    }

    @Test
    void seatsMissedAtTheSameTimeCountAsOneNoShow() {
        rules(Map.of(BookingRule.NO_SHOWS_MAX, 2));
        library.allowManySeats();
        reserved(1, hours(0, 1));
        reserved(2, hours(0, 1));
        library.later(Duration.ofMinutes(15));
        library.tick();
        AccountDetails standing =
                library.state.user(new UserId(1)).orElseThrow().details();
        assertThat(standing.noShows()).hasSize(1);
        assertThat(standing.pausedUntil()).isEmpty();
    }

    @Test
    void seatIsNotOfferedBeforeTheUserMayReserveIt() {
        rules(Map.of(BookingRule.AHEAD_HOURS_MAX, 24));
        Slot later = hours(30, 31);
        Reservation reservation = library.reserved(2, 1, later);
        library.waits(1, 1, later.start());
        library.cancel(reservation);
        assertThat(library.notifiedEntries()).isEmpty();
    }

    @Test
    void rulesForAnUnknownAreaAreRefused() {
        var rules = new TreeMap<>(Map.of(BookingRule.MINUTES_MAX, 60));
        assertThat(library.does(new LibraryCommand.SetBookingRules(new Scope("Main", "Silnt"), rules)))
                .isEqualTo(Refusal.AREA_UNKNOWN.rejected());
        assertThat(library.does(new LibraryCommand.SetBookingRules(new Scope("Main", " silent"), rules)))
                .isInstanceOf(Outcome.Changed.class);
    }
}
