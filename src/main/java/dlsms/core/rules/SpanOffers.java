package dlsms.core.rules;

import dlsms.core.hours.Hours;
import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DailyDrawRecord;
import dlsms.core.seat.LoanRecord;
import dlsms.core.seat.Offer;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.state.SeatIndex;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Offers seats to users who wait for a whole period. One command can end several reservations and offers or reopen
 * seats, so this runs after its events have been applied, within the same log entry.
 */
final class SpanOffers {

    private final RuleContext context;
    private final SortedMap<SeatId, Slot> freed = new TreeMap<>(); // spans all freed time of each seat
    private final SortedMap<SeatId, Slot> freedAccessible = new TreeMap<>(); // offered after the other seats
    private final SortedMap<SeatId, SortedSet<UserId>> leaving = new TreeMap<>(); // who gave up the seat or its offer
    private final SortedSet<WaitlistId> beginning = new TreeSet<>(); // entries that are new or eligible again
    private final SortedMap<Scope, SortedMap<Slot, Boolean>> open = new TreeMap<>(); // whether an area is open
    private final SortedMap<Scope, SortedMap<Slot, Boolean>> wanted = new TreeMap<>(); // whether anybody waits

    private SpanOffers(RuleContext context) {
        this.context = context;
    }

    /**
     * Applies a decision's events to the state, and then the changes that follow from them. Finally notifies waiting
     * users who can no longer get a seat, and those for whom one is now free.
     *
     * @param happens applies an event to the state
     * @return the same outcome, with all events that were applied
     */
    static Decision apply(SeatState state, Instant now, Decision decided, Consumer<SeatEvent> happens) {
        var context = new RuleContext(state, Actor.SYSTEM, now);
        var waits = HopelessWaits.before(context, decided.events());
        DisplacedRequests displaced = DisplacedRequests.of(state, now, decided.events());
        decided.events().forEach(happens);
        Decision decision = decided.followedBy(displaced.apply(happens))
                .followedBy(FollowUps.apply(context, decided.events(), happens));
        List<SeatEvent> hopeless = waits.after();
        hopeless.forEach(happens);
        List<SeatEvent> reviewed = WaitlistReview.apply(context, decision.events(), happens);
        if (hopeless.isEmpty() && reviewed.isEmpty() && !state.waitlist().isForSpans()) {
            return decision;
        }
        List<SeatEvent> all = new ArrayList<>(decision.events());
        all.addAll(hopeless);
        all.addAll(reviewed);
        var offers = new SpanOffers(context);
        List<SeatEvent> told = offers.tellAll(
                Stream.concat(decision.events().stream(), reviewed.stream()).toList(), happens);
        all.addAll(told);
        // A new offer can hold time that an earlier one needs for a move. This is done once, so that it always ends.
        List<SeatEvent> withdrawn = WaitlistReview.apply(context, told, happens);
        if (!withdrawn.isEmpty()) {
            all.addAll(withdrawn);
            all.addAll(offers.tellAll(withdrawn, happens));
        }
        return new Decision(decision.outcome(), List.copyOf(all));
    }

    /** Makes and applies the offers that follow from these changes. */
    private List<SeatEvent> tellAll(List<SeatEvent> changes, Consumer<SeatEvent> happens) {
        changes.forEach(event -> event.changed().ifPresent(this::look));
        changes.forEach(this::removeTold);
        reconsiderLeavers();
        List<SeatEvent> told = new ArrayList<>();
        for (var next = next(); next.isPresent(); next = next()) {
            happens.accept(next.get());
            told.add(next.get());
        }
        return told;
    }

    private void look(SeatEvent.Changed changed) {
        switch (changed.record()) {
            case Reservation gone when changed.after().isEmpty() -> look(gone, gone.with(Reservation.Status.CANCELLED));
            case Reservation after ->
                changed.before().map(Reservation.class::cast).ifPresent(before -> look(before, after));
            case Seat seat -> {
                if (!changed.before().equals(changed.after())) {
                    addFreed(seat.id(), new Slot(context.now(), Instant.MAX));
                }
            }
            // The search for a seat has just failed, so there is nothing to offer.
            case WaitlistEntry added
            when changed.before().isEmpty() && added.needs().isPresent() && !hasBegun(added) -> {}
            case WaitlistEntry extended when changed.cause() == Cause.OFFER_EXTENDED -> {}
            case WaitlistEntry entry ->
                look(
                        changed.before().map(WaitlistEntry.class::cast),
                        changed.after().map(WaitlistEntry.class::cast));
            case User after -> changed.before().map(User.class::cast).ifPresent(before -> look(before, after));
            case OpeningHours hours ->
                placeChanged(
                        hours,
                        changedTimes(
                                changed.before().map(OpeningHours.class::cast),
                                changed.after().map(OpeningHours.class::cast),
                                context.now()));
            case BookingRules rules -> placeChanged(rules, new Slot(context.now(), Instant.MAX));
            case PlaceDetails details -> {}
            case LoanRecord _, DailyDrawRecord _, OwnTexts _ -> {}
        }
    }

    /** Returns whether the search included past time, so that the rest alone may yet be possible. */
    private boolean hasBegun(WaitlistEntry entry) {
        return context.has(Behaviour.RULES_OF_EACH_DAY)
                && entry.desired().filter(context.now()::isAfter).isPresent();
    }

    private void placeChanged(PlaceRecord set, Slot when) {
        context.state().seats().stream().filter(set.scope()::has).forEach(seat -> addFreed(seat.id(), when));
    }

    /**
     * Returns the period in which the old and new opening hours may differ, or an empty slot if they are the same. If
     * only special days differ, the period begins a day before the first of them and ends two days after the last.
     * Otherwise it is all time from now on.
     */
    static Slot changedTimes(Optional<OpeningHours> before, Optional<OpeningHours> after, Instant now) {
        Hours old = before.map(OpeningHours::hours).orElse(Hours.NONE);
        Hours next = after.map(OpeningHours::hours).orElse(Hours.NONE);
        if (!old.week().equals(next.week())
                || !before.flatMap(OpeningHours::zone).equals(after.flatMap(OpeningHours::zone))) {
            return new Slot(now, Instant.MAX);
        }
        var days = new TreeSet<>(old.special().keySet());
        days.addAll(next.special().keySet());
        days.removeIf(
                day -> Objects.equals(old.special().get(day), next.special().get(day)));
        return days.isEmpty()
                ? new Slot(now, now)
                : new Slot(
                        days.first().minusDays(1).atStartOfDay().toInstant(ZoneOffset.UTC),
                        days.last().plusDays(3).atStartOfDay().toInstant(ZoneOffset.UTC));
    }

    private void look(Reservation before, Reservation after) {
        boolean shorter = after.slot().end().isBefore(before.slot().end());
        if (before.status().isOpen() && (shorter || !after.status().isOpen())) {
            // Even if the reservation is over, the rest of a requested period that has already begun may be free now.
            Instant now = context.now();
            boolean isOver = !before.slot().end().isAfter(now);
            addFreed(before.seat(), isOver ? new Slot(now, now.plus(1, ChronoUnit.MICROS)) : before.slot());
            if (context.has(Behaviour.EARLY_CHECK_IN_OCCUPIES)) {
                before.earlyUse().ifPresent(early -> addFreed(before.seat(), early));
            }
            leaving.computeIfAbsent(before.seat(), key -> new TreeSet<>()).add(before.user());
        }
    }

    /** Stops treating a seat as freed if the decision has already notified a user of it without an offer. */
    private void removeTold(SeatEvent event) {
        if (event instanceof SeatEvent.WaiterNotified told
                && told.entry().offer().isEmpty()) {
            freedLike(told.seat()).remove(told.seat());
        }
    }

    private void look(Optional<WaitlistEntry> before, Optional<WaitlistEntry> after) {
        Optional<Offer> offer = after.flatMap(WaitlistEntry::offer);
        before.ifPresent(entry -> entry.offer()
                .filter(over -> !offer.equals(Optional.of(over)))
                .ifPresent(over -> {
                    addFreed(over.seat(), over.slot());
                    leaving.computeIfAbsent(over.seat(), key -> new TreeSet<>()).add(entry.user());
                }));
        after.filter(entry -> entry.notified().isEmpty()).map(WaitlistEntry::id).ifPresent(beginning::add);
    }

    /**
     * Reconsiders a user's waitlist entries after an unblock or a lifted suspension, because a seat may already be
     * free.
     */
    private void look(User before, User after) {
        boolean isLiftedLocally = before.standing().history().localPenalties().stream()
                .anyMatch(each -> each.suspension(context.now()).isPresent()
                        && after.standing()
                                .penalties(each.place())
                                .pausedUntil()
                                .isEmpty());
        if (isLiftedLocally
                || !UserRules.mayReserve(before, context.now()) && UserRules.mayReserve(after, context.now())) {
            context.state().waitlistOf(after.id()).forEach(entry -> beginning.add(entry.id()));
        }
    }

    /** Reconsiders the entries of users whose reservation or offer has ended, because they may now take a free seat. */
    private void reconsiderLeavers() {
        if (context.has(Behaviour.WAITLIST_REVIEW)) {
            leaving.values().stream()
                    .flatMap(SortedSet::stream)
                    .flatMap(user -> context.state().waitlistOf(user).stream())
                    .forEach(entry -> beginning.add(entry.id()));
        }
    }

    private void addFreed(SeatId seat, Slot slot) {
        if (slot.end().isAfter(context.now())) {
            freedLike(seat).merge(seat, slot, Slot::around);
        }
    }

    private SortedMap<SeatId, Slot> freedLike(SeatId seat) {
        return isSpared(context.state().seat(seat).orElseThrow()) ? freedAccessible : freed;
    }

    private boolean isSpared(Seat seat) {
        return seat.isAccessible() && context.has(Behaviour.ACCESSIBLE_DESKS_FIRST);
    }

    /** Returns the next notification. Apply it to the state before calling this again. */
    private Optional<SeatEvent.WaiterNotified> next() {
        return nextOffer(freed).or(() -> nextOffer(freedAccessible)).or(this::nextForNewEntry);
    }

    private Optional<SeatEvent.WaiterNotified> nextOffer(SortedMap<SeatId, Slot> seats) {
        while (!seats.isEmpty()) {
            SeatId id = seats.firstKey();
            Slot when = seats.get(id);
            var next = context.state()
                    .seat(id)
                    .filter(seat -> isWanted(seat, when))
                    .flatMap(seat -> tellOldest(seat, when));
            if (!isOffer(next)) {
                seats.remove(id);
            }
            if (next.isPresent()) {
                return next;
            }
        }
        return Optional.empty();
    }

    private Optional<SeatEvent.WaiterNotified> nextForNewEntry() {
        while (!beginning.isEmpty()) {
            WaitlistId id = beginning.first();
            var next = context.state()
                    .waitlistEntry(id)
                    .filter(entry -> entry.notified().isEmpty())
                    .flatMap(entry -> entry.span()
                            .flatMap(span -> firstFree(entry, span)
                                    .flatMap(seat ->
                                            tellOldest(seat, span)))); // an older entry that also fits comes first
            if (!isOffer(next)) {
                beginning.remove(id);
            }
            if (next.isPresent()) {
                return next;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether anybody waits for this seat, or for any seat of its area or branch while the area is open. The
     * second result is cached per area, because staff may close thousands of seats at once.
     */
    private boolean isWanted(Seat seat, Slot when) {
        return context.state().waitlist().isForSeat(seat.id())
                || wanted.computeIfAbsent(Scope.of(seat), area -> new TreeMap<>(Slot.ORDER))
                        .computeIfAbsent(
                                when,
                                then -> context.state()
                                        .waitlist()
                                        .isForArea(Scope.of(seat), then, span -> isOpen(seat, context.rest(span))));
    }

    /**
     * Returns whether the user got an offer. An offer covers only its own slot, so other times can still be offered.
     */
    private static boolean isOffer(Optional<SeatEvent.WaiterNotified> told) {
        return told.filter(event -> event.entry().offer().isPresent()).isPresent();
    }

    /**
     * Notifies the oldest matching entry. For an accessible desk, those who ask for one come first. Users who have just
     * given up the seat or its offer come last.
     */
    private Optional<SeatEvent.WaiterNotified> tellOldest(Seat seat, Slot when) {
        SortedSet<UserId> last = leaving.getOrDefault(seat.id(), new TreeSet<>());
        return context.state()
                .waitlist()
                .oldestForSpan(
                        seat,
                        when,
                        span -> isFree(seat, span),
                        List.of(
                                entry -> isSpared(seat)
                                        && SeatChooser.asksForAccessible(entry)
                                        && !last.contains(entry.user())
                                        && mayHave(context, seat, entry),
                                entry -> !last.contains(entry.user()) && mayHave(context, seat, entry),
                                entry -> last.contains(entry.user()) && mayHave(context, seat, entry)))
                .map(entry -> {
                    Slot span = entry.span().orElseThrow();
                    Seat offered = isSpared(seat)
                            ? firstFree(entry, span)
                                    .filter(other -> !other.isAccessible())
                                    .orElse(seat)
                            : seat;
                    return OfferRules.tell(context, offered, context.rest(span), entry);
                });
    }

    /** Returns the seat that the entry names, or all seats of its area or branch. */
    static Stream<Seat> seats(SeatState state, WaitlistEntry entry) {
        return state.seatIndex().seats(numbers(state, entry));
    }

    /** Returns the numbers of the entry's {@link #seats}. */
    static BitSet numbers(SeatState state, WaitlistEntry entry) {
        return entry.seat()
                .map(SeatIndex::only)
                .orElseGet(() -> state.seatIndex().in(new Scope(entry.branch(), entry.area())));
    }

    /** Returns the first free seat that the entry's user may have. */
    private Optional<Seat> firstFree(WaitlistEntry entry, Slot span) {
        if (context.has(Behaviour.ONE_SEAT_CHOOSER)) {
            return span.end().isAfter(context.now())
                    ? SeatChooser.forWaiting(
                            context,
                            entry,
                            context.rest(span),
                            seat -> isFree(seat, span) && mayHave(context, seat, entry))
                    : Optional.empty();
        }
        SeatIndex index = context.state().seatIndex();
        return index.seats(index.possiblyFree(numbers(context.state(), entry), context.rest(span)))
                .filter(seat -> isFree(seat, span) && mayHave(context, seat, entry))
                .findFirst();
    }

    /** Returns whether the seat is open, unreserved and not offered for the rest of the period. */
    private boolean isFree(Seat seat, Slot span) {
        Slot rest = context.rest(span);
        return rest.end().isAfter(rest.start())
                && isOpen(seat, rest) // cheapest check first: staff may close thousands of seats
                && !seat.isClosed(rest)
                && context.state().overlapping(seat.id(), rest).isEmpty()
                && context.state().offersOf(seat.id()).stream()
                        .flatMap(entry -> entry.offer().stream())
                        .noneMatch(offer -> offer.slot().overlaps(rest));
    }

    private boolean isOpen(Seat seat, Slot slot) {
        return open.computeIfAbsent(Scope.of(seat), area -> new TreeMap<>(Slot.ORDER))
                .computeIfAbsent(slot, then -> context.calendar(seat).isOpen(then.start(), then.end()));
    }

    /** Returns whether the rules and the user's limits allow the seat for the rest of the entry's period. */
    static boolean mayHave(RuleContext context, Seat seat, WaitlistEntry entry) {
        Slot rest = context.rest(entry.span().orElseThrow());
        var request = new SeatRequest(BookingPath.WAIT, entry.user(), rest);
        return entry.accepts(seat)
                && Eligibility.refusedByRules(context.by(entry.user()), seat, request)
                        .isEmpty()
                && OfferChecks.canTake(context, seat, entry, rest, new DoneSoFar());
    }
}
