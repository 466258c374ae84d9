package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Offer;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Waitlist entries for a time span in the {@link NaiveLibrary} model. It finds freed seats by comparing the whole state
 * before and after each command.
 */
final class NaiveSpans {

    private final NaiveLibrary library;

    NaiveSpans(NaiveLibrary library) {
        this.library = library;
    }

    private record Known(
            List<User> users,
            List<Seat> seats,
            List<Reservation> reservations,
            List<WaitlistEntry> entries,
            List<PlaceRecord> hours) {}

    Outcome after(Instant now, Supplier<Outcome> command) {
        Known before = known();
        library.waitlist.toldOnce.clear();
        library.offers.beginCommand();
        Outcome outcome = command.get();
        if (!library.isBelowLevelTwo()) {
            endWaits(before);
        }
        library.offers.review(now, library.book.wereJustSet());
        Known after = known();
        TreeMap<SeatId, Slot> freed = freed(before, after, now);
        freed.keySet().removeAll(library.waitlist.toldOnce);
        freed.forEach((id, slot) -> {
            Seat seat = library.seat(id).orElseThrow();
            while (offersToOldest(seat, slot, now)) {}
        });
        after.entries().stream()
                .filter(each -> each.span().isPresent() && beginsToWait(each, before, now))
                .forEach(each -> {
                    while (offersTo(each, now)) {}
                });
        return outcome;
    }

    /** Removes the waitlist entries whose last matching seat has been retired. */
    private void endWaits(Known before) {
        library.waitlist.entries.removeIf(entry ->
                entry.notified().isEmpty() && isThere(entry, before.seats()) && !isThere(entry, library.seats));
    }

    private static boolean isThere(WaitlistEntry entry, List<Seat> seats) {
        return seats(entry, seats).stream().anyMatch(seat -> !seat.details().retired());
    }

    private Known known() {
        return new Known(
                List.copyOf(library.users),
                List.copyOf(library.seats),
                List.copyOf(library.reservations),
                List.copyOf(library.waitlist.entries),
                library.hours.all());
    }

    private static void changed(
            List<PlaceRecord> before, List<PlaceRecord> after, BiConsumer<PlaceRecord, Optional<PlaceRecord>> found) {
        after.stream()
                .filter(each -> !before.contains(each))
                .forEach(each -> found.accept(
                        each, NaiveLibrary.first(before, old -> old.scope().equals(each.scope()))));
        before.stream()
                .filter(each -> after.stream().noneMatch(next -> next.scope().equals(each.scope())))
                .forEach(each -> found.accept(each, Optional.empty()));
    }

    private static void add(TreeMap<SeatId, Slot> freed, Known known, PlaceRecord set, Slot when, Instant now) {
        String branch = set.scope().branch();
        known.seats().stream()
                .filter(seat -> branch.isEmpty() || branch.equals(seat.branch()))
                .forEach(seat -> add(freed, seat.id(), when, now));
    }

    /** The users who just gave up each seat or its offer. They are the last to be offered that seat. */
    private final Map<SeatId, Set<UserId>> leaving = new TreeMap<>();

    private TreeMap<SeatId, Slot> freed(Known before, Known after, Instant now) {
        var freed = new TreeMap<SeatId, Slot>();
        leaving.clear();
        for (Reservation each : before.reservations()) {
            Reservation then = after.reservations().get(each.id().value() - 1);
            boolean less = then.slot().end().isBefore(each.slot().end());
            if (each.status().isOpen() && (less || !then.status().isOpen())) {
                boolean isOver = !each.slot().end().isAfter(now);
                add(freed, each.seat(), isOver ? new Slot(now, now.plusNanos(1_000)) : each.slot(), now);
                leaves(each.seat(), each.user());
            }
        }
        after.seats().stream()
                .filter(seat -> !before.seats().contains(seat))
                .forEach(seat -> add(freed, seat.id(), new Slot(now, Instant.MAX), now));
        library.book.takeJustSet().ifPresent(set -> add(freed, after, set, new Slot(now, Instant.MAX), now));
        changed(before.hours(), after.hours(), (set, old) -> {
            var hours = Optional.of((OpeningHours) set);
            var then = old.map(OpeningHours.class::cast);
            add(freed, after, set, SpanOffers.changedTimes(then, hours, now), now);
        });
        before.entries().stream()
                .filter(each -> each.offer().isPresent()
                        && after.entries().stream()
                                .noneMatch(then -> then.id().equals(each.id())
                                        && then.offer()
                                                .map(Offer::slot)
                                                .equals(each.offer().map(Offer::slot))))
                .forEach(each -> {
                    Offer offer = each.offer().orElseThrow();
                    add(freed, offer.seat(), offer.slot(), now);
                    leaves(offer.seat(), each.user());
                });
        library.offers.ended.forEach(each -> each.offer().ifPresent(offer -> {
            add(freed, offer.seat(), offer.slot(), now);
            leaves(offer.seat(), each.user());
        }));
        return freed;
    }

    private void leaves(SeatId seat, UserId user) {
        leaving.computeIfAbsent(seat, key -> new HashSet<>()).add(user);
    }

    private static void add(TreeMap<SeatId, Slot> freed, SeatId seat, Slot slot, Instant now) {
        if (slot.end().isAfter(now)) {
            Slot known = freed.getOrDefault(seat, slot);
            freed.put(
                    seat,
                    new Slot(
                            known.start().isBefore(slot.start()) ? known.start() : slot.start(),
                            known.end().isAfter(slot.end()) ? known.end() : slot.end()));
        }
    }

    private boolean beginsToWait(WaitlistEntry entry, Known before, Instant now) {
        boolean waited = before.entries().stream()
                .anyMatch(
                        each -> each.id().equals(entry.id()) && each.notified().isEmpty());
        Optional<User> user =
                NaiveLibrary.first(before.users(), each -> each.id().equals(entry.user()));
        boolean hasLeft = leaving.values().stream().anyMatch(users -> users.contains(entry.user()));
        return !waited
                || library.isAtLevelThree() && hasLeft
                || !mayReserve(user.orElseThrow(), now)
                        && mayReserve(library.user(entry.user()).orElseThrow(), now);
    }

    static boolean mayReserve(User user, Instant now) {
        return !user.standing().blocked()
                && user.standing().pausedUntil().filter(now::isBefore).isEmpty();
    }

    /** Offers the seat to the longest-waiting user. Returns true if a timed offer was made, so that more may follow. */
    private boolean offersToOldest(Seat seat, Slot when, Instant now) {
        Predicate<WaitlistEntry> fits =
                each -> isFor(each, seat, now) && each.span().orElseThrow().overlaps(when);
        Predicate<WaitlistEntry> isLast =
                each -> leaving.getOrDefault(seat.id(), Set.of()).contains(each.user());
        Optional<WaitlistEntry> next = oldest(seat, fits.and(isLast.negate())).or(() -> oldest(seat, fits));
        next.ifPresent(entry ->
                library.waitlist.offer(entry, seat.id(), rest(entry.span().orElseThrow(), now), now));
        return next.flatMap(entry -> NaiveLibrary.first(
                        library.waitlist.entries, each -> each.id().equals(entry.id())))
                .flatMap(WaitlistEntry::offer)
                .isPresent();
    }

    private Optional<WaitlistEntry> oldest(Seat seat, Predicate<WaitlistEntry> fits) {
        List<WaitlistEntry> entries = library.waitlist.entries;
        return NaiveLibrary.first(entries, each -> each.seat().equals(Optional.of(seat.id())) && fits.test(each))
                .or(() -> NaiveLibrary.first(
                        entries,
                        each -> !each.area().isEmpty() && NaiveWaitlist.isForPlace(each, seat) && fits.test(each)))
                .or(() -> NaiveLibrary.first(entries, each -> NaiveWaitlist.isForPlace(each, seat) && fits.test(each)));
    }

    /**
     * Offers a free seat that matches a new waitlist entry; an older entry may get it. Returns true if a timed offer
     * was made.
     */
    private boolean offersTo(WaitlistEntry entry, Instant now) {
        return library.waitlist.entries.contains(entry)
                && NaiveLibrary.first(seats(entry, library.seats), seat -> isFor(entry, seat, now))
                        .filter(seat -> offersToOldest(seat, entry.span().orElseThrow(), now))
                        .isPresent();
    }

    private static List<Seat> seats(WaitlistEntry entry, List<Seat> all) {
        return all.stream()
                .filter(seat -> entry.seat().equals(Optional.of(seat.id())) || NaiveWaitlist.isForPlace(entry, seat))
                .toList();
    }

    private boolean isFor(WaitlistEntry entry, Seat seat, Instant now) {
        if (entry.notified().isPresent() || entry.span().isEmpty()) {
            return false;
        }
        Slot rest = rest(entry.span().get(), now);
        return rest.start().isBefore(rest.end())
                && !NaiveClosing.isClosed(seat, rest)
                && library.isFree(seat.id(), rest)
                && library.hours.closes(seat.id(), rest).isEmpty() // opening hours also apply to staff
                && library.waitlist.entries.stream()
                        .flatMap(each -> each.offer().stream())
                        .noneMatch(offer ->
                                offer.seat().equals(seat.id()) && offer.slot().overlaps(rest))
                && refused(entry.user(), seat, rest, now).isEmpty()
                && library.offers.canTake(entry, seat.id(), rest, now);
    }

    private Optional<Outcome> refused(UserId id, Seat seat, Slot slot, Instant now) {
        var user = new Actor(id, library.user(id).orElseThrow().role(), "");
        var wanted = new SeatCommand.Reserve(id, seat.id(), slot);
        return library.rules
                .refused(user, now, wanted, List.of(), NaiveWay.WAITS)
                .or(() -> library.hours.refused(user, now, wanted, List.of(), NaiveWay.WAITS));
    }

    private static Slot rest(Slot span, Instant now) {
        return span.start().isBefore(now) ? new Slot(now, span.end()) : span;
    }

    /** Refuses to join the waitlist if the user could never reserve any matching seat for the requested span. */
    Optional<Outcome> refused(SeatCommand.JoinWaitlist command, WaitlistEntry entry, Instant now) {
        if (command.desired().isEmpty() || command.end().isEmpty()) {
            return Optional.empty();
        }
        var span = new Slot(command.desired().get(), command.end().get());
        List<Seat> seats = seats(entry, library.seats);
        List<Optional<Outcome>> refused = seats.stream()
                .map(seat -> library.reserving
                        .wrong(new SeatCommand.Reserve(command.user(), seat.id(), span), now)
                        .or(() -> refused(command.user(), seat, span, now)))
                .toList();
        if (seats.isEmpty()) {
            return Optional.of(Refusal.BRANCH_UNKNOWN.rejected());
        }
        return refused.contains(Optional.<Outcome>empty()) ? Optional.empty() : refused.getFirst();
    }
}
