package dlsms.core.model.value;

/**
 * A command, rule or format that is new since the previous release, and that a cluster uses only once it has the
 * newest {@link Level}. Code asks for the behaviour with {@code has}, and never compares levels.
 *
 * <p>A constant lives for one release: the first commit after a release deletes it, together with the rule that it
 * replaced. The constants are not stored anywhere.
 */
public enum Behaviour {
    /** Administrators can adopt API keys. */
    KEY_ADOPTION(Level.SEVEN),
    /** The log tells all nodes when a device has used its key. */
    DEVICE_ACTIVITY(Level.SEVEN),
    /** A key can't be issued while a key with its number is out for another place of the same area. */
    UNIQUE_LOAN_KEYS(Level.SEVEN),
    /** An import can't delete a loan whose key is out. */
    IMPORTS_KEEP_ISSUED_KEYS(Level.SEVEN),
    /** An imported row can notify the loan's holder. */
    IMPORTED_LOAN_NOTICES(Level.SEVEN),
    /** Loans and allocations keep their local times when the time zone changes. */
    LOCAL_LOAN_PERIODS(Level.SEVEN),
    /** An import ends the password of a self-registered account. */
    SELF_REGISTRATION_CHECK(Level.SEVEN),
    /** Users can undo their own move, and an undo keeps an exemption from checking in. */
    COMPLETE_UNDO(Level.SEVEN),
    /** A reservation records that staff made it for the user, and their reason as its purpose. */
    RESERVATION_PURPOSE(Level.SEVEN),
    /** Staff can finish a round, and record that they have cleared a seat. */
    ROUNDS(Level.SEVEN),
    /** A new cluster has a retention period for names, and a decision to keep them forever is stored. */
    DEFAULT_NAME_RETENTION(Level.SEVEN),
    /** A place without a value for a rule has the one in {@code BookingRules.DEFAULTS}. */
    DEFAULT_BOOKING_LIMITS(Level.SEVEN),
    /** The default time to check in counts from reserving, if that is later than the start. */
    CHECK_IN_FROM_RESERVING(Level.SEVEN),
    /** One command can change a list of reservations. */
    CHANGE_LISTS(Level.SEVEN),
    /** A closure of a seat can have no end, and a seat that is closed until further notice keeps the reason. */
    OPEN_ENDED_CLOSURES(Level.SEVEN),
    /** Completed reservations stay in memory until the longest day is over, so that its quota counts them. */
    QUOTA_ON_LONG_DAYS(Level.SEVEN),
    /** Changes of seats and opening hours, and waiting times, are recorded for reports. */
    RECORDED_AVAILABILITY(Level.SEVEN),
    /** Waitlist entries that end without a seat are counted for reports. */
    UNMET_REQUESTS(Level.SEVEN),
    /** A reservation that loses its seat moves to a similar one in any area of its branch, unless staff cancel all. */
    REPLACEMENT_SEATS(Level.SEVEN),
    /** A report of a broken seat has no end, counts towards its reporter's limit, and warns the next holders. */
    OPEN_ENDED_REPORTS(Level.SEVEN),
    /** The holder of a lent seat can report a stranger there, and a loan records when its seat was last used. */
    LENT_SEAT_USE(Level.SEVEN),
    /** No two waitlist entries of a user have the same creation time. */
    DISTINCT_ENTRY_TIMES(Level.SEVEN),
    /** An account records its former groups, for reports of the past. */
    FORMER_GROUPS(Level.SEVEN),
    /** A user can be in several groups. */
    SEVERAL_GROUPS(Level.SEVEN),
    /** A block keeps its reason, can have an end, and can cancel the user's reservations. */
    BLOCK_TERMS(Level.SEVEN),
    /** An account records why an import blocked it and the import's dates, and imports lift only such blocks. */
    IMPORTED_BLOCKS(Level.SEVEN),
    /** No account gets a card that another one has, however its number is written. */
    UNIQUE_CARDS(Level.SEVEN),
    /** A special day only shortens the hours that a place within has of its own, and refusals give a day's hours. */
    NESTED_HOURS(Level.SEVEN),
    /** A queued message has {@code NoticeDetails}, such as whether a released seat counted as a no-show. */
    NOTICE_DETAILS(Level.SEVEN),
    /** The state records who was emailed which calendar entry, and such an entry follows every change. */
    EMAILED_ENTRIES(Level.SEVEN),
    /** A seat's note and a new area's name keep their joiners and variation selectors. */
    JOINERS_IN_TEXTS(Level.SEVEN),
    /** Commands find a place by its current name too, and two places of one parent can't have the same name. */
    PLACE_NAMES(Level.SEVEN),
    /** The time to answer doesn't run out at night, or while the message that announces it is queued. */
    FAIR_DEADLINES(Level.SEVEN),
    /** Users are told when a wait is over, a seat that they wait for changes, or their room becomes too small. */
    REQUEST_NOTICES(Level.SEVEN),
    /** The waitlist acts when a limit, a loan or a notified user's turn ends, and when an entry's time has passed. */
    WAITLIST_TIMERS(Level.SEVEN),
    /** A notification by staff skips the waitlist entries that have a period, or are for a later day. */
    NOTIFICATIONS_SKIP_PERIODS(Level.SEVEN),
    /** A user who accepts an offer for a party can give up their own seat for it. */
    PARTY_MOVES_TO_OFFER(Level.SEVEN),
    /** An automatic check-in that begins during a stay keeps the seat during breaks, and excuses a late return. */
    WAIVED_RETURNS(Level.SEVEN),
    /** The ids of deleted loans, loan places and applications are not reused. */
    UNIQUE_LOAN_IDS(Level.SEVEN),
    /** An erasure removes the reasons of the staff's latest changes that affected the person. */
    ANNOUNCEMENT_ERASURE(Level.SEVEN),
    /** A backup can have the activity log from PostgreSQL, which the previous release can't read. */
    ACTIVITY_IN_BACKUPS(Level.SEVEN);

    private final Level level;

    Behaviour(Level level) {
        this.level = level;
    }

    /** Returns the level that introduces the behaviour. */
    public Level level() {
        return level;
    }
}
