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
    static final Duration PAUSE_MIN = Duration.ofMillis(250);
    static final Duration PAUSE_MAX = Duration.ofSeconds(4);

    private final LongSupplier nanos;
    private State state = State.CLOSED;
    private int failuresInARow;
    private long pauseNanos = PAUSE_MIN.toNanos();
    private long nextTryNanos;

    /** @param nanos a monotonic clock */
    CircuitBreaker(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The breaker's state. The ordinals are the values of a metric, so their order must not change. */
    enum State {
        CLOSED,
        HALF_OPEN,
        OPEN
    }

    /** Returns whether a call is allowed. If so, the caller must report its outcome. */
    synchronized boolean allows() {
        if (state == State.CLOSED) {
            return true;
        }
        if (nanos.getAsLong() - nextTryNanos < 0) {
            return false;
        }
        // If this trial call's outcome is never reported, another trial is allowed after the backoff.
        state = State.HALF_OPEN;
        nextTryNanos = nanos.getAsLong() + pauseNanos;
        return true;
    }

    synchronized void succeeded() {
        state = State.CLOSED;
        failuresInARow = 0;
        pauseNanos = PAUSE_MIN.toNanos();
    }

    /** @return the number of consecutive failures; calls that started before the breaker opened are not counted */
    synchronized int failed() {
        if (state == State.OPEN) {
            return failuresInARow;
        }
        failuresInARow += 1;
        if (failuresInARow < FAILURES_MAX) {
            return failuresInARow;
        }
        if (state == State.HALF_OPEN) {
            pauseNanos = Math.min(2 * pauseNanos, PAUSE_MAX.toNanos());
        }
        state = State.OPEN;
        nextTryNanos = nanos.getAsLong() + pauseNanos;
        return failuresInARow;
    }

    synchronized State state() {
        return state;
    }
}
