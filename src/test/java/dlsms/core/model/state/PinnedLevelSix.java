package dlsms.core.model.state;

import static dlsms.core.model.state.PinnedState.BEN;
import static dlsms.core.model.state.PinnedState.slot;
import static dlsms.core.model.state.PinnedState.time;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatReport;
import dlsms.core.model.StateRecord;
import dlsms.core.model.Stay;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import java.util.List;
import java.util.Optional;

/** Records that set the stored fields of level 6. */
final class PinnedLevelSix {

    private PinnedLevelSix() {}

    static List<StateRecord> records() {
        return List.of(shortenedReservation(), describedSeat());
    }

    private static Seat describedSeat() {
        return new Seat(new SeatId(30), "Main", "Silent", false, false, false, "S30", SeatDetails.DEFAULT)
                .with(Optional.of(new SeatReport(SeatProblem.Kind.BROKEN, slot(1), "Loose socket", Optional.of(BEN))));
    }

    private static Reservation shortenedReservation() {
        return new Reservation(
                new ReservationId(30),
                BEN,
                new SeatId(20),
                slot(40),
                Reservation.Status.CONFIRMED,
                time(1),
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT
                        .withInterrupted(true)
                        .with(Stay.SINGLE_RESERVATION.withLostUntil(Optional.of(time(45)))));
    }
}
