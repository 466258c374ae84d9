package dlsms.integration.auth;

/** The reason why a person can't sign in with an existing university account. */
public enum AccountProblem {
    /**
     * The account is locked, temporarily or until the university unlocks it. The usual cause is too many wrong
     * passwords.
     */
    LOCKED,
    /** The account is disabled, has expired, or may not be used at this time or place. */
    CLOSED,
    /** The person must choose a new password at the university first. */
    PASSWORD_EXPIRED
}
