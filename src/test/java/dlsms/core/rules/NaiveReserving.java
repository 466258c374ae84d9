package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Party;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.Seat;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reserving, checking in and cancelling in a {@link NaiveLibrary}. */
final class NaiveReserving {

    private final NaiveLibrary library;

    NaiveReserving(NaiveLibrary library) {
        this.library = library;
    }

    Outcome reserve(Actor actor, Instant now, SeatCommand.Reserve command) {
        Outcome outcome = reserveOne(actor, now, command);
        if (outcome instanceof Outcome.Reserved(Reservation made)) {
            library.waitlist.taken(List.of(made), now);
        }
        return outcome;
    }

    /** Makes one reservation. The caller must update the waitlist afterwards. */
    Outcome reserveOne(Actor actor, Instant now, SeatCommand.Reserve asked) {
        Slot slot = library.stays.sinceFree(now, asked);
        var command = new SeatCommand.Reserve(asked.user(), asked.seat(), slot, asked.late(), asked.party());
        return refused(actor, now, command, library.reservations, NaiveWay.RESERVES)
                .or(() -> library.rules.lost(command, now))
                .orElseGet(() -> {
                    Party party = library.parties.party(actor, now, command, Optional.empty());
                    Reservation made = library.parties.withRoomAnswer(library.made(command, now), command.party());
                    return new Outcome.Reserved(
                            library.add(made.with(made.details().with(party))));
                });
    }

    Optional<Outcome> refused(
            Actor actor, Instant now, SeatCommand.Reserve command, List<Reservation> others, NaiveWay way) {
        return unknown(actor, command)
                .or(() -> wrong(command, now))
                .or(() -> taken(
                        actor,
                        command,
                        each -> way.isChange()
                                && each.status().isOpen()
                                && each.user().equals(command.user())
                                && !others.contains(each)))
                .or(() -> library.rules.refused(actor, now, command, others, way))
                .or(() -> library.hours.refused(actor, now, command, others, way))
                .or(() -> library.parties.refused(actor, command, way))
                .or(() -> library.full(now));
    }

    private Optional<Outcome> unknown(Actor actor, SeatCommand.Reserve command) {
        if (!actor.mayActFor(command.user())) {
            return Optional.of(Refusal.NOT_ALLOWED.rejected());
        }
        if (!library.hasAccount(command.user())) {
            return Optional.of(Refusal.USER_UNKNOWN.rejected());
        }
        return library.seat(command.seat()).isEmpty() ? Optional.of(Refusal.SEAT_UNKNOWN.rejected()) : Optional.empty();
    }

    Optional<Outcome> wrong(SeatCommand.Reserve command, Instant now) {
        Slot slot = command.slot();
        if (!slot.start().isBefore(slot.end())) {
            return Optional.of(Refusal.END_NOT_AFTER_START.rejected());
        }
        if (library.hours.isTooLong(command.seat(), slot, now)) {
            return Optional.of(Refusal.TOO_LONG.rejected(24));
        }
        if (!now.isBefore(slot.end())) {
            return Optional.of(Refusal.ALREADY_OVER.rejected());
        }
        if (!now.plus(library.policy.aheadMax()).isBefore(slot.start())) {
            return Optional.empty();
        }
        var early = Refusal.TOO_FAR_AHEAD.rejected(library.policy.aheadMax().toDays());
        return Optional.of(
                library.level == Level.ZERO ? early : early.from(slot.start().minus(library.policy.aheadMax())));
    }

    Optional<Outcome> taken(Actor actor, SeatCommand.Reserve command) {
        return taken(actor, command, each -> false);
    }

    private Optional<Outcome> taken(Actor actor, SeatCommand.Reserve command, Predicate<Reservation> isReplaced) {
        Seat seat = library.seat(command.seat()).orElseThrow();
        if (seat.maintenance()) {
            return Optional.of(Refusal.SEAT_IN_MAINTENANCE.rejected());
        }
        if (NaiveClosing.isClosed(seat, command.slot())) {
            Slot closed = NaiveClosing.closures(seat)
                    .filter(command.slot()::overlaps)
                    .findFirst()
                    .orElseThrow();
            return Optional.of(Refusal.SEAT_CLOSED_THEN.rejected(closed).from(closed.end()));
        }
        return library.reservations.stream()
                .filter(each ->
                        each.seat().equals(command.seat()) && each.status().blocks())
                .filter(isReplaced.negate())
                .map(Reservation::slot)
                .filter(command.slot()::overlaps)
                .min(Comparator.comparing(Slot::start))
                .<Outcome>map(Refusal.SEAT_TAKEN::rejected)
                .or(() -> library.waitlist.heldForAnother(actor, command));
    }

    Outcome checkIn(Actor actor, Instant now, SeatCommand.CheckIn command) {
        return library.own(
                actor, now, command.reservation(), true, found -> checkIn(actor, now, found, command.proof()));
    }

    Outcome checkIn(Actor actor, Instant now, Reservation standing, Optional<Proof> shown) {
        if (standing.isAway()) {
            return library.proofs
                    .returnRefused(actor, now, standing, shown)
                    .orElseGet(() -> new Outcome.CheckedIn(library.proofs.cameBack(standing)));
        }
        if (library.isAtLevelThree()
                && standing.status() == Status.CHECKED_IN
                && (NaiveArrivals.isByGate(standing) || standing.details().noCheckIn())) {
            return new Outcome.CheckedIn(standing);
        }
        if (standing.status() == Status.CHECKED_IN
                && standing.party().guests().stream()
                        .anyMatch(each -> library.parties.mayCheckIn(each.user(), standing))) {
            return new Outcome.CheckedIn(standing);
        }
        if (standing.status() != Status.CONFIRMED) {
            return Refusal.CANNOT_CHECK_IN.rejected(standing.status());
        }
        if (now.isBefore(library.rules.checkInFrom(standing))) {
            var early = Refusal.TOO_EARLY_TO_CHECK_IN.rejected();
            return library.level == Level.ZERO ? early : early.from(library.rules.checkInFrom(standing));
        }
        if (!now.isBefore(standing.slot().end())) {
            return Refusal.TOO_LATE_TO_CHECK_IN.rejected();
        }
        Optional<Proof> proof = library.proofs.proof(actor, now, standing, shown);
        return NaiveParties.pending(actor, standing)
                .or(() -> library.proofs.refused(standing, proof))
                .orElseGet(() -> new Outcome.CheckedIn(library.replace(standing.checkedInAt(now, proof))));
    }

    Outcome cancel(Actor actor, Instant now, ReservationId id) {
        return library.own(actor, now, id, standing -> {
            Status status = standing.status();
            if (status != Status.CONFIRMED && status != Status.CHECKED_IN) {
                return Refusal.CANNOT_CANCEL.rejected(status);
            }
            return library.times.tooLateToCancel(actor, now, standing).orElseGet(() -> {
                boolean counts = status == Status.CHECKED_IN && library.periods.isLimited(standing);
                Reservation cancelled = library.replace(library.givenBack(
                        actor,
                        now,
                        standing,
                        counts ? NaiveStays.cut(standing, now) : standing.with(Status.CANCELLED)));
                library.waitlist.tellAWaiter(standing, now);
                if (status == Status.CONFIRMED
                        && !NaiveParties.isPending(standing)
                        && !standing.slot().start().isAfter(now)
                        && actor.user().equals(standing.user())
                        && !library.proofs.wereScreensOff(standing, now)) {
                    if (library.book.of(standing).isOn(BookingRule.LATE_CANCEL_COUNTS)) {
                        library.noShows.missed(NaiveClosing.since(standing, standing.created()), now);
                    }
                    library.charges.missed(
                            standing,
                            new Slot(
                                    standing.slot().start(),
                                    NaiveDeadlines.min(now, standing.slot().end())));
                }
                return new Outcome.Cancelled(cancelled);
            });
        });
    }
}
