package dlsms.core.statemachine;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.state.Retention;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * Caches when the oldest retained reservation may be deleted, so that each is read from disk only once. Confined to the
 * main loop's thread.
 */
final class DropDue {

    private Retention of = Retention.FOR_EVER;
    private Optional<Instant> due = Optional.empty();

    /** Returns when the next reservation may be deleted, or empty if there is none or history is kept forever. */
    Optional<Instant> of(SeatState state, Function<ReservationId, Optional<Reservation>> past) {
        Retention retention = state.retention();
        if (retention.isForEver() || retention.next() > state.lastIds().reservation()) {
            return Optional.empty();
        }
        if (due.isEmpty() || !retention.equals(of)) {
            of = retention;
            due = Optional.of(readDueTime(state, past));
        }
        return due;
    }

    private Instant readDueTime(SeatState state, Function<ReservationId, Optional<Reservation>> past) {
        var oldest = new ReservationId(of.next());
        return state.reservation(oldest)
                .or(() -> past.apply(oldest))
                .map(of::dropsAt)
                .orElse(Instant.EPOCH);
    }
}
