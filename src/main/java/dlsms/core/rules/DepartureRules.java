package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Applies an exit through a gate to a checked-in reservation. {@link ArrivalRules} records the passage. */
final class DepartureRules {

    /** A gate passage that is reported later than this is assumed to come from a gate that was offline. */
    private static final Duration LATE = Duration.ofMinutes(1);

    /** The minimum break that remains after an exit is reported late, because the report of the return may follow. */
    private static final Duration CATCHING_UP = Duration.ofMinutes(5);

    /** The time allowed for returning after a gate exit, if leaving counts as a no-show and breaks are not allowed. */
    private static final Duration RETURN_TIME = Duration.ofMinutes(15);

    private DepartureRules() {}

    /**
     * Starts a break, unless another member of the party is still there. If there are neither breaks nor a penalty for
     * leaving, the seat is kept, unless the user left before the reservation started.
     */
    static Optional<SeatEvent> left(RuleContext context, Reservation there, UserId member, Instant time) {
        if (there.status() != Reservation.Status.CHECKED_IN
                || there.isAway()
                || time.isBefore(ArrivalRules.presentSince(context, Proof.GATE, there))
                || !context.now().isBefore(there.slot().end())) {
            return Optional.empty();
        }
        boolean staysInUse = PartyPresence.staysInUse(context, there, member);
        if (!staysInUse
                && there.details().stay().lastArrival().filter(time::isBefore).isPresent()) {
            return Optional.empty();
        }
        Optional<Instant> back = staysInUse
                ? Optional.empty()
                : returnTime(context, there, PartyPresence.emptySince(context, there, time));
        return back.map(deadline ->
                        away(context, there, PartyPresence.afterLastExit(context, there, member, time), time, deadline))
                .or(() -> PartyPresence.change(context, there, member, false));
    }

    /** Starts a break, without a penalty for the host, when the last guest who was there is no longer a member. */
    static Optional<SeatEvent> lastGuestRemoved(RuleContext context, Reservation room) {
        return returnTime(context, room, context.now())
                .map(deadline -> away(context, room, room.withGuestLeftLast(true), context.now(), deadline));
    }

    /** Restarts a break that the user had ended before leaving again, unless that would not prolong it. */
    static Optional<SeatEvent> leftAgain(RuleContext context, Reservation away, UserId member, Instant time) {
        return returnTime(context, away, time)
                .filter(away.checkInDeadline().orElseThrow()::isBefore)
                .map(deadline -> away(
                        context,
                        away,
                        PartyPresence.afterLastExit(context, away.cameBack(), member, time),
                        time,
                        deadline));
    }

    /**
     * Returns the deadline for returning. A member who leaves before the start neither uses up the party's break nor
     * shortens its check-in window.
     */
    private static Optional<Instant> returnTime(RuleContext context, Reservation there, Instant left) {
        Optional<Instant> end = breakEnd(context, there, left);
        Slot slot = there.slot();
        if (!PartyPresence.isTracked(context, there) || !left.isBefore(slot.start())) {
            return end;
        }
        Reservation awaited = there.confirmed()
                .withCheckInDeadline(BookingRuleChecks.checkInDeadline(
                        context.about(slot), context.seatOf(there), there.user(), slot));
        Instant deadline = context.state().policy().releasedAt(awaited).orElseThrow();
        return end.map(time -> time.isAfter(deadline) ? time : deadline);
    }

    private static Optional<Instant> breakEnd(RuleContext context, Reservation there, Instant left) {
        Optional<Duration> allowed = LocalDayRules.awayTime(context, there, left);
        if (allowed.isPresent()) {
            return allowed.map(left::plus);
        }
        if (neverCame(context, there, left)) {
            return Optional.of(left);
        }
        return context.rules(there).isOn(BookingRule.LEAVING_COUNTS)
                ? Optional.of(left.plus(RETURN_TIME))
                : Optional.empty();
    }

    /** Returns whether a delayed report of a gate entry checked in a user who had already left before the start. */
    private static boolean neverCame(RuleContext context, Reservation there, Instant left) {
        return context.has(Behaviour.DELAYED_GATE_REPORTS)
                && there.isCheckedInByGate()
                && left.isBefore(there.staySlot().start())
                && !context.now().isBefore(there.slot().start());
    }

    private static boolean isReportedLate(RuleContext context, Instant passage) {
        return passage.plus(LATE).isBefore(context.now());
    }

    private static SeatEvent away(
            RuleContext context, Reservation before, Reservation after, Instant left, Instant back) {
        Instant earliest = isReportedLate(context, left) ? context.now().plus(CATCHING_UP) : left;
        // A delayed entry can check in a user who has already left. Any entry after that exit is then a return.
        Reservation away =
                left.isBefore(ArrivalRules.checkInOfStay(context, before).orElseThrow())
                        ? Stays.arrivedAt(context, after, left)
                        : after;
        return SeatEvent.Changed.updated(
                Cause.WENT_AWAY,
                before,
                away.withCheckInDeadline(Optional.of(back.isBefore(earliest) ? earliest : back)));
    }
}
