package dlsms.core.rules;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.LiveReservation;
import dlsms.core.model.value.Behaviour;
import java.time.Instant;
import java.util.List;

/** The limits as they are checked at older levels. Logs of released versions still need them. */
final class LegacyLimits {

    private LegacyLimits() {}

    /**
     * Counts stays without {@link Behaviour#LINKED_STAYS}. Their reservations are recognized by comparing their times:
     * one ends when the user moves to the next.
     */
    static int countUnlinkedStays(RuleContext context, List<LiveReservation> reservations) {
        return (int) reservations.stream()
                .filter(each -> !hasMovedWithinLimit(context, each.toReservation()))
                .count();
    }

    /** Returns whether the user moved from {@code previous} to a seat that falls under the same daily limit. */
    private static boolean hasMovedWithinLimit(RuleContext context, Reservation previous) {
        Instant movedAt = previous.slot().end();
        return previous.status() == Reservation.Status.COMPLETED
                && context.state().reservationsOf(previous.user()).stream()
                        .anyMatch(next -> next.created().equals(movedAt)
                                && next.slot().start().equals(movedAt)
                                && context.seatsShareLimit(
                                        BookingRule.DAY_RESERVATIONS_MAX,
                                        previous.user(),
                                        previous.seat(),
                                        next.seat()));
    }
}
