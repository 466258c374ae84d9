package dlsms.core.model;

import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Instant;

/**
 * The offer of a free seat to a user on the waitlist.
 *
 * @param slot the period for which the seat became free
 * @param until when the offer expires and the next user on the waitlist is notified
 * @param held true if nobody else can reserve the seat until the offer expires
 */
public record Offer(SeatId seat, Slot slot, Instant until, boolean held) {}
