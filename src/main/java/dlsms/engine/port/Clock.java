package dlsms.engine.port;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/** The monotonic clock and the wall clock of a node. Thread-safe. */
public interface Clock extends InstantSource {

    /** Returns the monotonic time, for ticks and deadlines. */
    long nanos();

    /** Returns the wall time in microseconds since 1970, for the leader's time stamps. It may jump. */
    long wallMicros();

    @Override
    default Instant instant() {
        return Instant.EPOCH.plus(wallMicros(), ChronoUnit.MICROS);
    }

    /** Returns the system clocks. */
    static Clock system() {
        return new Clock() {
            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public long wallMicros() {
                Instant now = Instant.now();
                return TimeUnit.SECONDS.toMicros(now.getEpochSecond()) + TimeUnit.NANOSECONDS.toMicros(now.getNano());
            }
        };
    }
}
