package dlsms.core.model.state;

import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetention;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import java.time.Duration;
import java.time.Instant;

/**
 * The retention settings for past reservations, which are deleted in the order of their numbers.
 *
 * @param days the days from a reservation's end until it may be deleted; 0 means forever
 * @param oldestKept the number of the oldest reservation that is still kept, from 1; if all were deleted, the next
 *     number to be assigned
 */
public record Retention(int days, int oldestKept, NameRetention names) {

    /** Nothing is ever deleted. */
    public static final Retention FOREVER = new Retention(0, 1);

    public Retention(int days, int oldestKept) {
        this(days, oldestKept, NameRetention.UNDECIDED);
    }

    public boolean isForever() {
        return days == 0;
    }

    /** Returns when a finished reservation may be deleted. Not meaningful if history is kept forever. */
    public Instant expiryOf(Reservation reservation) {
        return reservation.slot().end().plus(Duration.ofDays(days));
    }

    Retention withDays(int otherDays) {
        return new Retention(otherDays, oldestKept, names);
    }

    /** Removes the deleted reservations from memory, and returns the retention state after the event. */
    Retention apply(LibraryEvent.HistoryDropped event, LiveReservations live) {
        event.reservations().forEach(reservation -> live.removeIfPresent(reservation.id()));
        return new Retention(days, event.next(), names);
    }

    /** Evicts the event's deleted records from memory, and returns the new retention state. */
    Retention apply(NameRetentionEvent event, LiveReservations live, WaitlistIndex waitlist, Level level) {
        return switch (event) {
            case NameRetentionEvent.NamesKept kept ->
                with(new NameRetention(
                        kept.days(),
                        names.droppedBefore(),
                        kept.days() == 0 && level.has(Behaviour.DEFAULT_NAME_RETENTION)));
            case NameRetentionEvent.NamesDropped dropped -> {
                dropped.reservations().forEach(live::removeIfPresent);
                dropped.waitlist().forEach(waitlist::remove);
                yield with(new NameRetention(names.days(), dropped.before(), names.isForeverChosen()));
            }
            case NameRetentionEvent.TotalsAdded added -> this;
        };
    }

    private Retention with(NameRetention other) {
        return new Retention(days, oldestKept, other);
    }
}
