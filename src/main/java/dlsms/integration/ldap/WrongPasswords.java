package dlsms.integration.ldap;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Counts wrong passwords per account across the cluster. */
public interface WrongPasswords {

    /**
     * Counts an attempt before its password is checked, so that concurrent attempts can't exceed the limit. The attempt
     * is not counted if there have already been {@code max} attempts, each less than {@code pause} after the previous
     * one.
     *
     * @return how long to wait, or zero if the password may be checked
     */
    CompletableFuture<Duration> count(String account, int max, Duration pause);

    /** Resets an account's count after a successful sign-in. */
    void forget(String account);
}
