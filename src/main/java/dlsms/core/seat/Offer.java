package dlsms.core.seat;

import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.Instant;

/**
 * A waiter was told of this seat.
 *
 * @param slot in which it fell free
 * @param until then the next waiter is told
 * @param held nobody else can reserve it until then
 */
public record Offer(SeatId seat, Slot slot, Instant until, boolean held) {}
