package dlsms.core.model;

import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.Optional;

/**
 * The offer of a free seat to a user on the waitlist.
 *
 * @param slot the period for which the seat became free
 * @param until when the offer ends or is passed on
 */
public record Offer(SeatId seat, Slot slot, Instant until, Kind kind) {

    public enum Kind {
        /** Ends at its deadline, and the next user is notified. Anybody can reserve the seat meanwhile. */
        EXPIRING,
        /** Like {@link #EXPIRING}, but nobody else can reserve the seat. */
        HELD,
        /** Stands while the seat is free. Nobody else has been notified yet. */
        STANDING,
        /** A standing offer whose seat is now also offered to others. */
        PASSED_ON
    }

    /** Creates an offer with a deadline. */
    public Offer(SeatId seat, Slot slot, Instant until, boolean held) {
        this(seat, slot, until, held ? Kind.HELD : Kind.EXPIRING);
    }

    public boolean held() {
        return kind == Kind.HELD;
    }

    /** Returns whether the offer has no deadline, and lasts as long as it can be accepted. */
    public boolean isStanding() {
        return kind == Kind.STANDING || isPassedOn();
    }

    public boolean isPassedOn() {
        return kind == Kind.PASSED_ON;
    }

    /** Returns the time by which the user must accept, or empty for a standing offer. */
    public Optional<Instant> deadline() {
        return isStanding() ? Optional.empty() : Optional.of(until);
    }

    public Offer withUntil(Instant time) {
        return new Offer(seat, slot, time, kind);
    }
}
