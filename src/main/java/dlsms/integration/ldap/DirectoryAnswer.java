package dlsms.integration.ldap;

import dlsms.integration.auth.AccountFault;
import dlsms.integration.auth.Person;
import java.time.Duration;

/** The result of checking a password in the university's directory. */
public sealed interface DirectoryAnswer {

    record Confirmed(Person person) implements DirectoryAnswer {}

    record Wrong() implements DirectoryAnswer {}

    /**
     * The directory knows the person but doesn't allow them to sign in.
     *
     * @param why the directory's own message, for the log
     */
    record Closed(AccountFault fault, String why) implements DirectoryAnswer {}

    /**
     * The password was correct, but the directory doesn't identify its owner unambiguously.
     *
     * @param why the details, for the log
     */
    record Unclear(String why) implements DirectoryAnswer {}

    /**
     * The directory didn't respond, or returned an unexpected error.
     *
     * @param why the details, for the log
     */
    record Silent(String why) implements DirectoryAnswer {}

    /** The password was not checked, because one more failure might make the directory lock the account. */
    record TooManyWrong(Duration pause) implements DirectoryAnswer {}

    /** Too many requests are already waiting for the directory. */
    record Busy() implements DirectoryAnswer {}
}
