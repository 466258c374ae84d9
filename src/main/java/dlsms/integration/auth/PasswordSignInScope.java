package dlsms.integration.auth;

/** Controls who may sign in with a password stored by the library. */
public enum PasswordSignInScope {
    /** Everybody may use a password, and users can register their own accounts. */
    EVERYBODY,
    /** Everybody whose account has a password may use it. */
    KNOWN,
    STAFF,
    NOBODY
}
