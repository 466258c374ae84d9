package dlsms.core.seat.state;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.rules.Library;
import dlsms.core.rules.Limits;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SeatStateTest {

    private final Library library = Library.open();

    @Test
    void overlapLookupReturnsTheEarliestReservation() {
        library.reserved(1, 1, hours(4, 5));
        Reservation first = library.reserved(2, 1, hours(2, 3));
        library.reserved(2, 2, hours(2, 5));

        assertThat(library.state.overlapping(new SeatId(1), hours(0, 9))).contains(first);
        assertThat(library.state.overlapping(new SeatId(1), hours(3, 4))).isEmpty();
        assertThat(library.state.overlapping(new SeatId(3), hours(0, 9))).isEmpty();
    }

    @Test
    void holderLookupIncludesTheStartAndExcludesTheEnd() {
        Reservation reservation = library.reserved(1, 1, hours(2, 3));
        var seat = new SeatId(1);

        assertThat(Library.holding(library.state, seat, hour(2).minus(1, ChronoUnit.MICROS)))
                .isEmpty();
        assertThat(Library.holding(library.state, seat, hour(2))).contains(reservation);
        assertThat(Library.holding(library.state, seat, hour(3).minus(1, ChronoUnit.MICROS)))
                .contains(reservation);
        assertThat(Library.holding(library.state, seat, hour(3))).isEmpty();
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
    void completedReservationIsEvictedOnceNoNewReservationCanOverlapIt() {
        Reservation reservation = library.reserved(1, 1, hours(0, 3));
        library.checkIn(reservation);
        library.waitUntil(hour(3));
        library.tick();

        assertThat(library.state.forget(hour(27).minus(1, ChronoUnit.MICROS))).isEmpty();
        assertThat(library.state.forget(hour(27)))
                .containsExactly(reservation.checkedInAt(hour(0)).with(Status.COMPLETED));
        assertThat(library.state.liveReservations()).isZero();
        assertThat(library.state.forget(hour(27))).isEmpty();
    }

    @Test
    void evictionsPerCallAreLimited() {
        var small = Library.open(Limits.forgetting(2));
        for (int hour = 0; hour < 3; hour++) {
            small.waitUntil(hour(hour));
            small.checkIn(small.reserved(1, 1, hours(hour, hour + 1)));
        }
        small.waitUntil(hour(3));
        small.tick();

        assertThat(small.state.forget(hour(99))).hasSize(2);
        assertThat(small.state.forget(hour(99))).hasSize(1);
    }

    @Test
    void extendingAReservationUpdatesAllIndexes() {
        Reservation reservation = library.reserved(1, 1, hours(1, 3));
        Reservation longer = reservation.checkedInAt(hour(1)).until(hour(5));
        library.state.apply(SeatEvent.Changed.updated(Cause.CHECKED_IN, reservation, longer));

        assertThat(library.state.overlapping(new SeatId(1), hours(4, 6))).contains(longer);
        assertThat(library.state.reservationsOf(new UserId(1))).containsExactly(longer);
        assertThat(library.state.nextDue()).contains(hour(5));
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
                ReservationDetails.USUAL);

        assertThatThrownBy(() -> library.state.apply(SeatEvent.Changed.added(Cause.RESERVED, overlapping)))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> library.state.apply(SeatEvent.Changed.added(Cause.RESERVED, other)))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() ->
                        library.state.apply(SeatEvent.Changed.updated(Cause.CHECKED_IN, reservation, reservation)))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> library.state.restore(reservation.with(Status.CANCELLED)))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void lastIdsNeverDecrease() {
        var state = new SeatState(Policy.DEFAULT);
        state.restore(new LastIds(5, 6, 7, 8));
        state.restore(new Seat(new SeatId(2), "Main", "Silent", false, false, false, "", SeatDetails.USUAL));
        state.restore(new LastIds(1, 1, 1, 9));

        assertThat(state.lastIds()).isEqualTo(new LastIds(5, 6, 7, 9));
    }

    /** The expected hash is pinned: every process, machine and Java version must compute the same value. */
    @Test
    void hashIsTheSameInEveryProcess() {
        var first = Library.openAt(Level.ZERO);
        first.does(new SeatCommand.InitializeCluster(new Cluster("fixed", new byte[] {1, 2, 3})));
        first.checkIn(first.reserved(1, 1, hours(0, 3)));
        first.waits(2, 1, hour(2));
        first.later(Duration.ofMinutes(5));

        assertThat(Long.toHexString(first.state.hash())).isEqualTo("eb574aefc761907e");
    }
}
