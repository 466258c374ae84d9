package dlsms.core.seat.value;

/** What somebody is in the library, which says what they may do. */
public enum Role {
    /** Acts for themselves. */
    STUDENT,
    /** Acts for anyone at {@code AccountStanding.branches}. The rules give this role; no account stores it. */
    BRANCH_STAFF,
    /** Runs the cluster, and acts for themselves alone. Its log and backups name people: they are part of that. */
    OPERATOR,
    /** Acts for anyone, and may do all that operators may. */
    STAFF;

    /** As tokens and the first release's records have it. */
    public static Role of(boolean staff) {
        return of(staff, false);
    }

    /** As records have it. */
    public static Role of(boolean staff, boolean operator) {
        return staff ? STAFF : operator ? OPERATOR : STUDENT;
    }

    /** Whether they may see what is others', at some branches or all. */
    public boolean worksInLibrary() {
        return this == STAFF || this == BRANCH_STAFF;
    }
}
