package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Changing a reservation that is not over: its end, its seat, its time. */
final class ChangeRules {

    private final Policy policy;
    private final ReservationRules reservations;

    ChangeRules(Policy policy, ReservationRules reservations) {
        this.policy = policy;
        this.reservations = reservations;
    }

    /** Time that is added must be free; what was reserved before stays the user's whatever comes of it. */
    Decision changeEnd(RuleContext context, SeatCommand.ChangeEnd command) {
        var wrong = new ReservationRules.WrongStatus(Refusal.CANNOT_EXTEND, status -> !status.isOpen());
        return reservations.change(context, command.reservation(), wrong, found -> {
            Instant end = found.slot().end();
            if (command.end().equals(end)) {
                return Decision.of(new Outcome.Changed(found));
            }
            return command.end().isAfter(end)
                    ? extend(context, found, command.end())
                    : shorten(context, found, command.end());
        });
    }

    private Decision extend(RuleContext context, Reservation reservation, Instant end) {
        return extensionRefused(context, reservation, end).map(Decision::of).orElseGet(() -> {
            Reservation extended = reservation.until(end);
            List<SeatEvent> events = new ArrayList<>();
            events.add(SeatEvent.Changed.updated(Cause.EXTENDED, reservation, extended));
            events.addAll(OfferRules.taken(context, List.of(extended), new DoneSoFar()));
            return new Decision(new Outcome.Changed(extended), List.copyOf(events));
        });
    }

    private Optional<Outcome.Rejected> extensionRefused(RuleContext context, Reservation reservation, Instant end) {
        Slot whole = reservation.until(end).slot();
        Slot stay = reservation.until(end).staySlot();
        UserId user = reservation.user();
        var added = new SeatRequest(user, new Slot(reservation.slot().end(), end));
        var changed = SeatRequest.insteadOf(reservation, whole);
        return context.state()
                .seat(reservation.seat())
                .flatMap(seat -> policy.refusesLength(whole, context.calendar(seat), context.now())
                        .or(() -> PartyRules.extensionRefused(context, reservation))
                        .or(() -> DeadlineRules.tooEarlyToExtend(context, reservation, stay))
                        .or(() -> wrongForm(context, reservation, whole))
                        .or(() -> tooLong(context, reservation, stay))
                        .or(() -> ReservationRules.seatRefused(context, seat, added))
                        .or(() -> UserRules.refused(context, user))
                        .or(() -> BookingRuleChecks.wrongGroup(context.binding(reservation)))
                        .or(() -> Optional.of(Refusal.GUEST_ELSEWHERE.rejected())
                                .filter(any -> PartyRules.hasGuestElsewhere(context, reservation, added.slot())))
                        .or(() -> BookingRuleChecks.hasSeatThen(RuledRequest.of(context, seat, changed), added.slot()))
                        .or(() -> RuledRequest.of(context, seat, changed).refusedByLocalDays()));
    }

    private static Optional<Outcome.Rejected> wrongForm(RuleContext context, Reservation reservation, Slot slot) {
        Calendar calendar = context.calendar(context.seatOf(reservation));
        return SlotRules.refused(context.binding(reservation), calendar, slot, context.now());
    }

    /** Somebody who is there may have extra time while nobody waits for it. */
    private static Optional<Outcome.Rejected> tooLong(RuleContext context, Reservation reservation, Slot whole) {
        BookingRules rules = context.binding(reservation);
        int extra = reservation.status() == Status.CHECKED_IN
                ? rules.value(BookingRule.EXTRA_MINUTES).orElse(0)
                : 0;
        Duration length = context.inMinutes(whole).length();
        return rules.value(BookingRule.MINUTES_MAX)
                .filter(max -> length.compareTo(Duration.ofMinutes(max)) > 0)
                .flatMap(max -> length.compareTo(Duration.ofMinutes(max + extra)) > 0
                        ? Optional.of(Refusal.LONGER_THAN_ALLOWED.rejected(max + extra))
                        : Optional.of(Refusal.OTHERS_WAIT.rejected(max))
                                .filter(any -> isAwaited(context, reservation, whole.end())));
    }

    /** Whether somebody else waits for the seat, its area or its branch in the time that would be added. */
    private static boolean isAwaited(RuleContext context, Reservation reservation, Instant end) {
        Seat seat = context.seatOf(reservation);
        var added = new Slot(reservation.slot().end(), end);
        return context.state().waitlist().all().stream()
                .filter(entry -> entry.notified().isEmpty() && !entry.user().equals(reservation.user()))
                .filter(entry -> entry.seat().map(seat.id()::equals).orElseGet(() -> entry.isForPlaceOf(seat)))
                .anyMatch(entry -> entry.span()
                        .map(added::overlaps)
                        .orElseGet(() -> entry.desired().map(added::contains).orElse(true)));
    }

    /** The shortest length holds only before check-in: afterwards one may leave at any time. */
    private static Decision shorten(RuleContext context, Reservation reservation, Instant end) {
        if (!end.isAfter(reservation.slot().start())) {
            return Decision.of(Refusal.END_NOT_AFTER_START.rejected());
        }
        if (!end.isAfter(context.now())) {
            return Decision.of(Refusal.ALREADY_OVER.rejected());
        }
        Reservation shorter = reservation.until(end);
        Optional<Outcome.Rejected> tooShort = reservation.status() == Status.CONFIRMED
                ? DeadlineRules.tooLateToCancel(context, reservation)
                        .or(() -> wrongForm(context, reservation, shorter.slot()))
                        .or(() -> BookingRuleChecks.tooShort(
                                context.binding(reservation), context.inMinutes(shorter.slot())))
                : Optional.empty();
        if (tooShort.isPresent()) {
            return Decision.of(tooShort.get());
        }
        return ReservationRules.freeing(
                context,
                new Outcome.Changed(shorter),
                SeatEvent.Changed.updated(Cause.SHORTENED, reservation, shorter),
                reservation.in(new Slot(end, reservation.slot().end())));
    }

    /** The old seat is free at once; the new one is reserved for the rest of the time, as if there were no old one. */
    Decision move(RuleContext context, SeatCommand.Move command) {
        var wrong = new ReservationRules.WrongStatus(Refusal.CANNOT_MOVE, status -> !status.isOpen());
        return reservations.change(context, command.reservation(), wrong, found -> {
            if (command.time().filter(time -> !time.equals(found.slot())).isPresent()) {
                return moveInTime(context, found, command.seat(), command.time().get());
            }
            return found.seat().equals(command.seat())
                    ? Decision.of(new Outcome.Changed(found))
                    : move(context, found, command);
        });
    }

    /** It is allowed where the user could cancel and reserve anew, but nobody can come between the two. */
    private Decision moveInTime(RuleContext context, Reservation from, SeatId to, Slot time) {
        if (from.status() != Status.CONFIRMED || !from.slot().start().isAfter(context.now())) {
            return Decision.of(Refusal.ALREADY_BEGUN.rejected());
        }
        Slot slot = time.end().isAfter(context.now()) ? context.rest(time) : time;
        var request = SeatRequest.insteadOf(from, slot);
        Reservation made = ReservationRules.reservation(context, to, request);
        return DeadlineRules.tooLateToCancel(context, from)
                .or(() ->
                        reservations.refused(context, to, request, from.party().wish()))
                .or(() -> DeadlineRules.tooLateToAsk(
                        context.binding(made), new SeatRequest(from.user(), slot), context.now()))
                .or(() -> wrongForm(context, made, slot))
                .or(() -> Optional.of(Refusal.GUEST_ELSEWHERE.rejected())
                        .filter(any -> PartyRules.hasGuestElsewhere(context, from, slot)))
                .map(Decision::of)
                .orElseGet(() -> moved(context, from, PartyRules.moved(context, there(context, from, made), true)));
    }

    private Decision move(RuleContext context, Reservation from, SeatCommand.Move command) {
        SeatId to = command.seat();
        var request = SeatRequest.insteadOf(from, context.rest(from.slot()));
        Optional<Outcome.Rejected> refused = reservations
                .refused(context, to, request, from.party().wish())
                .or(() -> DeadlineRules.tooLateToMoveIn(context, from, to))
                // Else people would move to a place without the rule, and cancel there.
                .or(() -> DeadlineRules.tooLateToCancel(context, from)
                        .filter(any ->
                                !context.isSameLimit(BookingRule.CANCEL_BEFORE_MINUTES, from.user(), from.seat(), to)));
        if (refused.isPresent()) {
            return Decision.of(refused.get());
        }
        Reservation there = PartyRules.moved(
                context, there(context, from, ReservationRules.reservation(context, to, request)), false);
        if (from.status() != Status.CHECKED_IN) {
            return moved(context, from, there);
        }
        if (!context.actor().staff() && there.party().deadline().isPresent()) {
            return Decision.of(Refusal.RESERVATION_NEEDED.rejected());
        }
        return ProofRules.moveRefused(context, from, there, command.proof())
                .map(Decision::of)
                .orElseGet(() -> moved(context, from, ProofRules.moved(context, from, there, command.proof())));
    }

    private Decision moved(RuleContext context, Reservation from, Reservation there) {
        var done = new DoneSoFar();
        List<SeatEvent> events = new ArrayList<>();
        events.add(SeatEvent.Changed.updated(Cause.MOVED, from, Stays.continued(context, left(context, from))));
        events.addAll(ReservationRules.added(context, Cause.MOVED, List.of(there), done));
        Stream<Slot> freed =
                from.seat().equals(there.seat()) ? from.slot().without(there.slot()) : Stream.of(from.slot());
        freed.forEach(part -> events.addAll(OfferRules.seatFreed(context, from.in(part), done)));
        return new Decision(new Outcome.Changed(there), List.copyOf(events));
    }

    /** What remains of a reservation whose user has moved, or is gone. */
    static Reservation left(RuleContext context, Reservation from) {
        return from.status() == Status.CHECKED_IN ? from.endedAt(context.now()) : from.with(Status.CANCELLED);
    }

    /** The new reservation of somebody who has moved, checked in if the old one was. */
    Reservation there(RuleContext context, Reservation from, Reservation made) {
        Reservation there = from.status() == Status.CHECKED_IN
                ? made.checkedInAt(context.now())
                : made.withCheckInDeadline(checkInDeadline(context, from, made));
        boolean isUncounted = from.details().uncounted() && context.rules(there).isOn(BookingRule.SITTING_DOWN_IS_FREE);
        if (!context.isFrom(Level.TWO)) {
            return there;
        }
        Reservation next = Stays.continuing(context, from, there);
        return next.with(next.details().withUncounted(isUncounted));
    }

    /**
     * Moving gives users no more time to check in than they had, nor more than the new seat allows. A user who is moved
     * by staff gets a new check-in window.
     */
    private Optional<Instant> checkInDeadline(RuleContext context, Reservation from, Reservation made) {
        if (from.slot().start().isAfter(context.now())) {
            return made.checkInDeadline();
        }
        if (!context.isFrom(Level.THREE)) {
            return policy.releasedAt(from);
        }
        return context.actor().staff()
                ? made.checkInDeadline()
                : Stream.of(from, made)
                        .flatMap(each -> policy.releasedAt(each).stream())
                        .min(Comparator.naturalOrder());
    }
}
