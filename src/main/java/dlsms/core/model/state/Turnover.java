package dlsms.core.model.state;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The time before or after one use of a seat that {@link BookingRule#TURNOVER_MINUTES} keeps free of other users.
 *
 * @param isAfter whether the turnover follows the use
 */
public record Turnover(Use use, int minutes, boolean isAfter) {

    /**
     * A period in which a user has a seat.
     *
     * @param reservation empty if the seat is held for a user on the waitlist
     */
    public record Use(UserId user, Slot slot, Optional<Reservation> reservation) {

        public static Use of(Reservation reservation) {
            return new Use(reservation.user(), reservation.slot(), Optional.of(reservation));
        }
    }

    public Slot slot() {
        Slot whole = pad(use.slot(), minutes);
        return isAfter
                ? new Slot(use.slot().end(), whole.end())
                : new Slot(whole.start(), use.slot().start());
    }

    /** Returns whether the turnover keeps this user out. Nobody needs one between their own reservations. */
    public boolean excludes(UserId user) {
        return !use.user().equals(user);
    }

    /** Adds both turnovers to a slot. They grow to full minutes, so that the times that pages show can be reserved. */
    public static Slot pad(Slot slot, int minutes) {
        if (minutes == 0) {
            return slot;
        }
        Instant lastMoment = slot.end().plus(Duration.ofMinutes(minutes + 1)).minusNanos(1);
        return new Slot(slot.start().minus(Duration.ofMinutes(minutes)), lastMoment).truncatedToMinutes();
    }
}
