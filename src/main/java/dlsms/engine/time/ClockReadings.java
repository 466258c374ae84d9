package dlsms.engine.time;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;

/**
 * The recent readings of one clock; the most precise reading is used. A reading that contradicts the newest is dropped,
 * because the clock must have been adjusted in between. Not thread-safe.
 */
public final class ClockReadings {

    private static final int READINGS_MAX = 8;

    private final Limits limits;
    private final Deque<ClockReading> readings = new ArrayDeque<>();

    /**
     * Limits on the age and the drift of readings.
     *
     * @param ageMicrosMax older readings are ignored
     * @param driftPerMillion the maximum drift between two clocks, in parts per million
     */
    public record Limits(long ageMicrosMax, long driftPerMillion) {}

    public ClockReadings(Limits limits) {
        this.limits = limits;
    }

    public void add(ClockReading newest) {
        readings.removeIf(older -> !extrapolate(older, newest.readTimeMicros()).agreesWith(newest));
        readings.addLast(newest);
        if (readings.size() > READINGS_MAX) {
            readings.removeFirst();
        }
    }

    /** Returns the most precise reading, extrapolated to now; empty if the clock was not read recently. */
    public Optional<ClockReading> best(long nowMicros) {
        readings.removeIf(reading -> nowMicros - reading.readTimeMicros() > limits.ageMicrosMax());
        return readings.stream()
                .map(reading -> extrapolate(reading, nowMicros))
                .min(Comparator.comparingLong(ClockReading::errorMicros));
    }

    private ClockReading extrapolate(ClockReading reading, long nowMicros) {
        return reading.extrapolate(nowMicros, limits.driftPerMillion());
    }
}
