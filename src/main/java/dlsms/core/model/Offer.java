package dlsms.core.model;

import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Instant;

/**
 * The offer of a free seat to a user on the waitlist.
 *
 * @param slot the time for which the seat became free
 * @param until when the next user on the waitlist is notified
 * @param held true if nobody else can reserve the seat until then
 */
public record Offer(SeatId seat, Slot slot, Instant until, boolean held) {}
