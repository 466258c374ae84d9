package dlsms.core.model;

import java.util.Locale;

/** The column for which an import has blocked an account. The constant names are stored on disk. */
public enum BlockCause {
    BLOCKED,
    STATUS,
    VALID_UNTIL,
    BLOCKED_UNTIL,
    /** Staff have blocked the account too, without an end. This is stored only beside another cause. */
    STAFF;

    /** Returns the name that users and programs see. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether this is a date from a library system, which concerns the person only as a patron. */
    public boolean isDate() {
        return this == VALID_UNTIL || this == BLOCKED_UNTIL;
    }
}
