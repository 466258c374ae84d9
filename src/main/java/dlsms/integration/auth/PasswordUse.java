package dlsms.integration.auth;

/** The people who may sign in with a password that this library stores. */
public enum PasswordUse {
    /** Everybody, and people can create their own accounts. */
    EVERYBODY,
    /** Everybody whose account has a password. */
    KNOWN,
    STAFF,
    NOBODY
}
