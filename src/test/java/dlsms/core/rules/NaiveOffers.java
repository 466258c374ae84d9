package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Whether waiting users can take a seat in the {@link NaiveLibrary} model, from level 3 on. */
final class NaiveOffers {

    /** The entries whose offer was withdrawn or that were fulfilled by the current command, as they were before. */
    final List<WaitlistEntry> ended = new ArrayList<>();

    private final NaiveLibrary library;

    /** The reservations and users before the current command, by which it decides its own offers. */
    private List<Reservation> reservations = List.of();

    private List<User> users = List.of();
    private boolean isDeciding;

    NaiveOffers(NaiveLibrary library) {
        this.library = library;
    }

    void beginCommand() {
        reservations = List.copyOf(library.reservations);
        users = List.copyOf(library.users);
        isDeciding = true;
        ended.clear();
    }

    /** Ends fulfilled entries and withdraws useless offers, after the command has been applied. */
    void review(Instant now, boolean wereRulesSet) {
        isDeciding = false;
        library.changing = Optional.empty();
        if (!library.isAtLevelThree()) {
            return;
        }
        var concerned = new TreeSet<UserId>();
        library.waitlist.entries.stream()
                .filter(each -> wereRulesSet && each.offer().isPresent())
                .forEach(each -> concerned.add(each.user()));
        for (Reservation each : library.reservations) {
            boolean isNew = each.number() > reservations.size();
            Reservation before = isNew ? each : reservations.get(each.number() - 1);
            if (before.status().isOpen() && (isNew || !before.equals(each))) {
                concerned.add(each.user());
                each.party().guests().stream()
                        .filter(Guest::hasConfirmed)
                        .forEach(guest -> concerned.add(guest.user()));
            }
        }
        concerned.forEach(user -> entriesOf(user).reversed().forEach(entry -> review(entry, now)));
    }

    private void review(WaitlistEntry entry, Instant now) {
        List<WaitlistEntry> entries = library.waitlist.entries;
        if (isFulfilled(entry, now)) {
            entries.remove(entry);
        } else if (entry.offer().stream()
                .anyMatch(
                        offer -> offer.slot().end().isAfter(now) && !canTake(entry, offer.seat(), offer.slot(), now))) {
            boolean again = entries.stream().anyMatch(other -> other.notified().isEmpty() && other.isLike(entry));
            entries.set(entries.indexOf(entry), again ? entry.with(Optional.empty()) : entry.waiting());
        } else {
            return;
        }
        ended.add(entry);
        entry.offer().ifPresent(offer -> library.waitlist.offerNext(offer, now, entry.user()));
    }

    private boolean isFulfilled(WaitlistEntry entry, Instant now) {
        if (entry.desired().isEmpty()
                || entry.notified().isPresent() && entry.offer().isEmpty()) {
            return false;
        }
        Instant desired = entry.desired().get();
        Slot wanted = rest(new Slot(desired, entry.end().orElse(desired.plusSeconds(1))), now);
        return wanted.end().isAfter(now)
                && library.reservations.stream()
                        .skip(reservations.size())
                        .filter(each -> each.user().equals(entry.user())
                                && each.status().isOpen())
                        .filter(each -> NaiveWaitlist.isForPlace(
                                entry, library.seat(each.seat()).orElseThrow()))
                        .anyMatch(each -> each.slot().around(wanted).equals(each.slot()));
    }

    boolean canTake(WaitlistEntry entry, SeatId seat, Slot offered, Instant now) {
        if (!library.isAtLevelThree()) {
            return true;
        }
        List<Reservation> reservationsNow = List.copyOf(library.reservations);
        List<User> usersNow = List.copyOf(library.users);
        Optional<Reservation> changing = library.changing;
        use(isDeciding ? reservations : reservationsNow, isDeciding ? users : usersNow);
        boolean canTake = canTakeNow(entry, seat, rest(offered, now), now);
        use(reservationsNow, usersNow);
        library.changing = changing;
        return canTake;
    }

    private void use(List<Reservation> someReservations, List<User> someUsers) {
        library.reservations.clear();
        library.reservations.addAll(someReservations);
        library.users.clear();
        library.users.addAll(someUsers);
    }

    private boolean canTakeNow(WaitlistEntry entry, SeatId seat, Slot free, Instant now) {
        UserId user = entry.user();
        Instant start = entry.desired().filter(free.start()::isBefore).orElse(free.start());
        int minutes = Math.max(5, library.book.of(seat, user, start).number(BookingRule.MINUTES_MIN));
        Slot wanted = entry.end().isPresent() ? free : new Slot(start, start.plusSeconds(60L * minutes));
        Optional<Reservation> own = ownDuring(user, wanted, now);
        boolean isFree = own.stream()
                .flatMap(each -> rest(each.slot(), now).without(free))
                .allMatch(part -> library.isFree(seat, part)
                        && !NaiveClosing.isClosed(library.seat(seat).orElseThrow(), part));
        List<Reservation> offers = entriesOf(user).stream()
                .filter(other -> !other.id().equals(entry.id()))
                .flatMap(other -> other.offer().stream())
                .filter(offer -> offer.slot().end().isAfter(now))
                .map(offer -> library.add(
                        library.made(new SeatCommand.Reserve(user, offer.seat(), rest(offer.slot(), now)), now)))
                .toList();
        Actor actor = Actor.of(library.user(user).orElseThrow());
        return isWithinLimits(actor, new SeatCommand.Reserve(user, seat, wanted), Optional.empty(), now)
                || offers.stream().noneMatch(each -> each.slot().overlaps(wanted))
                        && own.filter(each -> isFree)
                                .map(each -> new SeatCommand.Reserve(
                                        user,
                                        seat,
                                        isUpcoming(each, now) ? wanted.around(each.slot()) : rest(each.slot(), now)))
                                .filter(move -> isWithinLimits(actor, move, own, now))
                                .isPresent();
    }

    private boolean isWithinLimits(
            Actor actor, SeatCommand.Reserve wanted, Optional<Reservation> instead, Instant now) {
        library.changing = instead;
        List<Reservation> others = library.reservations.stream()
                .filter(each -> !instead.equals(Optional.of(each)))
                .toList();
        NaiveWay way = instead.map(NaiveWay::changing).orElse(NaiveWay.RESERVES);
        return actor.staff()
                || library.rules
                        .barred(wanted.user(), wanted.seat(), now)
                        .or(() -> library.rules.hasSeatThen(now, library.book.of(wanted), wanted, others))
                        .or(() -> library.rules.tooMany(now, wanted, others))
                        .or(() -> library.rules.tooClose(now, wanted, others, way))
                        .or(() -> library.hours.overQuota(now, wanted, others, way))
                        .isEmpty();
    }

    /** Returns the move that takes the place of reserving an offered seat. */
    Optional<SeatCommand.Move> asMove(Actor actor, Instant now, SeatCommand.Reserve command) {
        boolean isOffered = entriesOf(command.user()).stream()
                .flatMap(each -> each.offer().stream())
                .anyMatch(offer ->
                        offer.seat().equals(command.seat()) && offer.slot().overlaps(command.slot()));
        return ownDuring(command.user(), command.slot(), now)
                .filter(any ->
                        library.isAtLevelThree() && isOffered && command.party().isAlone())
                .filter(any -> library.reserving.wrong(command, now).isEmpty()
                        && !isWithinLimits(actor, command, Optional.empty(), now))
                .map(own -> new SeatCommand.Move(
                        own.id(),
                        command.seat(),
                        Optional.empty(),
                        Optional.of(command.slot().around(own.slot())).filter(any -> isUpcoming(own, now))));
    }

    private Optional<Reservation> ownDuring(UserId user, Slot slot, Instant now) {
        return NaiveLibrary.first(
                library.reservations,
                each -> each.user().equals(user)
                        && each.status().isOpen()
                        && each.slot().overlaps(slot)
                        && each.slot().end().isAfter(now));
    }

    private List<WaitlistEntry> entriesOf(UserId user) {
        return library.waitlist.entries.stream()
                .filter(each -> each.user().equals(user))
                .toList();
    }

    private static boolean isUpcoming(Reservation reservation, Instant now) {
        return reservation.status() == Status.CONFIRMED
                && now.isBefore(reservation.slot().start());
    }

    private static Slot rest(Slot slot, Instant now) {
        return slot.start().isBefore(now) ? new Slot(now, slot.end()) : slot;
    }
}
