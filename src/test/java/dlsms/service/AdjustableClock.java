package dlsms.service;

import dlsms.core.statemachine.OutageDetector;
import dlsms.engine.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The system clocks, with an adjustable offset on the wall clock. */
public final class AdjustableClock implements Clock {

    /** For tests in which moving the clock forward stands for time in which the cluster is up. */
    public static final OutageDetector NO_OUTAGES = new OutageDetector(Duration.ofDays(36_500));

    private final AtomicLong offsetMicros = new AtomicLong();
    private volatile Supplier<Instant> wall = Instant::now;

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long wallMicros() {
        Instant now = wall.get();
        return now.getEpochSecond() * 1_000_000 + now.getNano() / 1_000 + offsetMicros.get();
    }

    public Instant now() {
        long micros = wallMicros();
        return Instant.ofEpochSecond(micros / 1_000_000, micros % 1_000_000 * 1_000);
    }

    /** Stops the wall clock at a time that is not in its past. */
    public void stopAt(Instant time) {
        Instant base = time.minus(offsetMicros.get(), ChronoUnit.MICROS);
        wall = () -> base;
    }

    public void advance(Duration by) {
        offsetMicros.addAndGet(by.toNanos() / 1_000);
    }
}
