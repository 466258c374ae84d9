package dlsms.feature.account;

import dlsms.core.model.ProfileField;
import dlsms.core.model.Refusal;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.TypedText;
import dlsms.integration.auth.Person;
import dlsms.service.Call;
import dlsms.service.CallOrigin;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the accounts of people who have a permanent identity at the university. Each account is linked to one person,
 * and only that person can sign in to the account through the university. The account to link is chosen when the
 * {@link LibraryCommand.LinkPerson} command is applied. Thread-safe.
 */
final class LinkedUsers {

    private static final Logger LOG = LoggerFactory.getLogger(LinkedUsers.class);

    private final Accounts accounts;

    LinkedUsers(Accounts accounts) {
        this.accounts = accounts;
    }

    /** Checks the password or code that a person entered to prove that they own an account. */
    interface OwnershipProof {

        /** Used when the person entered no password or code. Always returns an empty hash. */
        OwnershipProof NONE = account -> "";

        /**
         * If the person entered the account's password or sign-in code, returns the stored hash of that password or
         * code. The hash serves as the proof in {@link LibraryCommand.LinkPerson}.
         */
        String hash(User account);
    }

    /** Finds, links or creates the person's account. */
    User findOrLink(Call call, CallOrigin origin, Person person, ExternalIdentity identity, OwnershipProof proof) {
        try {
            Optional<User> linkedUser = accounts.findByIdentity(call, identity);
            return linkedUser.isPresent()
                    ? updateIfChanged(call, person, identity, linkedUser.get())
                    : link(call, person, identity, proof);
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Rejected(var reason)) {
                SignInFlow.logRefusal(refusalHint(person, identity, reason.refusal()), origin);
            }
            throw e;
        }
    }

    /** Updates the account only if the university's data differs, so most sign-ins write no log entry. */
    private User updateIfChanged(Call call, Person person, ExternalIdentity identity, User user) {
        boolean isUpToDate = TypedText.areEquivalent(user.studentId(), person.studentId())
                && person.role().filter(role -> role != user.role()).isEmpty()
                && ClaimedGroups.areStored(person, user)
                && UniversityUsers.newEmail(person, Optional.of(user)).isEmpty()
                && UniversityUsers.newAssignment(person, Optional.of(user)).isEmpty();
        if (isUpToDate) {
            return user;
        }
        User updated = accounts.link(call, linkCommand(person, identity, Optional.of(user), ""));
        logDifferences(person, updated);
        return updated;
    }

    private User link(Call call, Person person, ExternalIdentity identity, OwnershipProof proof) {
        Optional<User> existingUser = accounts.findByStudentId(call, person.studentId());
        String hash = existingUser.map(proof::hash).orElse("");
        User user = accounts.link(call, linkCommand(person, identity, existingUser, hash));
        existingUser.ifPresent(before -> accounts.notifyOfLink(before, user));
        LOG.info(
                "event=account-linked user={} studentId={} issuer={}",
                user.number(),
                user.studentId(),
                identity.issuer());
        logDifferences(person, user);
        return user;
    }

    private static LibraryCommand.LinkPerson linkCommand(
            Person person, ExternalIdentity identity, Optional<User> existingUser, String proof) {
        var universityData = UserChange.ofBasicFields(Optional.empty(), person.role(), Optional.empty())
                .withGroups(ClaimedGroups.of(person))
                .with(ProfileField.EMAIL, UniversityUsers.newEmail(person, existingUser))
                .withAssignment(person.assignment());
        return new LibraryCommand.LinkPerson(identity, person.studentId(), person.name(), universityData, proof);
    }

    /** Logs a warning if the account's role or student ID differs from what the university reports. */
    private static void logDifferences(Person person, User user) {
        if (person.role().filter(role -> role != user.role()).isPresent()) {
            UniversityUsers.logRoleKept(
                    user,
                    user.passwordHash().isEmpty()
                            ? UniversityUsers.LAST_ADMIN_REASON
                            : UniversityUsers.HAS_PASSWORD_REASON);
        }
        if (!TypedText.areEquivalent(user.studentId(), person.studentId())) {
            LOG.warn(
                    "event=student-id-kept user={} studentId={} why=\"another account has {}, the new one\"",
                    user.number(),
                    user.studentId(),
                    person.studentId());
        }
    }

    /** Returns a log message that explains the refusal and how an administrator can resolve it. */
    private static String refusalHint(Person person, ExternalIdentity identity, Refusal reason) {
        String account = "the account " + person.studentId();
        return switch (reason) {
            case LINKED_TO_ANOTHER ->
                account + " is linked to another person at " + identity.issuer()
                        + ". If the ID was given again, erase the account or give it another ID;"
                        + " if it is the same person: bin/dlsms user change " + person.studentId() + " --unlink";
            case LINK_NEEDS_PASSWORD ->
                account + " has a password, or rights of staff that the university doesn't confirm:"
                        + " its owner types the password once, or a code from staff";
            default -> account + " can't be made: " + reason.text();
        };
    }
}
