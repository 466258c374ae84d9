package dlsms.engine.node;

import dlsms.engine.port.Clock;
import java.time.Duration;

/** A clock that advances only when a test moves it. */
public final class ManualClock implements Clock {

    private volatile long nanos = 1_000_000_000L;
    private volatile long wallMicros = 1_700_000_000_000_000L;

    public void advance(Duration time) {
        nanos += time.toNanos();
        wallMicros += time.toNanos() / 1_000;
    }

    /** Moves only the wall clock, not the monotonic clock. */
    public void jumpWall(Duration by) {
        wallMicros += by.toNanos() / 1_000;
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public long wallMicros() {
        return wallMicros;
    }
}
