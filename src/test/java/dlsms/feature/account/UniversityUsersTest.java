package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dlsms.core.model.Actor;
import dlsms.core.model.User;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.Assurance;
import dlsms.integration.auth.FastPasswords;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.Person;
import dlsms.integration.auth.Tokens;
import dlsms.net.gate.CallerAddress;
import dlsms.service.AccountOwnerMailer;
import dlsms.service.Call;
import dlsms.service.CallGuard;
import dlsms.service.CallOrigin;
import dlsms.service.Failure;
import dlsms.service.Result;
import dlsms.service.TestNode;
import dlsms.service.methods.MethodRule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests university sign-ins whose ID happens to match another person's account in the library. */
class UniversityUsersTest {

    private static final CallOrigin HERE = new CallOrigin(CallerAddress.UNKNOWN, Optional.empty(), Optional.empty());
    private static final Call CALL = new Call(Actor.SYSTEM, "", Duration.ofSeconds(10), Call.Freshness.LINEARIZABLE);
    private static final MethodRule READS =
            new MethodRule(MethodRule.Effect.READS, MethodRule.Callers.SIGNED_IN, MethodRule.Time.USUAL);

    private final Passwords passwords = FastPasswords.pool();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private TestNode one;
    private Tokens tokens;
    private Access access;
    private UniversityUsers people;

    @BeforeEach
    void start(@TempDir Path folder) {
        one = TestNode.withSampleData(folder);
        tokens = new Tokens(one.secrets(), one.clock::now);
        access = Access.of(one.gateway, tokens, passwords, SignInConfigs.TRIAL, AccountOwnerMailer.NONE, false);
        people = new UniversityUsers(access.accounts());
        log.start();
        ours().addAppender(log);
        ours().setLevel(ch.qos.logback.classic.Level.INFO);
    }

    @AfterEach
    void stop() {
        ours().detachAppender(log);
        ours().setLevel(null);
        one.close();
        passwords.close();
    }

    private static Logger ours() {
        return (Logger) LoggerFactory.getLogger("dlsms");
    }

    private static <T> T ok(CompletableFuture<Result<T>> result) {
        return switch (result.join()) {
            case Result.Ok<T> ok -> ok.value();
            case Result.Failed<T> failed -> throw new AssertionError(failed.failure());
        };
    }

    private User withPassword(String id, Role role) {
        return ok(access.accounts().add(CALL, new Accounts.Registration(id, "Local " + id, "password123"), role));
    }

    private User change(User user, UserChange change) {
        return ok(access.accounts().change(CALL, user.id(), change)).user();
    }

    private static UserChange role(Role role) {
        return UserChange.ofBasicFields(Optional.empty(), Optional.of(role), Optional.empty());
    }

    private static UserChange staffOf(String branch) {
        return UserChange.NONE.withAssignment(Optional.of(Assignment.managerOf(List.of(branch))));
    }

    private Result<User> signIn(String id, Optional<Role> role) {
        return people.findOrCreate(
                        CALL, HERE, new Person(Optional.empty(), id, "Somebody Else", Optional.empty(), role))
                .join();
    }

    private void assertRefused(String id, Optional<Role> role) {
        assertThat(signIn(id, role))
                .as(id)
                .isInstanceOfSatisfying(
                        Result.Failed.class,
                        failed -> assertThat(failed.failure()).isInstanceOf(Failure.LibraryAccount.class));
    }

    private void assertLogged(String... parts) {
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anySatisfy(line -> assertThat(line).contains(parts));
    }

    @Test
    void universitySignInIsRefusedForAStaffAccountWithAPassword() {
        User boss = withPassword("boss", Role.STAFF);
        User operator = change(withPassword("runs-servers", Role.STUDENT), role(Role.OPERATOR));
        User desk = change(withPassword("desk", Role.STUDENT), staffOf("Main Library"));
        for (User each : List.of(boss, operator, desk)) {
            for (Optional<Role> claim :
                    List.of(Optional.<Role>empty(), Optional.of(Role.STUDENT), Optional.of(Role.STAFF))) {
                assertRefused(each.studentId().toUpperCase(Locale.ROOT), claim);
            }
            assertThat(ok(access.accounts().get(CALL, each.id())).withoutSecrets())
                    .isEqualTo(each.withoutSecrets());
            assertLogged("event=login-refused", each.studentId(), "has rights of staff and a password", "--passwords");
        }
    }

    @Test
    void lastAdministratorIsNotDemoted() {
        assertThat(signIn("l7", Optional.of(Role.STAFF))).isInstanceOf(Result.Ok.class);
        ok(new ApiKeys(access)
                .create(
                        CALL,
                        new UserId(0),
                        "sync",
                        Optional.of(Role.STAFF),
                        Optional.empty(),
                        1)); // an API key doesn't count as an administrator

        assertThat(signIn("l7", Optional.of(Role.STUDENT)).map(User::role)).matches(role -> is(role, Role.STAFF));
        assertLogged("event=role-kept", "l7", "last administrator");

        signIn("l8", Optional.of(Role.STAFF));
        assertThat(signIn("l7", Optional.of(Role.STUDENT)).map(User::role)).matches(role -> is(role, Role.STUDENT));
    }

    @Test
    void concurrentSignInsDoNotDemoteAllAdministrators() {
        for (int time = 0; time < 10; time++) {
            signIn("l7", Optional.of(Role.STAFF));
            signIn("l8", Optional.of(Role.STAFF));
            CompletableFuture.allOf(Stream.of("l7", "l8")
                            .map(id -> CompletableFuture.runAsync(() -> signIn(id, Optional.of(Role.STUDENT))))
                            .toArray(CompletableFuture[]::new))
                    .join();
            boolean isAnybodyLeft =
                    ok(one.gateway.read(CALL, state -> state.users().stream().anyMatch(User::isStaff)));
            assertThat(isAnybodyLeft).isTrue();
        }
    }

    private static boolean is(Result<Role> result, Role role) {
        return result instanceof Result.Ok<Role>(Role value, var basis) && value == role;
    }

    /** Otherwise whoever registered the account, and knows its password, would get staff rights. */
    @Test
    void accountWithAPasswordGetsNoStaffRightsFromTheUniversity() {
        withPassword("l9", Role.STUDENT);
        assertThat(signIn("l9", Optional.of(Role.STAFF)).map(User::role)).matches(role -> is(role, Role.STUDENT));
        assertLogged("event=role-kept", "l9", "password");
    }

    @Test
    void nobodyCanClaimAnApiKeyOrScreenAccount() {
        ok(new ApiKeys(access).create(CALL, new UserId(0), "sync", Optional.of(Role.STAFF), Optional.empty(), 1));
        for (String id : List.of("api:sync", "API:sync", "api:not-made-yet", "screen-0123456789")) {
            assertRefused(id, Optional.empty());
        }
        assertThat(access.logIns()
                        .register(CALL, HERE, new Accounts.Registration("api:later", "Thief", "password123"))
                        .join())
                .isInstanceOf(Result.Failed.class);
    }

    /** A session lasts a day, and the account's rights may change during that time. */
    @Test
    void universitySessionEndsWhenAnAccountWithAPasswordGetsStaffRights() {
        User ada = withPassword("ada", Role.STUDENT);
        assertThat(signIn("ada", Optional.empty())).isInstanceOf(Result.Ok.class);
        String byUniversity =
                tokens.issueSession(ada, true, false, Assurance.SECOND_FACTOR).orElseThrow();
        String byPassword = tokens.issue(ada).orElseThrow();
        assertThat(admit(byUniversity)).isInstanceOf(Result.Ok.class);

        for (UserChange each : List.of(role(Role.STAFF), role(Role.OPERATOR), staffOf("Main Library"))) {
            change(ada, each);
            assertThat(admit(byUniversity)).isInstanceOf(Result.Failed.class);
            assertThat(admit(byPassword)).isInstanceOf(Result.Ok.class);
            change(ada, role(Role.STUDENT));
        }
    }

    private Result<CallGuard.Admitted> admit(String token) {
        return access.guard()
                .admit(
                        READS,
                        key -> key.equals(CallGuard.AUTHORIZATION) ? Optional.of("Bearer " + token) : Optional.empty(),
                        CallerAddress.UNKNOWN,
                        Optional.empty());
    }
}
