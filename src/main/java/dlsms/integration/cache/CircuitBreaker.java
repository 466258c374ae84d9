package dlsms.integration.cache;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Stops calls to a failing service. After {@link #FAILURES_MAX} consecutive failures, calls are blocked for a while
 * (open). Then a single trial call is allowed (half open): if it succeeds, calls resume; otherwise the backoff doubles.
 * Thread-safe.
 */
final class CircuitBreaker {

    static final int FAILURES_MAX = 5;
    static final Duration BACKOFF_MIN = Duration.ofMillis(250);
    static final Duration BACKOFF_MAX = Duration.ofSeconds(4);

    private final LongSupplier nanoClock;
    private State state = State.CLOSED;
    private int consecutiveFailures;
    private long backoffNanos = BACKOFF_MIN.toNanos();
    private long nextAttemptNanos;

    /** @param nanoClock a monotonic clock */
    CircuitBreaker(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** The breaker's state. The ordinals are the values of a metric, so their order must not change. */
    enum State {
        CLOSED,
        HALF_OPEN,
        OPEN
    }

    /** Returns whether a call is allowed. If so, the caller must report its outcome. */
    synchronized boolean tryAcquire() {
        if (state == State.CLOSED) {
            return true;
        }
        if (nanoClock.getAsLong() - nextAttemptNanos < 0) {
            return false;
        }
        // If this trial call's outcome is never reported, another trial is allowed after the backoff.
        state = State.HALF_OPEN;
        nextAttemptNanos = nanoClock.getAsLong() + backoffNanos;
        return true;
    }

    synchronized void recordSuccess() {
        state = State.CLOSED;
        consecutiveFailures = 0;
        backoffNanos = BACKOFF_MIN.toNanos();
    }

    /** @return the number of consecutive failures; calls that started before the breaker opened are not counted */
    synchronized int recordFailure() {
        if (state == State.OPEN) {
            return consecutiveFailures;
        }
        consecutiveFailures += 1;
        if (consecutiveFailures < FAILURES_MAX) {
            return consecutiveFailures;
        }
        if (state == State.HALF_OPEN) {
            backoffNanos = Math.min(2 * backoffNanos, BACKOFF_MAX.toNanos());
        }
        state = State.OPEN;
        nextAttemptNanos = nanoClock.getAsLong() + backoffNanos;
        return consecutiveFailures;
    }

    synchronized State state() {
        return state;
    }
}
