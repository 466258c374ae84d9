package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Charge;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Missed reservations and guests' meetings that count towards quotas in the {@link NaiveLibrary} model. */
final class NaiveCharges {

    private final NaiveLibrary library;

    /** The changes to make after the current command, which itself sees the charges as they were before. */
    private final List<Runnable> pending = new ArrayList<>();

    private Instant now = Instant.EPOCH;

    NaiveCharges(NaiveLibrary library) {
        this.library = library;
    }

    Outcome after(Instant time, SeatCommand command, Supplier<Outcome> decide) {
        now = time;
        long erased = library.users.stream().filter(User::isErased).count();
        pending.clear();
        Outcome outcome = decide.get();
        if (areInUse()
                && !(command instanceof SeatCommand.EraseUser)
                && library.users.stream().filter(User::isErased).count() <= erased) {
            pending.forEach(Runnable::run);
        }
        return outcome;
    }

    private boolean areInUse() {
        return library.book.all.stream()
                .anyMatch(each -> each.has(BookingRule.NO_SHOWS_USE_QUOTA) || each.has(BookingRule.LIMITS_FOR_GUESTS));
    }

    void missed(Reservation unused, Slot slot) {
        if (!library.proofs.wereScreensOff(unused, now)) {
            add(unused.user(), unused, slot, BookingRule.NO_SHOWS_USE_QUOTA);
        }
    }

    void attended(Reservation room) {
        room.party().confirmedGuests().forEach(guest -> add(guest, room, room.slot(), BookingRule.LIMITS_FOR_GUESTS));
    }

    void refund(Reservation missed) {
        change(
                missed.user(),
                all -> all.removeIf(each -> !each.asGuest() && each.stay().equals(missed.stayId())));
    }

    private void add(UserId user, Reservation over, Slot slot, BookingRule rule) {
        NaiveRules rules = library.book.of(over.seat(), user, over.slot().start());
        int days = 0;
        for (var period : Map.of("DAY", 2, "WEEK", 8, "MONTH", 32, "TERM", 367).entrySet()) {
            if (rules.isOn(BookingRule.valueOf(period.getKey() + "_MINUTES_MAX"))
                    || rules.isOn(BookingRule.valueOf(period.getKey() + "_RESERVATIONS_MAX"))) {
                days = Math.max(days, period.getValue());
            }
        }
        var charge = new Charge(
                over.stayId(),
                over.seat(),
                slot,
                rule == BookingRule.LIMITS_FOR_GUESTS,
                over.details().interrupted(),
                slot.end().plus(Duration.ofDays(days)));
        if (rules.isOn(rule) && days > 0) {
            change(user, all -> {
                all.removeIf(each -> !now.isBefore(each.countsUntil()));
                all.add(charge);
            });
        }
    }

    private void change(UserId id, Consumer<List<Charge>> change) {
        pending.add(() -> library.user(id).filter(user -> !user.isErased()).ifPresent(user -> {
            var all = new ArrayList<>(user.standing().history().charges());
            change.accept(all);
            library.replace(
                    user.with(user.standing().with(user.standing().history().withCharges(all))));
        }));
    }

    /** Returns the charges and open meetings that count towards a limit for the request. */
    Stream<Charge> of(SeatCommand.Reserve wanted, BookingRule limit, NaiveWay way) {
        Stream<Charge> stored = library.user(wanted.user()).orElseThrow().standing().history().charges().stream()
                .filter(each -> each.asGuest()
                        || (way == NaiveWay.RESTORES
                                ? !each.seat().equals(wanted.seat())
                                        || !each.slot()
                                                .end()
                                                .equals(wanted.slot().end())
                                : !isOwn(each)));
        Stream<Charge> meetings = library.reservations.stream()
                .filter(each -> way != NaiveWay.WAITS
                        && each.status().isOpen()
                        && each.party().isConfirmedBy(wanted.user()))
                .filter(each -> library.book
                        .of(each.seat(), wanted.user(), each.slot().start())
                        .isOn(BookingRule.LIMITS_FOR_GUESTS))
                .map(each -> new Charge(
                        each.stayId(),
                        each.seat(),
                        each.slot(),
                        true,
                        each.details().interrupted(),
                        Instant.MAX))
                .filter(each -> !isOwn(each));
        return Stream.concat(stored, meetings)
                .filter(each -> areInUse() && library.book.isSameLimit(limit, wanted, library.branchOf(each.seat())));
    }

    long stays(Stream<Charge> charges) {
        return charges.filter(each -> !each.interrupted() && !isOwn(each))
                .map(Charge::stay)
                .distinct()
                .count();
    }

    private boolean isOwn(Charge charge) {
        return library.changing
                .filter(old -> old.stayId().equals(charge.stay()))
                .isPresent();
    }
}
