package dlsms.core.statemachine;

import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Retention;
import dlsms.core.model.value.ReservationId;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * Caches the time at which the oldest retained reservation may be deleted, so that this reservation is read from disk
 * only once. Confined to the main loop's thread.
 */
final class HistoryExpiryCache {

    private Retention cachedRetention = Retention.FOREVER;
    private Optional<Instant> cachedExpiry = Optional.empty();

    /** Returns when the next reservation may be deleted, or empty if there is none or history is kept forever. */
    Optional<Instant> nextExpiry(LibraryState state, Function<ReservationId, Optional<Reservation>> pastReservations) {
        Retention retention = state.retention();
        if (retention.isForever() || retention.oldestKept() > state.lastIds().reservation()) {
            return Optional.empty();
        }
        if (cachedExpiry.isEmpty() || !retention.equals(cachedRetention)) {
            cachedRetention = retention;
            cachedExpiry = Optional.of(readDueTime(state, pastReservations));
        }
        return cachedExpiry;
    }

    private Instant readDueTime(LibraryState state, Function<ReservationId, Optional<Reservation>> pastReservations) {
        var oldestId = new ReservationId(cachedRetention.oldestKept());
        return state.reservation(oldestId)
                .or(() -> pastReservations.apply(oldestId))
                .map(cachedRetention::expiryOf)
                .orElse(Instant.EPOCH);
    }
}
