package dlsms.integration.ldap;

import dlsms.integration.auth.AccountFault;
import dlsms.integration.auth.Person;
import java.time.Duration;

/** The result of checking a password in the university's directory. */
public sealed interface DirectoryAnswer {

    record Confirmed(Person person) implements DirectoryAnswer {}

    record Wrong() implements DirectoryAnswer {}

    /** The directory knows the person, but doesn't let them in. @param why in its own words, for the log */
    record Closed(AccountFault fault, String why) implements DirectoryAnswer {}

    /** The password was right, but the directory doesn't say clearly enough whose it is. @param why for the log */
    record Unclear(String why) implements DirectoryAnswer {}

    /** The directory did not answer, or not to the question. @param why for the log */
    record Silent(String why) implements DirectoryAnswer {}

    /** Another wrong password might make the directory lock the account, so it was not asked. */
    record TooManyWrong(Duration pause) implements DirectoryAnswer {}

    /** Too many people wait for the directory. */
    record Busy() implements DirectoryAnswer {}
}
