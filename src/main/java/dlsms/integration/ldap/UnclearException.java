package dlsms.integration.ldap;

/** The directory accepted a password, but doesn't say clearly enough whose it is. The message is for the log. */
final class UnclearException extends Exception {

    private static final long serialVersionUID = 1;

    UnclearException(String why) {
        super(why);
    }
}
