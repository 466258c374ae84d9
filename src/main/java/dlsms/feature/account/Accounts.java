package dlsms.feature.account;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.OneTimeCode;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.UserId;
import dlsms.engine.node.Clock;
import dlsms.engine.node.Deadline;
import dlsms.integration.auth.OneTimeCodes;
import dlsms.integration.auth.Passwords;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Accounts of students and staff. Any thread. */
public final class Accounts {

    private static final Result<Optional<User>> TOO_EARLY =
            Result.failed(new Failure.Unavailable(Failure.Reason.NOT_READY, "the first accounts are being made"));

    private static final String ME = "me";
    private static final String STUDENT = "student:";
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    /** Long enough for somebody at the desk and for a mail. */
    private static final int CODE_DAYS = 3;

    private final Gateway gateway;
    private final Passwords passwords;
    private final AccountSearch search = new AccountSearch();

    Accounts(Gateway gateway, Passwords passwords) {
        this.gateway = gateway;
        this.passwords = passwords;
    }

    /** The input of a registration. */
    public record Registration(String studentId, String name, String password) {

        @Override
        public String toString() {
            return "Registration(" + studentId + ")";
        }
    }

    /**
     * Finds the user with a student ID; empty if there is none. While the first accounts are being made, the answer for
     * an unknown ID is {@link #TOO_EARLY}, because its account may follow.
     */
    CompletableFuture<Result<Optional<User>>> byStudentId(Call call, String studentId) {
        boolean early = gateway.readiness().makesAccounts(); // before the look: or they may be made after it
        return gateway.read(call, state -> state.userByStudentId(studentId))
                .thenApply(result -> result.flatMap(user -> early && user.isEmpty() ? TOO_EARLY : Result.ok(user)));
    }

    /** Whether accounts can be linked to people at the university: an older node would lose the link. */
    boolean canLink() {
        return gateway.machine().level().compareTo(Level.TWO) >= 0;
    }

    /** Finds the user who is linked to a person at the university. */
    CompletableFuture<Result<Optional<User>>> byIdentity(Call call, ExternalIdentity identity) {
        return gateway.read(call, state -> state.userByIdentity(identity));
    }

    /** Finds, links or makes the account of a person whom the university has confirmed. */
    CompletableFuture<Result<User>> link(Call call, SeatCommand.LinkPerson command) {
        return gateway.change(Call.bySystem("", call.timeout()), command, User.class)
                .thenCompose(done -> gateway.readAfter(
                        call, done, (state, user) -> state.user(user.id()).orElse(user)));
    }

    /**
     * Finds the account that a caller names.
     *
     * @param reference {@code me}, or empty; an account's number; {@code student:ID}
     */
    public CompletableFuture<Result<UserId>> resolve(Call call, String reference) {
        if (reference.isEmpty() || reference.equals(ME)) {
            UserId self = call.actor().user();
            return CompletableFuture.completedFuture(
                    self.value() == 0 ? bad("'me' is nobody: this token belongs to no account") : Result.ok(self));
        }
        if (NUMBER.matcher(reference).matches()) {
            return CompletableFuture.completedFuture(Result.ok(new UserId(Integer.parseInt(reference))));
        }
        if (!reference.startsWith(STUDENT)) {
            return CompletableFuture.completedFuture(
                    bad("user is 'me', the number of an account, or 'student:' and a student ID"));
        }
        // Others than staff don't learn whether somebody else has an account.
        return gateway.read(
                        call,
                        state -> state.userByStudentId(reference.substring(STUDENT.length()))
                                .or(() -> changedByFirstAttempt(call))
                                .map(User::id)
                                .filter(call.actor()::mayAskFor))
                .thenApply(result -> result.flatMap(found -> found.map(Result::ok)
                        .orElseGet(() -> call.actor().role().worksInLibrary()
                                ? unknown()
                                : Result.failed(new Failure.Rejected(Refusal.NOT_ALLOWED.rejected())))));
    }

    /** A retry must find its account even if the first attempt has erased it or changed its student ID. */
    private Optional<User> changedByFirstAttempt(Call call) {
        return gateway.machine()
                .outcomeOf(call.actor().user(), call.requestId())
                .flatMap(outcome -> outcome instanceof Outcome.Changed changed && changed.record() instanceof User user
                        ? Optional.of(user)
                        : Optional.empty());
    }

    private static Result<UserId> bad(String text) {
        return Result.failed(Failure.Invalid.of(Failure.Flaw.BAD_VALUE, "user", text));
    }

    private static <T> Result<T> unknown() {
        return Result.failed(new Failure.Rejected(Refusal.ACCOUNT_UNKNOWN.rejected()));
    }

    public CompletableFuture<Result<User>> get(Call call, UserId id) {
        return Inputs.check(Inputs.mayAskFor(call, id))
                .then(fine -> gateway.read(
                        call,
                        state -> gateway.machine().accounts().isRemoved(id)
                                ? Optional.of(state.accounts().orErased(id))
                                : state.user(id)))
                .thenApply(result -> result.flatMap(user -> user.map(Result::ok).orElseGet(Accounts::unknown)));
    }

    /**
     * Accounts by number.
     *
     * @param query parts of a student id, a card number or a name, in whatever case; empty: all
     * @param after only accounts with higher numbers
     */
    public CompletableFuture<Result<List<User>>> find(Call call, String query, UserId after, int max) {
        return gateway.read(call, state -> List.copyOf(state.users()))
                .thenCompose(result -> result.then(users ->
                        gateway.aside(() -> new Result.Ok<>(search.find(users, query, after, max), result.basis()))));
    }

    /** Adds one of the staff. */
    public CompletableFuture<Result<User>> addStaff(Call call, Registration registration) {
        return add(call, registration, Role.STAFF);
    }

    /** Makes an account without a password, or changes the one that there is. */
    CompletableFuture<Result<User>> put(Call call, String studentId, UserChange change) {
        var command = new SeatCommand.ImportUsers(List.of(new SeatCommand.UserRow(studentId, change, "")), CODE_DAYS);
        return gateway.propose(call, command, Outcome.Imported.class, done -> done)
                .thenCompose(result -> result.thenShow(done -> byStudentId(call, studentId)))
                .thenApply(result -> result.flatMap(user -> user.map(Result::ok).orElseGet(Accounts::unknown)));
    }

    CompletableFuture<Result<Boolean>> isLastAdministrator(Call call, User user) {
        return gateway.read(call, state -> state.isLastAdministrator(user));
    }

    void noteUse(User user) {
        gateway.machine().accounts().use(user.id());
    }

    Clock clock() {
        return gateway.node().clock();
    }

    /** Whether it can be right at all; before anything costly is done. */
    Result<Inputs.Fine> check(Call call, Registration registration) {
        return Inputs.check(
                Inputs.text(TextRule.REQUEST_ID, call.requestId()),
                Inputs.required(TextRule.STUDENT_ID, registration.studentId()),
                Inputs.required(TextRule.NAME, registration.name()),
                Inputs.required(TextRule.PASSWORD, registration.password()));
    }

    /** Hashes the password, which is costly, and makes the account. */
    CompletableFuture<Result<User>> add(Call call, Registration registration, Role role) {
        Clock clock = gateway.node().clock();
        Deadline deadline = call.deadline(clock);
        return check(call, registration)
                .then(fine -> hashed(call, registration, role))
                .thenCompose(result -> result.then(hash -> {
                    var command = new SeatCommand.Register(registration.studentId(), registration.name(), hash, role);
                    Call rest = call.within(deadline.left(clock));
                    return gateway.propose(rest, command, Outcome.Registered.class, Outcome.Registered::user)
                            .thenApply(registered -> registered.flatMap(user -> same(user, hash)));
                }));
    }

    /** Changes an account. */
    public CompletableFuture<Result<User>> change(Call call, UserId user, UserChange change) {
        return Inputs.check(
                        change.name().flatMap(name -> Inputs.required(TextRule.NAME, name)),
                        change.studentId().flatMap(id -> Inputs.required(TextRule.STUDENT_ID, id)),
                        Inputs.texts(change.texts()))
                .then(fine -> gateway.change(call, new SeatCommand.ChangeUser(user, change), User.class));
    }

    /** Nobody can tell any more who it was. */
    public CompletableFuture<Result<User>> erase(Call call, UserId user) {
        return gateway.change(call, new SeatCommand.EraseUser(user), User.class);
    }

    /** On all devices: their tokens are no longer good. */
    public CompletableFuture<Result<User>> signOut(Call call, UserId user) {
        return Inputs.check(Inputs.mayAskFor(call, user))
                .then(fine -> gateway.change(call, new SeatCommand.SignOut(user), User.class));
    }

    /** A code with which somebody can set a password. @param until then it is good */
    public record OneTime(String code, Instant until) {

        @Override
        public String toString() {
            return "OneTime(" + until + ")";
        }
    }

    /** Makes a code for somebody who has forgotten the password, or never had one. */
    public CompletableFuture<Result<OneTime>> createCode(Call call, UserId id) {
        String request = call.requestId().isEmpty() ? UUID.randomUUID().toString() : call.requestId();
        return get(call, id)
                .thenCompose(result -> result.then(user -> {
                    String code = codes().code(request, user.studentId());
                    String hash = codes().hash(code, user.studentId());
                    return gateway.change(call, new SeatCommand.SetCode(id, hash, CODE_DAYS), User.class)
                            .thenCompose(set -> gateway.readAfter(
                                    call, set, (state, changed) -> new OneTime(code, goodUntil(state, id, hash))));
                }));
    }

    /** A repeated request's code may have been used or replaced since: then it was good until now. */
    private Instant goodUntil(SeatState state, UserId id, String hash) {
        return state.user(id)
                .flatMap(user -> user.standing().code())
                .filter(known -> known.hash().equals(hash))
                .map(OneTimeCode::until)
                .orElseGet(gateway::now);
    }

    /** Whether that is the user's code, and still good. */
    boolean isCode(User user, String code) {
        return user.standing()
                .code()
                .filter(known -> gateway.now().isBefore(known.until()))
                .filter(known -> codes().matches(code, user.studentId(), known.hash()))
                .isPresent();
    }

    private OneTimeCodes codes() {
        return new OneTimeCodes(gateway.machine().cluster().orElseThrow().tokenSecret());
    }

    /** One's own password, or anybody's for staff. */
    CompletableFuture<Result<User>> setPassword(Call call, UserId user, String password) {
        Clock clock = gateway.node().clock();
        Deadline deadline = call.deadline(clock);
        return Inputs.check(Inputs.mayAskFor(call, user), Inputs.required(TextRule.PASSWORD, password))
                .then(fine -> hashed(Passwords.Lane.FIRST, password, salt(call, user)))
                .thenCompose(result -> result.then(hash -> gateway.change(
                        call.within(deadline.left(clock)), new SeatCommand.SetPassword(user, hash), User.class)));
    }

    /**
     * Whether this very request has set the password that is there. Who repeats it, because its answer was lost, can no
     * longer show what was good before.
     *
     * @param user absent: nobody, which takes as long to find out
     */
    CompletableFuture<Result<Boolean>> isSetBy(Call call, Optional<User> user, String password) {
        if (call.requestId().isEmpty()) {
            return CompletableFuture.completedFuture(Result.ok(false));
        }
        Optional<byte[]> salt = salt(call, user.map(User::id).orElse(new UserId(0)));
        return Inputs.check(Inputs.required(TextRule.PASSWORD, password))
                .then(fine -> hashed(Passwords.Lane.ANYBODY, password, salt))
                .thenApply(result -> result.map(hash ->
                        user.filter(each -> each.passwordHash().equals(hash)).isPresent()));
    }

    // A repeated request is answered with the first one's account. Who repeats it with another password is somebody
    // else, or has forgotten it; either way the account is not theirs to have.
    private static Result<User> same(User user, String hash) {
        return user.passwordHash().equals(hash)
                ? Result.ok(user)
                : Result.failed(new Failure.Rejected(Refusal.REQUEST_ID_REUSED.rejected()));
    }

    private CompletableFuture<Result<String>> hashed(Call call, Registration registration, Role role) {
        var lane = role == Role.STAFF ? Passwords.Lane.FIRST : Passwords.Lane.ANYBODY;
        return hashed(lane, registration.password(), salt(call, registration.studentId()));
    }

    private CompletableFuture<Result<String>> hashed(Passwords.Lane lane, String password, Optional<byte[]> salt) {
        return passwords
                .hash(lane, password, salt)
                .map(hashing -> hashing.thenApply(Result::ok))
                .orElseGet(() -> CompletableFuture.completedFuture(Result.failed(Failure.PASSWORDS_WAIT)));
    }

    private Optional<byte[]> salt(Call call, UserId user) {
        return salt(call, "account:" + user.value());
    }

    // So that the hash of a repeated request is the same, if its password is.
    private Optional<byte[]> salt(Call call, String whose) {
        return gateway.machine()
                .cluster()
                .filter(cluster -> !call.requestId().isEmpty())
                .map(cluster -> Passwords.salt(cluster.tokenSecret(), whose, call.requestId()));
    }
}
