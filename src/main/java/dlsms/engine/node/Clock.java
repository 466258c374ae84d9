package dlsms.engine.node;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/** The two clocks of a node. Any thread. */
public interface Clock extends InstantSource {

    /** A clock for ticks and deadlines, which never goes back. */
    long nanos();

    /** Wall time in microseconds since 1970, for the leader's time stamps. It may jump. */
    long wallMicros();

    @Override
    default Instant instant() {
        return Instant.EPOCH.plus(wallMicros(), ChronoUnit.MICROS);
    }

    /** The clocks of the machine. */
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
