package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Offer;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The waitlist in the {@link NaiveLibrary} model, kept in one list and searched linearly. */
final class NaiveWaitlist {

    final List<WaitlistEntry> entries = new ArrayList<>();

    /** The seats for which the current command has notified a user without making a timed offer. */
    final Set<SeatId> toldOnce = new HashSet<>();

    private final Policy policy;
    private final NaiveLibrary library;
    private int lastWaitlistId;

    NaiveWaitlist(Policy policy, NaiveLibrary library) {
        this.policy = policy;
        this.library = library;
    }

    Outcome join(Actor actor, Instant now, SeatCommand.JoinWaitlist command) {
        Optional<Seat> seat = command.seat().flatMap(library::seat);
        if (!actor.mayActFor(command.user())) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        if (!library.hasAccount(command.user())) {
            return Refusal.USER_UNKNOWN.rejected();
        }
        if (command.seat().isPresent() && seat.isEmpty()) {
            return Refusal.SEAT_UNKNOWN.rejected();
        }
        if (seat.isPresent() && seat.get().details().retired()) {
            return Refusal.SEAT_IN_MAINTENANCE.rejected();
        }
        if (seat.isEmpty() && command.branch().isBlank()) {
            return Refusal.SEAT_OR_BRANCH_NEEDED.rejected();
        }
        var entry = new WaitlistEntry(
                new WaitlistId(lastWaitlistId + 1),
                command.user(),
                command.seat(),
                seat.map(Seat::branch).orElseGet(() -> library.branch(command.branch())),
                command.desired(),
                command.end(),
                now,
                Optional.empty(),
                Optional.empty(),
                seat.isPresent() || command.area().isEmpty() ? "" : library.area(command.area()));
        if (!entry.area().isEmpty() && library.seats.stream().noneMatch(any -> isForPlace(entry, any))) {
            return Refusal.AREA_UNKNOWN.rejected();
        }
        return library.spans
                .refused(command, entry, now)
                .or(() -> NaiveLibrary.first(entries, each -> library.level != Level.ZERO && isTheSame(each, entry))
                        .map(Outcome.WaitlistJoined::new))
                .orElseGet(() -> join(entry));
    }

    /** Returns whether the entry asks for any seat in this seat's branch or area. */
    static boolean isForPlace(WaitlistEntry entry, Seat seat) {
        return entry.seat().isEmpty()
                && entry.branch().equals(seat.branch())
                && (entry.area().isEmpty() || entry.area().equals(seat.area()));
    }

    private static boolean isTheSame(WaitlistEntry one, WaitlistEntry other) {
        return one.notified().isEmpty()
                && one.user().equals(other.user())
                && one.seat().equals(other.seat())
                && one.branch().equals(other.branch())
                && one.area().equals(other.area())
                && one.desired().equals(other.desired())
                && one.end().equals(other.end());
    }

    private Outcome join(WaitlistEntry entry) {
        long own = entries.stream()
                .filter(each -> each.user().equals(entry.user()))
                .count();
        if (own >= policy.waitlistEntriesPerUserMax() || entries.size() >= policy.waitlistEntriesMax()) {
            Optional<WaitlistEntry> notified = NaiveLibrary.first(
                    entries,
                    each -> each.user().equals(entry.user()) && each.notified().isPresent());
            if (notified.isEmpty()) {
                return own >= policy.waitlistEntriesPerUserMax()
                        ? Refusal.limitReached("waitlistEntriesPerUserMax", policy.waitlistEntriesPerUserMax())
                        : Refusal.limitReached("waitlistEntriesMax", policy.waitlistEntriesMax());
            }
            entries.remove(notified.get());
            notified.get().offer().ifPresent(declined -> offerNext(declined, entry.created(), entry.user()));
        }
        lastWaitlistId += 1;
        entries.add(entry);
        return new Outcome.WaitlistJoined(entry);
    }

    Outcome leave(Actor actor, Instant now, WaitlistId id) {
        Optional<WaitlistEntry> found =
                NaiveLibrary.first(entries, each -> each.id().equals(id));
        if (found.isEmpty()) {
            return Refusal.WAITLIST_ENTRY_UNKNOWN.rejected();
        }
        if (!actor.mayActFor(found.get().user())) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        entries.remove(found.get());
        found.get()
                .offer()
                .ifPresent(declined -> offerNext(declined, now, found.get().user()));
        return new Outcome.WaitlistLeft(found.get());
    }

    void leaveAll(UserId user, Instant now) {
        List<WaitlistEntry> gone =
                entries.stream().filter(each -> each.user().equals(user)).toList();
        entries.removeAll(gone);
        gone.forEach(each -> each.offer().ifPresent(declined -> offerNext(declined, now, user)));
    }

    Outcome notify(Actor actor, Instant now, SeatCommand.Notify command) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        Optional<Seat> seat = library.seat(command.seat());
        if (seat.isEmpty()) {
            return Refusal.SEAT_UNKNOWN.rejected();
        }
        Optional<WaitlistEntry> oldest = oldestWaiter(seat.get(), each -> true);
        if (oldest.isEmpty()) {
            return new Outcome.NobodyWaits();
        }
        WaitlistEntry told = tell(oldest.get(), now);
        String message = command.message().isBlank() ? "A seat has become available" : command.message();
        return new Outcome.Notified(
                told, library.user(told.user()).orElseThrow().studentId(), message);
    }

    void tellAWaiter(Reservation freed, Instant now) {
        Predicate<Instant> fits = time -> !time.isBefore(now) && freed.slot().contains(time);
        if (now.isBefore(freed.slot().end()) && isToBeHad(freed.seat(), from(freed.slot(), now))) {
            oldestWaiter(
                            library.seat(freed.seat()).orElseThrow(),
                            each -> each.end().isEmpty()
                                    && each.desired().stream().allMatch(fits)
                                    && (library.level == Level.ZERO
                                            || !each.user().equals(freed.user()))
                                    && mayReserve(each, freed.seat(), freed.slot(), now))
                    .ifPresent(waiter -> offer(waiter, freed.seat(), freed.slot(), now));
        }
    }

    /** Offers a reopened seat until its next reservation or closure, up to the maximum reservation length. */
    void opened(Seat seat, Instant now) {
        Instant end = now.plus(policy.reservationMax());
        for (Reservation each : library.kept()) {
            boolean isNext = each.seat().equals(seat.id())
                    && each.status().isOpen()
                    && each.slot().end().isAfter(now);
            end = isNext && each.slot().start().isBefore(end) ? each.slot().start() : end;
        }
        for (Instant closes : NaiveClosing.closures(seat).map(Slot::start).toList()) {
            end = closes.isAfter(now) && closes.isBefore(end) ? closes : end;
        }
        if (end.isAfter(now)) {
            offerNext(new Offer(seat.id(), new Slot(now, end), now, false), now, new UserId(0));
        }
    }

    /** Puts users back on the waitlist if the seat that they were offered has been closed. */
    void waitOn(Seat closed, Instant now) {
        waitOn(
                now,
                (entry, rest) -> entry.offer().orElseThrow().seat().equals(closed.id())
                        && (entry.end().isPresent()
                                ? NaiveClosing.isClosed(closed, rest)
                                : NaiveClosing.isAllClosed(closed, rest)));
    }

    void waitOn(Instant now, BiPredicate<WaitlistEntry, Slot> isClosed) {
        List<WaitlistEntry> before = List.copyOf(entries);
        for (WaitlistEntry each : before) {
            boolean isLost = each.offer()
                    .filter(offer -> offer.slot().end().isAfter(now))
                    .filter(offer -> isClosed.test(each, from(offer.slot(), now)))
                    .isPresent();
            if (isLost) {
                boolean again = before.stream().anyMatch(other -> isTheSame(other, each));
                entries.set(entries.indexOf(each), again ? each.with(Optional.empty()) : each.waiting());
            }
        }
    }

    void offer(WaitlistEntry waiter, SeatId seat, Slot slot, Instant now) {
        WaitlistEntry told = tell(waiter, now);
        NaiveRules rules = library.book.of(seat, waiter.user(), from(slot, now).start());
        int held = rules.number(BookingRule.HOLD_MINUTES);
        Optional.of(held)
                .filter(minutes -> minutes != 0)
                .or(() -> rules.value(BookingRule.OFFER_MINUTES))
                .map(minutes -> new Offer(seat, from(slot, now), now.plus(Duration.ofMinutes(minutes)), held != 0))
                .ifPresentOrElse(
                        offer -> entries.set(entries.indexOf(told), told.with(Optional.of(offer))),
                        () -> toldOnce.add(seat));
    }

    private boolean mayReserve(WaitlistEntry waiter, SeatId seat, Slot free, Instant now) {
        User user = library.user(waiter.user()).orElseThrow();
        Instant start = waiter.desired().orElse(from(free, now).start());
        NaiveRules rules = library.book.of(seat, user.id(), start).binding(Actor.of(user));
        return NaiveSpans.mayReserve(user, now)
                && library.rules.wrongGroup(rules, user.id()).isEmpty()
                && NaiveTimes.tooEarlyToAsk(rules, start, now).isEmpty()
                && library.hours.tooEarlyToAsk(seat, rules, start, now).isEmpty()
                && library.offers.canTake(waiter, seat, free, now);
    }

    private static Slot from(Slot slot, Instant now) {
        return slot.start().isBefore(now) ? new Slot(now, slot.end()) : slot;
    }

    /** Withdraws the offers of a blocked user and passes them to the next waiting users. */
    void blocked(UserId user, Instant now) {
        for (WaitlistEntry each : List.copyOf(entries)) {
            if (each.user().equals(user) && each.offer().isPresent()) {
                entries.set(entries.indexOf(each), each.with(Optional.empty()));
                offerNext(each.offer().get(), now, user);
            }
        }
    }

    /**
     * Passes expired offers to the next waiting users.
     *
     * @return the number of expired offers
     */
    int offersOver(Instant now, int max) {
        List<WaitlistEntry> over = entries.stream()
                .filter(each -> each.offer()
                        .filter(offer -> !offer.until().isAfter(now))
                        .isPresent())
                .sorted(Comparator.comparing((WaitlistEntry each) ->
                                each.offer().orElseThrow().until())
                        .thenComparing(WaitlistEntry::id))
                .limit(max)
                .toList();
        for (WaitlistEntry each : over) {
            Offer old = each.offer().orElseThrow();
            Optional<Offer> extended = library.deadlines
                    .offerEnd(each, now)
                    .map(end -> new Offer(old.seat(), old.slot(), end, old.held()));
            if (extended.isPresent()) {
                entries.set(entries.indexOf(each), each.with(extended));
                continue;
            }
            entries.set(entries.indexOf(each), each.with(Optional.empty()));
            offerNext(each.offer().orElseThrow(), now, each.user());
        }
        return over.size();
    }

    /** Returns whether the seat can be offered, that is, whether it is neither closed nor held. */
    private boolean isToBeHad(SeatId seat, Slot slot) {
        return !NaiveClosing.isClosed(library.seat(seat).orElseThrow(), slot) && !isHeld(seat, slot);
    }

    boolean isHeld(SeatId seat, Slot slot) {
        return entries.stream().anyMatch(each -> holds(each, seat, slot));
    }

    private static boolean holds(WaitlistEntry entry, SeatId seat, Slot slot) {
        return entry.offer()
                .filter(offer -> offer.held()
                        && offer.seat().equals(seat)
                        && offer.slot().overlaps(slot))
                .isPresent();
    }

    Optional<Outcome> heldForAnother(Actor actor, SeatCommand.Reserve command) {
        return entries.stream()
                .filter(each -> !actor.staff() && !each.user().equals(command.user()))
                .filter(each -> holds(each, command.seat(), command.slot()))
                .map(each -> each.offer().orElseThrow())
                .min(Comparator.comparing(offer -> offer.slot().start()))
                .map(offer -> Refusal.OFFERED.rejected(offer.slot()).from(offer.until()));
    }

    /**
     * Ends the offers that the new reservations use, and offers the remaining time to others. All reservations in
     * {@code made} belong to one user.
     */
    void taken(List<Reservation> made, Instant now) {
        UserId user = made.getFirst().user();
        for (SeatId seat : made.stream().map(Reservation::seat).distinct().toList()) {
            for (WaitlistEntry told : List.copyOf(entries)) {
                boolean takes = told.user().equals(user)
                        && told.offer().stream()
                                .anyMatch(offer -> offer.seat().equals(seat)
                                        && made.stream()
                                                .anyMatch(each -> each.seat().equals(seat)
                                                        && each.slot().overlaps(offer.slot())));
                if (takes) {
                    entries.set(entries.indexOf(told), told.with(Optional.empty()));
                    left(told.offer().orElseThrow(), made).forEach(rest -> offerNext(rest, now, user));
                }
            }
        }
    }

    /** Returns the parts of an offer that the new reservations leave free, checked in five-minute steps. */
    private static List<Offer> left(Offer offer, List<Reservation> made) {
        List<Offer> left = new ArrayList<>();
        Instant begin = offer.slot().start();
        for (Instant piece = begin; !piece.isAfter(offer.slot().end()); piece = piece.plus(Duration.ofMinutes(5))) {
            Instant at = piece;
            boolean isTaken = made.stream()
                    .anyMatch(each ->
                            each.seat().equals(offer.seat()) && each.slot().contains(at));
            if (isTaken || piece.equals(offer.slot().end())) {
                if (begin.isBefore(piece)) {
                    left.add(new Offer(offer.seat(), new Slot(begin, piece), offer.until(), offer.held()));
                }
                begin = piece.plus(Duration.ofMinutes(5));
            }
        }
        return left;
    }

    void offerNext(Offer over, Instant now, UserId except) {
        Predicate<Instant> fits = time -> !time.isBefore(now) && over.slot().contains(time);
        Slot rest = from(over.slot(), now);
        if (now.isBefore(over.slot().end()) && library.isFree(over.seat(), rest) && isToBeHad(over.seat(), rest)) {
            oldestWaiter(
                            library.seat(over.seat()).orElseThrow(),
                            next -> next.end().isEmpty()
                                    && next.desired().stream().allMatch(fits)
                                    && !next.user().equals(except)
                                    && mayReserve(next, over.seat(), over.slot(), now))
                    .ifPresent(next -> offer(next, over.seat(), over.slot(), now));
        }
    }

    private Optional<WaitlistEntry> oldestWaiter(Seat seat, Predicate<WaitlistEntry> fits) {
        List<WaitlistEntry> fitting = entries.stream()
                .filter(each -> each.notified().isEmpty())
                .filter(fits)
                .toList();
        return NaiveLibrary.first(fitting, each -> each.seat().equals(Optional.of(seat.id())))
                .or(() -> NaiveLibrary.first(
                        fitting, each -> isForPlace(each, seat) && !each.area().isEmpty()))
                .or(() -> NaiveLibrary.first(fitting, each -> isForPlace(each, seat)));
    }

    private WaitlistEntry tell(WaitlistEntry waiter, Instant now) {
        entries.set(entries.indexOf(waiter), waiter.notifiedAt(now));
        return waiter.notifiedAt(now);
    }
}
