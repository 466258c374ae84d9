package dlsms.integration.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.integration.auth.AttemptLimiter.AllowedAttempt;
import dlsms.integration.auth.AttemptLimiter.Limit;
import dlsms.integration.auth.AttemptLimiter.Refused;
import dlsms.net.gate.CallerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that password guessing is throttled without affecting legitimate users. */
class AttemptLimiterTest {

    private static final CallerAddress CAMPUS = new CallerAddress(false, 1);
    private static final CallerAddress ELSEWHERE = new CallerAddress(false, 2);

    private long nanos;
    private final AttemptLimiter attempts = new AttemptLimiter(() -> nanos);

    /** Makes a sign-in attempt with a wrong password, and returns whether the limiter allowed it. */
    private boolean fails(String studentId, CallerAddress from) {
        if (!(attempts.beginSignIn(studentId, from) instanceof AllowedAttempt attempt)) {
            return false;
        }
        attempt.markCheckStarted();
        attempt.recordFailure();
        attempt.close();
        return true;
    }

    private void succeeds(String studentId, CallerAddress from) {
        try (var attempt = (AllowedAttempt) attempts.beginSignIn(studentId, from)) {
            attempt.markCheckStarted();
            attempt.recordSuccess();
        }
    }

    private Refused refused(String studentId, CallerAddress from) {
        return (Refused) attempts.beginSignIn(studentId, from);
    }

    private void advance(Duration time) {
        nanos += time.toNanos();
    }

    @Test
    void repeatedFailuresForAnAccountAreRefusedWithARetryTime() {
        assertThat(Stream.generate(() -> fails("S1", ELSEWHERE))
                        .limit(50)
                        .filter(failed -> failed)
                        .count())
                .isEqualTo(Limit.LOGIN_FAILURES.burstMax());
        Refused refused = refused("S1", ELSEWHERE);
        assertThat(refused.limit()).isEqualTo(Limit.LOGIN_FAILURES);
        assertThat(refused.retryMillis())
                .isBetween(1L, Limit.LOGIN_FAILURES.refillInterval().toMillis() + 1);
        assertThat(attempts.beginSignIn("S2", ELSEWHERE)).as("another account").isInstanceOf(AllowedAttempt.class);
        assertThat(attempts.beginSignIn("S1", CAMPUS)).as("another address").isInstanceOf(AllowedAttempt.class);

        advance(Duration.ofMillis(refused.retryMillis()));
        assertThat(fails("S1", ELSEWHERE)).isTrue();
        assertThat(fails("S1", ELSEWHERE)).isFalse();
    }

    @Test
    void passwordSprayingThrottlesAnAddressExceptForItsKnownUsers() {
        succeeds("S1", CAMPUS);
        assertThat(IntStream.range(0, 500)
                        .filter(i -> fails("victim" + i, CAMPUS))
                        .count())
                .isEqualTo(Limit.LOGIN_FAILURES_PER_ADDRESS.burstMax());
        assertThat(refused("S2", CAMPUS).limit()).isEqualTo(Limit.LOGIN_FAILURES_PER_ADDRESS);

        assertThat(attempts.beginSignIn("S1", CAMPUS)).isInstanceOf(AllowedAttempt.class);
    }

    @Test
    void attackersCannotLockAUserOutOfAKnownAddress() {
        attempts.recordUse("S1", CAMPUS);
        for (int address = 100; address < 200; address++) {
            for (int i = 0; i < 10; i++) {
                fails("S1", new CallerAddress(false, address));
            }
        }
        assertThat(refused("S1", ELSEWHERE).limit()).isEqualTo(Limit.LOGIN_FAILURES_PER_ACCOUNT);
        // Some attackers share the legitimate user's address.
        for (int i = 0; i < 300; i++) {
            assertThat(fails("S1", CAMPUS)).isTrue();
        }
        var attempt = (AllowedAttempt) attempts.beginSignIn("S1", CAMPUS);
        assertThat(attempt.hasPriority()).as("no more before others").isFalse();
        attempt.markCheckStarted();
        assertThat(attempt.recordFailure()).as("its answer comes late").isTrue();
    }

    @Test
    void failuresFromOneAddressDoNotLockTheAccountElsewhere() {
        for (int second = 0; second < 100_000; second += 10) {
            fails("S1", ELSEWHERE);
            advance(Duration.ofSeconds(10));
        }
        assertThat(attempts.beginSignIn("S1", CAMPUS)).isInstanceOf(AllowedAttempt.class);
    }

    @Test
    void uncheckedPasswordDoesNotCountAsAFailure() {
        for (int i = 0; i < 100; i++) {
            try (var attempt = (AllowedAttempt) attempts.beginSignIn("S1", ELSEWHERE)) {
                assertThat(attempt.recordFailure()).isFalse();
            }
        }
    }

    @Test
    void concurrentPasswordChecksAreLimitedPerAddress() {
        var begun = new ArrayList<AllowedAttempt>();
        while (attempts.beginSignIn("S" + begun.size(), ELSEWHERE) instanceof AllowedAttempt attempt) {
            begun.add(attempt);
        }
        assertThat(begun).hasSize(Limit.PASSWORDS_PER_ADDRESS.burstMax());
        assertThat(attempts.beginRegistration(ELSEWHERE)).isInstanceOf(Refused.class);
        assertThat(attempts.beginSignIn("S1", CAMPUS)).isInstanceOf(AllowedAttempt.class);
        begun.getFirst().close();
        assertThat(attempts.beginSignIn("S1", ELSEWHERE)).isInstanceOf(AllowedAttempt.class);
        assertThat(attempts.refusalCount(Limit.PASSWORDS_PER_ADDRESS)).isEqualTo(2);
    }

    @Test
    void registrationsAreLimitedPerAddress() {
        int made = 0;
        while (attempts.beginRegistration(ELSEWHERE) instanceof AllowedAttempt attempt) {
            attempt.close();
            made += 1;
        }
        assertThat(made).isEqualTo(Limit.REGISTRATIONS_PER_ADDRESS.burstMax());
        assertThat(attempts.beginRegistration(CAMPUS)).isInstanceOf(AllowedAttempt.class);
        advance(Limit.REGISTRATIONS_PER_ADDRESS.refillInterval());
        assertThat(attempts.beginRegistration(ELSEWHERE)).isInstanceOf(AllowedAttempt.class);
        assertThat(attempts.beginRegistration(ELSEWHERE)).isInstanceOf(Refused.class);
    }

    @Test
    void rateLimiterTracksABoundedNumberOfKeys() {
        var budget = new RateLimiter<Integer>(() -> nanos, 2, Duration.ofSeconds(1), 1_000);
        for (int key = 0; key < 5_000; key++) {
            budget.consume(key);
            budget.consume(0);
        }
        assertThat(budget.keyCount()).isEqualTo(1_000);
        assertThat(budget.waitMillis(0)).as("who goes on is not forgotten").isPositive();
    }
}
