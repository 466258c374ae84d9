package dlsms.core.storage;

import dlsms.core.model.Reservation;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.util.Set;

/**
 * Selects the past reservations of some seats that overlap a period.
 *
 * @param searchedMax roughly how many reservations to search, from {@code newestId} down, including other seats'
 */
public record HistoryQuery(Set<SeatId> seats, Slot period, int newestId, int searchedMax) {
    boolean matches(Reservation reservation) {
        return seats.contains(reservation.seat()) && reservation.slot().overlaps(period);
    }
}
