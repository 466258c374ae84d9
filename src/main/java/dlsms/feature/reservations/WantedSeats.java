package dlsms.feature.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.util.Optional;
import java.util.Set;

/**
 * The request that needs alternatives.
 *
 * @param criteria its first preference has the area and the features. A second one names the wanted seat, if any
 * @param together the number of adjacent seats
 * @param onlySeats the acceptable seats, or empty for all
 * @param moved the reservation that would move, instead of a new one being made
 * @param keepsTimes whether only the seat of {@code moved} may change
 */
record WantedSeats(
        SeatCriteria criteria, int together, Set<SeatId> onlySeats, Optional<Reservation> moved, boolean keepsTimes) {

    Slot period() {
        return criteria.slot();
    }

    SeatPreference preference() {
        return criteria.preferences().getFirst();
    }

    Optional<SeatId> seat() {
        return criteria.preferences().getLast().seat();
    }

    int people() {
        return criteria.party().people();
    }
}
