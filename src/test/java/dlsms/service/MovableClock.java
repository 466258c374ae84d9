package dlsms.service;

import dlsms.core.statemachine.OutageDetector;
import dlsms.engine.node.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** The system clocks, with an adjustable offset on the wall clock. */
public final class MovableClock implements Clock {

    /** For tests in which moving the clock forward stands for time in which the cluster is up. */
    public static final OutageDetector NO_OUTAGES = new OutageDetector(Duration.ofDays(36_500));

    private final AtomicLong aheadMicros = new AtomicLong();

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long wallMicros() {
        Instant now = Instant.now();
        return now.getEpochSecond() * 1_000_000 + now.getNano() / 1_000 + aheadMicros.get();
    }

    public Instant now() {
        long micros = wallMicros();
        return Instant.ofEpochSecond(micros / 1_000_000, micros % 1_000_000 * 1_000);
    }

    public void forward(Duration by) {
        aheadMicros.addAndGet(by.toNanos() / 1_000);
    }
}
