package dlsms.engine.transport;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Exponential back-off with jitter. The delay doubles from a minimum to a maximum, and is randomly reduced by up to
 * half so that nodes don't retry in lockstep.
 */
final class Backoff {

    private final Duration min;
    private final Duration max;
    private final RandomGenerator random;
    private int failures;

    Backoff(TransportSettings.Timeouts timeouts, RandomGenerator random) {
        this.min = timeouts.backoffMin();
        this.max = timeouts.backoffMax();
        this.random = random;
    }

    /** Returns the delay after a failure. */
    synchronized Duration next() {
        long nanos = Math.min(max.toNanos(), min.toNanos() << Math.min(failures, 16));
        failures += 1;
        return Duration.ofNanos(nanos - (long) (random.nextDouble() * nanos / 2));
    }

    /** Resets the delay after a success. */
    synchronized void reset() {
        failures = 0;
    }
}
