package dlsms.core.model;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * A booking rule that staff can set for the library, a branch or an area. The constant names are stored on disk and
 * appear in the API.
 */
public enum BookingRule {
    /** The minimum length of a reservation; 0 means no minimum. */
    MINUTES_MIN(0, 1_440),
    /** The maximum length of a reservation. */
    MINUTES_MAX(1, 1_440),
    /** Reservations must start at a multiple of this many minutes, or immediately. */
    START_STEP_MINUTES(1, 1_440),
    /** How many hours in advance a seat can be reserved. */
    AHEAD_HOURS_MAX(1, 8_784),
    /** The maximum number of current and future reservations per user. */
    OPEN_RESERVATIONS_MAX(1, 1_000),
    /** The maximum number of seats that a user may hold at the same time. */
    SEATS_AT_A_TIME_MAX(1, 1_000),
    /** How long before the start a user can check in. */
    CHECK_IN_EARLY_MINUTES(0, 120),
    /**
     * The grace period for checking in, after which the seat is released. It runs from the reservation's start time or
     * from its creation, whichever is later. The value 0 selects {@link Policy#noShowGrace}.
     */
    CHECK_IN_LATE_MINUTES(0, 1_440),
    /** The maximum length of a break, during which a checked-in user keeps the seat. */
    AWAY_MINUTES(1, 240),
    /** How long after an offer the next user on the waitlist is notified, if the seat is still free; 0 for never. */
    OFFER_MINUTES(0, 1_440),
    /** How many local days in advance a seat can be reserved; 0 means only on the same day. */
    AHEAD_DAYS_MAX(0, 366),
    /** The time of day at which a new day opens for reservations under {@link #AHEAD_DAYS_MAX}. */
    AHEAD_FROM(Kind.TIME_OF_DAY),
    /** The maximum reserved time per user and local day. */
    DAY_MINUTES_MAX(1, 1_500),
    /** The maximum number of reservations per user and local day. */
    DAY_RESERVATIONS_MAX(1, 1_000),
    /** The maximum reserved time per user and week. */
    WEEK_MINUTES_MAX(1, 10_080),
    /** The maximum number of reservations per user and week. */
    WEEK_RESERVATIONS_MAX(1, 1_000),
    /** The maximum length of a break that begins during a mealtime. */
    MEAL_AWAY_MINUTES(1, 240),
    /** The start of the mealtime. */
    MEAL_FROM(Kind.TIME_OF_DAY),
    /** The end of the mealtime. */
    MEAL_UNTIL(Kind.TIME_OF_DAY),
    /** The number of no-shows that leads to a suspension. */
    NO_SHOWS_MAX(1, 100),
    /** The number of days over which no-shows are counted. */
    NO_SHOW_DAYS(1, 366),
    /** The length of a suspension. */
    PAUSE_DAYS(1, 366),
    /** How long a free seat is held for the user to whom it was offered; 0 means it is not held. */
    HOLD_MINUTES(0, 240),

    /** The fixed time slots to which reservations are restricted. */
    SLOTS(RuleTextFormat.TIMES),
    /** The length of a reservation must be a multiple of this many minutes. */
    LENGTH_STEP_MINUTES(1, 1_440),
    /** How long before the start a seat must be reserved. */
    RESERVE_BEFORE_MINUTES(0, 10_080),
    /** How long before the start a reservation must be cancelled. */
    CANCEL_BEFORE_MINUTES(0, 10_080),
    /** Seats can be reserved only for immediate use, not in advance. */
    ONLY_FOR_NOW(Kind.FLAG),
    /** Users cannot take a seat without reserving it first. */
    RESERVATION_NEEDED(Kind.FLAG),
    /** How long before its end a reservation can be extended; 0 means at any time. */
    EXTEND_WITHIN_MINUTES(0, 1_440),
    /** How much longer than {@link #MINUTES_MAX} a user may stay if nobody is waiting for the seat. */
    EXTRA_MINUTES(0, 1_440),
    /** The maximum reserved time per user and calendar month. */
    MONTH_MINUTES_MAX(1, 44_640),
    /** The maximum number of reservations per user and calendar month. */
    MONTH_RESERVATIONS_MAX(1, 1_000),
    /** The maximum reserved time per user and term. */
    TERM_MINUTES_MAX(1, 527_040),
    /** The maximum number of reservations per user and term. */
    TERM_RESERVATIONS_MAX(1, 10_000),
    /** The days of the year on which terms begin. */
    TERM_STARTS(RuleTextFormat.DAYS_OF_YEAR),
    /** Taking a seat without a reservation does not count towards the daily, weekly, monthly and term limits. */
    SITTING_DOWN_IS_FREE(Kind.FLAG),
    /** A list of mealtimes, used instead of {@link #MEAL_FROM} and {@link #MEAL_UNTIL}. */
    MEALTIMES(RuleTextFormat.TIMES),
    /** Not coming back from a break in time counts as a no-show. */
    LATE_RETURN_COUNTS(Kind.FLAG),
    /** The lengths of a user's second and later suspensions within a year. */
    FURTHER_PAUSE_DAYS(RuleTextFormat.NUMBERS_OF_DAYS),
    /** Restricts reservations to these user groups. */
    GROUPS_ONLY(RuleTextFormat.GROUPS),
    /** Groups of users who may not reserve. */
    GROUPS_EXCLUDED(RuleTextFormat.GROUPS),
    /** The minimum number of people for a reservation. */
    PEOPLE_MIN(1, 1_000),
    /** The number of guests who must confirm. */
    CONFIRMATIONS_MIN(0, PartyRequest.GUESTS_MAX),
    /** How long guests have to confirm. */
    CONFIRM_MINUTES(1, 10_080),
    /** How long staff have to approve a reservation; 0 means no approval is needed. */
    APPROVAL_HOURS(0, 720),
    /** The proof of presence that a check-in requires; see {@link PresenceRequirement}. */
    PRESENCE(RuleTextFormat.PRESENCE),
    /** The IP networks from which a request counts as proof of presence. */
    NETWORKS(RuleTextFormat.NETWORKS),
    /** Returning from a break also requires proof of presence. */
    PRESENCE_ON_RETURN(Kind.FLAG),

    /** The minimum time between two reservations of one user. */
    GAP_MINUTES(0, 1_440),
    /** The minimum number of local days between making a reservation and its start. */
    RESERVE_BEFORE_DAYS(0, 366),
    /** The first day of the week, from 1 for Monday to 7 for Sunday. */
    WEEK_START(1, 7),
    /** Cancelling after the start without having checked in counts as a no-show. */
    LATE_CANCEL_COUNTS(Kind.FLAG),
    /** A user who leaves through a gate without checking out, and does not come back, gets a no-show. */
    LEAVING_COUNTS(Kind.FLAG),
    /** Reservations are checked in automatically at their start. */
    NO_CHECK_IN(Kind.FLAG),
    /** How often a stay can be extended after its start. */
    EXTENSIONS_MAX(0, 100),
    /**
     * Limits no-shows and suspensions to one branch or area instead of the whole library. If this rule and
     * {@link #NO_SHOWS_MAX} are set in different scopes, such as a branch and one of its areas, the narrower scope is
     * used.
     */
    PAUSE_ONLY_HERE(Kind.FLAG),
    /** No-shows and cancellations after the start count towards the quotas. */
    NO_SHOWS_USE_QUOTA(Kind.FLAG),
    /** Quotas and suspensions also apply to guests who confirm an invitation. */
    LIMITS_FOR_GUESTS(Kind.FLAG),
    /** Seats are assigned by a draw when a day opens for reservations under {@link #AHEAD_DAYS_MAX}. */
    DAILY_DRAW(Kind.FLAG),
    /** A question that users may answer when they reserve a room. */
    ROOM_QUESTION(RuleTextFormat.QUESTION),

    /**
     * Desk staff are treated like students when they reserve seats for themselves, unless they also manage the branch.
     */
    LIMITS_FOR_DESK_STAFF(Kind.FLAG),

    /** The maximum time that remains in a user's current and future reservations. */
    OPEN_MINUTES_MAX(1, 527_040),
    /** How long a seat stays free between the reservations of different users. Values for a group are ignored. */
    TURNOVER_MINUTES(0, 240);

    private static final int MINUTES_PER_DAY = 1_440;

    private final Kind kind;
    private final int min;
    private final int max;
    private final Optional<RuleTextFormat> textFormat;

    /** The kind of a rule's value. */
    public enum Kind {
        NUMBER,
        /** Minutes after midnight. */
        TIME_OF_DAY,
        /** A boolean, stored as 1 or 0. */
        FLAG,
        TEXT
    }

    BookingRule(int min, int max) {
        this(Kind.NUMBER, min, max, Optional.empty());
    }

    BookingRule(Kind kind) {
        this(kind, 0, kind == Kind.FLAG ? 1 : MINUTES_PER_DAY, Optional.empty());
    }

    BookingRule(RuleTextFormat textFormat) {
        this(Kind.TEXT, 0, 0, Optional.of(textFormat));
    }

    BookingRule(Kind kind, int min, int max, Optional<RuleTextFormat> textFormat) {
        this.kind = kind;
        this.min = min;
        this.max = max;
        this.textFormat = textFormat;
    }

    /** Returns the rule's name as used in the API, in files and in refusals. */
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the rule with this constant name, or empty if there is none. */
    public static Optional<BookingRule> of(String name) {
        return Arrays.stream(values()).filter(rule -> rule.name().equals(name)).findFirst();
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the format of the rule's value, or empty if the value is not a string. */
    public Optional<RuleTextFormat> textFormat() {
        return textFormat;
    }

    /** Returns the smallest allowed value. */
    public int min() {
        return min;
    }

    /** Returns the largest allowed value. */
    public int max() {
        return max;
    }
}
