package dlsms.core.model;

import java.time.Duration;
import java.time.Instant;

/**
 * A user's authenticator app (RFC 6238).
 *
 * @param seed the value that nodes combine with the cluster's secret to derive the app's secret
 * @param lastStep the time step of the last accepted code. No code of this or an earlier step is accepted again
 * @param failures the number of wrong codes since the last accepted one
 * @param lockedUntil the end of the lockout, during which all codes are rejected without being checked
 */
public record SecondFactor(String seed, long lastStep, int failures, Instant lockedUntil) {

    /**
     * The number of consecutive wrong codes that causes the first lockout. Each further wrong code causes another
     * lockout.
     */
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
