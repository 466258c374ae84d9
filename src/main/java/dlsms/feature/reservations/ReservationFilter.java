package dlsms.feature.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the reservations that staff list. An empty value matches all.
 *
 * @param branch empty for all branches in which the caller works
 * @param includesPast whether to include the reservations that are only on disk
 */
public record ReservationFilter(
        Optional<String> branch,
        String area,
        Optional<SeatId> seat,
        Slot period,
        boolean includesPast,
        Optional<UserId> user,
        Set<Reservation.Status> statuses,
        Optional<ReservationId> series,
        boolean omitsContinued) {

    /** Tests what doesn't depend on the seat or the period. */
    boolean matches(ReservationSummary reservation) {
        return (user.isEmpty() || user.get().value() == reservation.user())
                && (series.isEmpty() || series.get().value() == reservation.series())
                && (statuses.isEmpty() || statuses.contains(reservation.status()))
                && !(omitsContinued && reservation.isContinued());
    }
}
