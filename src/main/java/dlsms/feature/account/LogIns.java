package dlsms.feature.account;

import dlsms.core.seat.Profile;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Permission;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.UserId;
import dlsms.engine.node.Clock;
import dlsms.engine.node.Deadline;
import dlsms.integration.auth.AccountFault;
import dlsms.integration.auth.AttemptLimiter;
import dlsms.integration.auth.Authenticators;
import dlsms.integration.auth.PasswordUse;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.Person;
import dlsms.integration.auth.TokenStatus;
import dlsms.integration.auth.Tokens;
import dlsms.integration.ldap.DirectoryAnswer;
import dlsms.integration.ldap.UniversityDirectory;
import dlsms.service.Call;
import dlsms.service.CallOrigin;
import dlsms.service.Failure;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.service.Sessions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Issues tokens to people who sign in or register, and throttles password guessing. Thread-safe. */
public final class LogIns {

    private static final Logger LOG = LoggerFactory.getLogger(LogIns.class);

    private final Clock clock;
    private final Access.SignIn signIn;
    private final Accounts accounts;
    private final SecondFactors secondFactors;
    private final ConfirmedPeople people;
    private final Passwords passwords;
    private final AttemptLimiter attempts;
    private final Tokens tokens;
    private final Sessions sessions;

    LogIns(
            Accounts accounts,
            SecondFactors secondFactors,
            Passwords passwords,
            AttemptLimiter attempts,
            Tokens tokens,
            Sessions sessions,
            Access.SignIn signIn) {
        this.clock = accounts.clock();
        this.signIn = signIn;
        this.accounts = accounts;
        this.secondFactors = secondFactors;
        this.people = new ConfirmedPeople(accounts);
        this.passwords = passwords;
        this.attempts = attempts;
        this.tokens = tokens;
        this.sessions = sessions;
    }

    /** A signed-in user and their token. */
    public record LoggedIn(User user, String token) {}

    /**
     * An authenticated user.
     *
     * @param byUniversity whether the university authenticated the user
     */
    private record Authenticated(User user, boolean byUniversity) {}

    /** Returns the configured sign-in methods. */
    public Access.SignIn signInMethods() {
        return signIn;
    }

    /**
     * Signs in a person whom the university has authenticated. The first sign-in creates the account, or links the
     * account that has the person's ID.
     *
     * @param idToken an ID token from the university's account service, or a token from {@code ConfirmationTokens}
     * @param typed the account's password or a code from staff, which some accounts require for linking; otherwise
     *     empty
     */
    public CompletableFuture<Result<LoggedIn>> logInAtUniversity(
            Call call, CallOrigin from, String idToken, String typed, String secondFactorCode) {
        return tokens.confirmations()
                .read(idToken)
                .map(person -> described(from, person))
                .orElseGet(() -> confirmed(from, idToken))
                .thenCompose(result -> result.then(person -> people.account(
                        call,
                        from,
                        person,
                        account -> proof(call, from, account, typed)
                                .thenCompose(proven -> withSecondFactor(call, account, proven, secondFactorCode)))))
                .thenApply(result -> result.flatMap(user -> loggedIn(new Authenticated(user, true), from)));
    }

    /** Neither a password nor a one-time code alone links an account that has a second factor. */
    private CompletableFuture<Result<String>> withSecondFactor(
            Call call, User account, Result<String> proof, String code) {
        return proof.then(hash -> hash.isEmpty()
                ? CompletableFuture.completedFuture(proof)
                : secondFactors
                        .check(call, account, new SecondFactors.Entered(code, ""))
                        .thenApply(checked -> checked.map(user -> hash)));
    }

    /**
     * Looks up a person in the university's directory if the sign-in service supplied only a name, as Kerberos does.
     * The person needs the permanent identity from the directory to use an account that is linked to it.
     */
    private CompletableFuture<Result<Person>> described(CallOrigin from, Person person) {
        var unchanged = CompletableFuture.completedFuture(Result.ok(person));
        if (person.identity().isPresent() || signIn.directory().isEmpty()) {
            return unchanged;
        }
        return signIn.directory()
                .get()
                .find(person.studentId())
                .thenCompose(answer -> answer instanceof DirectoryAnswer.Wrong
                        ? unchanged
                        : CompletableFuture.completedFuture(
                                confirmed(answer, from).map(person::with)));
    }

    private CompletableFuture<Result<Person>> confirmed(CallOrigin from, String idToken) {
        return signIn.university()
                .map(service -> service.person(idToken)
                        .handle((person, error) -> error == null ? Result.ok(person) : notConfirmed(error, from)))
                .orElseGet(() -> CompletableFuture.completedFuture(Result.failed(Failure.Invalid.of(
                        Failure.Flaw.BAD_VALUE, "id_token", "there is no account service of the university here"))));
    }

    /** Checks a password or code and returns its hash. Attempts are throttled like sign-ins. */
    private CompletableFuture<Result<String>> proof(Call call, CallOrigin from, User account, String typed) {
        if (typed.isEmpty()) {
            return LinkedPeople.Proof.NONE.hash(account);
        }
        return switch (attempts.logIn(account.studentId(), from.address())) {
            case AttemptLimiter.Refused refused -> CompletableFuture.completedFuture(refused(refused));
            case AttemptLimiter.Try attempt ->
                (attempt.look() && accounts.isCode(account, typed)
                                ? CompletableFuture.completedFuture(Result.ok(
                                        account.standing().code().orElseThrow().hash()))
                                : checked(Optional.of(account), typed, attempt, call.deadline(clock))
                                        .thenApply(right -> right.map(User::passwordHash)))
                        .whenComplete((result, error) -> attempt.close())
                        .whenComplete((result, error) -> log(Optional.of(account), result, from))
                        .thenCompose(result -> answered(attempt, result));
        };
    }

    /**
     * Logs why a sign-in through the university was refused.
     *
     * @param why the reason, as free text from any source
     */
    public static void refused(String why, CallOrigin from) {
        LOG.info("event=login-refused why=\"{}\" {}", String.valueOf(why).replace('"', '\''), from);
    }

    private static Result<Person> notConfirmed(Throwable error, CallOrigin from) {
        refused(error.getMessage(), from);
        return Result.failed(new Failure.Unauthenticated(Failure.Credentials.ID_TOKEN_INVALID));
    }

    /**
     * Checks that the user may sign in by password. Call only after authentication, so that strangers learn nothing
     * about the account.
     */
    private Result<User> mayUsePassword(User user) {
        if (OwnIds.isProgram(user.studentId()) && accounts.has(Behaviour.CREDENTIAL_ORIGINS)) {
            return Result.failed(new Failure.Rejected(Refusal.ACCOUNT_KIND_FIXED.rejected()));
        }
        boolean may = OwnIds.isScreen(user.studentId())
                || switch (signIn.passwords()) {
                    case EVERYBODY, KNOWN -> true;
                    case STAFF -> user.isPrivileged();
                    case NOBODY -> false;
                };
        return may ? Result.ok(user) : Result.failed(new Failure.SwitchedOff(Failure.Feature.PASSWORDS));
    }

    public CompletableFuture<Result<LoggedIn>> logIn(Call call, CallOrigin from, String studentId, String password) {
        return logIn(call, from, studentId, password, SecondFactors.Entered.NOTHING);
    }

    CompletableFuture<Result<LoggedIn>> logIn(
            Call call, CallOrigin from, String studentId, String password, SecondFactors.Entered entered) {
        return authenticate(call, from, studentId, password)
                .thenCompose(result -> result.then(known -> known.byUniversity()
                        ? CompletableFuture.completedFuture(result.flatMap(same -> loggedIn(known, from)))
                        : secondFactors
                                .check(call, known.user(), entered)
                                .thenApply(checked -> checked.flatMap(user -> loggedInByPassword(user, from)))));
    }

    /** Checks a password, and returns a secret for an authenticator app. */
    CompletableFuture<Result<Authenticators.Setup>> beginSecondFactor(
            Call call, CallOrigin from, String studentId, String password) {
        return authenticate(call, from, studentId, password)
                .thenCompose(result -> result.then(known -> secondFactors.begin(call, known.user())));
    }

    CompletableFuture<Result<User>> removeSecondFactor(Call call, UserId user, String code) {
        return accounts.get(call, user)
                .thenCompose(result -> result.then(known -> secondFactors.remove(call, known, code)));
    }

    /** Checks a password, locally or at the university's directory. */
    private CompletableFuture<Result<Authenticated>> authenticate(
            Call call, CallOrigin from, String studentId, String password) {
        return switch (attempts.logIn(studentId, from.address())) {
            case AttemptLimiter.Refused refused -> CompletableFuture.completedFuture(refused(refused));
            case AttemptLimiter.Try attempt -> {
                Deadline deadline = call.deadline(clock);
                yield accounts.byStudentId(call, studentId)
                        .thenCompose(result -> result.then(user -> (isCheckedLocally(user)
                                        ? checked(user, password, attempt, deadline)
                                                .thenApply(right -> right.map(each -> new Authenticated(each, false)))
                                        : inDirectory(call, from, new EnteredCredentials(studentId, password), attempt))
                                .whenComplete((checked, error) -> log(user, checked, from))))
                        .whenComplete((result, error) -> attempt.close())
                        .thenCompose(result -> answered(attempt, result))
                        .thenApply(result -> result.flatMap(known -> known.byUniversity()
                                ? Result.ok(known)
                                : mayUsePassword(known.user()).map(user -> known)));
            }
        };
    }

    /** Creates a student account and signs it in. Screens may always register, because they can only read. */
    public CompletableFuture<Result<LoggedIn>> register(
            Call call, CallOrigin from, Accounts.Registration registration) {
        if (OwnIds.isProgram(registration.studentId())) { // the registrant would inherit the program's rights
            return CompletableFuture.completedFuture(Result.failed(Failure.Invalid.of(
                    Failure.Flaw.BAD_VALUE,
                    "student_id",
                    "only programs have an ID that begins with " + OwnIds.PROGRAM)));
        }
        if (signIn.passwords() != PasswordUse.EVERYBODY && !OwnIds.isScreen(registration.studentId())) {
            return CompletableFuture.completedFuture(
                    Result.failed(new Failure.SwitchedOff(Failure.Feature.REGISTRATION)));
        }
        return accounts.check(call, registration).then(fine -> switch (attempts.register(from.address())) {
            case AttemptLimiter.Refused refused -> CompletableFuture.completedFuture(refused(refused));
            case AttemptLimiter.Try attempt ->
                accounts.add(call, registration, Role.STUDENT)
                        .whenComplete((result, error) -> attempt.close())
                        .thenApply(result -> result.flatMap(user -> {
                            attempts.uses(user.studentId(), from.address());
                            return loggedInByPassword(user, from);
                        }));
        });
    }

    /** Returns whether the caller has entered a password. A wrong one is refused, and throttled like a sign-in. */
    public CompletableFuture<Result<Boolean>> checkOwnPassword(Call call, CallOrigin from, String password) {
        if (password.isEmpty()) {
            return CompletableFuture.completedFuture(Result.ok(false));
        }
        return accounts.get(call, call.actor().user())
                .thenCompose(result -> result.then(user -> authenticate(call, from, user.studentId(), password)))
                .thenApply(result -> result.map(session -> true));
    }

    /**
     * Returns whether the account is one of the library's own, with a usable email address. Staff are excluded,
     * because somebody with fewer rights may have set the address before a promotion. An account without a password
     * is excluded where the university signs people in, because a password would take it out of the university's hands.
     */
    boolean mayResetByEmail(User user) {
        Profile profile = user.standing().profile();
        return (!user.passwordHash().isEmpty() || !signIn.hasUniversity() && accounts.has(Behaviour.CREDENTIAL_ORIGINS))
                && user.standing().identities().isEmpty()
                && !OwnIds.isProgram(user.studentId())
                && !OwnIds.isScreen(user.studentId())
                && !profile.get(ProfileField.EMAIL).isEmpty()
                && !user.isPrivileged()
                && !user.standing().access().emailUntrusted()
                && profile.bounced().isEmpty()
                && mayUsePassword(user) instanceof Result.Ok<User>;
    }

    /** Sets a password with a code from staff or from an email, and signs the user in. */
    public CompletableFuture<Result<LoggedIn>> redeem(
            Call call, CallOrigin from, String studentId, String code, String password, String secondFactorCode) {
        return Inputs.check(Inputs.required(TextRule.PASSWORD, password))
                .then(fine -> accounts.byIdOrEmail(call, studentId))
                .thenCompose(result -> result.then(user -> user.flatMap(each -> redemption(each, code))
                        .map(valid -> CompletableFuture.completedFuture(Result.ok(valid)))
                        .orElseGet(() -> retriedRedemption(
                                        call, from, user, new EnteredCredentials(studentId, password))
                                .thenApply(
                                        retried -> retried.map(owner -> new Redemption(owner, owner.passwordHash()))))))
                .thenCompose(result -> result.then(valid -> setPassword(call, valid, password, secondFactorCode)))
                .thenApply(result -> result.flatMap(user -> {
                    attempts.forgive(user.studentId(), from.address());
                    return loggedInByPassword(user, from);
                }));
    }

    /** @param proof as in {@link SeatCommand.SetPassword} */
    private record Redemption(User user, String proof) {}

    // A valid code is never throttled. It has 60 random bits, and its owner has often just tried many passwords.
    private Optional<Redemption> redemption(User user, String code) {
        if (accounts.isCode(user, code)) {
            return user.standing().code().map(stored -> new Redemption(user, stored.hash()));
        }
        return mayResetByEmail(user) && accounts.isResetCode(user, code)
                ? Optional.of(new Redemption(user, SeatCommand.SetPassword.BY_EMAIL))
                : Optional.empty();
    }

    // The password is checked first, so that a refused one doesn't use up a code from the app.
    private CompletableFuture<Result<User>> setPassword(
            Call call, Redemption valid, String password, String secondFactorCode) {
        User user = valid.user();
        return mayUsePassword(user)
                .then(may -> accounts.checkStrength(password, user.studentId()))
                .thenCompose(result -> result.then(
                        strong -> secondFactors.check(call, user, new SecondFactors.Entered(secondFactorCode, ""))))
                .thenCompose(result ->
                        result.then(checked -> accounts.setPassword(call.by(user), user, password, valid.proof())));
    }

    /** Refuses an invalid code, unless this request has already redeemed it. Attempts are throttled like sign-ins. */
    private CompletableFuture<Result<User>> retriedRedemption(
            Call call, CallOrigin from, Optional<User> user, EnteredCredentials typed) {
        return switch (attempts.logIn(typed.studentId(), from.address())) {
            case AttemptLimiter.Refused refused -> CompletableFuture.completedFuture(refused(refused));
            case AttemptLimiter.Try attempt -> {
                attempt.look();
                yield accounts.isSetBy(call, user, typed.password())
                        .thenApply(done -> done.flatMap(same -> verdict(user, same, attempt)))
                        .whenComplete((result, error) -> attempt.close())
                        .whenComplete((result, error) -> log(user, result, from))
                        .thenCompose(result -> answered(attempt, result));
            }
        };
    }

    /**
     * Sets a password. The old password is required unless staff set another user's. Attempts are throttled like
     * sign-ins.
     */
    public CompletableFuture<Result<User>> setPassword(
            Call call, CallOrigin from, String token, UserId user, String oldPassword, String password) {
        boolean hasEnded = tokens.verify(token) instanceof TokenStatus.Valid valid && sessions.hasEnded(valid);
        boolean isByStaff = call.actor().rights().has(Permission.ADMINISTER)
                && !call.actor().user().equals(user);
        return accounts.get(call, user)
                .thenCompose(result -> result.then(known -> isByStaff
                        ? accounts.setPassword(call, known, password, "")
                        : hasEnded && known.security().secondFactor().isPresent()
                                ? onlyRetried(call, known, password)
                                : changePassword(call, from, known, oldPassword, password)));
    }

    /** With a second factor, an ended session and the old password prove too little for more than a retry. */
    private CompletableFuture<Result<User>> onlyRetried(Call call, User known, String password) {
        return accounts.isSetBy(call, Optional.of(known), password)
                .thenApply(done -> done.flatMap(
                        same -> same ? Result.ok(known) : unauthenticated(Failure.Credentials.TOKEN_EXPIRED)));
    }

    private CompletableFuture<Result<User>> changePassword(
            Call call, CallOrigin from, User known, String oldPassword, String password) {
        return authenticate(call, from, known.studentId(), oldPassword)
                .thenCompose(checked -> isWrong(checked)
                        ? accounts.isSetBy(call, Optional.of(known), password)
                                .thenApply(done -> done.flatMap(
                                        same -> same ? Result.ok(known) : checked.map(Authenticated::user)))
                        : CompletableFuture.completedFuture(checked.map(Authenticated::user)))
                .thenCompose(result ->
                        result.then(user -> accounts.setPassword(call, known, password, user.passwordHash())));
    }

    /** Exchanges the token of a session that stays signed in for the next one. */
    CompletableFuture<Result<LoggedIn>> renew(Call call, String token) {
        return renewable(token)
                .then(valid -> accounts.get(
                                call.by(valid.actor()), valid.actor().user())
                        .thenApply(result -> result.flatMap(user -> sessions.renew(valid)
                                .map(next -> Result.ok(new LoggedIn(user, next)))
                                .orElseGet(() -> unauthenticated(Failure.Credentials.TOKEN_EXPIRED)))));
    }

    private Result<TokenStatus.Valid> renewable(String token) {
        return switch (tokens.verify(token)) {
            case TokenStatus.Valid valid when valid.isRenewable() -> Result.ok(valid);
            case TokenStatus.Valid ordinary ->
                Result.failed(Failure.Invalid.of(
                        Failure.Flaw.BAD_VALUE, "renew_token", "only a session with stay_signed_in can be renewed"));
            case TokenStatus.Expired expired -> unauthenticated(Failure.Credentials.TOKEN_EXPIRED);
            case TokenStatus.Invalid invalid -> unauthenticated(Failure.Credentials.TOKEN_INVALID);
            case TokenStatus.NoSecret none -> Result.failed(Failure.NO_TOKEN_SECRET);
        };
    }

    private static <T> Result<T> unauthenticated(Failure.Credentials why) {
        return Result.failed(new Failure.Unauthenticated(why));
    }

    /** Returns the token's owner and expiry, or empty if the token is not valid. */
    public Optional<TokenStatus.Valid> verify(String token) {
        return tokens.verify(token) instanceof TokenStatus.Valid valid && !sessions.hasEnded(valid)
                ? Optional.of(valid)
                : Optional.empty();
    }

    /** Returns whether the password is checked locally rather than by the university's directory. */
    private boolean isCheckedLocally(Optional<User> user) {
        return signIn.directory().isEmpty()
                || user.filter(known -> !known.passwordHash().isEmpty()).isPresent();
    }

    /** The credentials entered for a sign-in. */
    private record EnteredCredentials(String studentId, String password) {

        @Override
        public String toString() {
            return "EnteredCredentials()";
        }
    }

    /** Signs in through the university's directory. The first sign-in creates the account. */
    private CompletableFuture<Result<Authenticated>> inDirectory(
            Call call, CallOrigin from, EnteredCredentials typed, AttemptLimiter.Try attempt) {
        if (!attempt.look()) {
            return CompletableFuture.completedFuture(Result.failed(Failure.PASSWORDS_WAIT));
        }
        return signIn.directory()
                .orElseThrow()
                .ask(new UniversityDirectory.Attempt(typed.studentId(), typed.password(), attempt.isFirst()))
                .thenApply(answer -> confirmed(answer, from))
                .thenCompose(result -> result.then(person -> people.account(call, from, person)))
                .thenApply(result -> result.map(user -> new Authenticated(user, true)));
    }

    private static Result<Person> confirmed(DirectoryAnswer answer, CallOrigin from) {
        return switch (answer) {
            case DirectoryAnswer.Confirmed(Person person) -> Result.ok(person);
            case DirectoryAnswer.Wrong wrong -> Result.failed(new Failure.Unauthenticated(Failure.Credentials.WRONG));
            case DirectoryAnswer.Closed(AccountFault fault, String why) -> {
                refused(why, from);
                yield Result.failed(new Failure.UniversityAccount(fault));
            }
            case DirectoryAnswer.Unclear(String why) -> {
                LOG.warn("event=directory-unclear why=\"{}\"", why);
                yield Result.failed(new Failure.Unauthenticated(Failure.Credentials.ID_TOKEN_INVALID));
            }
            case DirectoryAnswer.Silent(String why) -> {
                LOG.warn("event=directory-silent why=\"{}\"", why);
                yield Result.failed(new Failure.NotNow("the university's directory does not answer"));
            }
            case DirectoryAnswer.TooManyWrong(Duration pause) -> {
                refused("more wrong passwords could lock the university account", from);
                yield Result.failed(new Failure.Busy("directoryFailuresMax", pause.toMillis()));
            }
            case DirectoryAnswer.Busy busy -> Result.failed(Failure.PASSWORDS_WAIT);
        };
    }

    private CompletableFuture<Result<User>> checked(
            Optional<User> user, String password, AttemptLimiter.Try attempt, Deadline deadline) {
        var lane = attempt.isFirst() ? Passwords.Lane.FIRST : Passwords.Lane.ANYBODY;
        return passwords
                .matches(
                        lane,
                        password,
                        user.map(User::passwordHash).filter(hash -> !hash.isEmpty()),
                        () -> !deadline.over(clock) && attempt.look())
                .map(matching -> matching.thenApply(matches -> verdict(user, matches, attempt)))
                .orElseGet(() -> CompletableFuture.completedFuture(Result.failed(Failure.PASSWORDS_WAIT)));
    }

    private static Result<User> verdict(Optional<User> user, boolean matches, AttemptLimiter.Try attempt) {
        if (matches) {
            return Result.ok(user.orElseThrow());
        }
        return Result.failed(
                attempt.isLookedAt() ? new Failure.Unauthenticated(Failure.Credentials.WRONG) : Failure.PASSWORDS_WAIT);
    }

    private static <T> CompletableFuture<Result<T>> answered(AttemptLimiter.Try attempt, Result<T> result) {
        var now = CompletableFuture.completedFuture(result);
        if (result instanceof Result.Ok<T>) {
            attempt.succeeded();
            return now;
        }
        if (!isWrong(result) || !attempt.failed()) {
            return now;
        }
        return new CompletableFuture<Result<T>>()
                .completeOnTimeout(result, AttemptLimiter.LATE.toMillis(), TimeUnit.MILLISECONDS);
    }

    // Logs a failed sign-in by account number only, because the user may have typed a password into the ID field.
    private static void log(Optional<User> user, Result<?> checked, CallOrigin from) {
        if (isWrong(checked)) {
            int id = user.map(each -> each.id().value()).orElse(0);
            LOG.info("event=login-refused user={} {}", id, from);
        }
    }

    private static <T> boolean isWrong(Result<T> checked) {
        return checked instanceof Result.Failed<T>(Failure.Unauthenticated why, var ignored);
    }

    private static <T> Result<T> refused(AttemptLimiter.Refused refused) {
        return Result.failed(new Failure.Busy(refused.limit().text(), refused.retryMillis()));
    }

    private Result<LoggedIn> loggedInByPassword(User user, CallOrigin from) {
        return secondFactors.required(user).flatMap(fine -> loggedIn(new Authenticated(user, false), from));
    }

    private Result<LoggedIn> loggedIn(Authenticated known, CallOrigin from) {
        User user = known.user();
        accounts.noteUse(user);
        LOG.info(
                "event=signed-in user={} with={} {}",
                user.id(),
                known.byUniversity() ? "university" : "password",
                from);
        return tokens.issueSession(user, known.byUniversity(), signIn.isStrict() && user.isPrivileged())
                .map(token -> Result.ok(new LoggedIn(user, token)))
                .orElseGet(() -> Result.failed(Failure.NO_TOKEN_SECRET));
    }
}
