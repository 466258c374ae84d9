package dlsms.core.rules.penalties;

/** What a user can lose when a reservation or an offer doesn't go as planned. An {@link Excuse} can waive it. */
public enum Consequence {
    /** A missed check-in counts as a no-show: towards a suspension, towards a quota, and against a repeating entry. */
    NO_SHOW,
    /** Not returning from a break counts as a no-show. */
    LATE_RETURN,
    /** Cancelling after the start counts as a no-show. */
    LATE_CANCELLATION,
    /** The reservation can't be cancelled, shortened or rescheduled after {@code cancel_before_minutes}. */
    CANCELLATION_DEADLINE,
    /** The stay counts towards the limits on the number of reservations, and on the gap between them. */
    QUOTA,
    /** The priority that was spent on a seat in the daily draw is not refunded. */
    DRAW_PRIORITY,
    /** The waitlist entry is used up by its offer. */
    WAITLIST_POSITION
}
