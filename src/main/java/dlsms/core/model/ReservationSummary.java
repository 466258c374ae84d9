package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;

/**
 * The fields by which lists filter, order and add up reservations. A list looks at hundreds of thousands of summaries,
 * and builds only the reservations on its page.
 *
 * @param series the number of the series, or 0
 */
public record ReservationSummary(
        int id,
        int user,
        int seat,
        int series,
        Reservation.Status status,
        boolean isContinued,
        long startMicros,
        long endMicros) {

    public static ReservationSummary of(Reservation reservation) {
        return new ReservationSummary(
                reservation.number(),
                reservation.user().value(),
                reservation.seat().value(),
                reservation.details().series().map(ReservationId::value).orElse(0),
                reservation.status(),
                reservation.isContinued(),
                Micros.of(reservation.slot().start()),
                Micros.of(reservation.slot().end()));
    }

    public Slot slot() {
        return new Slot(Micros.toInstant(startMicros), Micros.toInstant(endMicros));
    }
}
