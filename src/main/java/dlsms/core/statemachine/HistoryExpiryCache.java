package dlsms.core.statemachine;

import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Retention;
import dlsms.core.model.value.ReservationId;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * Caches when the oldest retained reservation may be deleted, so that each is read from disk only once. Confined to the
 * main loop's thread.
 */
final class HistoryExpiryCache {

    private Retention of = Retention.FOREVER;
    private Optional<Instant> due = Optional.empty();

    /** Returns when the next reservation may be deleted, or empty if there is none or history is kept forever. */
    Optional<Instant> of(LibraryState state, Function<ReservationId, Optional<Reservation>> past) {
        Retention retention = state.retention();
        if (retention.isForever() || retention.oldestKept() > state.lastIds().reservation()) {
            return Optional.empty();
        }
        if (due.isEmpty() || !retention.equals(of)) {
            of = retention;
            due = Optional.of(readDueTime(state, past));
        }
        return due;
    }

    private Instant readDueTime(LibraryState state, Function<ReservationId, Optional<Reservation>> past) {
        var oldest = new ReservationId(of.oldestKept());
        return state.reservation(oldest)
                .or(() -> past.apply(oldest))
                .map(of::expiryOf)
                .orElse(Instant.EPOCH);
    }
}
