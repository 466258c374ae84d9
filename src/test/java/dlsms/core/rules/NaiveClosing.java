package dlsms.core.rules;

import dlsms.core.seat.AccountAccess;
import dlsms.core.seat.AccountFlag;
import dlsms.core.seat.AccountHistory;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Profile;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.SeatProblem;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Seat closures in the {@link NaiveLibrary} model. Affected reservations can move to the nearest free seat. */
final class NaiveClosing {

    private final NaiveLibrary library;

    NaiveClosing(NaiveLibrary library) {
        this.library = library;
    }

    Outcome changeSeat(Actor actor, Instant now, SeatCommand.ChangeSeat command) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        Optional<Seat> found = library.seat(command.seat());
        if (found.isEmpty()) {
            return Refusal.SEAT_UNKNOWN.rejected();
        }
        Seat seat = found.get();
        Seat changed = changed(library, seat, command.change().at(library::area), now);
        if (NaiveImports.isOneTooMany(library, seat, changed)) {
            return Refusal.limitReached("seatsMax", library.policy.seatsMax());
        }
        List<Reservation> hit = hit(seat, changed, now);
        if (!hit.isEmpty() && command.reserved() == SeatCommand.WhenReserved.REFUSE) {
            return Refusal.SEAT_HAS_RESERVATIONS.rejected(hit.size());
        }
        if (hit.size() > library.policy.duePerTickMax()) {
            return Refusal.limitReached("duePerTickMax", library.policy.duePerTickMax());
        }
        for (Reservation each : hit) {
            Optional<Seat> other = command.reserved() == SeatCommand.WhenReserved.MOVE
                    ? nearest(seat, rest(each, now))
                    : Optional.empty();
            Optional<Slot> kept = kept(library, each, now, piece -> !isClosed(changed, piece));
            if (other.isPresent() && (kept.isEmpty() || each.status() == Reservation.Status.CONFIRMED)) {
                move(each, other.get(), now);
            } else {
                shortenOrCancel(library, each, kept, now);
            }
        }
        library.seats.set(library.seats.indexOf(seat), changed);
        library.waitlist.waitOn(changed, now);
        var moment = new Slot(now, now.plusNanos(1_000));
        if (isClosed(seat, moment) && !isClosed(changed, moment)) {
            library.waitlist.opened(changed, now);
        }
        return new Outcome.Changed(changed);
    }

    static Seat changed(NaiveLibrary library, Seat seat, SeatChange change, Instant now) {
        if (!library.isAtLevelThree() || change.closing().isEmpty()) {
            return change.of(seat);
        }
        Slot next = change.closing().get().slot();
        var byStart = new TreeMap<Instant, SeatDetails.Closing>();
        seat.details().closings().forEach(each -> byStart.put(each.slot().start(), each));
        byStart.values()
                .removeIf(each -> !each.slot().end().isAfter(now) || next.end().equals(Instant.EPOCH));
        byStart.remove(next.start());
        if (next.end().isAfter(next.start())) {
            byStart.put(next.start(), change.closing().get());
        }
        return change.of(seat).withClosures(List.copyOf(byStart.values()));
    }

    /** Returns the longest run of at least three open five-minute pieces. A seated user can keep only the first run. */
    static Optional<Slot> kept(NaiveLibrary library, Reservation reservation, Instant now, Predicate<Slot> isOpen) {
        Slot rest = rest(reservation, now);
        Slot best = new Slot(now, now);
        Instant runStart = rest.start();
        for (Instant piece : NaiveOpeningHours.pieces(rest).toList()) {
            var run = new Slot(runStart, piece.plus(Duration.ofMinutes(5)));
            if (isOpen.test(new Slot(piece, run.end()))) {
                best = run.micros() > best.micros() ? run : best;
            } else if (reservation.status() == Reservation.Status.CHECKED_IN) {
                break;
            } else {
                runStart = run.end();
            }
        }
        return Optional.of(best)
                .filter(run -> library.isAtLevelThree() && run.length().toMinutes() >= 15);
    }

    static void shortenOrCancel(NaiveLibrary library, Reservation old, Optional<Slot> kept, Instant now) {
        Reservation marked = old.with(old.details().withInterrupted(library.isAtLevelThree()));
        if (kept.isEmpty()) {
            library.replace(NaiveStays.left(marked, now));
        } else if (kept.get().start().equals(rest(old, now).start())) {
            library.replace(marked.until(kept.get().end()));
        } else {
            Reservation anew = library.made(new SeatCommand.Reserve(old.user(), old.seat(), kept.get()), now);
            library.replace(marked.in(kept.get()).withCheckInDeadline(anew.checkInDeadline()));
        }
    }

    /** Returns whether a stay that continues in the slot is still ignored by limits on the number of reservations. */
    static boolean staysInterrupted(Reservation old, Slot slot, Instant now) {
        return old.details().interrupted()
                && List.of(old.slot().start(), rest(old, now).start()).contains(slot.start());
    }

    private List<Reservation> hit(Seat seat, Seat changed, Instant now) {
        return library.kept().stream()
                .filter(each -> each.seat().equals(seat.id())
                        && each.status().isOpen()
                        && each.slot().end().isAfter(now)
                        && !isClosed(seat, rest(each, now))
                        && isClosed(changed, rest(each, now)))
                .sorted((one, other) ->
                        one.slot().start().compareTo(other.slot().start()))
                .toList();
    }

    /** Erases a user after removing their waitlist entries, reservations and invitations one by one. */
    Outcome erase(Actor actor, Instant now, UserId id) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        if (actor.user().equals(id)) {
            return Refusal.OWN_ACCOUNT.rejected();
        }
        if (library.user(id).isEmpty()) {
            return Refusal.ACCOUNT_UNKNOWN.rejected();
        }
        List<Reservation> open = library.kept().stream()
                .filter(each -> each.user().equals(id) && each.status().isOpen())
                .toList();
        if (open.size() > library.policy.duePerTickMax()) {
            return Refusal.limitReached("duePerTickMax", library.policy.duePerTickMax());
        }
        library.waitlist.leaveAll(id, now);
        for (Reservation each : open) {
            library.replace(NaiveStays.left(each, now));
            library.waitlist.tellAWaiter(each, now);
        }
        library.kept().stream()
                .filter(each -> each.status().isOpen() && each.party().guest(id).isPresent())
                .limit(library.policy.duePerTickMax())
                .forEach(room -> library.replace(
                        room.with(room.details().with(room.party().without(id)))));
        library.parties.eraseRoomAnswers(id);
        User user = library.user(id).orElseThrow();
        return new Outcome.Changed(
                library.replace(new User(id, "erased-" + id, "", "", Role.STUDENT, user.created(), nobodys(now))));
    }

    static Stream<Slot> closures(Seat seat) {
        return seat.details().closings().stream().map(SeatDetails.Closing::slot);
    }

    static boolean isClosed(Seat seat, Slot slot) {
        return seat.maintenance()
                || closures(seat)
                        .anyMatch(each ->
                                each.start().isBefore(slot.end()) && each.end().isAfter(slot.start()));
    }

    static boolean isAllClosed(Seat seat, Slot slot) {
        return seat.maintenance()
                || closures(seat)
                        .anyMatch(each -> !each.start().isAfter(slot.start())
                                && !each.end().isBefore(slot.end()));
    }

    private static AccountStanding nobodys(Instant now) {
        return new AccountStanding(
                Profile.EMPTY,
                List.of(AccountFlag.BLOCKED),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(now),
                AccountAccess.NONE,
                AccountHistory.NONE,
                List.of(),
                List.of());
    }

    static Reservation since(Reservation reservation, Instant moment) {
        return reservation.in(rest(reservation, moment));
    }

    static Slot rest(Reservation reservation, Instant now) {
        Instant start = reservation.slot().start();
        return new Slot(start.isBefore(now) ? now : start, reservation.slot().end());
    }

    Outcome relocate(Actor actor, Instant now, SeatCommand.ReportProblem command) {
        return library.own(actor, now, command.reservation(), found -> {
            if (!found.status().isOpen()) {
                return Refusal.CANNOT_MOVE.rejected(found.status());
            }
            Outcome arrival = found.status() == Reservation.Status.CHECKED_IN && !found.isAway()
                    ? new Outcome.CheckedIn(found)
                    : library.reserving.checkIn(actor, now, found, command.proof());
            if (!(arrival instanceof Outcome.CheckedIn(Reservation present))) {
                return arrival;
            }
            Reservation old =
                    library.replace(present.with(present.details().with(new SeatProblem(command.kind(), now))));
            Seat own = library.seat(old.seat()).orElseThrow();
            return alike(own).stream()
                    .filter(seat -> library.full(now).isEmpty()
                            && library.reserving
                                    .taken(actor, new SeatCommand.Reserve(old.user(), seat.id(), rest(old, now)))
                                    .isEmpty())
                    .filter(seat -> library.reservations.stream()
                            .noneMatch(each -> each.seat().equals(seat.id())
                                    && each.status().blocks()
                                    && each.details().problem().isPresent()
                                    && each.slot().end().plusSeconds(3_600).isAfter(now)))
                    .min(Comparator.comparing((Seat seat) -> !alike(seat).contains(own))
                            .thenComparing(seat -> onPlan(own, seat))
                            .thenComparing(seat -> distance(own, seat)))
                    .map(seat -> library.changes.moved(now, old, NaiveChanges.continued(library, old, seat.id(), now)))
                    .orElse(new Outcome.Changed(old));
        });
    }

    private static double onPlan(Seat one, Seat other) {
        return one.details()
                .position()
                .flatMap(from -> other.details().position().map(to -> Math.hypot(from.x() - to.x(), from.y() - to.y())))
                .orElse(Double.MAX_VALUE);
    }

    private Optional<Seat> nearest(Seat closed, Slot slot) {
        return alike(closed).stream()
                .filter(seat -> !isClosed(seat, slot)
                        && library.isFree(seat.id(), slot)
                        && !library.waitlist.isHeld(seat.id(), slot))
                .min(Comparator.comparing(seat -> distance(seat, closed)));
    }

    private List<Seat> alike(Seat closed) {
        List<Seat> free = new ArrayList<>();
        for (Seat seat : library.seats) {
            boolean alike = seat.branch().equals(closed.branch())
                    && seat.area().equals(closed.area())
                    && !seat.equals(closed)
                    && seat.details().features().containsAll(closed.details().features())
                    && seat.details().people() >= closed.details().people()
                    && (seat.power() || !closed.power())
                    && (seat.monitor() || !closed.monitor());
            if (alike) {
                free.add(seat);
            }
        }
        return free;
    }

    private static int distance(Seat one, Seat other) {
        return Math.abs(one.number() - other.number());
    }

    private void move(Reservation from, Seat to, Instant now) {
        Reservation there = NaiveChanges.continued(library, from, to.id(), now);
        library.periods.moveOn(NaiveStays.left(from, now), to.id());
        library.add(from.isAway() ? there.withCheckInDeadline(from.checkInDeadline()) : there);
    }
}
