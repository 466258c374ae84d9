package dlsms.feature.account;

import dlsms.core.seat.ProfileField;
import dlsms.core.seat.User;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.TypedText;
import dlsms.integration.auth.Person;
import dlsms.service.Call;
import dlsms.service.CallOrigin;
import dlsms.service.Failure;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds or creates the accounts of people whom the university's account service or directory has authenticated. The
 * university identifies a person only by an ID, which may coincide with that of somebody else's account here. So a
 * university sign-in never opens a staff account that has a password, and never grants rights to an account whose
 * password somebody may know. Thread-safe.
 */
final class ConfirmedPeople {

    /** Log messages that explain why an account keeps its role although the university reports a different role. */
    static final String HAS_PASSWORD =
            "has a password, which somebody else may know: an administrator can give the rights";

    static final String LAST_ADMINISTRATOR = "is the last administrator";

    private static final Logger LOG = LoggerFactory.getLogger(ConfirmedPeople.class);

    private final Accounts accounts;
    private final LinkedPeople linked;

    ConfirmedPeople(Accounts accounts) {
        this.accounts = accounts;
        this.linked = new LinkedPeople(accounts);
    }

    /** Returns the person's account. It is created at the first sign-in and then updated from the university's data. */
    CompletableFuture<Result<User>> account(Call call, CallOrigin from, Person person) {
        return account(call, from, person, LinkedPeople.Proof.NONE);
    }

    /**
     * @param proof checks that the person owns the existing account with their ID; some accounts require this before
     *     they are linked
     */
    CompletableFuture<Result<User>> account(Call call, CallOrigin from, Person reported, LinkedPeople.Proof proof) {
        Person person = reported.assigned(accounts.canAssign() ? reported.assignment() : Optional.empty());
        return Inputs.check(
                        Inputs.required(TextRule.STUDENT_ID, person.studentId()),
                        Inputs.required(TextRule.NAME, person.name()),
                        person.group().flatMap(group -> Inputs.text(TextRule.GROUP, group)),
                        person.identity().flatMap(each -> Inputs.required(TextRule.ISSUER, each.issuer())),
                        person.identity().flatMap(each -> Inputs.required(TextRule.SUBJECT, each.subject())))
                .then(fine -> refusalReason(person, Optional.empty())
                        .map(why -> refused(why, from))
                        .orElseGet(() -> person.identity().isPresent() && accounts.canLink()
                                ? linked.account(
                                        call, from, person, person.identity().get(), proof)
                                : unlinked(call, from, person)));
    }

    /** Finds the account by student ID. Used below level 2, and if the university has no permanent identities. */
    private CompletableFuture<Result<User>> unlinked(Call call, CallOrigin from, Person person) {
        return accounts.byStudentId(call, person.studentId())
                .thenCompose(result -> result.then(known -> refusalReason(person, known)
                        .map(why -> refused(why, from))
                        .orElseGet(() -> updated(call, person, known))))
                // Check again, because the account may have been given rights or a password in the meantime.
                .thenCompose(result -> result.then(user -> refusalReason(person, Optional.of(user))
                        .map(why -> refused(why, from))
                        .orElseGet(() -> CompletableFuture.completedFuture(Result.ok(user)))));
    }

    /** Returns why a university sign-in must not open the account, or empty if it may. */
    private static Optional<String> refusalReason(Person person, Optional<User> known) {
        if (OwnIds.isProgram(person.studentId()) || OwnIds.isScreen(person.studentId())) {
            return Optional.of("the account " + person.studentId() + " belongs to a program or a screen");
        }
        if (known.filter(User::isErased).isPresent()) {
            return Optional.of("the account " + person.studentId() + " is erased");
        }
        if (known.filter(user -> !user.standing().identities().isEmpty()).isPresent()) {
            return Optional.of("the account " + person.studentId() + " is linked to a person at the university,"
                    + " and this way of signing in doesn't say who that is");
        }
        return known.filter(User::isStaffWithPassword)
                .map(staff -> "the account " + staff.studentId()
                        + " has rights of staff and a password: its owner signs in with that,"
                        + " if --passwords allows it");
    }

    private static CompletableFuture<Result<User>> refused(String why, CallOrigin from) {
        LogIns.refused(why, from);
        return CompletableFuture.completedFuture(Result.failed(new Failure.LibraryAccount()));
    }

    private CompletableFuture<Result<User>> updated(Call call, Person person, Optional<User> known) {
        // Below level 2, accounts have no email address.
        Optional<String> email = accounts.canLink() ? newEmail(person, known) : Optional.empty();
        return role(call, person, known)
                .thenCompose(result -> result.then(role -> {
                    // Keep the name of an existing account, because the library may have set it.
                    Optional<String> name = known.isEmpty() ? Optional.of(person.name()) : Optional.empty();
                    boolean isUpToDate = known.filter(user ->
                                    role.filter(next -> next != user.role()).isEmpty()
                                            && person.group()
                                                    .filter(group -> !group.equals(
                                                            user.standing().group()))
                                                    .isEmpty()
                                            && email.isEmpty()
                                            && newAssignment(person, known).isEmpty())
                            .isPresent();
                    return isUpToDate
                            ? CompletableFuture.completedFuture(Result.ok(known.orElseThrow()))
                            : put(
                                            call,
                                            person.studentId(),
                                            UserChange.described(name, role, person.group())
                                                    .with(ProfileField.EMAIL, email)
                                                    .assigned(newAssignment(person, known)))
                                    .thenCompose(done -> done.then(after -> role.isPresent()
                                            ? revertedIfUnsafe(
                                                    call, known.map(User::role).orElse(Role.STUDENT), after)
                                            : CompletableFuture.completedFuture(done)));
                }));
    }

    /** Returns the email address that the university reports, unless the account already has an address. */
    static Optional<String> newEmail(Person person, Optional<User> known) {
        boolean hasAddress = known.filter(user ->
                        !user.standing().profile().get(ProfileField.EMAIL).isEmpty())
                .isPresent();
        return hasAddress ? Optional.empty() : person.email();
    }

    /** Returns the staff role that the university reports, unless the account has it already or has a password. */
    static Optional<Assignment> newAssignment(Person person, Optional<User> known) {
        return person.assignment()
                .filter(next -> known.stream()
                        .allMatch(user -> user.passwordHash().isEmpty()
                                && !next.renamed(TypedText::key)
                                        .equals(user.assignment().renamed(TypedText::key))));
    }

    private CompletableFuture<Result<User>> put(Call call, String studentId, UserChange change) {
        return accounts.put(Call.bySystem("", call.timeout()), studentId, change);
    }

    /**
     * Reverts a role change if, concurrently, the account was given a password or the only other administrator lost
     * that role.
     */
    private CompletableFuture<Result<User>> revertedIfUnsafe(Call call, Role before, User after) {
        var fine = CompletableFuture.completedFuture(Result.ok(after));
        if (after.role() == before) {
            return fine;
        }
        var back = UserChange.described(Optional.empty(), Optional.of(before), Optional.empty());
        if (!after.passwordHash().isEmpty()) {
            return put(call, after.studentId(), back);
        }
        return before != Role.STAFF
                ? fine
                : accounts.isLastAdministrator(call, after)
                        .thenCompose(result -> result.then(last -> last ? put(call, after.studentId(), back) : fine));
    }

    /** Returns the account's new role, or empty if it keeps its role. */
    private CompletableFuture<Result<Optional<Role>>> role(Call call, Person person, Optional<User> known) {
        var reported = CompletableFuture.completedFuture(Result.ok(person.role()));
        Optional<Role> before = known.map(User::role);
        if (person.role().isEmpty() || person.role().equals(before)) {
            return reported;
        }
        if (known.filter(user -> !user.passwordHash().isEmpty()).isPresent()) {
            return kept(known.get(), HAS_PASSWORD);
        }
        if (!before.equals(Optional.of(Role.STAFF))) {
            return reported;
        }
        return accounts.isLastAdministrator(call, known.get())
                .thenCompose(result -> result.then(last -> last ? kept(known.get(), LAST_ADMINISTRATOR) : reported));
    }

    private static CompletableFuture<Result<Optional<Role>>> kept(User user, String why) {
        roleKept(user, why);
        return CompletableFuture.completedFuture(Result.ok(Optional.empty()));
    }

    static void roleKept(User user, String why) {
        LOG.warn("event=role-kept user={} studentId={} why=\"it {}\"", user.number(), user.studentId(), why);
    }
}
