package dlsms.integration.ldap;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Counts wrong passwords per account across the cluster. */
public interface WrongPasswordCounter {

    /**
     * Counts an attempt before its password is checked, so that concurrent attempts can't exceed the limit. The attempt
     * is not counted if there have already been {@code attemptsMax} attempts, each less than {@code resetAfter} after
     * the previous one.
     *
     * @return how long to wait, or zero if the password may be checked
     */
    CompletableFuture<Duration> countAttempt(String account, int attemptsMax, Duration resetAfter);

    /** Resets an account's count after a successful sign-in. */
    void reset(String account);
}
