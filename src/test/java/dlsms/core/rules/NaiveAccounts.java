package dlsms.core.rules;

import dlsms.core.seat.AccountAccess;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.PushSubscription;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.TermsOfUse;
import dlsms.core.seat.User;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.OneTimeCode;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Registration, identity linking and message settings in the {@link NaiveLibrary} model. */
final class NaiveAccounts {

    private static final List<String> TOPICS = List.of("offers", "reminders", "changes", "reservations", "account");

    private final NaiveLibrary library;

    NaiveAccounts(NaiveLibrary library) {
        this.library = library;
    }

    Outcome register(Actor actor, Instant now, SeatCommand.Register command) {
        if (command.role() == Role.STAFF && !actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        return refused(command.studentId()).orElseGet(() -> {
            library.users.add(new User(
                    next(),
                    command.studentId(),
                    command.name(),
                    command.passwordHash(),
                    command.role(),
                    now,
                    AccountStanding.NEW));
            return new Outcome.Registered(library.users.getLast());
        });
    }

    private UserId next() {
        return library.nextUser();
    }

    private Optional<Outcome> refused(String studentId) {
        if (isTaken(studentId, next())) {
            return Optional.of(Refusal.STUDENT_ID_TAKEN.rejected());
        }
        return library.isFullOfUsers()
                ? Optional.of(Refusal.limitReached("usersMax", library.policy.usersMax()))
                : Optional.empty();
    }

    private boolean isTaken(String studentId, UserId own) {
        return library.users.stream()
                .anyMatch(user -> !user.id().equals(own) && library.areSame(user.studentId(), studentId));
    }

    Outcome link(Actor actor, Instant now, SeatCommand.LinkPerson command) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        for (User user : library.users) {
            if (user.standing().identities().contains(command.identity())) {
                return changed(told(user, command));
            }
        }
        Optional<User> known = library.byStudentId(command.studentId());
        return known.isPresent() ? link(now, known.get(), command) : add(now, command);
    }

    private Outcome add(Instant now, SeatCommand.LinkPerson command) {
        return refused(command.studentId()).orElseGet(() -> {
            var made = new User(
                    next(),
                    command.studentId().strip(),
                    command.name(),
                    "",
                    command.told().role().orElse(Role.STUDENT),
                    now,
                    AccountStanding.NEW.with(command.identity()));
            library.users.add(command.told().of(made));
            return new Outcome.Changed(library.users.getLast());
        });
    }

    private Outcome link(Instant now, User user, SeatCommand.LinkPerson command) {
        if (user.studentId().startsWith("erased-")) {
            return Refusal.STUDENT_ID_TAKEN.rejected();
        }
        for (ExternalIdentity other : user.standing().identities()) {
            if (other.issuer().equals(command.identity().issuer())) {
                return Refusal.LINKED_TO_ANOTHER.rejected();
            }
        }
        boolean hasCode = user.standing().code().isPresent()
                && user.standing().code().get().until().isAfter(now)
                && user.standing().code().get().hash().equals(command.proof());
        boolean hasPassword = !user.passwordHash().isEmpty();
        boolean isStaff = user.isPrivileged();
        boolean isToldStaff = command.told().role().equals(Optional.of(Role.STAFF));
        if (!hasCode && (hasPassword ? !user.passwordHash().equals(command.proof()) : isStaff && !isToldStaff)) {
            return Refusal.LINK_NEEDS_PASSWORD.rejected();
        }
        User own = user;
        if (hasCode && hasPassword) {
            own = user.withPassword("").with(user.standing().signedOutAt(now));
        }
        return changed(linked(told(own, command), command.identity()));
    }

    private static User linked(User user, ExternalIdentity identity) {
        Optional<OneTimeCode> none = Optional.empty();
        return user.with(user.standing().with(none).with(identity));
    }

    private User told(User user, SeatCommand.LinkPerson command) {
        List<User> others = new ArrayList<>(library.users);
        others.removeIf(other -> other.id().equals(user.id())
                || other.role() != Role.STAFF
                || other.standing().access().rightsBlocked());
        boolean keepsRole = !user.passwordHash().isEmpty()
                || others.isEmpty() && !command.told().role().equals(Optional.of(Role.STAFF));
        boolean keepsId =
                user.studentId().strip().equalsIgnoreCase(command.studentId().strip())
                        || isTaken(command.studentId().strip(), user.id());
        User after = command.told()
                .role(command.told().role().filter(any -> !keepsRole))
                .studentId(Optional.of(command.studentId().strip()).filter(any -> !keepsId))
                .of(user);
        return counted(library, user, after);
    }

    Outcome messages(Actor actor, Instant now, SeatCommand.OwnMessages command) {
        return switch (command) {
            case SeatCommand.ChooseMessages choose -> chooseMessages(actor, choose);
            case SeatCommand.Subscribe subscribe -> subscribe(actor, now, subscribe);
            case SeatCommand.MarkAddress mark -> mark(actor, now, mark);
        };
    }

    private Outcome mark(Actor actor, Instant now, SeatCommand.MarkAddress command) {
        if (!actor.mayActFor(command.user())) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        Optional<User> known = library.user(command.user());
        if (known.isEmpty()) {
            return Refusal.ACCOUNT_UNKNOWN.rejected();
        }
        AccountStanding standing = known.get().standing();
        if (standing.profile().get(ProfileField.EMAIL).equals(command.email())) {
            Instant since = standing.profile().bounced().orElse(now);
            standing = standing.withBounce(command.bounces() ? Optional.of(since) : Optional.empty());
        }
        return changed(known.get().with(standing));
    }

    private Outcome chooseMessages(Actor actor, SeatCommand.ChooseMessages command) {
        if (!actor.mayActFor(command.user())) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        Optional<User> known = library.user(command.user());
        if (known.isEmpty()) {
            return Refusal.ACCOUNT_UNKNOWN.rejected();
        }
        UserChange change = UserChange.NONE;
        for (Map.Entry<ProfileField, String> text : command.texts().entrySet()) {
            String next = text.getKey() == ProfileField.MESSAGES
                    ? choices(known.get().standing().profile().get(ProfileField.MESSAGES), text.getValue())
                    : text.getValue();
            change = change.with(text.getKey(), Optional.of(next));
        }
        User after = counted(library, known.get(), change.of(known.get()));
        boolean isConfirmed = command.texts().containsKey(ProfileField.EMAIL);
        return changed(isConfirmed ? after.with(after.standing().withBounce(Optional.empty())) : after);
    }

    private static String choices(String before, String changed) {
        SortedMap<Integer, String> all = new TreeMap<>();
        for (String choice : (before + " " + changed).strip().split(" ")) {
            all.put(TOPICS.indexOf(choice.split(":")[0]), choice);
        }
        return String.join(" ", all.values());
    }

    private Outcome subscribe(Actor actor, Instant now, SeatCommand.Subscribe command) {
        if (!actor.mayActFor(command.user())) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        Optional<User> known = library.user(command.user());
        if (known.isEmpty()) {
            return Refusal.ACCOUNT_UNKNOWN.rejected();
        }
        List<PushSubscription> all = new ArrayList<>(known.get().standing().subscriptions());
        all.removeIf(each -> each.endpoint().equals(command.endpoint()));
        command.keys().ifPresent(keys -> all.add(new PushSubscription(command.endpoint(), keys, now)));
        if (all.size() > 10) {
            all.removeFirst();
        }
        return changed(known.get().with(known.get().standing().withSubscriptions(all)));
    }

    Outcome privacy(Actor actor, Instant now, PrivacyCommand command) {
        Optional<UserId> id = switch (command) {
            case PrivacyCommand.RenewCalendar renew -> Optional.of(renew.user());
            case PrivacyCommand.EndSession end -> Optional.of(end.user());
            case PrivacyCommand.NoteExport export -> export.user();
            case PrivacyCommand.AcceptTerms _, PrivacyCommand.SetTerms _ -> Optional.of(actor.user());
        };
        boolean isExport = command instanceof PrivacyCommand.NoteExport;
        if (!actor.staff() && (isExport || !id.equals(Optional.of(actor.user())))) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        return id.isEmpty()
                ? new Outcome.Done()
                : library.user(id.get())
                        .map(user -> changed(user.with(
                                user.standing().with(access(user.standing().access(), command, now)))))
                        .orElse(Refusal.ACCOUNT_UNKNOWN.rejected());
    }

    private static AccountAccess access(AccountAccess before, PrivacyCommand command, Instant now) {
        return switch (command) {
            case PrivacyCommand.RenewCalendar _ -> before.withRenewedCalendar(now);
            case PrivacyCommand.EndSession end -> before.withEndedSession(end.signIn(), now);
            case PrivacyCommand.AcceptTerms(int version) ->
                before.with(before.terms()
                        .filter(old -> old.version() == version)
                        .orElse(new TermsOfUse.Acceptance(version, now)));
            case PrivacyCommand.NoteExport _, PrivacyCommand.SetTerms _ -> before;
        };
    }

    /** Applies a change. From level 3 on, staff lose their rights when they become both blocked and staff. */
    static User changed(NaiveLibrary library, User before, UserChange change) {
        User after = counted(library, before, (library.isAtLevelThree() ? named(library, change) : change).of(before));
        boolean was = before.standing().blocked() && before.isPrivileged();
        boolean is = after.standing().blocked() && after.isPrivileged();
        return !library.isAtLevelThree() || was == is
                ? after
                : after.with(after.standing().with(after.standing().access().withRightsBlocked(is)));
    }

    /** Counts a replaced student ID or address, from level 3 on. */
    private static User counted(NaiveLibrary library, User before, User after) {
        if (!library.isAtLevelThree()) {
            return after;
        }
        String email = before.standing().profile().get(ProfileField.EMAIL);
        boolean ofId = !library.areSame(before.studentId(), after.studentId());
        boolean ofEmail = !email.isEmpty()
                && !library.areSame(email, after.standing().profile().get(ProfileField.EMAIL));
        return after.with(after.standing().with(after.standing().access().withChangesCounted(ofId, ofEmail)));
    }

    static UserChange named(NaiveLibrary library, UserChange change) {
        return change.assigned(change.assignment()
                .map(given -> given.renamed(typed -> library.book.branch(typed).orElse(typed.strip()))));
    }

    /** Returns the other users who have the card that a change gives to a user, from level 3 on. */
    static List<User> holders(NaiveLibrary library, User user, UserChange change) {
        String card = change.texts().getOrDefault(ProfileField.CARD, "");
        return library.users.stream()
                .filter(other -> library.isAtLevelThree()
                        && !card.isEmpty()
                        && !card.equals(user.standing().card()))
                .filter(other -> other.standing().card().equals(card))
                .toList();
    }

    private Outcome changed(User after) {
        return new Outcome.Changed(library.replace(after).withoutHash());
    }
}
