package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Walk-ins, breaks, check-outs and account changes in the {@link NaiveLibrary} model. */
final class NaiveStays {

    private final NaiveLibrary library;

    NaiveStays(NaiveLibrary library) {
        this.library = library;
    }

    /** Returns the requested slot, with its start moved past any overlapping reservations that have already ended. */
    Slot sinceFree(Instant now, SeatCommand.Reserve asked) {
        Slot slot = asked.slot();
        Instant start = library.reservations.stream()
                .filter(each ->
                        each.seat().equals(asked.seat()) && each.status().blocks())
                .map(Reservation::slot)
                .filter(each -> each.overlaps(slot) && !each.end().isAfter(now))
                .map(Slot::end)
                .max(Comparator.naturalOrder())
                .orElse(slot.start());
        return library.isBelowLevelTwo() || asked.late() || !now.isBefore(slot.end())
                ? slot
                : new Slot(start, slot.end());
    }

    Outcome sitDown(Actor actor, Instant now, SeatCommand.SitDown command) {
        var reserve = new SeatCommand.Reserve(command.user(), command.seat(), new Slot(now, command.end()));
        Optional<Outcome> refused =
                library.reserving.refused(actor, now, reserve, library.reservations, NaiveWay.SITS_DOWN);
        if (refused.isPresent()) {
            return refused.get();
        }
        Reservation made = library.made(reserve, now);
        Optional<Proof> proof = library.proofs.proof(actor, now, made, command.proof());
        boolean isUncounted = NaiveWay.SITS_DOWN.isUncounted(library.book.of(made));
        return library.proofs.refused(made, proof).orElseGet(() -> {
            Reservation there = library.add(
                    made.with(made.details().withUncounted(isUncounted)).checkedInAt(now, proof));
            library.waitlist.taken(List.of(there), now);
            return new Outcome.Reserved(there);
        });
    }

    Outcome stepAway(Actor actor, Instant now, ReservationId id) {
        return whoIsThere(actor, now, id, Refusal.CANNOT_LEAVE, there -> {
            Optional<Instant> back = library.times.awayTime(there, now).map(now::plus);
            if (there.isAway()) {
                return new Outcome.Changed(there);
            }
            return back.isEmpty()
                    ? Refusal.NO_BREAKS.rejected().from(library.times.nextMeal(there, now))
                    : new Outcome.Changed(library.replace(there.withCheckInDeadline(back)));
        });
    }

    Outcome end(Actor actor, Instant now, ReservationId id) {
        return whoIsThere(actor, now, id, Refusal.CANNOT_END, there -> {
            Reservation ended = library.replace(library.givenBack(actor, now, there, cut(there, now)));
            library.waitlist.tellAWaiter(there, now);
            return new Outcome.Changed(ended);
        });
    }

    private Outcome whoIsThere(
            Actor actor, Instant now, ReservationId id, Refusal otherwise, Function<Reservation, Outcome> change) {
        return library.own(
                actor,
                now,
                id,
                reservation -> reservation.status() == Status.CHECKED_IN
                        ? change.apply(reservation)
                        : otherwise.rejected(reservation.status()));
    }

    /** Returns the reservation as it is after the seat has been taken away from its user. */
    static Reservation left(Reservation open, Instant now) {
        return open.status() == Status.CHECKED_IN ? cut(open, now) : open.with(Status.CANCELLED);
    }

    /** Ends a checked-in reservation at {@code moment}, or cancels it if it has not started. */
    static Reservation cut(Reservation there, Instant moment) {
        if (!there.slot().start().isBefore(moment)) {
            return there.with(Status.CANCELLED);
        }
        return new Reservation(
                there.id(),
                there.user(),
                there.seat(),
                new Slot(
                        there.slot().start(),
                        moment.isAfter(there.slot().end()) ? there.slot().end() : moment),
                Status.COMPLETED,
                there.created(),
                there.checkedIn(),
                Optional.empty(),
                there.details());
    }

    Outcome signOut(Actor actor, Instant now, UserId id) {
        if (!actor.mayActFor(id)) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        return library.user(id)
                .<Outcome>map(user -> new Outcome.Changed(
                        library.replace(user.with(user.standing().signedOutAt(now)))
                                .withoutHash()))
                .orElse(Refusal.ACCOUNT_UNKNOWN.rejected());
    }

    Outcome changeUser(Actor actor, Instant now, UserId id, UserChange change) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        if (actor.user().equals(id)
                && (change.role().equals(Optional.of(Role.STUDENT))
                        || change.blocked().equals(Optional.of(true)))) {
            return Refusal.OWN_ACCOUNT.rejected();
        }
        if (change.studentId().stream()
                .anyMatch(wanted -> library.users.stream()
                        .anyMatch(other -> !other.id().equals(id) && library.areSame(other.studentId(), wanted)))) {
            return Refusal.STUDENT_ID_TAKEN.rejected();
        }
        for (String typed : change.assignment().orElse(Assignment.NONE).branches()) {
            if (library.book.branch(typed).filter(name -> !name.isEmpty()).isEmpty()) {
                return Refusal.BRANCH_UNKNOWN.rejected();
            }
        }
        return library.user(id)
                .<Outcome>map(user -> {
                    if (!NaiveAccounts.holders(library, user, change).isEmpty()) {
                        return Refusal.CARD_TAKEN.rejected();
                    }
                    User changed = NaiveAccounts.changed(library, user, NaiveAccounts.named(library, change));
                    User after = library.replace(
                            change.unlink() ? changed.with(changed.standing().signedOutAt(now)) : changed);
                    if (after.standing().blocked() && !user.standing().blocked()) {
                        library.waitlist.blocked(id, now);
                    }
                    return new Outcome.Changed(after.withoutHash());
                })
                .orElse(Refusal.ACCOUNT_UNKNOWN.rejected());
    }

    Outcome setPassword(Actor actor, Instant now, UserId id, String hash) {
        if (!actor.mayActFor(id)) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        Optional<User> found = library.user(id);
        if (found.isEmpty()) {
            return Refusal.ACCOUNT_UNKNOWN.rejected();
        }
        User user = found.get();
        var changed = new User(
                id,
                user.studentId(),
                user.name(),
                hash,
                user.role(),
                user.created(),
                user.standing().with(Optional.empty()).signedOutAt(now));
        library.replace(changed);
        return new Outcome.Changed(changed.withoutHash());
    }
}
