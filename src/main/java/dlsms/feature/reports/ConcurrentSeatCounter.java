package dlsms.feature.reports;

import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Counts how many seats were taken simultaneously, minute by minute. Confined to one thread. */
public final class ConcurrentSeatCounter {

    private static final int DAY_MINUTES = 1_440;

    private final Instant start;
    private final int lengthMinutes;
    /** The per-minute deltas of the count. Each inner array covers 24 hours and is allocated on demand. */
    private final int[][] deltas;

    /** The highest number of seats taken, and the first time at which it was reached. */
    public record Peak(int seatCount, Instant time) {}

    ConcurrentSeatCounter(Slot period) {
        this.start = period.start();
        this.lengthMinutes = (int) Math.max(0, period.length().toMinutes());
        this.deltas = new int[lengthMinutes / DAY_MINUTES + 1][];
    }

    /** Changes the count by {@code delta}, starting with the minute that contains {@code moment}. */
    void addDelta(Instant moment, int delta) {
        long minute = Math.max(0, Duration.between(start, moment).toMinutes());
        if (minute <= lengthMinutes) {
            int chunk = (int) (minute / DAY_MINUTES);
            if (deltas[chunk] == null) {
                deltas[chunk] = new int[DAY_MINUTES];
            }
            deltas[chunk][(int) (minute % DAY_MINUTES)] += delta;
        }
    }

    /** Returns the peak of the whole period, or empty if no seat was taken. */
    public Optional<Peak> peak() {
        return peak(new Slot(Instant.MIN, Instant.MAX));
    }

    /** Returns the peak of a part of the period. */
    Optional<Peak> peak(Slot part) {
        int seatCount = 0;
        var peak = new Peak(0, start);
        for (int minute = 0; minute <= lengthMinutes; minute++) {
            seatCount += deltaAt(minute);
            if (seatCount > peak.seatCount() && part.contains(start.plus(Duration.ofMinutes(minute)))) {
                peak = new Peak(seatCount, start.plus(Duration.ofMinutes(minute)));
            }
        }
        return Optional.of(peak).filter(found -> found.seatCount() > 0);
    }

    /**
     * Returns a histogram in which element {@code i} is the total time during which exactly {@code i + 1} seats were
     * taken. The last element is for the peak.
     */
    public List<Duration> histogram() {
        long[] counts = new long[0];
        int seatCount = 0;
        for (int minute = 0; minute < lengthMinutes; minute++) {
            seatCount += deltaAt(minute);
            if (seatCount > counts.length) {
                counts = Arrays.copyOf(counts, seatCount);
            }
            if (seatCount > 0) {
                counts[seatCount - 1] += 1;
            }
        }
        return LongStream.of(counts).mapToObj(Duration::ofMinutes).toList();
    }

    private int deltaAt(int minute) {
        int[] chunk = deltas[minute / DAY_MINUTES];
        return chunk == null ? 0 : chunk[minute % DAY_MINUTES];
    }
}
