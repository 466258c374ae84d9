package dlsms.core.rules;

import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.state.Capacity;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.OneTimeCode;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.TypedText;
import dlsms.core.seat.value.UserId;
import java.util.List;
import java.util.Optional;

/**
 * Decides which account belongs to a person who has signed in at the university. Universities reuse student IDs, and an
 * ID may coincide with that of a local account. Therefore an ID alone never opens an account that may belong to
 * somebody else.
 */
final class LinkRules {

    private final Policy policy;

    LinkRules(Policy policy) {
        this.policy = policy;
    }

    Decision link(RuleContext context, SeatCommand.LinkPerson command) {
        SeatState state = context.state();
        Optional<User> linked = state.userByIdentity(command.identity());
        if (linked.isPresent()) {
            return changed(Cause.USER_CHANGED, linked.get(), told(context, linked.get(), command));
        }
        Optional<User> known = state.userByStudentId(command.studentId());
        if (known.isEmpty()) {
            return added(context, command);
        }
        boolean hasCode = hasCode(context, known.get(), command);
        return refused(state, known.get(), command, hasCode).map(Decision::of).orElseGet(() -> {
            User own = hasCode ? withoutPassword(context, known.get()) : known.get();
            return changed(Cause.USER_LINKED, known.get(), linked(told(context, own, command), command.identity()));
        });
    }

    private static Optional<Outcome> refused(
            SeatState state, User user, SeatCommand.LinkPerson command, boolean hasCode) {
        if (user.isErased()) {
            return Optional.of(Refusal.STUDENT_ID_TAKEN.rejected());
        }
        if (user.standing().identities().stream()
                .anyMatch(each -> each.issuer().equals(command.identity().issuer()))) {
            return Optional.of(Refusal.LINKED_TO_ANOTHER.rejected());
        }
        boolean isProven = user.passwordHash().isEmpty()
                ? hasRightsOf(state, user, command.told())
                : user.passwordHash().equals(command.proof());
        return hasCode || isProven ? Optional.empty() : Optional.of(Refusal.LINK_NEEDS_PASSWORD.rejected());
    }

    /** Returns whether the reported roles include every right that the account has. */
    private static boolean hasRightsOf(SeatState state, User user, UserChange told) {
        Assignment reported = told.assignment().orElse(Assignment.NONE).renamed(state.places()::branch);
        return told.role().equals(Optional.of(Role.STAFF))
                || reported.includes(user.assignment())
                        && (user.role() == Role.STUDENT || told.role().equals(Optional.of(user.role())));
    }

    private static boolean hasCode(RuleContext context, User user, SeatCommand.LinkPerson command) {
        Optional<OneTimeCode> code = user.standing().code();
        return code.filter(each ->
                        each.hash().equals(command.proof()) && context.now().isBefore(each.until()))
                .isPresent();
    }

    /**
     * Removes the password and ends all sessions. A person who needs a one-time code doesn't know the password, but
     * somebody else might.
     */
    private static User withoutPassword(RuleContext context, User user) {
        return user.passwordHash().isEmpty() ? user : CredentialRules.withoutPassword(context, user);
    }

    /** Links the identity, and removes the one-time code, which is no longer needed. */
    private static User linked(User user, ExternalIdentity identity) {
        return user.with(user.standing().with(Optional.empty()).with(identity));
    }

    /** Applies the attributes that the university reports. The name is kept, because the library may have set it. */
    private static User told(RuleContext context, User user, SeatCommand.LinkPerson command) {
        SeatState state = context.state();
        Optional<String> studentId = Optional.of(TypedText.clean(command.studentId()))
                .filter(next -> !TypedText.same(next, user.studentId()) && !state.isTaken(next, user.id()));
        UserChange change = command.told()
                .assigned(user.passwordHash().isEmpty() ? command.told().assignment() : Optional.empty())
                .role(command.told().role().filter(next -> mayHave(state, user, next)))
                .studentId(studentId);
        // The university vouches for the person if it confirms the ID, or gives the role itself.
        boolean isConfirmed = TypedText.same(studentId.orElse(user.studentId()), command.studentId())
                || change.role().filter(role -> role != Role.STUDENT).isPresent();
        User after =
                UserRules.applied(context, change, isConfirmed ? confirmed(context, user, command.identity()) : user);
        // With a code from before, the owner could set a password, and would then keep the role for good.
        boolean gains = context.has(Behaviour.CREDENTIAL_ORIGINS)
                && !user.grantedRights().include(after.grantedRights());
        return gains ? after.with(after.standing().with(Optional.empty())) : after;
    }

    /** After an administrator has changed the ID, only the identity that confirms the new one stays linked. */
    private static User confirmed(RuleContext context, User user, ExternalIdentity identity) {
        List<ExternalIdentity> linked = user.standing().identities();
        User next = user.with(user.security().withRenamedByAdministrator(false));
        if (!user.security().renamedByAdministrator() || linked.stream().allMatch(identity::equals)) {
            return next;
        }
        User unlinked = context.signedOut(UserChange.NONE.unlinked().of(next));
        return linked.contains(identity) ? unlinked.with(unlinked.standing().with(identity)) : unlinked;
    }

    /**
     * Returns whether the university may set this role. An account with a password gets its role from the library,
     * because somebody else may know the password. The last administrator keeps the role, so that rights can always be
     * restored.
     */
    private static boolean mayHave(SeatState state, User user, Role next) {
        return user.passwordHash().isEmpty() && (next == Role.STAFF || !state.isLastAdministrator(user));
    }

    private Decision added(RuleContext context, SeatCommand.LinkPerson command) {
        SeatState state = context.state();
        if (state.isTaken(command.studentId(), new UserId(0))) {
            return Decision.of(Refusal.STUDENT_ID_TAKEN.rejected());
        }
        if (Capacity.users(state) >= policy.usersMax()) {
            return Decision.of(Refusal.limitReached("usersMax", policy.usersMax()));
        }
        var user = new User(
                new UserId(state.lastIds().user() + 1),
                TypedText.clean(command.studentId()),
                command.name(),
                "",
                Role.STUDENT,
                context.now(),
                AccountStanding.NEW.with(command.identity()));
        User told = UserRules.applied(context, command.told(), user);
        return Decision.of(new Outcome.Changed(told), SeatEvent.Changed.added(Cause.USER_REGISTERED, told));
    }

    private static Decision changed(Cause cause, User before, User after) {
        var outcome = new Outcome.Changed(after.withoutHash());
        return after.equals(before)
                ? Decision.of(outcome)
                : Decision.of(outcome, SeatEvent.Changed.updated(cause, before, after));
    }
}
