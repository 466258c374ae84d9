package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Capacity;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Changing seats, and what becomes of the people who have reserved one that is closed. */
final class ClosingRules {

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
        Seat after = command.change().at(context::area).of(before);
        boolean isBack = !Capacity.counts(context.state(), before) && Capacity.counts(context.state(), after);
        if (isBack && !Capacity.hasRoomForSeat(context.state(), policy)) {
            return Decision.of(Refusal.limitReached("seatsMax", policy.seatsMax()));
        }
        Optional<Outcome.Rejected> lent = isLent(context, before, after);
        if (lent.isPresent()) {
            return Decision.of(lent.get());
        }
        List<Reservation> hit = hit(context, before, after);
        if (!hit.isEmpty() && command.reserved() == SeatCommand.WhenReserved.REFUSE) {
            return Decision.of(Refusal.SEAT_HAS_RESERVATIONS.rejected(hit.size()));
        }
        if (hit.size() > policy.duePerTickMax()) {
            return Decision.of(Refusal.limitReached("duePerTickMax", policy.duePerTickMax()));
        }
        List<Seat> others =
                command.reserved() == SeatCommand.WhenReserved.MOVE ? alike(context.state(), before) : List.of();
        List<SeatEvent> events = new ArrayList<>(leave(context, hit, others));
        events.add(SeatEvent.Changed.updated(Cause.SEAT_CHANGED, before, after));
        events.addAll(waitOn(context, after));
        events.addAll(opened(context, before, after));
        return new Decision(new Outcome.Changed(after), List.copyOf(events));
    }

    /** A lent seat must first be marked as out of order among the places for loans, which tells its holder. */
    static Optional<Outcome.Rejected> isLent(RuleContext context, Seat before, Seat after) {
        return before.lentIn(new Slot(context.now(), Instant.MAX))
                .filter(any -> after.maintenance() && !before.maintenance())
                .map(Refusal.SEAT_LENT::rejected);
    }

    /** Offers a seat that is open again to those who wait, until its next reservation. */
    private List<SeatEvent> opened(RuleContext context, Seat before, Seat after) {
        Instant now = context.now();
        var moment = new Slot(now, now.plus(1, ChronoUnit.MICROS));
        if (!before.isClosed(moment) || after.isClosed(moment)) {
            return List.of();
        }
        Stream<Slot> next = Stream.concat(
                context.state().schedule(after.id()).stream()
                        .flatMap(schedule -> schedule.after(now, 1).stream())
                        .map(Reservation::slot),
                after.details().blocked().filter(closed -> closed.start().isAfter(now)));
        Instant end = next.map(Slot::start).min(Comparator.naturalOrder()).orElse(Instant.MAX);
        Instant longest = now.plus(policy.reservationMax());
        return OfferRules.opened(context, after, new Slot(now, end.isBefore(longest) ? end : longest));
    }

    /** Takes back offers of a seat that is closed now. Those people wait on in their old place. */
    static List<SeatEvent> waitOn(RuleContext context, Seat changed) {
        return waitOn(
                context,
                changed.id(),
                (entry, rest) -> entry.span().isPresent() ? changed.isClosed(rest) : changed.isClosedThroughout(rest));
    }

    /** @param isLost whether somebody can't have the rest of what they were offered */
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

    /** Reservations to come for which the seat was open, and will not be. */
    static List<Reservation> hit(RuleContext context, Seat before, Seat after) {
        return context.state().schedule(before.id()).stream()
                .flatMap(schedule -> schedule.after(context.now(), Integer.MAX_VALUE).stream())
                .filter(each -> each.status().isOpen()
                        && !before.isClosed(context.rest(each.slot()))
                        && after.isClosed(context.rest(each.slot())))
                .toList();
    }

    /** Seats of the same area that offer as much, those with near numbers first. */
    private static List<Seat> alike(SeatState state, Seat closed) {
        return state.seats().stream()
                .filter(seat -> seat.branch().equals(closed.branch())
                        && seat.area().equals(closed.area())
                        && !seat.id().equals(closed.id())
                        && seat.offersAsMuchAs(closed))
                .sorted(Comparator.comparingInt(seat -> Math.abs(seat.number() - closed.number())))
                .toList();
    }

    private List<SeatEvent> leave(RuleContext context, List<Reservation> hit, List<Seat> others) {
        List<SeatEvent> events = new ArrayList<>();
        List<Reservation> made = new ArrayList<>();
        for (Reservation from : hit) {
            var request = SeatRequest.insteadOf(BookingPath.MOVE, from, context.rest(from.slot()))
                    .after(made);
            Optional<Reservation> moved = others.stream()
                    .filter(seat -> isFree(context.state(), seat, request))
                    .findFirst()
                    .map(seat -> ReservationRules.reservation(context, seat.id(), request));
            if (moved.isPresent()) {
                Reservation there = changes.there(context, from, moved.get());
                made.add(there);
                events.add(SeatEvent.Changed.updated(
                        Cause.MOVED, from, Stays.continued(context, ChangeRules.left(context, from))));
                // A user who is away comes back to the new seat.
                events.add(SeatEvent.Changed.added(
                        Cause.MOVED, from.isAway() ? there.withCheckInDeadline(from.checkInDeadline()) : there));
            } else {
                events.add(SeatEvent.Changed.updated(Cause.CANCELLED, from, ChangeRules.left(context, from)));
            }
        }
        return events;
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
