package dlsms.core.seat;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What staff can set for all seats, those of a branch or of an area. The names stand on disk and in the API. */
public enum BookingRule {
    /** Shortest reservation; 0: any. */
    MINUTES_MIN(0, 1_440),
    /** Longest reservation. */
    MINUTES_MAX(1, 1_440),
    /** Reservations start at multiples of so many minutes, or at once. */
    START_STEP_MINUTES(1, 1_440),
    /** From now to the latest start. */
    AHEAD_HOURS_MAX(1, 8_784),
    /** Reservations of one person that are not over. */
    OPEN_RESERVATIONS_MAX(1, 1_000),
    /** Seats that one person has for the same time. */
    SEATS_AT_A_TIME_MAX(1, 1_000),
    /** How long before the start one can check in. */
    CHECK_IN_EARLY_MINUTES(0, 120),
    /**
     * How long after the start an unused seat is released. If it was reserved later than that, the time counts from the
     * reservation. 0: the usual time after the start, whenever it was reserved.
     */
    CHECK_IN_LATE_MINUTES(0, 1_440),
    /** How long somebody who has checked in may leave and keep the seat. */
    AWAY_MINUTES(1, 240),
    /** How long after a waiter was told the next one is told, if the seat is still free. */
    OFFER_MINUTES(1, 1_440),
    /** From the local day on which one may reserve to that of the latest start; 0: for the same day only. */
    AHEAD_DAYS_MAX(0, 366),
    /** At what time of the day these days open. */
    AHEAD_FROM(Kind.TIME_OF_DAY),
    /** What one person may have on one local day. */
    DAY_MINUTES_MAX(1, 1_500),
    /** Reservations that one person may have on one local day. */
    DAY_RESERVATIONS_MAX(1, 1_000),
    /** What one person may have in one week, from Monday on. */
    WEEK_MINUTES_MAX(1, 10_080),
    /** Reservations that one person may have in one week. */
    WEEK_RESERVATIONS_MAX(1, 1_000),
    /** How long one may be away if one leaves at the time of a meal. */
    MEAL_AWAY_MINUTES(1, 240),
    /** When the meal begins. */
    MEAL_FROM(Kind.TIME_OF_DAY),
    /** When the meal is over. */
    MEAL_UNTIL(Kind.TIME_OF_DAY),
    /** Reservations that nobody came for, after which the user may not reserve for a while. */
    NO_SHOWS_MAX(1, 100),
    /** In so many days. */
    NO_SHOW_DAYS(1, 366),
    /** For so many days. */
    PAUSE_DAYS(1, 366),
    /** How long a free seat is held for the waiter who was told of it. 0: it isn't held. */
    HOLD_MINUTES(0, 240),

    // The following rules exist from level 2 on.

    /** The only periods of a day that can be reserved. */
    SLOTS(RuleText.TIMES),
    /** Reservations last a multiple of so many minutes. */
    LENGTH_STEP_MINUTES(1, 1_440),
    /** How long before the start a seat must be reserved. */
    RESERVE_BEFORE_MINUTES(0, 10_080),
    /** How long before the start a reservation must be cancelled. */
    CANCEL_BEFORE_MINUTES(0, 10_080),
    /** Nobody reserves for a later start. */
    ONLY_FOR_NOW(Kind.FLAG),
    /** Nobody sits down without a reservation. */
    RESERVATION_NEEDED(Kind.FLAG),
    /** How long before its end a reservation can be extended; 0: at any time. */
    EXTEND_WITHIN_MINUTES(0, 1_440),
    /** How much longer than {@link #MINUTES_MAX} somebody may stay while nobody waits. */
    EXTRA_MINUTES(0, 1_440),
    /** What one person may have in one calendar month. */
    MONTH_MINUTES_MAX(1, 44_640),
    /** Reservations that one person may have in one calendar month. */
    MONTH_RESERVATIONS_MAX(1, 1_000),
    /** What one person may have in one term. */
    TERM_MINUTES_MAX(1, 527_040),
    /** Reservations that one person may have in one term. */
    TERM_RESERVATIONS_MAX(1, 10_000),
    /** The days of the year on which terms begin. */
    TERM_STARTS(RuleText.DAYS_OF_YEAR),
    /** The limits for a day, a week, a month and a term leave out people who sit down without a reservation. */
    SITTING_DOWN_IS_FREE(Kind.FLAG),
    /** The times of meals, in place of {@link #MEAL_FROM} and {@link #MEAL_UNTIL}. */
    MEALTIMES(RuleText.TIMES),
    /** Not coming back from a break in time counts as a no-show. */
    LATE_RETURN_COUNTS(Kind.FLAG),
    /** The lengths of the second and further pauses within a year. */
    FURTHER_PAUSE_DAYS(RuleText.NUMBERS_OF_DAYS),
    /** The only groups of users who may reserve. */
    GROUPS_ONLY(RuleText.GROUPS),
    /** Groups of users who may not reserve. */
    GROUPS_EXCLUDED(RuleText.GROUPS),
    /** The least number of people for a reservation. */
    PEOPLE_MIN(1, 1_000),
    /** The number of guests who must confirm. */
    CONFIRMATIONS_MIN(0, PartyWish.GUESTS_MAX),
    /** How long guests have to confirm. */
    CONFIRM_MINUTES(1, 10_080),
    /** How long staff have to approve a reservation; 0: it needs no approval. */
    APPROVAL_HOURS(0, 720),
    /** The proof that a check-in needs, see {@link Presence}. */
    PRESENCE(RuleText.PRESENCE),
    /** The networks from which a call proves presence. */
    NETWORKS(RuleText.NETWORKS),
    /** Coming back from a break needs a proof too. */
    PRESENCE_ON_RETURN(Kind.FLAG);

    private static final int DAY_MINUTES = 1_440;
    private static final int LEVEL_ONE_STEP_MINUTES_MAX = 60;

    private final Kind kind;
    private final int min;
    private final int max;
    private final Optional<RuleText> text;

    /** The kind of a rule's value. */
    public enum Kind {
        NUMBER,
        /** Minutes after midnight. */
        TIME_OF_DAY,
        /** 1 for yes, 0 for no. */
        FLAG,
        TEXT
    }

    BookingRule(int min, int max) {
        this(Kind.NUMBER, min, max, Optional.empty());
    }

    BookingRule(Kind kind) {
        this(kind, 0, kind == Kind.FLAG ? 1 : DAY_MINUTES, Optional.empty());
    }

    BookingRule(RuleText text) {
        this(Kind.TEXT, 0, 0, Optional.of(text));
    }

    BookingRule(Kind kind, int min, int max, Optional<RuleText> text) {
        this.kind = kind;
        this.min = min;
        this.max = max;
        this.text = text;
    }

    /** Whether a cluster at level 1 knows all of these rules and values. */
    public static boolean areOfLevelOne(Map<BookingRule, Integer> values) {
        return values.keySet().stream().allMatch(rule -> rule.compareTo(HOLD_MINUTES) <= 0)
                && values.getOrDefault(START_STEP_MINUTES, 1) <= LEVEL_ONE_STEP_MINUTES_MAX;
    }

    /** As the API, files and refusals call it. */
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Empty: there is no such rule. */
    public static Optional<BookingRule> of(String name) {
        return Arrays.stream(values()).filter(rule -> rule.name().equals(name)).findFirst();
    }

    public Kind kind() {
        return kind;
    }

    /** The form of its value; empty unless that is a text. */
    public Optional<RuleText> text() {
        return text;
    }

    /** The least that can be set. */
    public int min() {
        return min;
    }

    /** The most that can be set. */
    public int max() {
        return max;
    }
}
