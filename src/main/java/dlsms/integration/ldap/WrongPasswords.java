package dlsms.integration.ldap;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Counts the wrong passwords of each account for the whole cluster. */
public interface WrongPasswords {

    /**
     * Counts a password before it is checked, so that simultaneous ones can't exceed the limit. Doesn't count it if
     * there were {@code max} without a pause.
     *
     * @return how long to wait; zero if the password may be checked
     */
    CompletableFuture<Duration> count(String account, int max, Duration pause);

    /** Forgets the wrong passwords of an account, because its owner has signed in. */
    void forget(String account);
}
