package dlsms.engine.transport;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Exponential back-off with jitter. The delay doubles from a minimum to a maximum, and is randomly reduced by up to
 * half so that nodes don't retry in lockstep.
 */
final class Backoff {

    private final Duration delayMin;
    private final Duration delayMax;
    private final RandomGenerator random;
    private int failureCount;

    Backoff(TransportSettings.Timeouts timeouts, RandomGenerator random) {
        this.delayMin = timeouts.backoffMin();
        this.delayMax = timeouts.backoffMax();
        this.random = random;
    }

    /** Returns the delay after a failure. */
    synchronized Duration nextDelay() {
        long nanos = Math.min(delayMax.toNanos(), delayMin.toNanos() << Math.min(failureCount, 16));
        failureCount += 1;
        return Duration.ofNanos(nanos - (long) (random.nextDouble() * nanos / 2));
    }

    /** Resets the delay after a success. */
    synchronized void reset() {
        failureCount = 0;
    }
}
