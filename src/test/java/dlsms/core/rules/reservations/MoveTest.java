package dlsms.core.rules.reservations;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Library;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MoveTest {

    private final Library library = Library.open();

    private Outcome move(Reservation reservation, int seat) {
        return library.does(student(1), new LibraryCommand.Move(reservation.id(), new SeatId(seat)));
    }

    private Reservation moved(Reservation reservation, int seat) {
        return (Reservation) ((Outcome.Changed) move(reservation, seat)).record();
    }

    @Test
    void moveFreesTheOldSeatAndTakesTheNewOne() {
        Reservation made = library.reserved(1, 1, hours(1, 3));
        WaitlistEntry waiter = library.waits(2, 1);
        Reservation next = moved(made, 2);
        assertThat(next.slot()).isEqualTo(hours(1, 3));
        assertThat(library.status(made)).contains(Status.CANCELLED);
        assertThat(library.notifiedEntries()).containsExactly(waiter.id());
        assertThat(library.reserve(2, 2, hours(2, 4))).isEqualTo(Refusal.SEAT_TAKEN.rejected(hours(1, 3)));
        assertThat(library.reserve(2, 1, hours(1, 3))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void checkedInUserStaysCheckedInAfterAMove() {
        Reservation made = library.reserved(1, 1, hours(0, 3));
        library.checkIn(made);
        library.waitUntil(hour(1));
        Reservation next = moved(made, 2);
        assertThat(next.slot()).isEqualTo(hours(1, 3));
        assertThat(next.status()).isEqualTo(Status.CHECKED_IN);
        assertThat(library.state.reservation(made.id()).orElseThrow().slot()).isEqualTo(hours(0, 1));
    }

    private Outcome move(Reservation reservation, Slot time) {
        return library.does(
                student(1),
                new LibraryCommand.Move(reservation.id(), reservation.seat(), Optional.empty(), Optional.of(time)));
    }

    @Test
    void newTimeMayOverlapTheOldTimeButNotOtherReservations() {
        Reservation made = library.reserved(1, 1, hours(1, 3));
        library.reserved(2, 1, hours(4, 5));
        assertThat(move(made, hours(2, 5))).isEqualTo(Refusal.SEAT_TAKEN.rejected(hours(4, 5)));
        assertThat(library.status(made)).contains(Status.CONFIRMED);
        WaitlistEntry waiter = library.waits(2, 1);
        var later = (Reservation) ((Outcome.Changed) move(made, hours(2, 4))).record();
        assertThat(later.slot()).isEqualTo(hours(2, 4));
        assertThat(ReservationDetails.Origin.of(later).id()).isEqualTo(made.id());
        assertThat(library.status(made)).contains(Status.CANCELLED);
        assertThat(library.notifiedEntries()).containsExactly(waiter.id());
        assertThat(library.reserve(2, 1, hours(1, 2))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void startedReservationCannotBeMovedToALaterTime() {
        Reservation made = library.reserved(1, 1, hours(1, 3));
        library.waitUntil(hour(1));
        assertThat(move(made, hours(2, 4))).isEqualTo(Refusal.ALREADY_BEGUN.rejected());
    }

    @Test
    void moveToATakenSeatIsRefused() {
        Reservation made = library.reserved(1, 1, hours(1, 3));
        library.reserved(2, 2, hours(2, 4));
        assertThat(move(made, 2)).isEqualTo(Refusal.SEAT_TAKEN.rejected(hours(2, 4)));
        assertThat(library.status(made)).contains(Status.CONFIRMED);
        assertThat(move(made, 1)).isEqualTo(new Outcome.Changed(made));
        assertThat(move(made, 9)).isEqualTo(Refusal.SEAT_UNKNOWN.rejected());
    }

    @Test
    void moveIsAllowedDespiteALimitOfOneSeatAtATime() {
        library.does(new LibraryCommand.SetBookingRules(
                Scope.ALL,
                new TreeMap<>(Map.of(BookingRule.SEATS_AT_A_TIME_MAX, 1, BookingRule.OPEN_RESERVATIONS_MAX, 1))));
        Reservation made = library.reserved(1, 1, hours(1, 3));
        assertThat(moved(made, 2).seat()).isEqualTo(new SeatId(2));
    }

    @Test
    void moveDoesNotExtendTheCheckInDeadline() {
        Reservation made = library.reserved(1, 1, hours(0, 3));
        library.waitUntil(Library.minutes(10, 0).start());
        Reservation next = moved(made, 2);
        library.waitUntil(Library.minutes(15, 0).start());
        library.tick();
        assertThat(library.status(next)).contains(Status.NO_SHOW);
    }

    @Test
    void cancelledReservationCannotBeMoved() {
        Reservation made = library.reserved(1, 1, hours(1, 3));
        library.cancel(made);
        assertThat(move(made, 2)).isEqualTo(Refusal.CANNOT_MOVE.rejected(Status.CANCELLED));
    }
}
