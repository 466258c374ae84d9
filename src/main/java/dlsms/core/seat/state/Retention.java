package dlsms.core.seat.state;

import dlsms.core.seat.KeptNames;
import dlsms.core.seat.NamesEvent;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import java.time.Duration;
import java.time.Instant;

/**
 * The retention settings for past reservations, which are deleted in the order of their numbers.
 *
 * @param days the days from a reservation's end until it may be deleted; 0 means forever
 * @param next the number of the oldest reservation that is still kept, from 1; if all were deleted, the next number to
 *     be assigned
 */
public record Retention(int days, int next, KeptNames names) {

    /** The default: nothing is ever deleted. */
    public static final Retention FOR_EVER = new Retention(0, 1);

    public Retention(int days, int next) {
        this(days, next, KeptNames.FOR_EVER);
    }

    public boolean isForEver() {
        return days == 0;
    }

    /** Returns when a finished reservation may be deleted. Not meaningful if history is kept forever. */
    public Instant dropsAt(Reservation reservation) {
        return reservation.slot().end().plus(Duration.ofDays(days));
    }

    Retention of(int otherDays) {
        return new Retention(otherDays, next, names);
    }

    /** Removes the deleted reservations from memory, and returns the retention state after the event. */
    Retention after(SeatEvent.HistoryDropped event, LiveReservations live) {
        event.reservations().forEach(reservation -> live.drop(reservation.id()));
        return new Retention(days, event.next(), names);
    }

    /** Evicts the event's deleted records from memory, and returns the new retention state. */
    Retention after(NamesEvent event, LiveReservations live, WaitlistIndex waitlist) {
        return switch (event) {
            case NamesEvent.NamesKept kept -> with(new KeptNames(kept.days(), names.droppedBefore()));
            case NamesEvent.NamesDropped dropped -> {
                dropped.reservations().forEach(live::drop);
                dropped.waitlist().forEach(waitlist::remove);
                yield with(new KeptNames(names.days(), dropped.before()));
            }
            case NamesEvent.TotalsAdded added -> this;
        };
    }

    private Retention with(KeptNames other) {
        return new Retention(days, next, other);
    }
}
