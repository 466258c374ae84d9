package dlsms.core.model;

import java.time.Duration;

/** The limits and deadlines for loans and allocations. They must be identical on all nodes. */
public final class LoanLimits {

    public static final int LOAN_PLACES_MAX = 20_000;
    public static final int LOANS_MAX = 50_000;
    public static final int ALLOCATIONS_MAX = 2_000;

    /** The maximum number of places in an allocation. One log entry may add or reassign all of them. */
    public static final int ALLOCATION_PLACES_MAX = 2_000;

    public static final int TICKETS_MAX = 20_000;
    public static final int APPLICATIONS_MAX = 100_000;
    public static final int PREFERENCES_MAX = 20;
    public static final int WEIGHT_MAX = 10;
    public static final int GROUPS_MAX = 20;
    public static final int PLACE_CHANGES_MAX = 1_000;

    /**
     * The limit on an allocation's recorded place changes. Once it is reached, staff can no longer remove places from
     * the allocation or put them back, but can still mark places as out of order or as repaired.
     */
    public static final int MANUAL_PLACE_CHANGES_MAX = 500;

    public static final int LOAN_DAYS_MAX = 731;
    public static final int EXTENSION_DAYS_MAX = 366;
    public static final int ANSWER_HOURS_MAX = 720;
    public static final int KEY_REMINDERS_MAX = 3;

    /**
     * How long the ticket list must be public before the draw's number is published. Staff have an equally long period
     * to enter the number.
     */
    public static final Duration PUBLIC_NUMBER_LEAD_TIME = Duration.ofDays(1);

    /** How long before its end a loan can be extended. */
    public static final Duration EXTENSION_WINDOW = Duration.ofDays(30);

    /** How long before the end of a loan its holder is notified. */
    public static final Duration EXPIRY_NOTICE_PERIOD = Duration.ofDays(14);

    /** After this time without a use, a lent seat is listed as unused. */
    public static final Duration UNUSED_PERIOD = Duration.ofDays(14);

    /** Loans and tickets are deleted this long after their end. */
    public static final Duration RETENTION = Duration.ofDays(400);

    private LoanLimits() {}
}
