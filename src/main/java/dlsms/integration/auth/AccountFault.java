package dlsms.integration.auth;

/** Why somebody can't sign in with their university account, although the university knows it. */
public enum AccountFault {
    /** For a while, or until the university unlocks it, usually after too many wrong passwords. */
    LOCKED,
    /** Switched off, expired, or not allowed at this time or place. */
    CLOSED,
    /** The person must choose a new password at the university first. */
    PASSWORD_EXPIRED
}
