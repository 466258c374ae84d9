package dlsms.core.model;

/** The column for which an import has blocked an account. The constant names are stored on disk. */
public enum BlockCause {
    BLOCKED,
    STATUS,
    VALID_UNTIL,
    BLOCKED_UNTIL;

    /** Returns whether this is a date from a library system, which concerns the person only as a patron. */
    public boolean isDate() {
        return this == VALID_UNTIL || this == BLOCKED_UNTIL;
    }
}
