package dlsms.core.model.value;

/** A right to see or change more than one's own records. Each API method names the permission that it needs. */
public enum Permission {
    /**
     * Allows the work at the desk: looking up individual users, and viewing and changing their reservations, waitlist
     * entries and loans.
     */
    DESK,
    /** Allows reading reports, which contain no names. */
    REPORTS,
    /** Allows changing seats, rules, opening hours, approvals and allocations, and listing accounts. */
    MANAGE,
    /** Allows changing accounts and roles, and reading the audit log. */
    ADMINISTER,
    /** Allows operating the cluster, including access to its log and backups. */
    OPERATE,
    /** Allows actions that are restricted to full staff, such as obtaining another user's secrets. */
    FULL
}
