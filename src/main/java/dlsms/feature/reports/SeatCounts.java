package dlsms.feature.reports;

import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Counts how many seats were taken simultaneously, minute by minute. Confined to one thread. */
public final class SeatCounts {

    private static final int DAY_MINUTES = 1_440;

    private final Instant start;
    private final int minutes;
    /** The per-minute deltas of the count. Each inner array covers 24 hours and is allocated on demand. */
    private final int[][] changes;

    /** The highest number of seats taken, and the first time at which it was reached. */
    public record Peak(int seats, Instant time) {}

    SeatCounts(Slot when) {
        this.start = when.start();
        this.minutes = (int) Math.max(0, when.length().toMinutes());
        this.changes = new int[minutes / DAY_MINUTES + 1][];
    }

    /** Changes the count by {@code more}, starting with the minute that contains {@code moment}. */
    void change(Instant moment, int more) {
        long minute = Math.max(0, Duration.between(start, moment).toMinutes());
        if (minute <= minutes) {
            int piece = (int) (minute / DAY_MINUTES);
            if (changes[piece] == null) {
                changes[piece] = new int[DAY_MINUTES];
            }
            changes[piece][(int) (minute % DAY_MINUTES)] += more;
        }
    }

    /** Returns the peak of the whole period, or empty if no seat was taken. */
    public Optional<Peak> peak() {
        return peak(new Slot(Instant.MIN, Instant.MAX));
    }

    /** Returns the peak of a part of the period. */
    Optional<Peak> peak(Slot part) {
        int seats = 0;
        var peak = new Peak(0, start);
        for (int minute = 0; minute <= minutes; minute++) {
            seats += changeAt(minute);
            if (seats > peak.seats() && part.contains(start.plus(Duration.ofMinutes(minute)))) {
                peak = new Peak(seats, start.plus(Duration.ofMinutes(minute)));
            }
        }
        return Optional.of(peak).filter(found -> found.seats() > 0);
    }

    /** Returns a histogram of how long each number of seats was taken, from one seat up to the peak. */
    public List<Duration> lengths() {
        long[] lengths = new long[0];
        int seats = 0;
        for (int minute = 0; minute < minutes; minute++) {
            seats += changeAt(minute);
            if (seats > lengths.length) {
                lengths = Arrays.copyOf(lengths, seats);
            }
            if (seats > 0) {
                lengths[seats - 1] += 1;
            }
        }
        return LongStream.of(lengths).mapToObj(Duration::ofMinutes).toList();
    }

    private int changeAt(int minute) {
        int[] piece = changes[minute / DAY_MINUTES];
        return piece == null ? 0 : piece[minute % DAY_MINUTES];
    }
}
