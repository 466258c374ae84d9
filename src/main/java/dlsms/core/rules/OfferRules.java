package dlsms.core.rules;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Offer;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Offers a free seat to one waiting user after another. With {@code hold_minutes}, the seat is held for the notified
 * user until the offer expires.
 */
final class OfferRules {

    /** The default message for a waiting user. */
    static final String DEFAULT_MESSAGE = "A seat has become available";

    private OfferRules() {}

    /** Offers the remaining time of a released reservation to the oldest matching waitlist entry. */
    static List<LibraryEvent> offerFreedSeat(
            RuleContext context, Reservation releasedReservation, PartialDecision partial) {
        // Skip the user who has just given up the seat, except at level 0.
        Predicate<WaitlistEntry> isOtherUser = entry ->
                !context.has(Behaviour.NO_OFFER_OF_OWN_SEAT) || !entry.user().equals(releasedReservation.user());
        return notifyNext(
                context, new FreePeriod(releasedReservation.seat(), releasedReservation.slot()), isOtherUser, partial);
    }

    /** Offers a reopened seat to the oldest matching waitlist entry. The seat must be free during the slot. */
    static List<LibraryEvent> offerReopenedSeat(RuleContext context, Seat seat, Slot slot) {
        return notifyNext(context, seat, slot, entry -> true, new PartialDecision());
    }

    /** Ends an offer, and passes it to the next waiting user if the seat is still free. */
    static List<LibraryEvent> expireOffer(RuleContext context, WaitlistEntry notified, PartialDecision partial) {
        partial.markHandled(notified);
        List<LibraryEvent> events = new ArrayList<>();
        events.add(LibraryEvent.Changed.updated(
                Cause.OFFER_OVER, notified, withoutOffer(context, notified, Excuses.ofExpiredOffer(context))));
        events.addAll(passOnOffer(context, notified, partial));
        return events;
    }

    /** Passes on the offer of an entry that has left the waitlist. */
    static List<LibraryEvent> passOnOffer(RuleContext context, WaitlistEntry notified, PartialDecision partial) {
        partial.markHandled(notified);
        return notified.offer()
                .map(offer -> notifyNextIfFree(
                        context,
                        new FreePeriod(offer.seat(), offer.slot()),
                        next -> !next.user().equals(notified.user()), // the user may have another entry
                        partial))
                .orElse(List.of());
    }

    /**
     * Returns the entry after its offer has ended unused. With an excuse it returns to its old position in the queue,
     * unless the user has since joined the waitlist again with the same request.
     */
    static WaitlistEntry withoutOffer(RuleContext context, WaitlistEntry notified, Excuses excuses) {
        boolean waitsAgain = excuses.waive(Consequence.WAITLIST_POSITION)
                && context.state().waitlistOf(notified.user()).stream()
                        .noneMatch(other -> other.notified().isEmpty() && other.isSameRequest(notified));
        return waitsAgain ? notified.asWaiting() : notified.with(Optional.empty());
    }

    /**
     * Ends the offers that users have accepted by making these reservations, and offers the remaining time to the next
     * waiting user.
     */
    static List<LibraryEvent> endAcceptedOffers(
            RuleContext context, List<Reservation> newReservations, PartialDecision partial) {
        partial.addReservations(newReservations);
        if (newReservations.size() == 1
                && context.state().offersOf(newReservations.getFirst().seat()).isEmpty()) {
            return List.of();
        }
        List<LibraryEvent> events = new ArrayList<>();
        newReservations.stream().map(Reservation::seat).distinct().forEach(seat -> {
            List<Reservation> seatReservations = newReservations.stream()
                    .filter(each -> each.seat().equals(seat))
                    .toList();
            for (WaitlistEntry entry : context.state().offersOf(seat)) {
                Slot offered = entry.offer().orElseThrow().slot();
                if (seatReservations.stream()
                        .anyMatch(each ->
                                each.user().equals(entry.user()) && each.slot().overlaps(offered))) {
                    partial.markHandled(entry);
                    events.add(LibraryEvent.Changed.updated(Cause.OFFER_TAKEN, entry, entry.with(Optional.empty())));
                    subtractReservations(offered, seatReservations)
                            .forEach(remainder -> events.addAll(notifyNextIfFree(
                                    context,
                                    new FreePeriod(seat, remainder),
                                    next -> !next.user().equals(entry.user()),
                                    partial)));
                }
            }
        });
        return events;
    }

    private static List<Slot> subtractReservations(Slot whole, List<Reservation> reservations) {
        List<Slot> remainingSlots = List.of(whole);
        for (Reservation each : reservations) {
            remainingSlots = remainingSlots.stream()
                    .flatMap(part -> part.without(each.slot()))
                    .toList();
        }
        return remainingSlots;
    }

    /** A period in which a seat has no reservation. */
    private record FreePeriod(SeatId seat, Slot slot) {

        FreePeriod remainder(RuleContext context) {
            return new FreePeriod(seat, context.remainingSlot(slot));
        }
    }

    private static List<LibraryEvent> notifyNextIfFree(
            RuleContext context, FreePeriod offered, Predicate<WaitlistEntry> isEligible, PartialDecision partial) {
        FreePeriod remainder = offered.remainder(context);
        return context.state()
                        .findOverlapping(remainder.seat(), remainder.slot())
                        .isPresent()
                ? List.of()
                : notifyNext(context, remainder, isEligible, partial);
    }

    private static List<LibraryEvent> notifyNext(
            RuleContext context, FreePeriod freed, Predicate<WaitlistEntry> isEligible, PartialDecision partial) {
        return context.state()
                .seat(freed.seat())
                .map(seat -> notifyNext(context, seat, freed.remainder(context).slot(), isEligible, partial))
                .orElse(List.of());
    }

    private static List<LibraryEvent> notifyNext(
            RuleContext context, Seat seat, Slot slot, Predicate<WaitlistEntry> isEligible, PartialDecision partial) {
        if (context.state().waitlist().all().isEmpty()
                || !slot.end().isAfter(slot.start())
                || seat.isClosed(slot)
                || partial.isReported(seat.id())
                || partial.isHeld(context.state(), seat.id(), slot)) {
            return List.of();
        }
        Predicate<WaitlistEntry> next = isEligible
                .and(entry -> !partial.isHandled(entry))
                .and(entry -> partial.user(context.state(), entry.user())
                        .filter(user -> UserRules.mayReserve(user, context.now()))
                        .isPresent())
                .and(entry -> passesGroupAndAdvanceRules(
                        context.asUser(entry.user()), seat, entry.desired().orElse(slot.start())))
                .and(entry -> OfferChecks.canAcceptOffer(context, seat, entry, slot, partial));
        Optional<WaitlistEntry> priorityEntry = findPriorityEntry(context, seat, slot, next);
        if (priorityEntry.isPresent()) {
            partial.markHandled(priorityEntry.get());
            return List.of(); // SpanOffers makes that offer
        }
        Optional<LibraryEvent.WaiterNotified> notified = context.state()
                .waitlist()
                .oldestMatching(seat, slot, next)
                .map(waiter ->
                        notifyWaiter(context, preferNonAccessible(context, seat, slot, waiter, partial), slot, waiter));
        notified.ifPresent(event -> partial.markNotified(event.entry()));
        return notified.<List<LibraryEvent>>map(List::of).orElse(List.of());
    }

    /**
     * Returns the seat to offer. If {@code freed} is an accessible desk that the user didn't ask for, prefers a free
     * non-accessible desk in the same area. Otherwise returns {@code freed}.
     */
    private static Seat preferNonAccessible(
            RuleContext context, Seat freed, Slot slot, WaitlistEntry waiter, PartialDecision partial) {
        if (!freed.isAccessible() || !context.has(Behaviour.UNIFIED_SEAT_RANKING)) {
            return freed;
        }
        return SeatChooser.findForWaitlistEntry(
                        context,
                        waiter,
                        slot,
                        seat -> !seat.isAccessible()
                                && seat.isRoom() == freed.isRoom()
                                && Scope.of(seat).equals(Scope.of(freed))
                                && partial.isUnclaimed(context.state(), seat.id(), slot))
                .orElse(freed);
    }

    /**
     * Finds the oldest waitlist entry that has priority for the seat. Only entries for a specific period can have
     * priority. If the seat has a daily draw, these are the entries from the draw or from a request for any seat. For
     * an accessible desk without a draw, they are the entries that ask for such a desk. Such entries rank before
     * entries without a period. Otherwise the draw's losers would rank behind users who joined the waitlist before the
     * day opened for reservations.
     */
    private static Optional<WaitlistEntry> findPriorityEntry(
            RuleContext context, Seat seat, Slot freeSlot, Predicate<WaitlistEntry> isEligible) {
        LibraryState state = context.state();
        boolean hasDailyDraw = state.rules().isSet(BookingRule.DAILY_DRAW)
                && state.draws()
                        .drawTime(Scope.of(seat), OpeningPeriods.lastOpeningDay(context.calendar(seat), freeSlot))
                        .isPresent();
        if (!hasDailyDraw && !(seat.isAccessible() && context.has(Behaviour.ACCESSIBLE_DESKS_FIRST))) {
            return Optional.empty();
        }
        return state.waitlist()
                .findOldestForPeriod(
                        seat,
                        freeSlot,
                        span -> context.remainingSlot(span)
                                .without(freeSlot)
                                .findAny()
                                .isEmpty(),
                        List.of(entry -> (hasDailyDraw
                                        ? entry.requirements().isPresent()
                                        : SeatChooser.requestsAccessible(entry))
                                && isEligible.test(entry)
                                && SpanOffers.isEligible(context, seat, entry)));
    }

    /** Returns whether the actor's group may reserve the seat this far ahead. Otherwise an offer would be useless. */
    static boolean passesGroupAndAdvanceRules(RuleContext baseContext, Seat seat, Instant start) {
        RuleContext own = baseContext.forSlot(new Slot(start, start));
        BookingRules rules = own.enforcedRules(seat, own.actor().user());
        return BookingRuleChecks.checkGroup(rules)
                .or(() -> DeadlineRules.checkHoursAhead(rules, start, own.now()))
                .or(() -> LocalDayRules.checkDaysAhead(own, rules, own.calendar(seat), start))
                .isEmpty();
    }

    /** Notifies a waiting user. The notice includes an offer if the rules set a duration for offers. */
    static LibraryEvent.WaiterNotified notifyWaiter(RuleContext context, Seat seat, Slot slot, WaitlistEntry waiter) {
        BookingRules rules = context.forSlot(slot).rules(seat, waiter.user());
        Optional<Integer> holdMinutes = rules.value(BookingRule.HOLD_MINUTES).filter(minutes -> minutes > 0);
        Optional<Offer> offer = Stream.concat(holdMinutes.stream(), rules.value(BookingRule.OFFER_MINUTES).stream())
                .findFirst()
                .map(minutes -> new Offer(
                        seat.id(), slot, context.now().plus(Duration.ofMinutes(minutes)), holdMinutes.isPresent()));
        return LibraryEvent.WaiterNotified.of(
                waiter, waiter.withNotifiedAt(context.now()).with(offer), seat.id(), DEFAULT_MESSAGE);
    }

    /** Offers a free seat to the waitlist, from a moment until its next reservation or closure. */
    static List<LibraryEvent> offerFreeTime(RuleContext context, Seat seat, Instant from) {
        Stream<Slot> upcomingPeriods = Stream.concat(
                context.state().schedule(seat.id()).stream()
                        .flatMap(schedule -> schedule.reservationsEndingAfter(from, 1).stream())
                        .map(Reservation::slot),
                seat.details()
                        .unavailablePeriods()
                        .filter(closed -> closed.start().isAfter(from)));
        Instant end =
                upcomingPeriods.map(Slot::start).min(Comparator.naturalOrder()).orElse(Instant.MAX);
        Instant latestEnd = from.plus(context.state().policy().reservationMax());
        return OfferRules.offerReopenedSeat(context, seat, new Slot(from, end.isBefore(latestEnd) ? end : latestEnd));
    }
}
