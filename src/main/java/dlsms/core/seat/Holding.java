package dlsms.core.seat;

import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.Optional;

/**
 * The reservation that holds a seat at a given moment.
 *
 * @param by the reservation, or empty if the seat is free
 * @param unchanged the longest interval around the moment in which the holder doesn't change; unbounded ends are {@link
 *     Instant#MIN} and {@link Instant#MAX}
 */
public record Holding(Optional<Reservation> by, Slot unchanged) {

    public static Holding free(Optional<Instant> from, Optional<Instant> until) {
        return new Holding(Optional.empty(), new Slot(from.orElse(Instant.MIN), until.orElse(Instant.MAX)));
    }
}
