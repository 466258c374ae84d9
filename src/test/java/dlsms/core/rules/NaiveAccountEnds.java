package dlsms.core.rules;

import dlsms.core.seat.AccountLife;
import dlsms.core.seat.Actor;
import dlsms.core.seat.LibraryDetail;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.User;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.UnusedAccounts;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Account expiry in the {@link NaiveLibrary} model, evaluated at a fixed time. */
final class NaiveAccountEnds {

    private final NaiveLibrary library;
    private final Instant now;
    private final Map<LibraryDetail, String> details;

    NaiveAccountEnds(NaiveLibrary library, Instant now) {
        this.library = library;
        this.now = now;
        this.details = library.places.of(Scope.ALL).map(PlaceDetails::library).orElse(new TreeMap<>());
    }

    Outcome decide(Actor actor, AccountCommand command) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        return switch (command) {
            case AccountCommand.SetUnusedMonths(int months) ->
                library.places.change(
                        actor, new SeatCommand.ChangePlace(Scope.ALL, new UnusedAccounts(months, since()).change()));
            case AccountCommand.NoteUse(List<UserId> users) -> each(users, this::use);
            case AccountCommand.EndAccounts(List<UserId> users, int days) ->
                each(users, user -> {
                    if (isStudent(user) && !user.life().endedByStaff()) {
                        announce(user, days, true);
                    }
                });
            case AccountCommand.ReviewAccounts(List<UserId> users) -> each(users, this::review);
        };
    }

    private Outcome each(List<UserId> users, Consumer<User> change) {
        if (users.size() > 200) {
            return Refusal.limitReached("accountsPerEntryMax", 200);
        }
        users.stream().distinct().forEach(id -> library.user(id).ifPresent(change));
        return new Outcome.Done();
    }

    private void review(User user) {
        boolean reserves = library.kept().stream()
                .anyMatch(each -> each.status().isOpen() && each.user().equals(user.id()));
        boolean isFree = !reserves && !isInvitedOrOffered(user.id());
        AccountLife life = user.life();
        if (isErased(user)) {
            if (isFree && isOver(user.standing().signedOut().orElseThrow().plus(Duration.ofDays(1)))) {
                remove(user);
            }
        } else if (reserves && !life.endedByStaff() && use(user)) {
            return;
        } else if (!isStudent(user) || !life.endedByStaff() && !isUnused(user)) {
            library.replace(user.with(new AccountLife(life.used(), Optional.empty(), false)));
        } else if (life.ends().isEmpty()) {
            announce(user, 30, false);
        } else if (isFree && isOver(life.ends().get())) {
            remove(user);
        }
    }

    private boolean isInvitedOrOffered(UserId user) {
        return library.kept().stream()
                        .anyMatch(each -> each.status().isOpen()
                                && each.party().guest(user).isPresent())
                || library.waitlist.entries.stream()
                        .anyMatch(
                                each -> each.user().equals(user) && each.offer().isPresent());
    }

    private boolean use(User user) {
        boolean isNoted = user.life().ends().isPresent()
                || isSet() && isStudent(user) && isOver(lastUse(user).plus(Duration.ofDays(30)));
        if (isNoted) {
            library.replace(user.with(new AccountLife(Optional.of(now), Optional.empty(), false)));
        }
        return isNoted;
    }

    private void announce(User user, int days, boolean byStaff) {
        Optional<Instant> ends = Optional.of(now.plus(Duration.ofDays(days)));
        library.replace(user.with(new AccountLife(user.life().used(), ends, byStaff)));
    }

    private void remove(User user) {
        library.waitlist.leaveAll(user.id(), now);
        library.parties.eraseRoomAnswers(user.id());
        library.users.remove(user);
        library.removedUsers += 1;
    }

    private boolean isSet() {
        return details.containsKey(LibraryDetail.UNUSED_MONTHS);
    }

    private boolean isUnused(User user) {
        return isSet()
                && isOver(lastUse(user)
                        .atZone(ZoneOffset.UTC)
                        .plusMonths(Integer.parseInt(details.get(LibraryDetail.UNUSED_MONTHS)))
                        .toInstant());
    }

    private Instant since() {
        return isSet() ? Micros.toInstant(Long.parseLong(details.get(LibraryDetail.USE_NOTED_SINCE))) : now;
    }

    private Instant lastUse(User user) {
        return Collections.max(
                List.of(since(), user.created(), user.life().used().orElse(Instant.MIN)));
    }

    private boolean isOver(Instant moment) {
        return !moment.isAfter(now);
    }

    private static boolean isStudent(User user) {
        return !user.isPrivileged() && !isErased(user);
    }

    static boolean isErased(User user) {
        return user.studentId().equals("erased-" + user.number()) && (user.name() + user.passwordHash()).isEmpty();
    }
}
