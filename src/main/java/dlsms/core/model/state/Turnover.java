package dlsms.core.model.state;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * The time before or after one use of a seat that {@link BookingRule#TURNOVER_MINUTES} keeps free of other users.
 *
 * @param isAfter whether the turnover follows the use
 */
public record Turnover(Use use, int minutes, boolean isAfter) {

    static final Comparator<Turnover> ORDER = (one, other) -> Slot.ORDER.compare(one.slot(), other.slot());

    private static final long SECONDS_PER_MINUTE = 60;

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
        Slot used = use.slot();
        return isAfter
                ? new Slot(used.end(), paddedEnd(used.end(), minutes))
                : new Slot(paddedStart(used.start(), minutes), used.start());
    }

    /** Returns whether the turnover keeps this user out. Nobody needs one between their own reservations. */
    public boolean excludes(UserId user) {
        return !use.user().equals(user);
    }

    /** Adds both turnovers to a slot. They grow to full minutes, so that the times that pages show can be reserved. */
    public static Slot pad(Slot slot, int minutes) {
        return minutes == 0 ? slot : new Slot(paddedStart(slot.start(), minutes), paddedEnd(slot.end(), minutes));
    }

    private static Instant paddedStart(Instant start, int minutes) {
        long minute = Math.floorDiv(start.getEpochSecond(), SECONDS_PER_MINUTE);
        return Instant.ofEpochSecond((minute - minutes) * SECONDS_PER_MINUTE);
    }

    private static Instant paddedEnd(Instant end, int minutes) {
        long minute = Math.ceilDiv(end.getEpochSecond() + (end.getNano() == 0 ? 0 : 1), SECONDS_PER_MINUTE);
        return Instant.ofEpochSecond((minute + minutes) * SECONDS_PER_MINUTE);
    }
}
