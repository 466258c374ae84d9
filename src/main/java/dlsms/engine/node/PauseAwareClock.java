package dlsms.engine.node;

import dlsms.engine.port.Clock;
import java.time.Duration;

/**
 * A clock that stops while the whole process is suspended (SIGSTOP, a frozen container, a migrating virtual machine).
 * It is used to time disk writes, so that such a pause is not mistaken for a slow disk.
 *
 * <p>To detect pauses, one thread that doesn't use the disk calls {@link #sample} regularly. A long gap between two
 * calls means that the process was suspended. Until the first call, this clock shows the same time as the node's clock.
 * Any thread may call {@link #nanos}.
 */
final class PauseAwareClock {

    /** The longest interval between two samples of the clock. */
    static final Duration SAMPLE_INTERVAL = Duration.ofMillis(50);

    /**
     * The longest gap between two samples that counts as running time; any excess counts as a pause. Longer than the
     * sample interval, to allow for small delays on a busy processor.
     */
    static final Duration SAMPLE_GAP_MAX = Duration.ofMillis(4 * SAMPLE_INTERVAL.toMillis());

    /**
     * A sample of the clock.
     *
     * @param nanos the time on the node's clock
     * @param pausedNanos the total time for which the process was suspended before the sample
     */
    private record Sample(long nanos, long pausedNanos) {}

    private final Clock clock;
    private volatile Sample lastSample;

    PauseAwareClock(Clock clock) {
        this.clock = clock;
    }

    void sample() {
        long now = clock.nanos();
        lastSample = new Sample(now, pausedNanos(now));
    }

    /** Like {@link Clock#nanos}, but excludes the time during which this process was suspended. */
    long nanos() {
        long now = clock.nanos();
        return now - pausedNanos(now);
    }

    private long pausedNanos(long now) {
        Sample previousSample = lastSample;
        return previousSample == null
                ? 0
                : previousSample.pausedNanos() + Math.max(0, now - previousSample.nanos() - SAMPLE_GAP_MAX.toNanos());
    }
}
