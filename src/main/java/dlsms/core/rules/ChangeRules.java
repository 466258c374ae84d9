package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Rules for changing the end, the seat or the time of an open reservation. */
final class ChangeRules {

    private final Policy policy;
    private final ReservationRules reservations;

    ChangeRules(Policy policy, ReservationRules reservations) {
        this.policy = policy;
        this.reservations = reservations;
    }

    /** Extends or shortens a reservation. A refused extension leaves the reservation unchanged. */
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
        var request = SeatRequest.insteadOf(
                BookingPath.EXTEND, reservation, reservation.until(end).slot());
        return Eligibility.refused(context, context.seatOf(reservation), request)
                .map(Decision::of)
                .orElseGet(() -> {
                    Reservation extended = ExtensionRules.extended(context, reservation, end);
                    List<SeatEvent> events = new ArrayList<>();
                    events.add(SeatEvent.Changed.updated(Cause.EXTENDED, reservation, extended));
                    events.addAll(OfferRules.taken(context, List.of(extended), new DoneSoFar()));
                    return new Decision(new Outcome.Changed(extended), List.copyOf(events));
                });
    }

    /** Shortens a reservation. The minimum length applies only before check-in, because users can leave at any time. */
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
                        .or(() -> SlotRules.refused(
                                context.state(),
                                context.binding(reservation),
                                context.calendar(context.seatOf(reservation)),
                                shorter.slot(),
                                context.now()))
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

    /** Frees the old seat and reserves the new one for the remaining time. Limits ignore the old reservation. */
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

    /** Moves a reservation to an offered seat, and returns the same outcome as a new reservation of that seat would. */
    Decision takeOffer(RuleContext context, SeatCommand.Move command, PartyWish wish) {
        Reservation own = context.state().reservation(command.reservation()).orElseThrow();
        Decision moved = move(context.about(own.slot()), command);
        if (!(moved.outcome() instanceof Outcome.Changed(Reservation there))) {
            return moved;
        }
        Reservation answered = there.id().equals(own.id()) ? there : PartyRules.withRoomAnswer(context, there, wish);
        List<SeatEvent> events = new ArrayList<>(moved.events());
        Collections.replaceAll(
                events, SeatEvent.Changed.added(Cause.MOVED, there), SeatEvent.Changed.added(Cause.MOVED, answered));
        return new Decision(new Outcome.Reserved(answered), List.copyOf(events));
    }

    /** Reschedules a reservation atomically, if the user could cancel it and reserve the new time. */
    private Decision moveInTime(RuleContext context, Reservation from, SeatId to, Slot time) {
        if (from.status() != Status.CONFIRMED || !from.slot().start().isAfter(context.now())) {
            return Decision.of(Refusal.ALREADY_BEGUN.rejected());
        }
        Slot slot = time.end().isAfter(context.now()) ? context.rest(time) : time;
        var request = SeatRequest.insteadOf(BookingPath.RESCHEDULE, from, slot);
        Reservation made = ReservationRules.reservation(context, to, request);
        return DeadlineRules.tooLateToCancel(context, from)
                .or(() -> ReservationRules.refused(context, to, request))
                .map(Decision::of)
                .orElseGet(() -> moved(context, from, PartyRules.moved(context, there(context, from, made), true)));
    }

    private Decision move(RuleContext context, Reservation from, SeatCommand.Move command) {
        SeatId to = command.seat();
        var request = SeatRequest.insteadOf(BookingPath.MOVE, from, context.rest(from.slot()));
        Optional<Outcome.Rejected> refused = ReservationRules.refused(context, to, request)
                .or(() -> tooLateToMove(context, from, to))
                .or(() -> NoShowRules.moveRefused(context, from, to));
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

    /** Keeps users from avoiding the cancellation deadline by moving to a place that has none. */
    private static Optional<Outcome.Rejected> tooLateToMove(RuleContext context, Reservation from, SeatId to) {
        Optional<Outcome.Rejected> tooLate = DeadlineRules.tooLateToCancel(context, from);
        return tooLate.isPresent()
                        && !context.isSameLimit(BookingRule.CANCEL_BEFORE_MINUTES, from.user(), from.seat(), to)
                ? tooLate
                : Optional.empty();
    }

    private Decision moved(RuleContext context, Reservation from, Reservation there) {
        return moved(context, from, there, new DoneSoFar());
    }

    Decision moved(RuleContext context, Reservation from, Reservation there, DoneSoFar done) {
        List<SeatEvent> events = new ArrayList<>();
        events.add(SeatEvent.Changed.updated(Cause.MOVED, from, Stays.continued(context, left(context, from))));
        events.addAll(ReservationRules.added(context, Cause.MOVED, List.of(there), done));
        Stream<Slot> freed =
                from.seat().equals(there.seat()) ? from.slot().without(there.slot()) : Stream.of(from.slot());
        freed.forEach(part -> events.addAll(OfferRules.seatFreed(context, from.in(part), done)));
        return new Decision(new Outcome.Changed(there), List.copyOf(events));
    }

    /**
     * Returns the reservation after its user has left the seat: ended now if it was checked in, otherwise cancelled.
     */
    static Reservation left(RuleContext context, Reservation from) {
        return from.status() == Status.CHECKED_IN ? from.endedAt(context.now()) : from.with(Status.CANCELLED);
    }

    /** Returns the reservation at the new seat. It is checked in if the old one was. */
    Reservation there(RuleContext context, Reservation from, Reservation made) {
        Reservation there = from.status() == Status.CHECKED_IN
                ? made.checkedInAt(context.now())
                : made.withCheckInDeadline(checkInDeadline(context, from, made));
        if (!context.has(Behaviour.MOVES_CONTINUE_STAYS)) {
            return there;
        }
        Reservation next = Stays.movedAfterReport(
                context, from, Exemptions.moved(context, from, Stays.continuing(context, from, there)));
        boolean isStillAway = from.isAway()
                && context.has(Behaviour.PARTY_PRESENCE)
                && !context.actor().user().equals(from.user());
        return isStillAway ? away(from, next) : next;
    }

    /** Carries a break, or a report that the seat is empty, over to the new seat. */
    private static Reservation away(Reservation from, Reservation there) {
        ReservationDetails details =
                from.details().report().map(there.details()::with).orElse(there.details());
        return there.withCheckInDeadline(from.checkInDeadline()).with(details);
    }

    /**
     * Returns the check-in deadline after a move. Users get no more time to check in than they had, and no more than
     * the new seat allows. A user who is moved by staff gets a new check-in window.
     */
    private Optional<Instant> checkInDeadline(RuleContext context, Reservation from, Reservation made) {
        if (from.slot().start().isAfter(context.now())) {
            return made.checkInDeadline();
        }
        if (!context.has(Behaviour.CHECK_IN_DEADLINE_OF_NEW_SEAT)) {
            return policy.releasedAt(from);
        }
        return context.actor().staff()
                ? made.checkInDeadline()
                : Stream.of(from, made)
                        .flatMap(each -> policy.releasedAt(each).stream())
                        .min(Comparator.naturalOrder());
    }
}
