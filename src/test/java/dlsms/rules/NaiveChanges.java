package dlsms.rules;

import dlsms.seat.Actor;
import dlsms.seat.BookingRule;
import dlsms.seat.Outcome;
import dlsms.seat.Refusal;
import dlsms.seat.Reservation;
import dlsms.seat.Reservation.Status;
import dlsms.seat.ReservationDetails;
import dlsms.seat.ReservationId;
import dlsms.seat.SeatCommand;
import dlsms.seat.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Several reservations at once, and changes of those that are made: of a {@link NaiveLibrary}. */
final class NaiveChanges {

    private final NaiveLibrary library;

    NaiveChanges(NaiveLibrary library) {
        this.library = library;
    }

    /** One after the other; where one is refused, those before it are taken back. */
    Outcome reserveSeveral(Actor actor, Instant now, SeatCommand.ReserveSeveral command) {
        if (command.wanted().size() > 100) {
            return Refusal.limitReached("reservationsAtOnceMax", 100);
        }
        List<Reservation> made = new ArrayList<>();
        for (SeatCommand.SeatTime wanted : command.wanted()) {
            var reserve = new SeatCommand.Reserve(command.user(), wanted.seat(), wanted.slot());
            Outcome outcome = library.reserveOne(actor, now, reserve);
            if (!(outcome instanceof Outcome.Reserved(Reservation next))) {
                made.forEach(each -> library.reservations.removeLast());
                return ((Outcome.Rejected) outcome).ofItem(made.size() + 1);
            }
            made.add(next);
        }
        library.waitlist.taken(made, now);
        return new Outcome.ReservedSeveral(made);
    }

    Outcome changeEnd(Actor actor, Instant now, SeatCommand.ChangeEnd command) {
        return open(actor, now, command.reservation(), Refusal.CANNOT_EXTEND, old -> {
            Instant end = command.end();
            if (end.isAfter(old.slot().end())) {
                return extend(actor, now, old, end);
            }
            if (!end.isAfter(old.slot().start())) {
                return Refusal.END_NOT_AFTER_START.rejected();
            }
            if (end.isBefore(old.slot().end())) {
                if (!now.isBefore(end)) {
                    return Refusal.ALREADY_OVER.rejected();
                }
                int shortest = library.rules
                        .value(BookingRule.MINUTES_MIN, old.seat(), old.user())
                        .orElse(0);
                boolean isTooShort = old.until(end).slot().length().toMinutes() < shortest;
                if (isTooShort && !actor.staff() && old.status() == Status.CONFIRMED) {
                    return Refusal.TOO_SHORT.rejected(shortest);
                }
                library.replace(old.until(end));
                library.waitlist.tellAWaiter(old.in(new Slot(end, old.slot().end())), now);
            }
            return new Outcome.Changed(old.until(end));
        });
    }

    private Outcome extend(Actor actor, Instant now, Reservation old, Instant end) {
        var whole =
                new SeatCommand.Reserve(old.user(), old.seat(), old.until(end).slot());
        var added = new SeatCommand.Reserve(
                old.user(), old.seat(), new Slot(old.slot().end(), end));
        List<Reservation> others = library.reservations.stream()
                .filter(each -> !each.id().equals(old.id()))
                .toList();
        if (library.hours.isTooLong(old.seat(), whole.slot(), now)) {
            return Refusal.TOO_LONG.rejected(24);
        }
        return library.rules
                .tooLong(actor, old.seat(), old.user(), whole.slot())
                .or(() -> library.taken(actor, added))
                .or(() -> actor.staff() ? Optional.empty() : library.rules.barred(old.user(), now))
                .or(() -> actor.staff() ? Optional.empty() : library.rules.hasSeatThen(now, added, others))
                .or(() -> library.hours.refused(actor, now, whole, others))
                .orElseGet(() -> {
                    Reservation extended = library.replace(old.until(end));
                    library.waitlist.taken(List.of(extended), now);
                    return new Outcome.Changed(extended);
                });
    }

    Outcome move(Actor actor, Instant now, SeatCommand.Move command) {
        return open(actor, now, command.reservation(), Refusal.CANNOT_MOVE, old -> {
            if (old.seat().equals(command.seat())) {
                return new Outcome.Changed(old);
            }
            Optional<Outcome> full = library.full(now);
            Instant start = old.slot().start().isBefore(now) ? now : old.slot().start();
            library.replace(old.with(Status.CANCELLED)); // so that it counts nowhere
            var reserve = new SeatCommand.Reserve(
                    old.user(), command.seat(), new Slot(start, old.slot().end()));
            Outcome outcome = library.reserveOne(actor, now, reserve);
            if (!(outcome instanceof Outcome.Reserved(Reservation made))) {
                library.replace(old);
                return outcome;
            }
            if (full.isPresent()) {
                library.reservations.removeLast();
                library.replace(old);
                return full.get();
            }
            boolean isThere = old.status() == Status.CHECKED_IN;
            if (isThere) {
                library.weeks.moveOn(NaiveStays.cut(old, now), command.seat());
            }
            Reservation later = old.slot().start().isAfter(now)
                    ? made
                    : made.withCheckInDeadline(Optional.of(NaiveLibrary.dueAt(old)));
            Reservation there =
                    library.replace((isThere ? made.checkedInAt(now) : later).with(afterMove(library, old)));
            library.waitlist.taken(List.of(there), now);
            library.waitlist.tellAWaiter(old, now);
            return new Outcome.Changed(there);
        });
    }

    private Outcome open(
            Actor actor, Instant now, ReservationId id, Refusal otherwise, Function<Reservation, Outcome> change) {
        return library.own(
                actor,
                now,
                id,
                reservation -> reservation.status().isOpen()
                        ? change.apply(reservation)
                        : otherwise.rejected(reservation.status()));
    }

    /** Returns what a reservation remembers of the one from which its user has moved. */
    static ReservationDetails afterMove(NaiveLibrary library, Reservation old) {
        return library.isReleased() ? old.details() : ReservationDetails.movedFrom(old);
    }
}
