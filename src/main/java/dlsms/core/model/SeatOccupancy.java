package dlsms.core.model;

import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.Optional;

/**
 * The reservation that holds a seat at a given moment.
 *
 * @param reservation the reservation, or empty if the seat is free
 * @param period the whole interval, containing that moment, in which the seat is held by this reservation or stays
 *     free. An interval without a start or an end uses {@link Instant#MIN} or {@link Instant#MAX}
 */
public record SeatOccupancy(Optional<Reservation> reservation, Slot period) {

    public static SeatOccupancy free(Optional<Instant> from, Optional<Instant> until) {
        return new SeatOccupancy(Optional.empty(), new Slot(from.orElse(Instant.MIN), until.orElse(Instant.MAX)));
    }
}
