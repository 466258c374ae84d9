package dlsms.core.rules.reservations;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.minutes;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.context.Decision;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckInAndCancelTest {

    private final Library library = Library.open();

    @Test
    void checkInSucceedsAtTheStart() {
        Reservation reservation = library.reserved(1, 1, hours(1, 3));
        library.waitUntil(hour(1));

        Reservation checkedIn = reservation.checkedInAt(hour(1));
        assertThat(library.checkIn(reservation)).isEqualTo(new Outcome.CheckedIn(checkedIn));
        assertThat(library.state.reservation(reservation.id())).contains(checkedIn);
        assertThat(checkedIn.status()).isEqualTo(Status.CHECKED_IN);
    }

    @Test
    void checkInBeforeTheStartIsRefused() {
        Reservation reservation = library.reserved(1, 1, hours(1, 3));
        library.waitUntil(hour(1).minus(1, ChronoUnit.MICROS));

        assertThat(library.checkIn(reservation))
                .isEqualTo(Refusal.TOO_EARLY_TO_CHECK_IN.rejected().retryableFrom(hour(1)));
    }

    @Test
    void checkInAtTheEndIsRefused() {
        Reservation reservation = library.reserved(1, 1, minutes(0, 10));
        library.waitUntil(minutes(10, 10).start());

        assertThat(library.checkIn(reservation)).isEqualTo(Refusal.TOO_LATE_TO_CHECK_IN.rejected());
    }

    @Test
    void secondCheckInIsRefused() {
        Reservation reservation = library.reserved(1, 1, hours(0, 3));
        library.checkIn(reservation);

        assertThat(library.checkIn(reservation)).isEqualTo(Refusal.CANNOT_CHECK_IN.rejected(Status.CHECKED_IN));
    }

    @Test
    void checkInSucceedsUntilTheGracePeriodEnds() {
        Reservation reservation = library.reserved(1, 1, hours(0, 3));
        library.waitUntil(minutes(15, 0).start().minus(1, ChronoUnit.MICROS));

        assertThat(library.checkIn(reservation)).isInstanceOf(Outcome.CheckedIn.class);
    }

    /** The tick that marks the no-show may come a moment later, so the refused command records the no-show itself. */
    @Test
    void checkInAfterTheGracePeriodIsRefusedEvenBeforeTheTick() {
        Reservation missed = library.reserved(1, 1, hours(0, 3));
        Reservation other = library.reserved(1, 2, hours(0, 3));
        library.waitUntil(minutes(15, 0).start());

        assertThat(library.checkIn(missed)).isEqualTo(Refusal.CANNOT_CHECK_IN.rejected(Status.NO_SHOW));
        assertThat(library.cancel(other)).isEqualTo(Refusal.CANNOT_CANCEL.rejected(Status.NO_SHOW));
        assertThat(library.status(missed)).contains(Status.NO_SHOW);
        assertThat(library.status(other)).contains(Status.NO_SHOW);
        assertThat(library.state.nextDeadline()).isEmpty();
        assertThat(library.state.findOverlapping(new SeatId(1), hours(0, 3))).isEmpty();
        library.tick();
        assertThat(library.checkIn(missed)).isEqualTo(Refusal.CANNOT_CHECK_IN.rejected(Status.NO_SHOW));
    }

    @Test
    void refusedLateCheckInOffersTheSeatToTheWaitlist() {
        Reservation missed = library.reserved(1, 1, hours(0, 3));
        WaitlistEntry waiting = library.waits(2, 1);
        library.waitUntil(minutes(15, 0).start());

        library.checkIn(missed);
        assertThat(library.notifiedEntries()).containsExactly(waiting.id());
        library.tick();
        assertThat(library.notifiedEntries()).containsExactly(waiting.id());
    }

    @Test
    void unauthorizedCheckInDoesNotTriggerANoShow() {
        Reservation missed = library.reserved(1, 1, hours(0, 3));
        library.waitUntil(minutes(15, 0).start());

        assertThat(library.does(student(2), new LibraryCommand.CheckIn(missed.id())))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.status(missed)).contains(Status.CONFIRMED);
    }

    @Test
    void confirmedReservationCanBeCancelled() {
        Reservation reservation = library.reserved(1, 1, hours(1, 3));

        assertThat(library.cancel(reservation)).isEqualTo(new Outcome.Cancelled(library.asCancelled(reservation)));
        assertThat(library.state.findOverlapping(new SeatId(1), hours(0, 9))).isEmpty();
        assertThat(library.state.reservationsOf(new UserId(1))).isEmpty();
        assertThat(library.state.nextDeadline()).isEmpty();
    }

    @Test
    void checkedInReservationCanBeCancelled() {
        Reservation reservation = library.reserved(1, 1, hours(0, 3));
        library.checkIn(reservation);

        Reservation cancelled = library.asCancelled(reservation.checkedInAt(library.now()));
        assertThat(library.cancel(reservation)).isEqualTo(new Outcome.Cancelled(cancelled));
    }

    @Test
    void cancelledReservationCannotBeCancelledOrCheckedIn() {
        Reservation reservation = library.reserved(1, 1, hours(1, 3));
        library.cancel(reservation);

        assertThat(library.cancel(reservation)).isEqualTo(Refusal.CANNOT_CANCEL.rejected(Status.CANCELLED));
        assertThat(library.checkIn(reservation)).isEqualTo(Refusal.CANNOT_CHECK_IN.rejected(Status.CANCELLED));
    }

    @Test
    void checkedInReservationIsCompleteAtItsEndTimeEvenBeforeTheTick() {
        Reservation reservation = library.reserved(1, 1, hours(0, 3));
        library.checkIn(reservation);
        library.waitUntil(hour(3));

        assertThat(library.cancel(reservation)).isEqualTo(Refusal.CANNOT_CANCEL.rejected(Status.COMPLETED));
        assertThat(library.status(reservation)).contains(Status.COMPLETED);
    }

    @Test
    void reservationEvictedFromMemoryIsFoundInHistory() {
        Reservation reservation = library.reserved(1, 1, hours(0, 3));
        library.checkIn(reservation);
        library.waitUntil(hour(3));
        library.tick();
        library.later(Duration.ofDays(30));
        library.tick();

        assertThat(library.state.reservation(reservation.id())).isEmpty();
        assertThat(library.cancel(reservation)).isEqualTo(Refusal.CANNOT_CANCEL.rejected(Status.COMPLETED));
        assertThat(library.does(student(2), new LibraryCommand.Cancel(reservation.id())))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
    }

    @Test
    void unknownReservationIsRefusedWhenNoHistoryIsAvailable() {
        var state = new LibraryState(Policy.DEFAULT);
        Decision decision = new LibraryRules(Policy.DEFAULT)
                .decide(state, Library.STAFF, hour(0), new LibraryCommand.Cancel(new ReservationId(1)));

        assertThat(decision).isEqualTo(Decision.of(Refusal.RESERVATION_UNKNOWN.rejected()));
    }

    @Test
    void onlyOwnerAndStaffCanCheckInOrCancel() {
        Reservation reservation = library.reserved(1, 1, hours(0, 3));

        assertThat(library.does(student(2), new LibraryCommand.CheckIn(reservation.id())))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.does(student(2), new LibraryCommand.Cancel(reservation.id())))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.does(student(1), new LibraryCommand.CheckIn(reservation.id())))
                .isInstanceOf(Outcome.CheckedIn.class);
        assertThat(library.does(Library.STAFF, new LibraryCommand.Cancel(reservation.id())))
                .isInstanceOf(Outcome.Cancelled.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, Integer.MIN_VALUE, 1, Integer.MAX_VALUE})
    void anyUnknownReservationIdIsRefused(int number) {
        assertThat(library.does(new LibraryCommand.CheckIn(new ReservationId(number))))
                .isEqualTo(Refusal.RESERVATION_UNKNOWN.rejected());
        assertThat(library.does(new LibraryCommand.Cancel(new ReservationId(number))))
                .isEqualTo(Refusal.RESERVATION_UNKNOWN.rejected());
    }
}
