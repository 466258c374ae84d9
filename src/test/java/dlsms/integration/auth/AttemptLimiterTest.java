package dlsms.integration.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.integration.auth.AttemptLimiter.Limit;
import dlsms.integration.auth.AttemptLimiter.Refused;
import dlsms.integration.auth.AttemptLimiter.Try;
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
        if (!(attempts.logIn(studentId, from) instanceof Try attempt)) {
            return false;
        }
        attempt.look();
        attempt.failed();
        attempt.close();
        return true;
    }

    private void succeeds(String studentId, CallerAddress from) {
        try (var attempt = (Try) attempts.logIn(studentId, from)) {
            attempt.look();
            attempt.succeeded();
        }
    }

    private Refused refused(String studentId, CallerAddress from) {
        return (Refused) attempts.logIn(studentId, from);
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
                .isEqualTo(Limit.LOGIN_FAILURES.atOnce());
        Refused refused = refused("S1", ELSEWHERE);
        assertThat(refused.limit()).isEqualTo(Limit.LOGIN_FAILURES);
        assertThat(refused.retryMillis())
                .isBetween(1L, Limit.LOGIN_FAILURES.each().toMillis() + 1);
        assertThat(attempts.logIn("S2", ELSEWHERE)).as("another account").isInstanceOf(Try.class);
        assertThat(attempts.logIn("S1", CAMPUS)).as("another address").isInstanceOf(Try.class);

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
                .isEqualTo(Limit.LOGIN_FAILURES_PER_ADDRESS.atOnce());
        assertThat(refused("S2", CAMPUS).limit()).isEqualTo(Limit.LOGIN_FAILURES_PER_ADDRESS);

        assertThat(attempts.logIn("S1", CAMPUS)).isInstanceOf(Try.class);
    }

    @Test
    void attackersCannotLockAUserOutOfAKnownAddress() {
        attempts.uses("S1", CAMPUS);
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
        var attempt = (Try) attempts.logIn("S1", CAMPUS);
        assertThat(attempt.isFirst()).as("no more before others").isFalse();
        attempt.look();
        assertThat(attempt.failed()).as("its answer comes late").isTrue();
    }

    @Test
    void failuresFromOneAddressDoNotLockTheAccountElsewhere() {
        for (int second = 0; second < 100_000; second += 10) {
            fails("S1", ELSEWHERE);
            advance(Duration.ofSeconds(10));
        }
        assertThat(attempts.logIn("S1", CAMPUS)).isInstanceOf(Try.class);
    }

    @Test
    void uncheckedPasswordDoesNotCountAsAFailure() {
        for (int i = 0; i < 100; i++) {
            try (var attempt = (Try) attempts.logIn("S1", ELSEWHERE)) {
                assertThat(attempt.failed()).isFalse();
            }
        }
    }

    @Test
    void concurrentPasswordChecksAreLimitedPerAddress() {
        var begun = new ArrayList<Try>();
        while (attempts.logIn("S" + begun.size(), ELSEWHERE) instanceof Try attempt) {
            begun.add(attempt);
        }
        assertThat(begun).hasSize(Limit.PASSWORDS_PER_ADDRESS.atOnce());
        assertThat(attempts.register(ELSEWHERE)).isInstanceOf(Refused.class);
        assertThat(attempts.logIn("S1", CAMPUS)).isInstanceOf(Try.class);
        begun.getFirst().close();
        assertThat(attempts.logIn("S1", ELSEWHERE)).isInstanceOf(Try.class);
        assertThat(attempts.refused(Limit.PASSWORDS_PER_ADDRESS)).isEqualTo(2);
    }

    @Test
    void registrationsAreLimitedPerAddress() {
        int made = 0;
        while (attempts.register(ELSEWHERE) instanceof Try attempt) {
            attempt.close();
            made += 1;
        }
        assertThat(made).isEqualTo(Limit.REGISTRATIONS_PER_ADDRESS.atOnce());
        assertThat(attempts.register(CAMPUS)).isInstanceOf(Try.class);
        advance(Limit.REGISTRATIONS_PER_ADDRESS.each());
        assertThat(attempts.register(ELSEWHERE)).isInstanceOf(Try.class);
        assertThat(attempts.register(ELSEWHERE)).isInstanceOf(Refused.class);
    }

    @Test
    void rateLimiterTracksABoundedNumberOfKeys() {
        var budget = new RateLimiter<Integer>(() -> nanos, 2, Duration.ofSeconds(1), 1_000);
        for (int key = 0; key < 5_000; key++) {
            budget.spend(key);
            budget.spend(0);
        }
        assertThat(budget.keys()).isEqualTo(1_000);
        assertThat(budget.waitMillis(0)).as("who goes on is not forgotten").isPositive();
    }
}
