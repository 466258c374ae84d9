package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A user's reservations are read from memory first and from disk second. The result must reflect the first read. */
class LiveReservationsTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private static Reservation reservation(int number, Status status) {
        var start = NOON.plus(Duration.ofHours(number));
        return new Reservation(
                new ReservationId(number),
                new UserId(1),
                new SeatId(1),
                new Slot(start, start.plusSeconds(60)),
                status,
                NOON,
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT);
    }

    @Test
    void reservationCancelledBetweenTheTwoReadsIsShownAsActive() {
        var held = new Reservations.LiveReservations(List.of(reservation(2, Status.CONFIRMED)), 2);
        var past = List.of(reservation(1, Status.CANCELLED), reservation(2, Status.CANCELLED));
        assertThat(held.mergeWith(past))
                .containsExactly(reservation(1, Status.CANCELLED), reservation(2, Status.CONFIRMED));
    }

    @Test
    void reservationCreatedAndCancelledBetweenTheTwoReadsIsOmitted() {
        var held = new Reservations.LiveReservations(List.of(reservation(2, Status.CONFIRMED)), 2);
        assertThat(held.mergeWith(List.of(reservation(3, Status.CANCELLED))))
                .containsExactly(reservation(2, Status.CONFIRMED));
    }
}
