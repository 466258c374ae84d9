package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Capacity;
import dlsms.core.seat.state.LoanBook;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Changes seats. {@link Displacement} decides what happens to their reservations. */
final class ClosingRules {

    /** The maximum number of current and future closures of one seat. */
    static final int CLOSURES_MAX = 50;

    private final Policy policy;
    private final ChangeRules changes;

    ClosingRules(Policy policy, ChangeRules changes) {
        this.policy = policy;
        this.changes = changes;
    }

    Decision changeSeat(RuleContext context, SeatCommand.ChangeSeat command) {
        Optional<Seat> found = context.state().seat(command.seat());
        if (found.isEmpty()) {
            return Decision.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        Seat before = found.get();
        return change(
                context, before, changed(context, before, command.change().at(context::area)), command.reserved());
    }

    Decision change(RuleContext context, Seat before, Seat after, SeatCommand.WhenReserved reserved) {
        boolean isBack = !Capacity.counts(context.state(), before) && Capacity.counts(context.state(), after);
        if (isBack && !Capacity.hasRoomForSeat(context.state(), policy)) {
            return Decision.of(Refusal.limitReached("seatsMax", policy.seatsMax()));
        }
        Optional<Outcome.Rejected> refused = refused(context, before, after);
        if (refused.isPresent()) {
            return Decision.of(refused.get());
        }
        Displacement affected = new Displacement(context).seatChanges(before, after);
        if (affected.count() > 0 && reserved == SeatCommand.WhenReserved.REFUSE) {
            return Decision.of(Refusal.SEAT_HAS_RESERVATIONS.rejected(affected.count()));
        }
        if (affected.count() > policy.duePerTickMax()) {
            return Decision.of(Refusal.limitReached("duePerTickMax", policy.duePerTickMax()));
        }
        List<SeatEvent> events = new ArrayList<>(
                reserved == SeatCommand.WhenReserved.MOVE
                        ? affected.events((from, made) -> moved(context, from, made))
                        : affected.events());
        events.add(SeatEvent.Changed.updated(Cause.SEAT_CHANGED, before, after));
        events.addAll(loansClosed(context, before, after));
        events.addAll(waitOn(context, after));
        events.addAll(opened(context, before, after));
        return new Decision(new Outcome.Changed(after), List.copyOf(events));
    }

    static Seat changed(RuleContext context, Seat before, SeatChange change) {
        return context.has(Behaviour.MULTIPLE_CLOSURES) ? change.of(before, context.now()) : change.of(before);
    }

    /** Returns a refusal if the change of the seat is not allowed. The seat's reservations are not considered. */
    static Optional<Outcome.Rejected> refused(RuleContext context, Seat before, Seat after) {
        return after.details().closings().size() > CLOSURES_MAX
                ? Optional.of(Refusal.limitReached("seatClosuresMax", CLOSURES_MAX))
                : isLent(context, before, after);
    }

    /**
     * Refuses to close a lent seat indefinitely. Staff must mark its loan place as out of order, which notifies the
     * holder.
     */
    private static Optional<Outcome.Rejected> isLent(RuleContext context, Seat before, Seat after) {
        boolean closes = after.maintenance() && !before.maintenance();
        return closes
                ? before.lentIn(new Slot(context.now(), Instant.MAX)).map(Refusal.SEAT_LENT::rejected)
                : Optional.empty();
    }

    /**
     * Returns an event for each loan that overlaps a new closure, so that its holder is notified. The loan is
     * unchanged. These events must directly follow the seat's own event.
     */
    static List<SeatEvent> loansClosed(RuleContext context, Seat before, Seat after) {
        LoanBook book = context.state().loans();
        return after
                .closureAddedTo(before)
                .filter(closure -> context.has(Behaviour.LOAN_CLOSURE_NOTICES)
                        && closure.end().isAfter(context.now()))
                .map(context::rest)
                .filter(closure -> after.lentIn(closure).isPresent())
                .stream()
                .flatMap(closure -> book.places().stream()
                        .filter(place -> place.seat().equals(Optional.of(after.id())))
                        .flatMap(place -> book.loansAt(place.number()))
                        .filter(loan -> loan.owner().isPresent()
                                && loan.held().filter(closure::overlaps).isPresent()))
                .<SeatEvent>map(loan -> SeatEvent.Changed.updated(Cause.LENT_SEAT_CLOSED, loan, loan))
                .toList();
    }

    /** Offers the seat to the waitlist if the change has reopened it. */
    private static List<SeatEvent> opened(RuleContext context, Seat before, Seat after) {
        Instant now = context.now();
        var moment = new Slot(now, now.plus(1, ChronoUnit.MICROS));
        return before.isClosed(moment) && !after.isClosed(moment) ? offerFreeTime(context, after, now) : List.of();
    }

    /** Offers a free seat to the waitlist, from a moment until its next reservation or closure. */
    static List<SeatEvent> offerFreeTime(RuleContext context, Seat seat, Instant from) {
        Stream<Slot> next = Stream.concat(
                context.state().schedule(seat.id()).stream()
                        .flatMap(schedule -> schedule.after(from, 1).stream())
                        .map(Reservation::slot),
                seat.details().blocked().filter(closed -> closed.start().isAfter(from)));
        Instant end = next.map(Slot::start).min(Comparator.naturalOrder()).orElse(Instant.MAX);
        Instant longest = from.plus(context.state().policy().reservationMax());
        return OfferRules.opened(context, seat, new Slot(from, end.isBefore(longest) ? end : longest));
    }

    /** Withdraws the offers of a seat that has been closed. Their users keep their positions on the waitlist. */
    static List<SeatEvent> waitOn(RuleContext context, Seat changed) {
        boolean hasOtherHours = context.has(Behaviour.AREA_CHANGE_APPLIES_HOURS)
                && context.state()
                        .seat(changed.id())
                        .filter(old -> context.calendar(old) != context.calendar(changed))
                        .isPresent();
        return waitOn(
                context,
                changed.id(),
                (entry, rest) -> hasOtherHours && isLost(context.calendar(changed), entry, rest)
                        || (entry.span().isPresent() ? changed.isClosed(rest) : changed.isClosedThroughout(rest)));
    }

    /** Returns whether the opening hours prevent the user from taking the remaining time of an offer. */
    static boolean isLost(Calendar hours, WaitlistEntry entry, Slot rest) {
        return hours.openUntil(rest.start(), rest.end())
                .isBefore(entry.span().isPresent() ? rest.end() : rest.start().plusNanos(1));
    }

    /**
     * Withdraws offers of a seat.
     *
     * @param isLost whether the remaining time of an entry's offer is no longer available
     */
    static List<SeatEvent> waitOn(RuleContext context, SeatId seat, BiPredicate<WaitlistEntry, Slot> isLost) {
        return context.state().offersOf(seat).stream()
                .filter(entry -> {
                    Slot offered = entry.offer().orElseThrow().slot();
                    return offered.end().isAfter(context.now()) && isLost.test(entry, context.rest(offered));
                })
                .<SeatEvent>map(entry -> SeatEvent.Changed.updated(
                        Cause.OFFER_OVER, entry, OfferRules.waitingAgain(context.state(), entry)))
                .toList();
    }

    /** Returns the replacements below level 4: the area's other seats with the same features, nearest number first. */
    static List<Seat> alike(SeatState state, Seat closed) {
        return state.seats().stream()
                .filter(seat -> seat.branch().equals(closed.branch())
                        && seat.area().equals(closed.area())
                        && !seat.id().equals(closed.id())
                        && seat.offersAsMuchAs(closed))
                .sorted(Comparator.comparingInt(seat -> Math.abs(seat.number() - closed.number())))
                .toList();
    }

    private Optional<Reservation> moved(RuleContext context, Reservation from, List<Reservation> made) {
        var request = SeatRequest.insteadOf(BookingPath.MOVE, from, context.rest(from.slot()))
                .after(made);
        Predicate<Seat> isFree = seat -> isFree(context.state(), seat, request);
        Optional<Seat> other = context.has(Behaviour.ONE_SEAT_CHOOSER)
                ? SeatChooser.replacement(context, from, isFree)
                : alike(context.state(), context.seatOf(from)).stream()
                        .filter(isFree)
                        .findFirst();
        return other.map(
                        seat -> changes.there(context, from, ReservationRules.reservation(context, seat.id(), request)))
                // A user who is away comes back to the new seat.
                .map(there -> from.isAway() ? there.withCheckInDeadline(from.checkInDeadline()) : there);
    }

    private static boolean isFree(SeatState state, Seat seat, SeatRequest request) {
        return !seat.isClosed(request.slot())
                && state.overlapping(seat.id(), request.slot()).isEmpty()
                && state.heldOffers(seat.id(), request.slot()).findAny().isEmpty()
                && request.made().stream()
                        .noneMatch(each ->
                                each.seat().equals(seat.id()) && each.slot().overlaps(request.slot()));
    }
}
