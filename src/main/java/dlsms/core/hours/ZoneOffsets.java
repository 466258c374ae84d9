package dlsms.core.hours;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;

/**
 * A time zone's UTC offsets. Time zone data differs between Java versions, so the reservation rules don't use it
 * directly. Instead, one node converts it to this table, which all nodes use.
 *
 * @param zone the zone id, such as Europe/Berlin
 * @param data the time zone data version, such as 2025b
 * @param changes the offset transitions in order; the first offset also applies to earlier times
 * @param until the end of the table; the last offset also applies to later times
 */
public record ZoneOffsets(String zone, String data, List<Change> changes, Instant until) {

    public static final ZoneOffsets UTC =
            new ZoneOffsets("UTC", "", List.of(new Change(Instant.EPOCH, 0)), Instant.MAX);

    /** @throws IllegalArgumentException if {@code changes} is empty; even UTC has one entry, with the offset 0 */
    public ZoneOffsets {
        changes = List.copyOf(changes);
        if (changes.isEmpty()) {
            throw new IllegalArgumentException("no offset of " + zone);
        }
    }

    /** An offset transition. From {@code at} on, local time is {@code seconds} ahead of UTC. */
    public record Change(Instant at, int seconds) {}

    /** Returns the UTC offset in seconds at an epoch second. Offsets change only at whole seconds. */
    private int offsetSeconds(long second) {
        int low = 0;
        int high = changes.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >> 1;
            if (changes.get(middle).at().getEpochSecond() <= second) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return changes.get(low).seconds();
    }

    /** Returns the moment's epoch second plus the local offset. */
    long localSecond(Instant moment) {
        return moment.getEpochSecond() + offsetSeconds(moment.getEpochSecond());
    }

    /** Converts a moment to local time. */
    public LocalDateTime toLocal(Instant moment) {
        return LocalDateTime.ofEpochSecond(localSecond(moment), moment.getNano(), ZoneOffset.UTC);
    }

    /**
     * Converts a local time to an instant. An ambiguous time resolves to the earlier instant. A skipped time is moved
     * forward by the length of the gap.
     */
    public Instant toInstant(LocalDateTime local) {
        return toInstant(local.toEpochSecond(ZoneOffset.UTC)).plusNanos(local.getNano());
    }

    /** Returns the local time with the offset that makes it the instant of {@link #toInstant(LocalDateTime)}. */
    public OffsetDateTime withOffset(LocalDateTime local) {
        long seconds = local.toEpochSecond(ZoneOffset.UTC) - toInstant(local).getEpochSecond();
        return local.atOffset(ZoneOffset.ofTotalSeconds((int) seconds));
    }

    /** Converts a local time, given as a day and the minutes after its midnight, to an instant. */
    public Instant toInstant(LocalDate day, int minutes) {
        return toInstant(day.toEpochSecond(LocalTime.MIDNIGHT, ZoneOffset.UTC) + 60L * minutes);
    }

    private Instant toInstant(long localSecond) {
        int offsetBefore = offsetSeconds(localSecond - ZoneOffset.MAX.getTotalSeconds());
        int offsetAfter = offsetSeconds(localSecond - ZoneOffset.MIN.getTotalSeconds());
        boolean usesEarlierOffset = offsetBefore == offsetAfter
                || offsetSeconds(localSecond - offsetBefore) == offsetBefore
                || offsetSeconds(localSecond - offsetAfter) != offsetAfter;
        return Instant.ofEpochSecond(localSecond - (usesEarlierOffset ? offsetBefore : offsetAfter));
    }
}
