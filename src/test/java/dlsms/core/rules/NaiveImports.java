package dlsms.core.rules;

import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.OneTimeCode;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** User and seat imports in the {@link NaiveLibrary} model. If one row is refused, all rows are rolled back. */
final class NaiveImports {

    private final NaiveLibrary library;

    NaiveImports(NaiveLibrary library) {
        this.library = library;
    }

    Outcome setCode(Actor actor, Instant now, SeatCommand.SetCode command) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        return library.user(command.user())
                .<Outcome>map(user -> new Outcome.Changed(library.replace(user.with(user.standing()
                                .with(Optional.of(new OneTimeCode(
                                        command.codeHash(), now.plus(Duration.ofDays(command.days())))))))
                        .withoutHash()))
                .orElse(Refusal.ACCOUNT_UNKNOWN.rejected());
    }

    private <T> Outcome allOrNone(List<T> records, Supplier<Outcome> change) {
        List<T> before = List.copyOf(records);
        Outcome outcome = change.get();
        if (outcome instanceof Outcome.Rejected) {
            records.clear();
            records.addAll(before);
        }
        return outcome;
    }

    Outcome users(Actor actor, Instant now, SeatCommand.ImportUsers command) {
        return actor.staff()
                ? allOrNone(library.users, () -> importUsers(actor, now, command))
                : Refusal.NOT_ALLOWED.rejected();
    }

    private Outcome importUsers(Actor actor, Instant now, SeatCommand.ImportUsers command) {
        int before = library.users.size();
        int changed = 0;
        int number = 0;
        for (SeatCommand.UserRow row : command.users()) {
            number += 1;
            Optional<User> found = library.byStudentId(row.studentId());
            if (found.isPresent()) {
                User old = found.get();
                if (row.change().blocked().orElse(false) && actor.user().equals(old.id())) {
                    return Refusal.OWN_ACCOUNT.rejected().ofItem(number);
                }
                User listed = old.life().endedByStaff() ? old.with(old.life().kept()) : old;
                changed += library.replace(applied(listed, row.change())).equals(old) ? 0 : 1;
            } else if (library.users.stream().anyMatch(each -> library.areSame(each.studentId(), row.studentId()))) {
                return Refusal.STUDENT_ID_TAKEN.rejected().ofItem(number);
            } else if (library.isFullOfUsers()) {
                return Refusal.limitReached("usersMax", library.policy.usersMax())
                        .ofItem(number);
            } else {
                library.users.add(user(now, command, row));
            }
        }
        return new Outcome.Imported(library.users.size() - before, changed);
    }

    private User user(Instant now, SeatCommand.ImportUsers command, SeatCommand.UserRow row) {
        var code = new OneTimeCode(row.codeHash(), now.plus(Duration.ofDays(command.codeDays())));
        String id = row.studentId().strip();
        AccountStanding standing =
                row.codeHash().isEmpty() ? AccountStanding.NEW : AccountStanding.NEW.with(Optional.of(code));
        return applied(new User(library.nextUser(), id, id, "", Role.STUDENT, now, standing), row.change());
    }

    private User applied(User user, UserChange change) {
        NaiveAccounts.holders(library, user, change)
                .forEach(other -> library.replace(
                        UserChange.NONE.with(ProfileField.CARD, Optional.of("")).of(other)));
        return NaiveAccounts.changed(library, user, change);
    }

    Outcome seats(Actor actor, Instant now, SeatCommand.ImportSeats command) {
        return actor.staff()
                ? allOrNone(library.seats, () -> importSeats(now, command))
                : Refusal.NOT_ALLOWED.rejected();
    }

    private Outcome importSeats(Instant now, SeatCommand.ImportSeats command) {
        int before = library.seats.size();
        int changed = 0;
        int number = 0;
        Set<SeatId> touched = new TreeSet<>();
        for (SeatCommand.SeatRow row : command.seats()) {
            number += 1;
            String branch = spelled(row.branch(), library.seats.stream().map(Seat::branch));
            String area = spelled(row.area(), library.seats.stream().map(Seat::area));
            Optional<Seat> found =
                    row.seat().isPresent() ? library.seat(row.seat().get()) : labelled(branch, area, row.change());
            if (found.isPresent()) {
                long hit = hit(now, found.get(), row.change());
                if (hit > 0) {
                    return Refusal.SEAT_HAS_RESERVATIONS.rejected(hit).ofItem(number);
                }
                Seat after = NaiveClosing.changed(library, found.get(), row.change(), now);
                if (isOneTooMany(library, found.get(), after)) {
                    return full(number);
                }
                changed += after.equals(found.get()) ? 0 : 1;
                library.seats.set(library.seats.indexOf(found.get()), after);
                touched.add(after.id());
            } else if (row.seat().isPresent()) {
                return Refusal.SEAT_UNKNOWN.rejected().ofItem(number);
            } else if (library.isFullOfSeats()) {
                return full(number);
            } else {
                var id = new SeatId(library.seats.size() + 1);
                library.seats.add(
                        row.change().of(new Seat(id, branch, area, false, false, false, "", SeatDetails.USUAL)));
            }
        }
        touched.forEach(id -> library.waitlist.waitOn(library.seat(id).orElseThrow(), now));
        return new Outcome.Imported(library.seats.size() - before, changed);
    }

    private Outcome full(int row) {
        return Refusal.limitReached("seatsMax", library.policy.seatsMax()).ofItem(row);
    }

    /** Returns whether the change would reactivate a retired seat although the seat limit is reached. */
    static boolean isOneTooMany(NaiveLibrary library, Seat before, Seat after) {
        return !library.isBelowLevelTwo()
                && before.details().retired()
                && !after.details().retired()
                && library.isFullOfSeats();
    }

    private Optional<Seat> labelled(String branch, String area, SeatChange row) {
        List<Seat> alike = library.seats.stream()
                .filter(each -> each.branch().equals(branch)
                        && each.area().equals(area)
                        && !each.label().isEmpty()
                        && row.label().equals(Optional.of(each.label())))
                .toList();
        return NaiveLibrary.first(alike, each -> !each.details().retired())
                .or(() -> NaiveLibrary.first(alike, each -> row.retired().equals(Optional.of(true))));
    }

    /** Returns the existing spelling of a name. The level is not checked, because level 0 has no imports. */
    private static String spelled(String typed, Stream<String> names) {
        List<String> inUse = names.toList();
        return inUse.contains(typed)
                ? typed
                : NaiveLibrary.first(inUse, name -> name.strip().equalsIgnoreCase(typed.strip()))
                        .orElse(typed.strip());
    }

    private long hit(Instant now, Seat seat, SeatChange change) {
        return library.kept().stream()
                .filter(each -> each.seat().equals(seat.id())
                        && each.status().isOpen()
                        && each.slot().end().isAfter(now))
                .filter(each -> !NaiveClosing.isClosed(seat, NaiveClosing.rest(each, now))
                        && NaiveClosing.isClosed(
                                NaiveClosing.changed(library, seat, change, now), NaiveClosing.rest(each, now)))
                .count();
    }
}
