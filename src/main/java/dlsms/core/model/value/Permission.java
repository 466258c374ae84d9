package dlsms.core.model.value;

/** A right to see or change more than one's own records. Each API method names the permission that it needs. */
public enum Permission {
    /**
     * Serves users at the desk: views and changes their reservations, waitlist entries and loans, and looks up
     * individual users.
     */
    DESK,
    /** Reads reports, which contain no names. */
    REPORTS,
    /** Changes seats, rules, opening hours, approvals and allocations, and lists accounts. */
    MANAGE,
    /** Changes accounts and roles, and reads the audit log. */
    ADMINISTER,
    /** Operates the cluster, which includes its log and backups. */
    OPERATE,
    /** Performs actions that are restricted to full staff, such as obtaining another user's secrets. */
    FULL
}
