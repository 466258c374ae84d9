package dlsms.integration.auth;

import dlsms.core.seat.AccountAccess;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.User;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.LongStream;

/**
 * Creates and checks the emailed codes for a forgotten password. Nothing is stored, so every node can check a code, and
 * a request doesn't change the account. A code depends on the password hash, so it works only once. Thread-safe.
 */
public final class ResetCodes {

    /** The minimum lifetime of a code. The maximum is one {@link #STEP} longer. */
    public static final Duration LIFETIME = Duration.ofMinutes(30);

    private static final Duration STEP = Duration.ofMinutes(5);

    /** Longer input is not hashed, because it can't be a code. */
    private static final int TYPED_CHARS_MAX = 64;

    private final OneTimeCodes codes;

    private final boolean countsChanges;

    /** Creates codes in the format of levels 0 to 3. */
    public ResetCodes(byte[] secret) {
        this(secret, false);
    }

    /**
     * @param secret the cluster's secret
     * @param countsChanges whether a code stays invalid when a change of email address or role is reverted. Nodes below
     * level 4
     *     would compute other codes
     */
    public ResetCodes(byte[] secret, boolean countsChanges) {
        this.countsChanges = countsChanges;
        // A separate key, because administrators choose the request ids from which their codes are derived.
        this.codes = new OneTimeCodes(Hmac.of(secret, "password reset"));
    }

    public String code(User user, Instant now) {
        String inputs = String.join(
                "\n",
                Integer.toString(user.number()),
                user.passwordHash(),
                user.standing().profile().get(ProfileField.EMAIL),
                user.standing().signedOut().map(Instant::toString).orElse(""),
                Long.toString(now.getEpochSecond() / STEP.toSeconds()));
        AccountAccess access = user.standing().access();
        // A demotion to student changes rightsUntil, so a code from before the promotion stays invalid.
        String changes = "\n" + access.idChanges() + " " + access.emailChanges() + " "
                + user.security().revoked().rightsUntil();
        return codes.code(countsChanges ? inputs + changes : inputs, user.studentId());
    }

    /** Also accepts the code of the next step, because the clock of the node that sent it may be ahead. */
    public boolean isCode(User user, String typed, Instant now) {
        if (typed.length() > TYPED_CHARS_MAX) {
            return false;
        }
        String hash = codes.hash(typed, user.studentId());
        return LongStream.rangeClosed(-1, LIFETIME.dividedBy(STEP))
                .mapToObj(age -> code(user, now.minus(STEP.multipliedBy(age))))
                .anyMatch(code -> codes.matches(code, user.studentId(), hash));
    }
}
