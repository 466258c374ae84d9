package dlsms.core.model;

import java.time.Duration;

/** What the email about a notice does to the reservation's entry in its reader's calendar. */
public enum CalendarEffect {
    NONE,
    /** Adds the entry, or replaces it. */
    UPDATE,
    REMOVAL;

    /** A stay that was shorter is removed, because its entry would show the same time twice. */
    private static final Duration ENDED_STAY_LENGTH_MIN = Duration.ofMinutes(1);

    public static CalendarEffect of(PersonalNotice notice) {
        if (notice.reservation().isEmpty()) {
            return NONE;
        }
        Reservation reservation = notice.reservation().get();
        CalendarEffect current = isShown(notice, reservation) ? UPDATE : REMOVAL;
        return switch (notice.kind()) {
            case RESERVED, MOVED, CHANGED, STAYED_AWAY, SEAT_RESTORED, NO_SHOW_WITHDRAWN, DRAW_WON -> current;
            case OWN_RESERVED, OWN_CHANGED, OWN_ACCEPTED, GUESTS_CONFIRMED, APPROVED, CALENDAR_UPDATE -> current;
            case CANCELLED, NO_SHOW, NOT_CONFIRMED, APPROVAL_REFUSED, NOT_APPROVED -> REMOVAL;
            case OWN_CANCELLED, OWN_DECLINED -> REMOVAL;
            case NEXT_STEP_CHANGED -> !reservation.isAway() && mayBeInCalendar(notice, reservation) ? current : NONE;
            case GUEST_DECLINED -> reservation.isPending() ? current : NONE;
            case MEETING_MOVED, MEETING_CHANGED, MEETING_CONFIRMED ->
                mayBeInCalendar(notice, reservation) ? current : NONE;
            case MEETING_CANCELLED -> mayBeInCalendar(notice, reservation) ? REMOVAL : NONE;
            default -> NONE; // if such a notice comes with a change, a CALENDAR_UPDATE follows it
        };
    }

    private static boolean isShown(PersonalNotice notice, Reservation reservation) {
        boolean wasHardlyUsed = reservation.status() == Reservation.Status.COMPLETED
                && reservation.slot().length().compareTo(ENDED_STAY_LENGTH_MIN) < 0;
        return reservation.status().occupiesSeat() && reservation.isExpecting(notice.user()) && !wasHardlyUsed;
    }

    /**
     * Returns whether the guest's calendar may contain the meeting, which is the case if the guest has confirmed. Also
     * returns true for a guest who was removed from the meeting, because that guest's answer is no longer known.
     */
    private static boolean mayBeInCalendar(PersonalNotice notice, Reservation room) {
        return room.party().findGuest(notice.user()).map(Guest::hasConfirmed).orElse(true);
    }
}
