package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The first and the last moments at which people can reserve, extend and cancel. */
final class DeadlineRules {

    /** A phone's clock may be ahead, and its "now" with it. */
    private static final Duration STILL_NOW = Duration.ofMinutes(1);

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

    /** It doesn't apply to a change of a reservation, which was made in time. */
    static Optional<Outcome.Rejected> tooLateToAsk(BookingRules rules, SeatRequest request, Instant now) {
        if (request.instead().isPresent()) {
            return Optional.empty();
        }
        if (request.sitsDown()) {
            return rules.isOn(BookingRule.RESERVATION_NEEDED)
                    ? Optional.of(Refusal.RESERVATION_NEEDED.rejected())
                    : Optional.empty();
        }
        return rules.positive(BookingRule.RESERVE_BEFORE_MINUTES).flatMap(minutes -> {
            Instant earliest = now.plus(Duration.ofMinutes(minutes));
            return request.slot().start().isBefore(earliest)
                    ? Optional.of(Refusal.TOO_LATE_TO_RESERVE.rejected(minutes).from(earliest))
                    : Optional.empty();
        });
    }

    /** A move into the place for which the last moment is set counts as reserving, or as sitting down, there. */
    static Optional<Outcome.Rejected> tooLateToMoveIn(RuleContext context, Reservation from, SeatId to) {
        if (context.isSameLimit(BookingRule.RESERVE_BEFORE_MINUTES, from.user(), from.seat(), to)) {
            return Optional.empty();
        }
        BookingRules rules = context.binding(context.state().seat(to).orElseThrow(), from.user());
        return from.status() == Reservation.Status.CHECKED_IN && !rules.isOn(BookingRule.RESERVATION_NEEDED)
                ? Optional.empty()
                : tooLateToAsk(rules, new SeatRequest(from.user(), context.rest(from.slot())), context.now());
    }

    /** A reservation that was made after the last moment, or is still pending, can always be cancelled. */
    static Optional<Outcome.Rejected> tooLateToCancel(RuleContext context, Reservation reservation) {
        return context.binding(reservation)
                .positive(BookingRule.CANCEL_BEFORE_MINUTES)
                .filter(minutes -> {
                    Instant last = reservation.slot().start().minus(Duration.ofMinutes(minutes));
                    return reservation.status() == Reservation.Status.CONFIRMED
                            && !reservation.isPending()
                            && context.now().isAfter(last)
                            && !ReservationDetails.Origin.of(reservation)
                                    .created()
                                    .isAfter(last);
                })
                .map(Refusal.TOO_LATE_TO_CANCEL::rejected);
    }

    static Optional<Outcome.Rejected> tooEarlyToExtend(RuleContext context, Reservation reservation, Slot whole) {
        return context.binding(reservation)
                .positive(BookingRule.EXTEND_WITHIN_MINUTES)
                .flatMap(minutes -> {
                    Instant first = extendedFrom(context, reservation, whole).minus(Duration.ofMinutes(minutes));
                    return context.now().isBefore(first)
                            ? Optional.of(Refusal.TOO_EARLY_TO_EXTEND
                                    .rejected(minutes)
                                    .from(first))
                            : Optional.empty();
                });
    }

    /** Extra time follows the longest usual stay. Else people would shorten a reservation to get it at once. */
    private static Instant extendedFrom(RuleContext context, Reservation reservation, Slot whole) {
        BookingRules rules = context.binding(reservation);
        Slot wanted = context.inMinutes(whole);
        Instant end = reservation.slot().end();
        return rules.value(BookingRule.MINUTES_MAX)
                .filter(any -> rules.isOn(BookingRule.EXTRA_MINUTES))
                .map(max -> wanted.start().plus(Duration.ofMinutes(max)))
                .filter(usual -> usual.isAfter(end) && usual.isBefore(wanted.end()))
                .orElse(end);
    }
}
