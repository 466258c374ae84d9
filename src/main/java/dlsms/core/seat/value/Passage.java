package dlsms.core.seat.value;

import java.time.Duration;
import java.time.Instant;

/**
 * A card has passed a gate.
 *
 * @param time by the gate's clock
 * @param number the gate's own; it orders passages of the same time
 */
public record Passage(String branch, Instant time, long number, boolean entered) {

    /** Not every gate reports who leaves, so an entry shows presence only for this long. */
    public static final Duration STAY_MAX = Duration.ofHours(12);

    public boolean isNewerThan(Passage other) {
        return time.equals(other.time) ? number > other.number : time.isAfter(other.time);
    }

    /** Whether the person is in that branch at the moment, if this is their newest passage. */
    public boolean showsPresence(String there, Instant moment) {
        return entered && branch.equals(there) && moment.isBefore(time.plus(STAY_MAX));
    }
}
