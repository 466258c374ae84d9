package dlsms.core.model;

/** What the library knows about the person who set an account's password. The constant names are stored on disk. */
public enum Ownership {
    /** The library created the account without a password, or the account is older than level 7. */
    UNRECORDED,
    /** Somebody registered the account, and may have used another person's ID. */
    CLAIMED,
    /** Like {@link #CLAIMED}, but that person has entered a code that was sent to the account's email address. */
    CLAIMED_WITH_EMAIL,
    /** The password came from staff or from their code, or an import has checked the account. */
    VERIFIED;

    public boolean isClaimed() {
        return this == CLAIMED || this == CLAIMED_WITH_EMAIL;
    }
}
