package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The origin of an imported reservation, which lets a later import match and update it.
 *
 * @param id the booking's id in the other system, or an empty string. Several reservations may share it
 * @param originalEnd the reservation's original end, if it was still open when it was imported
 */
public record ImportSource(String id, Optional<Instant> originalEnd) {

    public static final int ID_CHARS_MAX = 100;

    /**
     * The source of an imported reservation after staff or a closure have moved it. A move creates a new reservation,
     * which has no id in the other system.
     */
    public static final ImportSource MOVED = new ImportSource("", Optional.empty());

    /** Returns whether the reservation was imported and nobody has changed it since, so an import may replace it. */
    public static boolean isReplaceable(Reservation reservation) {
        ReservationDetails details = reservation.details();
        if (details.source().isEmpty()) {
            // An imported reservation without a source can be recognized only by its `uncounted` flag. Walk-ins can
            // have this flag too, so exclude them.
            return details.equals(ReservationDetails.DEFAULT.withUncounted(true))
                    && !reservation.status().isOpen()
                    && !mayBeWalkIn(reservation);
        }
        return !reservation.isContinued()
                && details.origin().isEmpty()
                && details.party().guests().isEmpty()
                && !details.interrupted()
                && details.source().get().originalEnd().stream()
                        .allMatch(end -> reservation.status() != Reservation.Status.CANCELLED
                                && end.equals(reservation.slot().end()));
    }

    /**
     * Returns whether the reservation may be a walk-in rather than an import. Two conditions must hold. First, it was
     * checked in at the moment of its creation. Second, that moment either equals its start time or is not a whole
     * minute. (The times of an imported reservation without a source are always whole minutes.)
     */
    private static boolean mayBeWalkIn(Reservation reservation) {
        Instant created = reservation.created();
        return reservation.checkedIn().equals(Optional.of(created))
                && (created.equals(reservation.slot().start())
                        || !created.equals(created.truncatedTo(ChronoUnit.MINUTES)));
    }

    void hashInto(StableHash hash) {
        hash.add("source").add(id);
        originalEnd.ifPresent(end -> hash.add(Micros.of(end)));
    }
}
