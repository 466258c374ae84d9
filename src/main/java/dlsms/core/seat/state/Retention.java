package dlsms.core.seat.state;

import dlsms.core.seat.KeptNames;
import dlsms.core.seat.NamesEvent;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import java.time.Duration;
import java.time.Instant;

/**
 * How long history is kept. Reservations are dropped in the order of their numbers.
 *
 * @param days from a reservation's end until it may be dropped; 0: kept for ever
 * @param next the number of the oldest reservation that was not dropped, from 1; one more than the last one given where
 *     all were
 */
public record Retention(int days, int next, KeptNames names) {

    /** As long as nobody has asked for anything else. */
    public static final Retention FOR_EVER = new Retention(0, 1);

    public Retention(int days, int next) {
        this(days, next, KeptNames.FOR_EVER);
    }

    /** Whether nothing is dropped. */
    public boolean isForEver() {
        return days == 0;
    }

    /** From when on {@code reservation} may be dropped, where it is over and nothing is kept for ever. */
    public Instant dropsAt(Reservation reservation) {
        return reservation.slot().end().plus(Duration.ofDays(days));
    }

    Retention of(int otherDays) {
        return new Retention(otherDays, next, names);
    }

    /** Removes the dropped reservations that are still live, and returns the retention after the event. */
    Retention after(SeatEvent.HistoryDropped event, LiveReservations live) {
        event.reservations().forEach(reservation -> live.drop(reservation.id()));
        return new Retention(days, event.next(), names);
    }

    /** Removes what the event deletes, and returns the retention after it. */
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
