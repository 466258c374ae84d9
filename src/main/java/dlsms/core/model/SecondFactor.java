package dlsms.core.model;

import java.time.Duration;
import java.time.Instant;

/**
 * A user's authenticator app (RFC 6238).
 *
 * @param seed nodes derive the app's secret from this value and the cluster's secret
 * @param lastStep the time step of the last accepted code. No code of this or an earlier step is accepted again
 * @param failures the number of wrong codes since then
 * @param lockedUntil no code is checked before this time
 */
public record SecondFactor(String seed, long lastStep, int failures, Instant lockedUntil) {

    /** The number of consecutive wrong codes after which every further failure locks the second factor. */
    public static final int FAILURES_MAX = 5;

    private static final Duration LOCKOUT_MIN = Duration.ofMinutes(1);

    /** How many times the lockout period doubles, up to a maximum of 17 hours. */
    private static final int DOUBLINGS_MAX = 10;

    public static SecondFactor usedAt(String seed, long step) {
        return new SecondFactor(seed, step, 0, Instant.EPOCH);
    }

    public SecondFactor withFailureAt(Instant now) {
        int doublings = failures + 1 - FAILURES_MAX;
        Instant until = doublings < 0
                ? lockedUntil
                : now.plus(LOCKOUT_MIN.multipliedBy(1L << Math.min(doublings, DOUBLINGS_MAX)));
        return new SecondFactor(seed, lastStep, failures + 1, until);
    }
}
