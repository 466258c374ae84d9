package dlsms.feature.account;

import dlsms.core.seat.ProfileField;
import dlsms.core.seat.User;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.TextRule;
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
 * Accounts for people whom the university has confirmed, by its account service or its directory. The university knows
 * a person only by an ID, which may by chance be that of somebody else's account here. So it opens no account with
 * staff's rights that has a password, and gives no rights to an account whose password somebody may know. Any thread.
 */
final class ConfirmedPeople {

    /** Why an account keeps its role, whatever the university says. */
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

    /** The person's account. It is made at the first time, and then follows what the university says. */
    CompletableFuture<Result<User>> account(Call call, CallOrigin from, Person person) {
        return account(call, from, person, LinkedPeople.Proof.NONE);
    }

    /** @param proof that an account with the person's ID is theirs, which some need before they are linked */
    CompletableFuture<Result<User>> account(Call call, CallOrigin from, Person person, LinkedPeople.Proof proof) {
        return Inputs.check(
                        Inputs.required(TextRule.STUDENT_ID, person.studentId()),
                        Inputs.required(TextRule.NAME, person.name()),
                        person.group().flatMap(group -> Inputs.text(TextRule.GROUP, group)),
                        person.identity().flatMap(each -> Inputs.required(TextRule.ISSUER, each.issuer())),
                        person.identity().flatMap(each -> Inputs.required(TextRule.SUBJECT, each.subject())))
                .then(fine -> closed(person, Optional.empty())
                        .map(why -> refused(why, from))
                        .orElseGet(() -> person.identity()
                                .filter(any -> accounts.canLink())
                                .map(identity -> linked.account(call, from, person, identity, proof))
                                .orElseGet(() -> unlinked(call, from, person))));
    }

    /** The account with the person's ID: below level 2, and where the university has no permanent names for people. */
    private CompletableFuture<Result<User>> unlinked(Call call, CallOrigin from, Person person) {
        return accounts.byStudentId(call, person.studentId())
                .thenCompose(result -> result.then(known -> closed(person, known)
                        .map(why -> refused(why, from))
                        .orElseGet(() -> followed(call, person, known))))
                // The account may have got its rights or its password meanwhile.
                .thenCompose(result -> result.then(user -> closed(person, Optional.of(user))
                        .map(why -> refused(why, from))
                        .orElseGet(() -> CompletableFuture.completedFuture(Result.ok(user)))));
    }

    /** Why the university's word doesn't open the account; empty: it does. */
    private static Optional<String> closed(Person person, Optional<User> known) {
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

    private CompletableFuture<Result<User>> followed(Call call, Person person, Optional<User> known) {
        // Below level 2 accounts have no address.
        Optional<String> email = newEmail(person, known).filter(any -> accounts.canLink());
        return role(call, person, known)
                .thenCompose(result -> result.then(role -> {
                    // Names that the library has set stay as they are.
                    var name = Optional.of(person.name()).filter(any -> known.isEmpty());
                    boolean isAsTold = known.filter(user ->
                                    role.filter(next -> next != user.role()).isEmpty()
                                            && person.group()
                                                    .filter(group -> !group.equals(
                                                            user.standing().group()))
                                                    .isEmpty()
                                            && email.isEmpty())
                            .isPresent();
                    return isAsTold
                            ? CompletableFuture.completedFuture(Result.ok(known.orElseThrow()))
                            : put(
                                            call,
                                            person.studentId(),
                                            UserChange.described(name, role, person.group())
                                                    .with(ProfileField.EMAIL, email))
                                    .thenCompose(done -> done.then(after -> role.isPresent()
                                            ? checked(
                                                    call, known.map(User::role).orElse(Role.STUDENT), after)
                                            : CompletableFuture.completedFuture(done)));
                }));
    }

    /** The address that the university tells, if the account has none. People may have set another one. */
    static Optional<String> newEmail(Person person, Optional<User> known) {
        return person.email()
                .filter(any -> known.filter(user -> !user.standing()
                                .profile()
                                .get(ProfileField.EMAIL)
                                .isEmpty())
                        .isEmpty());
    }

    private CompletableFuture<Result<User>> put(Call call, String studentId, UserChange change) {
        return accounts.put(Call.bySystem("", call.timeout()), studentId, change);
    }

    /**
     * Takes a new role back that is no longer right: the account has got a password meanwhile, or the other
     * administrator has lost the role at the same time.
     */
    private CompletableFuture<Result<User>> checked(Call call, Role before, User after) {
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

    /** The new role of the account. Empty: it keeps its role. */
    private CompletableFuture<Result<Optional<Role>>> role(Call call, Person person, Optional<User> known) {
        var told = CompletableFuture.completedFuture(Result.ok(person.role()));
        Optional<Role> before = known.map(User::role);
        if (person.role().isEmpty() || person.role().equals(before)) {
            return told;
        }
        if (known.filter(user -> !user.passwordHash().isEmpty()).isPresent()) {
            return kept(known.get(), HAS_PASSWORD);
        }
        if (!before.equals(Optional.of(Role.STAFF))) {
            return told;
        }
        return accounts.isLastAdministrator(call, known.get())
                .thenCompose(result -> result.then(last -> last ? kept(known.get(), LAST_ADMINISTRATOR) : told));
    }

    private static CompletableFuture<Result<Optional<Role>>> kept(User user, String why) {
        roleKept(user, why);
        return CompletableFuture.completedFuture(Result.ok(Optional.empty()));
    }

    static void roleKept(User user, String why) {
        LOG.warn("event=role-kept user={} studentId={} why=\"it {}\"", user.number(), user.studentId(), why);
    }
}
