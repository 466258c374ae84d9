package dlsms.integration.auth;

import dlsms.core.model.AccountAccess;
import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.LongStream;

/**
 * Creates and checks the emailed codes for a forgotten password. Codes are computed rather than stored, so every node
 * can check them, and requesting a code doesn't change the account. A code is derived from the current password hash,
 * so it stops working once it has been used to set a new password. Thread-safe.
 *
 * <p>Guesses aren't limited. A code has 60 bits and only eight are valid at a time, so at 100,000 guesses a second, a
 * hit takes about 45,000 years.
 */
public final class ResetCodes {

    /** The minimum lifetime of a code. The maximum is one {@link #TIME_STEP} longer. */
    public static final Duration LIFETIME = Duration.ofMinutes(30);

    private static final Duration TIME_STEP = Duration.ofMinutes(5);

    /** Longer input is not hashed, because it can't be a code. */
    private static final int INPUT_CHARS_MAX = 64;

    private final OneTimeCodes codes;

    /** @param secret the cluster's secret */
    public ResetCodes(byte[] secret) {
        // Don't use the same key as for sign-in codes. A sign-in code is derived from a request id that an
        // administrator chooses. With the same key, an administrator could choose an id that yields a user's reset
        // code.
        this.codes = new OneTimeCodes(Hmac.of(secret, "password reset"));
    }

    public String create(User user, Instant now) {
        String inputs = String.join(
                "\n",
                Integer.toString(user.number()),
                user.passwordHash(),
                user.details().profile().get(ProfileField.EMAIL),
                user.details().signedOutTime().map(Instant::toString).orElse(""),
                Long.toString(now.getEpochSecond() / TIME_STEP.toSeconds()));
        AccountAccess access = user.details().access();
        // A code that a change of ID, email address or role has invalidated must stay invalid when the change is
        // undone. rightsLostAt is the time of the last demotion to student.
        String changeCounters = "\n" + access.idChanges() + " " + access.emailChanges() + " "
                + user.security().revokedSessions().rightsLostAt();
        return codes.create(inputs + changeCounters, user.studentId());
    }

    /**
     * Returns whether the entered code is valid. The code of the next time step is accepted too, because the clock of
     * the node that sent the email may be ahead.
     */
    public boolean isValid(User user, String enteredCode, Instant now) {
        if (enteredCode.length() > INPUT_CHARS_MAX) {
            return false;
        }
        String hash = codes.hash(enteredCode, user.studentId());
        return LongStream.rangeClosed(-1, LIFETIME.dividedBy(TIME_STEP))
                .mapToObj(age -> create(user, now.minus(TIME_STEP.multipliedBy(age))))
                .anyMatch(code -> codes.matches(code, user.studentId(), hash));
    }
}
