package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.Seat;
import dlsms.core.seat.state.LiveReservation;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Decides which time the daily, weekly, monthly and term quotas ignore. Imported reservations are exempt, and so is
 * sitting down with {@code sitting_down_is_free}. From level 4 on an exemption covers only its own seat and time, and
 * follows a move or an extension only if the user could sit down there for free.
 */
final class Exemptions {

    private Exemptions() {}

    /** Returns whether quotas ignore the whole request. */
    static boolean covers(RuleContext context, Seat seat, SeatRequest request, BookingRules rules) {
        if (request.path() == BookingPath.SIT_DOWN) {
            return rules.isOn(BookingRule.SITTING_DOWN_IS_FREE);
        }
        if (request.instead().isEmpty() || !request.instead().get().details().uncounted()) {
            return false;
        }
        if (!context.has(Behaviour.CONTINUATION_CHECKS)) {
            return rules.isOn(BookingRule.SITTING_DOWN_IS_FREE);
        }
        return request.path() == BookingPath.UNDO
                || request.path() == BookingPath.RESTORE
                || request.path() != BookingPath.GUEST
                        && couldSitDown(context, seat, request.instead().get(), request.slot());
    }

    private static boolean couldSitDown(RuleContext context, Seat seat, Reservation old, Slot slot) {
        var walkIn = new SeatRequest(BookingPath.SIT_DOWN, old.user(), context.rest(slot));
        RuledRequest asked = RuledRequest.of(context, seat, walkIn);
        return old.status() == Reservation.Status.CHECKED_IN
                && asked.days().stream()
                        .allMatch(day -> day.rules().isOn(BookingRule.SITTING_DOWN_IS_FREE)
                                && !day.rules().isOn(BookingRule.RESERVATION_NEEDED))
                && PartyRules.refused(asked.context(), seat, walkIn, PartyWish.ALONE)
                        .isEmpty();
    }

    /** Returns the part of a request that counts towards quotas, unless it is {@linkplain #covers covered}. */
    static Slot countedSlot(RuledRequest asked) {
        boolean staysAtSeat = asked.path() == BookingPath.EXTEND
                || asked.path() == BookingPath.UNDO
                || asked.path() == BookingPath.RESTORE
                        && asked.request().instead().isPresent();
        return staysAtSeat && asked.context().has(Behaviour.CONTINUATION_CHECKS)
                ? exemptUntil(asked.old()).map(asked.slot()::from).orElse(asked.slot())
                : asked.slot();
    }

    private static Optional<Instant> exemptUntil(Reservation old) {
        return old.details().uncounted()
                ? Optional.of(old.slot().end())
                : old.details().countedFrom();
    }

    /**
     * Checks a quota. An undo passes it if the reservation alone exceeds it, so that staff must have allowed that, and
     * its user has reserved nothing since giving it back.
     */
    static Optional<Outcome.Rejected> checkQuota(
            RuledRequest asked, Function<RuledRequest, Optional<Outcome.Rejected>> check) {
        Optional<Outcome.Rejected> refused = check.apply(asked);
        if (refused.isEmpty()
                || asked.path() != BookingPath.UNDO
                || !asked.context().has(Behaviour.CONTINUATION_CHECKS)) {
            return refused;
        }
        Instant givenBack = asked.old().details().stay().givenBack().orElseThrow();
        List<Reservation> others = asked.others().stream()
                .map(LiveReservation::reservation)
                .filter(each -> !asked.request().isSameStay(each))
                .toList();
        boolean isGranted = others.stream().allMatch(each -> each.created().isBefore(givenBack))
                && check.apply(asked.without(new TreeSet<>(
                                others.stream().map(Reservation::id).toList())))
                        .isPresent();
        return isGranted ? Optional.empty() : refused;
    }

    /** Returns the details of a reservation after its extension to {@code slot}. */
    static ReservationDetails extended(RuleContext context, Reservation old, Slot slot) {
        boolean isKept = !old.details().uncounted()
                || !context.has(Behaviour.CONTINUATION_CHECKS)
                || context.actor().staff()
                || couldSitDown(context, context.seatOf(old), old, slot);
        return isKept ? old.details() : old.details().withUncounted(false).withCountedFrom(exemptUntil(old));
    }

    /** Returns the reservation that continues {@code from} after a move, with the exemption that it keeps. */
    static Reservation moved(RuleContext context, Reservation from, Reservation there) {
        ReservationDetails old = from.details();
        if (!context.has(Behaviour.CONTINUATION_CHECKS)) {
            return there.with(there.details()
                    .withUncounted(old.uncounted() && context.rules(there).isOn(BookingRule.SITTING_DOWN_IS_FREE)));
        }
        if (context.actor().staff()
                || old.problem()
                        .filter(problem -> problem.time().equals(context.now()))
                        .isPresent()) {
            return there; // the user didn't choose to move
        }
        return there.with(there.details()
                .withUncounted(old.uncounted() && couldSitDown(context, context.seatOf(there), from, there.slot()))
                .withCountedFrom(Optional.empty()));
    }
}
