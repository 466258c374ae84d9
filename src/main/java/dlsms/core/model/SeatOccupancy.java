package dlsms.core.model;

import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.Optional;

/**
 * The reservation that holds a seat at a given moment.
 *
 * @param reservation the reservation, or empty if the seat is free
 * @param period the longest interval around the moment in which the holder doesn't change; unbounded ends are {@link
 *     Instant#MIN} and {@link Instant#MAX}
 */
public record SeatOccupancy(Optional<Reservation> reservation, Slot period) {

    public static SeatOccupancy free(Optional<Instant> from, Optional<Instant> until) {
        return new SeatOccupancy(Optional.empty(), new Slot(from.orElse(Instant.MIN), until.orElse(Instant.MAX)));
    }
}
