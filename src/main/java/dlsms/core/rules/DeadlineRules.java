package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.value.Behaviour;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the earliest and latest times for reserving, extending and cancelling. */
final class DeadlineRules {

    /** A start within this margin counts as now, because a phone's clock may be ahead. */
    private static final Duration STILL_NOW = Duration.ofMinutes(1);

    /**
     * An undo later than this after the cancellation counts as a new decision, and must meet the deadline for
     * reserving.
     */
    private static final Duration CORRECTION_TIME = Duration.ofMinutes(15);

    private DeadlineRules() {}

    static Optional<Outcome.Rejected> tooEarlyToAsk(BookingRules rules, Instant start, Instant now) {
        if (rules.isOn(BookingRule.ONLY_FOR_NOW) && start.isAfter(now.plus(STILL_NOW))) {
            return Optional.of(Refusal.ONLY_FOR_NOW.rejected().from(start));
        }
        if (!rules.has(BookingRule.AHEAD_HOURS_MAX)) {
            return Optional.empty();
        }
        int hours = rules.get(BookingRule.AHEAD_HOURS_MAX);
        Instant opens = start.minus(Duration.ofHours(hours));
        return now.isBefore(opens)
                ? Optional.of(Refusal.NOT_OPEN_YET.rejected(hours).from(opens))
                : Optional.empty();
    }

    /** Checks that the request is made neither too early nor too late for its booking path. */
    static Optional<Outcome.Rejected> wrongNotice(RuledRequest asked) {
        return switch (asked.path()) {
            case RESERVE, WAIT, RESTORE, OFFER, GUEST, RELOCATE, ENTER, DRAW -> tooLateToReserve(asked.rules(), asked);
            case SIT_DOWN ->
                asked.onEachDay(day -> day.rules().isOn(BookingRule.RESERVATION_NEEDED)
                        ? Optional.of(Refusal.RESERVATION_NEEDED.rejected())
                        : Optional.empty());
            case EXTEND -> ExtensionRules.tooOften(asked).or(() -> ExtensionRules.tooEarly(asked));
            case MOVE -> tooLateToMoveIn(asked);
            // A rescheduled reservation that starts now must have a valid length, unlike the remainder of a moved one.
            case RESCHEDULE -> tooLateToReserve(asked.rules(), asked).or(() -> SlotRules.refusedAsNew(asked));
            case UNDO -> tooLateToUndo(asked);
        };
    }

    private static Optional<Outcome.Rejected> tooLateToReserve(BookingRules rules, RuledRequest asked) {
        if (rules.allowOnlySittingDown() && asked.context().has(Behaviour.SITTING_DOWN_ONLY_REFUSAL)) {
            return Optional.of(Refusal.ONLY_SITTING_DOWN.rejected());
        }
        Instant askedAt = asked.path() == BookingPath.DRAW ? DailyDraw.requestTime(asked) : asked.now();
        if (rules.isOn(BookingRule.RESERVE_BEFORE_DAYS)) {
            int days = rules.get(BookingRule.RESERVE_BEFORE_DAYS);
            Instant earliest =
                    asked.calendar().begin(asked.calendar().day(askedAt).plusDays(days));
            if (asked.slot().start().isBefore(earliest)) {
                return Optional.of(Refusal.TOO_LATE_FOR_DAY.rejected(days).from(earliest));
            }
        }
        return rules.positive(BookingRule.RESERVE_BEFORE_MINUTES).flatMap(minutes -> {
            Instant earliest = askedAt.plus(Duration.ofMinutes(minutes));
            return asked.slot().start().isBefore(earliest)
                    ? Optional.of(Refusal.TOO_LATE_TO_RESERVE.rejected(minutes).from(earliest))
                    : Optional.empty();
        });
    }

    /**
     * Checks a move into a place with a different deadline for reserving. The move counts as reserving there, or as
     * sitting down if the user is checked in.
     */
    private static Optional<Outcome.Rejected> tooLateToMoveIn(RuledRequest asked) {
        Reservation from = asked.old();
        RuleContext context = asked.context().about(from.slot());
        if (Stream.of(BookingRule.RESERVE_BEFORE_MINUTES, BookingRule.RESERVE_BEFORE_DAYS)
                .allMatch(rule -> context.isSameLimit(
                        rule, from.user(), from.seat(), asked.seat().id()))) {
            return Optional.empty();
        }
        BookingRules rules = context.binding(asked.seat(), from.user());
        return from.status() == Reservation.Status.CHECKED_IN && !rules.isOn(BookingRule.RESERVATION_NEEDED)
                ? Optional.empty()
                : tooLateToReserve(rules, asked);
    }

    private static Optional<Outcome.Rejected> tooLateToUndo(RuledRequest asked) {
        Reservation old = asked.old();
        Instant givenBack = old.details().stay().givenBack().orElseThrow();
        return old.checkedIn().isEmpty() && asked.now().isAfter(givenBack.plus(CORRECTION_TIME))
                ? tooLateToReserve(asked.context().binding(old), asked)
                : Optional.empty();
    }

    /**
     * Checks the cancellation deadline. It doesn't apply to a reservation that is pending, was interrupted, or was
     * made after the deadline.
     */
    static Optional<Outcome.Rejected> tooLateToCancel(RuleContext context, Reservation reservation) {
        return context.binding(reservation)
                .positive(BookingRule.CANCEL_BEFORE_MINUTES)
                .filter(minutes -> {
                    Instant last = reservation.slot().start().minus(Duration.ofMinutes(minutes));
                    return reservation.status() == Reservation.Status.CONFIRMED
                            && !reservation.isPending()
                            && !Stays.isExcused(context, reservation)
                            && context.now().isAfter(last)
                            && !ReservationDetails.Origin.of(reservation)
                                    .created()
                                    .isAfter(last);
                })
                .map(Refusal.TOO_LATE_TO_CANCEL::rejected);
    }
}
