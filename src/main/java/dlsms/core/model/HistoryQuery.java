package dlsms.core.model;

import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.Set;

/**
 * Selects the past reservations of some seats that overlap a period.
 *
 * @param earliestCreation reservations that were made before this can't last until the period
 * @param searchedMax roughly how many reservations to search, from {@code newestId} down, including other seats'
 */
public record HistoryQuery(Set<SeatId> seats, Slot period, Instant earliestCreation, int newestId, int searchedMax) {
    public boolean matches(Reservation reservation) {
        return seats.contains(reservation.seat()) && reservation.slot().overlaps(period);
    }
}
