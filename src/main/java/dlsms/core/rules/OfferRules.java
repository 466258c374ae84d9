package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Offer;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
    static final String SEAT_AVAILABLE = "A seat has become available";

    private OfferRules() {}

    /** Offers the remaining time of a released reservation to the oldest matching waitlist entry. */
    static List<SeatEvent> seatFreed(RuleContext context, Reservation given, DoneSoFar done) {
        // Skip the user who has just given up the seat, except at level 0.
        Predicate<WaitlistEntry> others = entry ->
                !context.has(Behaviour.NO_OFFER_OF_OWN_SEAT) || !entry.user().equals(given.user());
        return tellNext(context, new Free(given.seat(), given.slot()), others, done);
    }

    /** Offers a reopened seat to the oldest matching waitlist entry. The seat must be free during the slot. */
    static List<SeatEvent> opened(RuleContext context, Seat seat, Slot slot) {
        return tellNext(context, seat, slot, entry -> true, new DoneSoFar());
    }

    /** Ends an offer, and passes it to the next waiting user if the seat is still free. */
    static List<SeatEvent> offerOver(RuleContext context, WaitlistEntry told, DoneSoFar done) {
        done.hadTurn(told);
        List<SeatEvent> events = new ArrayList<>();
        events.add(SeatEvent.Changed.updated(Cause.OFFER_OVER, told, told.with(Optional.empty())));
        events.addAll(declined(context, told, done));
        return events;
    }

    /** Passes on the offer of an entry that has left the waitlist. */
    static List<SeatEvent> declined(RuleContext context, WaitlistEntry told, DoneSoFar done) {
        done.hadTurn(told);
        return told.offer()
                .map(offer -> tellNextIfFree(
                        context,
                        new Free(offer.seat(), offer.slot()),
                        next -> !next.user().equals(told.user()), // the user may have another entry
                        done))
                .orElse(List.of());
    }

    /** Returns the entry without its offer. It keeps its position, unless the user has joined again since. */
    static WaitlistEntry waitingAgain(SeatState state, WaitlistEntry told) {
        boolean hasJoinedAgain = state.waitlistOf(told.user()).stream()
                .anyMatch(other -> other.notified().isEmpty() && other.isLike(told));
        return hasJoinedAgain ? told.with(Optional.empty()) : told.waiting();
    }

    /**
     * Ends the offers that users have accepted by making these reservations, and offers the remaining time to the next
     * waiting user.
     */
    static List<SeatEvent> taken(RuleContext context, List<Reservation> made, DoneSoFar done) {
        done.reserved(made);
        if (made.size() == 1 && context.state().offersOf(made.getFirst().seat()).isEmpty()) {
            return List.of();
        }
        List<SeatEvent> events = new ArrayList<>();
        made.stream().map(Reservation::seat).distinct().forEach(seat -> {
            List<Reservation> here =
                    made.stream().filter(each -> each.seat().equals(seat)).toList();
            for (WaitlistEntry entry : context.state().offersOf(seat)) {
                Slot offered = entry.offer().orElseThrow().slot();
                if (here.stream()
                        .anyMatch(each ->
                                each.user().equals(entry.user()) && each.slot().overlaps(offered))) {
                    done.hadTurn(entry);
                    events.add(SeatEvent.Changed.updated(Cause.OFFER_TAKEN, entry, entry.with(Optional.empty())));
                    without(offered, here)
                            .forEach(rest -> events.addAll(tellNextIfFree(
                                    context,
                                    new Free(seat, rest),
                                    next -> !next.user().equals(entry.user()),
                                    done)));
                }
            }
        });
        return events;
    }

    private static List<Slot> without(Slot whole, List<Reservation> taken) {
        List<Slot> left = List.of(whole);
        for (Reservation each : taken) {
            left = left.stream().flatMap(part -> part.without(each.slot())).toList();
        }
        return left;
    }

    /** Refuses a seat that is held for another user. */
    static Optional<Outcome.Rejected> refused(RuleContext context, UserId user, Seat seat, Slot slot) {
        return context.actor().staff() || context.state().offersOf(seat.id()).isEmpty()
                ? Optional.empty()
                : context.state()
                        .heldOffers(seat.id(), slot)
                        .filter(entry -> !entry.user().equals(user))
                        .flatMap(entry -> entry.offer().stream())
                        .min((one, other) ->
                                one.slot().start().compareTo(other.slot().start()))
                        .map(offer -> Refusal.OFFERED.rejected(offer.slot()).from(offer.until()));
    }

    /** A period in which a seat has no reservation. */
    private record Free(SeatId seat, Slot slot) {

        Free fromNow(RuleContext context) {
            return new Free(seat, context.rest(slot));
        }
    }

    private static List<SeatEvent> tellNextIfFree(
            RuleContext context, Free offered, Predicate<WaitlistEntry> who, DoneSoFar done) {
        Free rest = offered.fromNow(context);
        return context.state().overlapping(rest.seat(), rest.slot()).isPresent()
                ? List.of()
                : tellNext(context, rest, who, done);
    }

    private static List<SeatEvent> tellNext(
            RuleContext context, Free freed, Predicate<WaitlistEntry> who, DoneSoFar done) {
        return context.state()
                .seat(freed.seat())
                .map(seat -> tellNext(context, seat, freed.fromNow(context).slot(), who, done))
                .orElse(List.of());
    }

    private static List<SeatEvent> tellNext(
            RuleContext context, Seat seat, Slot slot, Predicate<WaitlistEntry> who, DoneSoFar done) {
        if (context.state().waitlist().all().isEmpty()
                || !slot.end().isAfter(slot.start())
                || seat.isClosed(slot)
                || done.isReported(seat.id())
                || done.isHeld(context.state(), seat.id(), slot)) {
            return List.of();
        }
        Predicate<WaitlistEntry> next = who.and(entry -> !done.hasHadTurn(entry))
                .and(entry -> done.user(context.state(), entry.user())
                        .filter(user -> UserRules.mayReserve(user, context.now()))
                        .isPresent())
                .and(entry -> mayAskFor(
                        context.by(entry.user()), seat, entry.desired().orElse(slot.start())))
                .and(entry -> OfferChecks.canTake(context, seat, entry, slot, done));
        Optional<WaitlistEntry> preferred = preferredSpanEntry(context, seat, slot, next);
        if (preferred.isPresent()) {
            done.hadTurn(preferred.get());
            return List.of(); // SpanOffers makes that offer
        }
        Optional<SeatEvent.WaiterNotified> told = context.state()
                .waitlist()
                .oldestFitting(seat, slot, next)
                .map(waiter -> tell(context, sparingAccessible(context, seat, slot, waiter, done), slot, waiter));
        told.ifPresent(event -> done.told(event.entry()));
        return told.<List<SeatEvent>>map(List::of).orElse(List.of());
    }

    /** Returns another free desk of the area instead of an accessible one that the user didn't ask for. */
    private static Seat sparingAccessible(
            RuleContext context, Seat freed, Slot slot, WaitlistEntry waiter, DoneSoFar done) {
        if (!freed.isAccessible() || !context.has(Behaviour.ONE_SEAT_CHOOSER)) {
            return freed;
        }
        return SeatChooser.forWaiting(
                        context,
                        waiter,
                        slot,
                        seat -> !seat.isAccessible()
                                && seat.isRoom() == freed.isRoom()
                                && Scope.of(seat).equals(Scope.of(freed))
                                && done.isUnclaimed(context.state(), seat.id(), slot))
                .orElse(freed);
    }

    /**
     * Returns an entry for a period that comes before the entries without one: that of a loser of the draw, because the
     * others can be made before the release, or one that asks for an accessible desk.
     */
    private static Optional<WaitlistEntry> preferredSpanEntry(
            RuleContext context, Seat seat, Slot free, Predicate<WaitlistEntry> who) {
        SeatState state = context.state();
        boolean isDrawn = state.rules().isSet(BookingRule.DAILY_DRAW)
                && state.draws()
                        .drawTime(Scope.of(seat), DailyDraw.dayOf(context.calendar(seat), free))
                        .isPresent();
        if (!isDrawn && !(seat.isAccessible() && context.has(Behaviour.ACCESSIBLE_DESKS_FIRST))) {
            return Optional.empty();
        }
        return state.waitlist()
                .oldestForSpan(
                        seat,
                        free,
                        span -> context.rest(span).without(free).findAny().isEmpty(),
                        List.of(entry -> (isDrawn ? entry.needs().isPresent() : SeatChooser.asksForAccessible(entry))
                                && who.test(entry)
                                && SpanOffers.mayHave(context, seat, entry)));
    }

    /** Returns whether the actor's group may reserve the seat this far ahead. Otherwise an offer would be useless. */
    static boolean mayAskFor(RuleContext asked, Seat seat, Instant start) {
        RuleContext own = asked.about(new Slot(start, start));
        BookingRules rules = own.binding(seat, own.actor().user());
        return BookingRuleChecks.wrongGroup(rules)
                .or(() -> DeadlineRules.tooEarlyToAsk(rules, start, own.now()))
                .or(() -> LocalDayRules.tooEarlyToAsk(own, rules, own.calendar(seat), start))
                .isEmpty();
    }

    /** Notifies a waiting user. The notice includes an offer if the rules set a duration for offers. */
    static SeatEvent.WaiterNotified tell(RuleContext context, Seat seat, Slot slot, WaitlistEntry waiter) {
        BookingRules rules = context.about(slot).rules(seat, waiter.user());
        Optional<Integer> holds = rules.value(BookingRule.HOLD_MINUTES).filter(minutes -> minutes > 0);
        Optional<Offer> offer = Stream.concat(holds.stream(), rules.value(BookingRule.OFFER_MINUTES).stream())
                .findFirst()
                .map(minutes ->
                        new Offer(seat.id(), slot, context.now().plus(Duration.ofMinutes(minutes)), holds.isPresent()));
        return SeatEvent.WaiterNotified.of(
                waiter, waiter.notifiedAt(context.now()).with(offer), seat.id(), SEAT_AVAILABLE);
    }
}
