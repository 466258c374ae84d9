package dlsms.core.model.value;

import java.time.Duration;
import java.time.Instant;

/** Converts times to and from microseconds since 1970, the format used on disk and in memory. */
public final class Micros {

    private static final long PER_SECOND = 1_000_000;
    private static final long PER_MINUTE = 60 * PER_SECOND;
    private static final long NANOS_PER_MICRO = 1_000;

    private Micros() {}

    /** Converts an instant to microseconds. Truncates nanoseconds and clamps to the range of a long. */
    public static long of(Instant moment) {
        long seconds = moment.getEpochSecond();
        if (seconds >= Long.MAX_VALUE / PER_SECOND) {
            return Long.MAX_VALUE;
        }
        if (seconds <= Long.MIN_VALUE / PER_SECOND) {
            return Long.MIN_VALUE;
        }
        return seconds * PER_SECOND + moment.getNano() / NANOS_PER_MICRO;
    }

    /** Converts a duration to microseconds. Truncates nanoseconds. */
    public static long of(Duration length) {
        return length.getSeconds() * PER_SECOND + length.getNano() / NANOS_PER_MICRO;
    }

    public static Instant toInstant(long micros) {
        return Instant.ofEpochSecond(
                Math.floorDiv(micros, PER_SECOND), Math.floorMod(micros, PER_SECOND) * NANOS_PER_MICRO);
    }

    public static long ofMinutes(int minutes) {
        return minutes * PER_MINUTE;
    }
}
