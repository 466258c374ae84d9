package dlsms.core.rules;

import dlsms.core.seat.AccountSecurity;
import dlsms.core.seat.Cause;
import dlsms.core.seat.IssuedKey;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.RevokedSessions;
import dlsms.core.seat.User;
import dlsms.core.seat.command.CredentialCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.OneTimeCode;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.TypedText;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a credential from gaining rights. Only administrators and full staff issue credentials for others, and every
 * staff role is part of an administrator's. So the one dangerous rise is that to operator or full staff, which ends
 * whatever an administrator may hold.
 */
final class CredentialRules {

    private CredentialRules() {}

    /** Returns whether the actor counts as staff through a staff role, rather than as full staff. */
    static boolean isByAdministrator(RuleContext context) {
        return context.actor().staff()
                && context.state()
                        .user(context.actor().user())
                        .filter(actor -> actor.role() == Role.STUDENT)
                        .isPresent();
    }

    private static boolean isByKeyOf(RuleContext context, User person) {
        return context.state().user(context.actor().user()).stream()
                .flatMap(program -> program.security().keys().stream())
                .anyMatch(key -> key.issuer().equals(person.id()));
    }

    /** Returns whether staff without a local password act on their own account, in person or with their key. */
    private static boolean isOwnUniversityAccount(RuleContext context, User user) {
        return user.passwordHash().isEmpty()
                && (user.isPrivileged() && context.actor().user().equals(user.id()) || isByKeyOf(context, user));
    }

    /**
     * Refuses three changes: turning a person into a program or back, detaching one's own account from the university,
     * and restoring a person's rights with a key that they created.
     */
    static Optional<Outcome.Rejected> refused(RuleContext context, User before, UserChange change) {
        if (!context.has(Behaviour.CREDENTIAL_ORIGINS)) {
            return Optional.empty();
        }
        if (change.studentId()
                .filter(id -> OwnIds.isProgram(id) != OwnIds.isProgram(before.studentId())
                        || OwnIds.isScreen(id) != OwnIds.isScreen(before.studentId()))
                .isPresent()) {
            return Optional.of(Refusal.ACCOUNT_KIND_FIXED.rejected());
        }
        boolean detaches =
                change.unlink() || !TypedText.same(change.studentId().orElse(before.studentId()), before.studentId());
        if (detaches && !before.standing().identities().isEmpty() && isOwnUniversityAccount(context, before)) {
            return Optional.of(Refusal.OWN_ACCOUNT.rejected());
        }
        if (!isByKeyOf(context, before)) {
            return Optional.empty();
        }
        User after = change.of(before);
        boolean gains = before.standing().blocked() && !after.standing().blocked()
                || !before.grantedRights().include(after.grantedRights());
        return gains ? Optional.of(Refusal.OWN_ACCOUNT.rejected()) : Optional.empty();
    }

    /** Returns a changed account without the credentials and sessions that the change ends. */
    static User changed(RuleContext context, User before, User after) {
        if (!context.has(Behaviour.CREDENTIAL_ORIGINS)) {
            return after;
        }
        User user = after;
        if (!TypedText.same(before.studentId(), after.studentId()) && isByAdministrator(context)) {
            user = user.with(user.security().withKnownToAdministrator(true).withRenamedByAdministrator(true));
        }
        if (before.role() == Role.STUDENT && after.role() != Role.STUDENT) {
            user = closedToAdministrators(context, user);
        }
        return withSessionsEnded(context, before, user);
    }

    private static User closedToAdministrators(RuleContext context, User promoted) {
        AccountSecurity security = promoted.security();
        User user = promoted;
        if (security.knownToAdministrator()) {
            user = withoutPassword(context, user);
        }
        if (security.renamedByAdministrator()) {
            user = context.signedOut(UserChange.NONE.unlinked().of(user));
        }
        return user.with(user.standing().with(promoted.standing().code().filter(OneTimeCode::byFullStaff)))
                .with(user.security().withKnownToAdministrator(false).withRenamedByAdministrator(false));
    }

    /** Removes the password with its second factor, and ends all sessions and keys. */
    static User withoutPassword(RuleContext context, User user) {
        return context.signedOut(user.withPassword("").with(user.security().withSecondFactor(Optional.empty())));
    }

    static User withSessionsEnded(RuleContext context, User before, User after) {
        if (!context.has(Behaviour.SESSION_REVOCATION)) {
            return after;
        }
        RevokedSessions revoked = after.security().revoked().afterChange(before, after, context.now());
        return revoked.equals(after.security().revoked())
                ? after
                : after.with(after.security().with(revoked));
    }

    /**
     * Refuses a password for a program, and one that people from the university would give themselves. Their account
     * would then keep its role after they have left the university's group.
     */
    private static Optional<Outcome.Rejected> refusedPassword(RuleContext context, User user) {
        if (!context.has(Behaviour.CREDENTIAL_ORIGINS)) {
            return Optional.empty();
        }
        if (OwnIds.isProgram(user.studentId())) {
            return Optional.of(Refusal.ACCOUNT_KIND_FIXED.rejected());
        }
        return isOwnUniversityAccount(context, user) ? Optional.of(Refusal.OWN_ACCOUNT.rejected()) : Optional.empty();
    }

    static Decision setCode(RuleContext context, SeatCommand.SetCode command) {
        Optional<Outcome.Rejected> refusal =
                context.state().user(command.user()).flatMap(user -> refusedPassword(context, user));
        if (refusal.isPresent()) {
            return Decision.of(refusal.get());
        }
        OneTimeCode code = code(context, command.codeHash(), command.days());
        return UserRules.changed(
                context,
                command.user(),
                Cause.CODE_SET,
                before -> before.with(before.standing().with(Optional.of(code))));
    }

    static OneTimeCode code(RuleContext context, String hash, int days) {
        return new OneTimeCode(
                hash,
                context.now().plus(Duration.ofDays(days)),
                context.has(Behaviour.CREDENTIAL_ORIGINS) && !isByAdministrator(context));
    }

    /**
     * Sets the actor's own password, or any password if the actor is staff. It ends all sessions, because somebody else
     * who knew the old password may be signed in.
     */
    static Decision setPassword(RuleContext context, SeatCommand.SetPassword command) {
        if (!context.actor().mayActFor(command.user())) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        return context.state()
                .user(command.user())
                .flatMap(user -> refused(context, user, command.proof()))
                .map(Decision::of)
                .orElseGet(() -> UserRules.changed(
                        context,
                        command.user(),
                        Cause.PASSWORD_SET,
                        user -> context.signedOut(user.withPassword(command.passwordHash())
                                .with(withNewPassword(context, user, command.proof())))));
    }

    /** Refuses a proof that has ended since the node checked it. */
    private static Optional<Outcome.Rejected> refused(RuleContext context, User user, String proof) {
        if (proof.isEmpty()) {
            return refusedPassword(context, user);
        }
        boolean isValid = proof.equals(SeatCommand.SetPassword.BY_EMAIL)
                ? !user.isPrivileged()
                : proof.equals(user.passwordHash()) || redeemed(user, proof).isPresent();
        return isValid ? Optional.empty() : Optional.of(Refusal.NOT_ALLOWED.rejected());
    }

    private static Optional<OneTimeCode> redeemed(User user, String proof) {
        return user.standing().code().filter(code -> code.hash().equals(proof));
    }

    private static AccountSecurity withNewPassword(RuleContext context, User user, String proof) {
        AccountSecurity security = user.security();
        boolean isByOwner = context.actor().user().equals(user.id());
        if (!context.has(Behaviour.CREDENTIAL_ORIGINS)
                || isByOwner && (proof.isEmpty() || proof.equals(user.passwordHash()))) {
            return security;
        }
        // An administrator may have set the address to which a code was emailed.
        boolean isKnown = isByOwner
                ? redeemed(user, proof).filter(OneTimeCode::byFullStaff).isEmpty()
                : isByAdministrator(context);
        return security.withKnownToAdministrator(isKnown);
    }

    static Decision issueKey(RuleContext context, CredentialCommand.IssueKey command) {
        Optional<User> program = context.state().user(command.user());
        if (program.filter(user -> !OwnIds.isProgram(user.studentId())).isPresent()) {
            return Decision.of(Refusal.ACCOUNT_KIND_FIXED.rejected());
        }
        if (program.filter(user -> user.security().keysAt(context.now()).size() >= IssuedKey.KEYS_MAX)
                .isPresent()) {
            return Decision.of(Refusal.limitReached("keysPerProgramMax", IssuedKey.KEYS_MAX));
        }
        var key = new IssuedKey(
                command.kind(), command.issuer(), context.now(), context.now().plus(Duration.ofDays(command.days())));
        return UserRules.changed(context, command.user(), Cause.ACCESS_KEY_ISSUED, user -> {
            AccountSecurity security = user.security();
            return user.with(security.withKeys(Stream.concat(security.keysAt(context.now()).stream(), Stream.of(key))
                            .toList())
                    .withKnownToAdministrator(security.knownToAdministrator()
                            || key.kind().equals(IssuedKey.API) && isByAdministrator(context)));
        });
    }
}
