package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import java.util.Comparator;

/**
 * The fields by which lists filter, order and add up reservations. A list looks at hundreds of thousands of summaries,
 * and builds only the reservations on its page.
 *
 * @param series the number of the series, or 0
 * @param sourceHash see {@link #hashOfSource}; 0 if the reservation has no {@link ImportSource}
 */
public record ReservationSummary(
        int id,
        int user,
        int seat,
        int series,
        int sourceHash,
        Reservation.Status status,
        boolean isContinued,
        boolean hasGuests,
        long startMicros,
        long endMicros) {

    public static final Comparator<ReservationSummary> NEWEST_FIRST = (one, other) -> Integer.compare(other.id, one.id);

    public static ReservationSummary of(Reservation reservation) {
        return new ReservationSummary(
                reservation.number(),
                reservation.user().value(),
                reservation.seat().value(),
                reservation.details().series().map(ReservationId::value).orElse(0),
                reservation
                        .details()
                        .source()
                        .map(source -> hashOfSource(source.id()))
                        .orElse(0),
                reservation.status(),
                reservation.isContinued(),
                !reservation.party().guests().isEmpty(),
                Micros.of(reservation.slot().start()),
                Micros.of(reservation.slot().end()));
    }

    /** Returns the hash of a booking's id in another system. It is never 0. */
    public static int hashOfSource(String id) {
        int hash = id.hashCode();
        return hash == 0 ? 1 : hash;
    }

    public Slot slot() {
        return new Slot(Micros.toInstant(startMicros), Micros.toInstant(endMicros));
    }
}
