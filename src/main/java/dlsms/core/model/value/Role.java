package dlsms.core.model.value;

/** A user's role in the whole system. A student's account can also have an {@link Assignment}. */
public enum Role {
    /** May act only for themselves. */
    STUDENT,

    /**
     * Operates the cluster, but may not act for other users. Has access to the log and backups, which contain names.
     */
    OPERATOR,
    /** May act for anyone, and has all permissions of an operator. */
    STAFF;

    /** Returns the role for the staff flag in a token or record. */
    public static Role of(boolean staff) {
        return of(staff, false);
    }

    /** Returns the role for the two flags of a stored record. */
    public static Role of(boolean staff, boolean operator) {
        return staff ? STAFF : operator ? OPERATOR : STUDENT;
    }
}
