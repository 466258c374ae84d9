package dlsms.core.rules.eligibility;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.LiveReservation;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.BookingAttempt;
import dlsms.core.rules.context.RuleContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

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

    /** Counts the permitted start times from midnight in UTC, without {@link Behaviour#LOCAL_START_STEPS}. */
    static Instant nextValidStartInUtc(Instant start, int minutes) {
        Duration step = Duration.ofMinutes(minutes);
        long millisPastStep = start.toEpochMilli() % step.toMillis();
        return millisPastStep == 0 ? start : start.minusMillis(millisPastStep).plus(step);
    }

    /** Checks only the requested seat's limit, without {@link Behaviour#SEAT_LIMIT_OF_HELD_SEATS}. */
    static Optional<Outcome.Rejected> checkSimultaneousSeats(BookingAttempt attempt, Slot slot) {
        return attempt.rules().value(BookingRule.SEATS_AT_A_TIME_MAX).flatMap(max -> {
            List<Slot> overlappingSlots = BookingRuleChecks.openReservationSlots(
                            attempt.now(), attempt.otherReservations())
                    .filter(slot::overlaps)
                    .toList();
            return overlappingSlots.size() >= max
                    ? Optional.of(Refusal.HAS_SEAT_THEN.rejected(overlappingSlots.getFirst()))
                    : Optional.empty();
        });
    }
}
