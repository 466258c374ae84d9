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
        breaker.succeeded();
        fail(CircuitBreaker.FAILURES_MAX - 1);
        assertThat(breaker.allows()).isTrue();
        assertThat(breaker.state()).isEqualTo(CircuitBreaker.State.CLOSED);

        fail(1);
        assertThat(breaker.allows()).isFalse();
        assertThat(breaker.state()).isEqualTo(CircuitBreaker.State.OPEN);
    }

    @Test
    void successfulTrialCallAfterThePauseClosesTheBreaker() {
        fail(CircuitBreaker.FAILURES_MAX);
        pass(CircuitBreaker.PAUSE_MIN);

        assertThat(breaker.allows()).isTrue();
        assertThat(breaker.state()).isEqualTo(CircuitBreaker.State.HALF_OPEN);
        assertThat(breaker.allows()).isFalse();
        breaker.succeeded();
        assertThat(breaker.allows()).isTrue();
        assertThat(breaker.allows()).isTrue();
    }

    @Test
    void pauseDoublesWithEachFailedTrialUpToALimit() {
        fail(CircuitBreaker.FAILURES_MAX);
        for (Duration pause = CircuitBreaker.PAUSE_MIN;
                pause.compareTo(CircuitBreaker.PAUSE_MAX) < 0;
                pause = pause.multipliedBy(2)) {
            pass(pause.minusNanos(1));
            assertThat(breaker.allows()).isFalse();
            pass(Duration.ofNanos(1));
            assertThat(breaker.allows()).isTrue();
            fail(1);
        }
        pass(CircuitBreaker.PAUSE_MAX);
        assertThat(breaker.allows()).isTrue();
        fail(1);
        pass(CircuitBreaker.PAUSE_MAX.minusNanos(1));
        assertThat(breaker.allows()).isFalse();
    }

    @Test
    void unreportedTrialCallDoesNotBlockLaterTrials() {
        fail(CircuitBreaker.FAILURES_MAX);
        pass(CircuitBreaker.PAUSE_MIN);
        assertThat(breaker.allows()).isTrue();
        pass(CircuitBreaker.PAUSE_MIN);
        assertThat(breaker.allows()).isTrue();
    }

    @Test
    void failuresOfEarlierCallsDoNotExtendThePause() {
        fail(CircuitBreaker.FAILURES_MAX);
        fail(64);
        pass(CircuitBreaker.PAUSE_MIN);
        assertThat(breaker.allows()).isTrue();
        assertThat(breaker.failed()).isEqualTo(CircuitBreaker.FAILURES_MAX + 1);
    }

    private void fail(int times) {
        for (int i = 0; i < times; i++) {
            breaker.failed();
        }
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }
}
