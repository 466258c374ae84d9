package dlsms.integration.ldap;

import java.time.Duration;

/** Counts wrong passwords per account across the cluster. */
public interface WrongPasswordCounter {

    /**
     * Counts an attempt before its password is checked, so that concurrent attempts can't exceed the limit. Once the
     * count has reached {@code attemptsMax}, further attempts are refused and not counted. The count returns to zero
     * when {@code resetAfter} has passed since the last counted attempt.
     *
     * @return how long to wait, or zero if the password may be checked
     */
    Duration countAttempt(String account, int attemptsMax, Duration resetAfter);

    /** Resets an account's count after a successful sign-in. Doesn't wait for other nodes. */
    void reset(String account);
}
