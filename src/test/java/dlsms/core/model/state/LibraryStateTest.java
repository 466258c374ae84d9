package dlsms.core.model.state;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.core.rules.Limits;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibraryStateTest {

    private final Library library = Library.open();

    @Test
    void overlapLookupReturnsTheEarliestReservation() {
        library.reserved(1, 1, hours(4, 5));
        Reservation first = library.reserved(2, 1, hours(2, 3));
        library.reserved(2, 2, hours(2, 5));

        assertThat(library.state.findOverlapping(new SeatId(1), hours(0, 9))).contains(first);
        assertThat(library.state.findOverlapping(new SeatId(1), hours(3, 4))).isEmpty();
        assertThat(library.state.findOverlapping(new SeatId(3), hours(0, 9))).isEmpty();
    }

    /** The calendar UIDs of these reservations depend on the value. */
    @ParameterizedTest
    @CsvSource({"ZERO, 7", "TWO, 7", "THREE, 0", "FIVE, 0"})
    void raiseRecordsTheLastReservationMadeBelowLevelThree(Level stored, int expected) {
        var state = new LibraryState(Policy.DEFAULT);
        state.restore(stored);
        state.restore(new LastIds(1, 1, 7, 0));

        state.apply(new LibraryEvent.LevelRaised(stored, Level.SIX));
        state.restore(new LastIds(1, 1, 8, 0));
        state.apply(new LibraryEvent.LevelRaised(Level.SIX, Level.NEWEST));

        assertThat(state.lastReservationBelowLevelThree()).isEqualTo(expected);
    }

    @Test
    void holderLookupIncludesTheStartAndExcludesTheEnd() {
        Reservation reservation = library.reserved(1, 1, hours(2, 3));
        var seat = new SeatId(1);

        assertThat(Library.reservationAt(library.state, seat, hour(2).minus(1, ChronoUnit.MICROS)))
                .isEmpty();
        assertThat(Library.reservationAt(library.state, seat, hour(2))).contains(reservation);
        assertThat(Library.reservationAt(library.state, seat, hour(3).minus(1, ChronoUnit.MICROS)))
                .contains(reservation);
        assertThat(Library.reservationAt(library.state, seat, hour(3))).isEmpty();
    }

    @Test
    void userReservationsAreSortedById() {
        Reservation first = library.reserved(1, 1, hours(4, 5));
        library.reserved(2, 1, hours(6, 7));
        Reservation third = library.reserved(1, 1, hours(2, 3));

        assertThat(library.state.reservationsOf(new UserId(1))).containsExactly(first, third);
        assertThat(library.state.reservationsOf(new UserId(9))).isEmpty();
    }

    @Test
    void completedReservationIsEvictedOnceTheLongestDayIsOver() {
        Reservation reservation = library.reserved(1, 1, hours(0, 3));
        library.checkIn(reservation);
        library.waitUntil(hour(3));
        library.tick();

        assertThat(library.state.evict(hour(29).minus(1, ChronoUnit.MICROS))).isEmpty();
        assertThat(library.state.evict(hour(29)))
                .containsExactly(reservation.checkedInAt(hour(0)).with(Status.COMPLETED));
        assertThat(library.state.liveReservationCount()).isZero();
        assertThat(library.state.evict(hour(29))).isEmpty();
    }

    @Test
    void evictionsPerCallAreLimited() {
        var small = Library.open(Limits.evicting(2));
        for (int hour = 0; hour < 3; hour++) {
            small.waitUntil(hour(hour));
            small.checkIn(small.reserved(1, 1, hours(hour, hour + 1)));
        }
        small.waitUntil(hour(3));
        small.tick();

        assertThat(small.state.evict(hour(99))).hasSize(2);
        assertThat(small.state.evict(hour(99))).hasSize(1);
    }

    @Test
    void extendingAReservationUpdatesAllIndexes() {
        Reservation reservation = library.reserved(1, 1, hours(1, 3));
        Reservation longer = reservation.checkedInAt(hour(1)).withEnd(hour(5));
        library.state.apply(LibraryEvent.Changed.updated(Cause.CHECKED_IN, reservation, longer));

        assertThat(library.state.findOverlapping(new SeatId(1), hours(4, 6))).contains(longer);
        assertThat(library.state.reservationsOf(new UserId(1))).containsExactly(longer);
        assertThat(library.state.nextDeadline()).contains(hour(5));
    }

    @Test
    void eventThatContradictsTheStateThrows() {
        Reservation reservation = library.reserved(1, 1, hours(1, 3));
        library.cancel(reservation);
        Reservation other = library.reserved(1, 1, hours(1, 3));
        var overlapping = new Reservation(
                new ReservationId(7),
                new UserId(1),
                new SeatId(1),
                hours(2, 4),
                Status.CONFIRMED,
                hour(0),
                other.checkedIn(),
                Optional.empty(),
                ReservationDetails.DEFAULT);

        assertThatThrownBy(() -> library.state.apply(LibraryEvent.Changed.added(Cause.RESERVED, overlapping)))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> library.state.apply(LibraryEvent.Changed.added(Cause.RESERVED, other)))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() ->
                        library.state.apply(LibraryEvent.Changed.updated(Cause.CHECKED_IN, reservation, reservation)))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> library.state.restore(reservation.with(Status.CANCELLED)))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void lastIdsNeverDecrease() {
        var state = new LibraryState(Policy.DEFAULT);
        state.restore(new LastIds(5, 6, 7, 8));
        state.restore(new Seat(new SeatId(2), "Main", "Silent", false, false, false, "", SeatDetails.DEFAULT));
        state.restore(new LastIds(1, 1, 1, 9));

        assertThat(state.lastIds()).isEqualTo(new LastIds(5, 6, 7, 9));
    }
}
