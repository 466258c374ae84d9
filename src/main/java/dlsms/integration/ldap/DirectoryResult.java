package dlsms.integration.ldap;

import dlsms.integration.auth.AccountProblem;
import dlsms.integration.auth.Person;
import java.time.Duration;

/** The result of checking a password in the university's directory. */
public sealed interface DirectoryResult {

    record Authenticated(Person person) implements DirectoryResult {}

    record InvalidCredentials() implements DirectoryResult {}

    /**
     * The directory knows the person but doesn't allow them to sign in.
     *
     * @param message the directory's own message, for the log
     */
    record AccountUnusable(AccountProblem problem, String message) implements DirectoryResult {}

    /**
     * The password was correct, but the directory doesn't identify its owner unambiguously.
     *
     * @param message the details, for the log
     */
    record Ambiguous(String message) implements DirectoryResult {}

    /**
     * The directory didn't respond, or returned an unexpected error.
     *
     * @param message the details, for the log
     */
    record Unavailable(String message) implements DirectoryResult {}

    /** The password was not checked, because one more failure might make the directory lock the account. */
    record TooManyFailures(Duration retryDelay) implements DirectoryResult {}

    /** Too many requests are already waiting for the directory. */
    record Busy() implements DirectoryResult {}
}
