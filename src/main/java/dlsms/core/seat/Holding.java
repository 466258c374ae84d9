package dlsms.core.seat;

import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.Optional;

/**
 * The holder of a seat at a moment.
 *
 * @param by absent: nobody
 * @param unchanged the longest interval around the moment in which it is the same; {@link Instant#MIN} and {@link
 *     Instant#MAX} where it has no end
 */
public record Holding(Optional<Reservation> by, Slot unchanged) {

    public static Holding free(Optional<Instant> from, Optional<Instant> until) {
        return new Holding(Optional.empty(), new Slot(from.orElse(Instant.MIN), until.orElse(Instant.MAX)));
    }
}
