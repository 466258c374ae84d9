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
 * @param isExcused whether the deadline leaves the user too little time in which they can answer. The offer is then
 *     passed on at its deadline, and doesn't use up the entry
 */
public record Offer(SeatId seat, Slot slot, Instant until, Kind kind, boolean isExcused) {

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

    public Offer(SeatId seat, Slot slot, Instant until, Kind kind) {
        this(seat, slot, until, kind, false);
    }

    public boolean held() {
        return kind == Kind.HELD;
    }

    /** Returns whether the offer has no deadline, and lasts as long as it can be accepted. */
    public boolean isStanding() {
        return kind == Kind.STANDING || isPassedOn();
    }

    /** Returns whether the user keeps their entry and position if they don't answer. */
    public boolean keepsPosition() {
        return isStanding() || isExcused;
    }

    public boolean isPassedOn() {
        return kind == Kind.PASSED_ON;
    }

    /** Returns the time by which the user must accept, or empty for a standing offer. */
    public Optional<Instant> deadline() {
        return isStanding() ? Optional.empty() : Optional.of(until);
    }

    public Offer withUntil(Instant time) {
        return new Offer(seat, slot, time, kind, isExcused);
    }

    public Offer asExcused() {
        return new Offer(seat, slot, until, kind, true);
    }

    /** Returns a copy that stands until the end of its time, while the seat is also offered to others. */
    public Offer asPassedOn() {
        return new Offer(seat, slot, slot.end(), Kind.PASSED_ON, isExcused);
    }
}
