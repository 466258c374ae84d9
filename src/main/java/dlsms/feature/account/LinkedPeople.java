package dlsms.feature.account;

import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.TypedText;
import dlsms.integration.auth.Person;
import dlsms.service.Call;
import dlsms.service.CallOrigin;
import dlsms.service.Failure;
import dlsms.service.Result;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the accounts of people who have a permanent identity at the university. Each account is linked to one person,
 * and only that person can sign in to it through the university. The rules decide which account to link. Thread-safe.
 */
final class LinkedPeople {

    private static final Logger LOG = LoggerFactory.getLogger(LinkedPeople.class);

    private final Accounts accounts;

    LinkedPeople(Accounts accounts) {
        this.accounts = accounts;
    }

    /** Checks the password or code that a person entered to prove that they own an account. */
    interface Proof {

        /** The proof of a person who entered no password or code. */
        Proof NONE = account -> CompletableFuture.completedFuture(Result.ok(""));

        /**
         * Returns the hash of the account's password or code if the person entered it, for {@link
         * SeatCommand.LinkPerson}.
         */
        CompletableFuture<Result<String>> hash(User account);
    }

    /** Finds, links or creates the person's account. */
    CompletableFuture<Result<User>> account(
            Call call, CallOrigin from, Person person, ExternalIdentity identity, Proof proof) {
        return accounts.byIdentity(call, identity)
                .thenCompose(result -> result.then(linked -> linked.isPresent()
                        ? updated(call, person, identity, linked.get())
                        : link(call, person, identity, proof)))
                .whenComplete((result, error) -> {
                    if (result instanceof Result.Failed<User>(Failure.Rejected(var why), var basis)) {
                        LogIns.refused(hint(person, identity, why.refusal()), from);
                    }
                });
    }

    /** Updates the account only if the university's data differs, so most sign-ins write no log entry. */
    private CompletableFuture<Result<User>> updated(Call call, Person person, ExternalIdentity identity, User user) {
        boolean isUpToDate = TypedText.same(user.studentId(), person.studentId())
                && person.role().filter(role -> role != user.role()).isEmpty()
                && person.group()
                        .filter(group -> !group.equals(user.standing().group()))
                        .isEmpty()
                && ConfirmedPeople.newEmail(person, Optional.of(user)).isEmpty()
                && ConfirmedPeople.newAssignment(person, Optional.of(user)).isEmpty();
        return isUpToDate
                ? CompletableFuture.completedFuture(Result.ok(user))
                : accounts.link(call, command(person, identity, Optional.of(user), ""))
                        .thenApply(result -> result.map(after -> logDifferences(person, after)));
    }

    private CompletableFuture<Result<User>> link(Call call, Person person, ExternalIdentity identity, Proof proof) {
        return accounts.byStudentId(call, person.studentId())
                .thenCompose(result -> result.then(known -> known.map(proof::hash)
                        .orElseGet(() -> Proof.NONE.hash(null))
                        .thenCompose(typed ->
                                typed.then(hash -> accounts.link(call, command(person, identity, known, hash))))))
                .thenApply(result -> result.map(user -> {
                    LOG.info(
                            "event=account-linked user={} studentId={} issuer={}",
                            user.number(),
                            user.studentId(),
                            identity.issuer());
                    return logDifferences(person, user);
                }));
    }

    private static SeatCommand.LinkPerson command(
            Person person, ExternalIdentity identity, Optional<User> known, String proof) {
        var reported = UserChange.described(Optional.empty(), person.role(), person.group())
                .with(ProfileField.EMAIL, ConfirmedPeople.newEmail(person, known))
                .assigned(person.assignment());
        return new SeatCommand.LinkPerson(identity, person.studentId(), person.name(), reported, proof);
    }

    /** Logs a warning if the account's role or student ID differs from what the university reports. */
    private static User logDifferences(Person person, User user) {
        if (person.role().filter(role -> role != user.role()).isPresent()) {
            ConfirmedPeople.roleKept(
                    user,
                    user.passwordHash().isEmpty() ? ConfirmedPeople.LAST_ADMINISTRATOR : ConfirmedPeople.HAS_PASSWORD);
        }
        if (!TypedText.same(user.studentId(), person.studentId())) {
            LOG.warn(
                    "event=student-id-kept user={} studentId={} why=\"another account has {}, the new one\"",
                    user.number(),
                    user.studentId(),
                    person.studentId());
        }
        return user;
    }

    /** Returns a log message that explains the refusal and how an administrator can resolve it. */
    private static String hint(Person person, ExternalIdentity identity, Refusal why) {
        String account = "the account " + person.studentId();
        return switch (why) {
            case LINKED_TO_ANOTHER ->
                account + " is linked to another person at " + identity.issuer()
                        + ". If the ID was given again, erase the account or give it another ID;"
                        + " if it is the same person: bin/dlsms user change " + person.studentId() + " --unlink";
            case LINK_NEEDS_PASSWORD ->
                account + " has a password, or rights of staff that the university doesn't confirm:"
                        + " its owner types the password once, or a code from staff";
            default -> account + " can't be made: " + why.text();
        };
    }
}
