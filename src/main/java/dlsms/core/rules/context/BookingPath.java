package dlsms.core.rules.context;

/** An action by which a user gets a seat or more time on it. {@code Requirement} lists the checks for each action. */
public enum BookingPath {
    /** Reserving one seat, several at once, or any seat that fits. */
    RESERVE,
    SIT_DOWN,
    EXTEND,
    /** Changing to another seat for the rest of the time. */
    MOVE,
    /** Changing the time of a reservation that hasn't started. */
    RESCHEDULE,
    /** Undoing a cancellation, a check-out or a move. */
    UNDO,
    /** Getting a released seat back after a delayed proof of presence. */
    RESTORE,
    /**
     * Joining the waitlist for a period. The checks ignore the user's other reservations, because the user may cancel
     * them before a seat becomes free.
     */
    WAIT,
    /** Getting an offer from the waitlist. */
    OFFER,
    /** Confirming an invitation. */
    GUEST,
    /** Changing to an equivalent seat, because the reserved one is occupied or broken. */
    RELOCATE,
    /**
     * Entering the daily draw. The rules are evaluated as of the time of the draw, ignoring the user's other
     * reservations.
     */
    ENTER,
    /** Winning a seat in the daily draw. */
    DRAW;

    public boolean countsOtherReservations() {
        return this != WAIT && this != ENTER;
    }
}
