package dlsms.integration.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {

    private final AtomicLong nanos = new AtomicLong();
    private final CircuitBreaker breaker = new CircuitBreaker(nanos::get);

    @Test
    void onlyConsecutiveFailuresOpenTheBreaker() {
        fail(CircuitBreaker.FAILURES_MAX - 1);
        breaker.recordSuccess();
        fail(CircuitBreaker.FAILURES_MAX - 1);
        assertThat(breaker.tryAcquire()).isTrue();
        assertThat(breaker.state()).isEqualTo(CircuitBreaker.State.CLOSED);

        fail(1);
        assertThat(breaker.tryAcquire()).isFalse();
        assertThat(breaker.state()).isEqualTo(CircuitBreaker.State.OPEN);
    }

    @Test
    void successfulTrialCallAfterThePauseClosesTheBreaker() {
        fail(CircuitBreaker.FAILURES_MAX);
        pass(CircuitBreaker.BACKOFF_MIN);

        assertThat(breaker.tryAcquire()).isTrue();
        assertThat(breaker.state()).isEqualTo(CircuitBreaker.State.HALF_OPEN);
        assertThat(breaker.tryAcquire()).isFalse();
        breaker.recordSuccess();
        assertThat(breaker.tryAcquire()).isTrue();
        assertThat(breaker.tryAcquire()).isTrue();
    }

    @Test
    void pauseDoublesWithEachFailedTrialUpToALimit() {
        fail(CircuitBreaker.FAILURES_MAX);
        for (Duration pause = CircuitBreaker.BACKOFF_MIN;
                pause.compareTo(CircuitBreaker.BACKOFF_MAX) < 0;
                pause = pause.multipliedBy(2)) {
            pass(pause.minusNanos(1));
            assertThat(breaker.tryAcquire()).isFalse();
            pass(Duration.ofNanos(1));
            assertThat(breaker.tryAcquire()).isTrue();
            fail(1);
        }
        pass(CircuitBreaker.BACKOFF_MAX);
        assertThat(breaker.tryAcquire()).isTrue();
        fail(1);
        pass(CircuitBreaker.BACKOFF_MAX.minusNanos(1));
        assertThat(breaker.tryAcquire()).isFalse();
    }

    @Test
    void unreportedTrialCallDoesNotBlockLaterTrials() {
        fail(CircuitBreaker.FAILURES_MAX);
        pass(CircuitBreaker.BACKOFF_MIN);
        assertThat(breaker.tryAcquire()).isTrue();
        pass(CircuitBreaker.BACKOFF_MIN);
        assertThat(breaker.tryAcquire()).isTrue();
    }

    @Test
    void failuresOfEarlierCallsDoNotExtendThePause() {
        fail(CircuitBreaker.FAILURES_MAX);
        fail(64);
        pass(CircuitBreaker.BACKOFF_MIN);
        assertThat(breaker.tryAcquire()).isTrue();
        assertThat(breaker.recordFailure()).isEqualTo(CircuitBreaker.FAILURES_MAX + 1);
    }

    private void fail(int times) {
        for (int i = 0; i < times; i++) {
            breaker.recordFailure();
        }
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }
}
