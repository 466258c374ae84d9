package dlsms.feature.account;

import static dlsms.service.UseCaseCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dlsms.core.model.BookingRule;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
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
import dlsms.service.FailureException;
import dlsms.service.TestNode;
import dlsms.service.UseCaseCalls;
import dlsms.service.methods.MethodRule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests university sign-ins whose ID happens to match another person's account in the library. */
class UniversityUsersTest {

    private static final CallOrigin HERE = new CallOrigin(CallerAddress.UNKNOWN, Optional.empty(), Optional.empty());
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

    private static Call call() {
        return Call.bySystem("", Duration.ofSeconds(10));
    }

    private User withPassword(String id, Role role) {
        return access.accounts().add(call(), new Accounts.Registration(id, "Local " + id, "password123"), role);
    }

    private User change(User user, UserChange change) {
        return access.accounts().change(call(), user.id(), change).user();
    }

    private static UserChange role(Role role) {
        return UserChange.ofBasicFields(Optional.empty(), Optional.of(role), Optional.empty());
    }

    private static UserChange staffOf(String branch) {
        return UserChange.NONE.withAssignment(Optional.of(Assignment.managerOf(List.of(branch))));
    }

    @Test
    void signInStoresTheClaimedGroupsThatFit() {
        one.gateway.propose(
                call().asSystem(),
                new LibraryCommand.SetBookingRules(
                        Scope.ALL.of("g30"), new TreeMap<>(Map.of(BookingRule.MINUTES_MAX, 60)), RuleTerms.NONE));
        assertThat(groupsAfterSignIn(List.of("Law", "x".repeat(51), "access"))).containsExactly("law", "access");
        assertLogged("groups-left-out");

        List<String> many =
                IntStream.rangeClosed(1, 40).mapToObj(number -> "g" + number).toList();
        assertThat(groupsAfterSignIn(many)).hasSize(20).startsWith("g1").endsWith("g30");
        assertThat(groupsAfterSignIn(List.of())).isEmpty();
    }

    private List<String> groupsAfterSignIn(List<String> claimed) {
        var person = new Person(Optional.empty(), "s77", "Ada", Optional.of(claimed), Optional.empty());
        return people.findOrCreate(call(), HERE, person).details().groups().names();
    }

    private User signIn(String id, Optional<Role> role) {
        return people.findOrCreate(
                call(), HERE, new Person(Optional.empty(), id, "Somebody Else", Optional.empty(), role));
    }

    private void assertRefused(String id, Optional<Role> role) {
        assertThat(failure(() -> signIn(id, role))).as(id).isInstanceOf(Failure.LibraryAccount.class);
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
            assertThat(access.accounts().get(call(), each.id()).withoutSecrets())
                    .isEqualTo(each.withoutSecrets());
            assertLogged("event=login-refused", each.studentId(), "has rights of staff and a password", "--passwords");
        }
    }

    @Test
    void lastAdministratorIsNotDemoted() {
        signIn("l7", Optional.of(Role.STAFF));
        new ApiKeys(access)
                .create(
                        call(),
                        new UserId(0),
                        "sync",
                        Optional.of(Role.STAFF),
                        Optional.empty(),
                        1); // an API key doesn't count as an administrator

        assertThat(signIn("l7", Optional.of(Role.STUDENT)).role()).isEqualTo(Role.STAFF);
        assertLogged("event=role-kept", "l7", "last administrator");

        signIn("l8", Optional.of(Role.STAFF));
        assertThat(signIn("l7", Optional.of(Role.STUDENT)).role()).isEqualTo(Role.STUDENT);
    }

    @Test
    void concurrentSignInsDoNotDemoteAllAdministrators() {
        for (int time = 0; time < 10; time++) {
            signIn("l7", Optional.of(Role.STAFF));
            signIn("l8", Optional.of(Role.STAFF));
            CompletableFuture.allOf(Stream.of("l7", "l8")
                            .map(id -> UseCaseCalls.start(() -> signIn(id, Optional.of(Role.STUDENT))))
                            .toArray(CompletableFuture[]::new))
                    .join();
            boolean isAnybodyLeft =
                    one.gateway.read(call(), state -> state.users().stream().anyMatch(User::isStaff));
            assertThat(isAnybodyLeft).isTrue();
        }
    }

    /** Otherwise whoever registered the account, and knows its password, would get staff rights. */
    @Test
    void accountWithAPasswordGetsNoStaffRightsFromTheUniversity() {
        withPassword("l9", Role.STUDENT);
        assertThat(signIn("l9", Optional.of(Role.STAFF)).role()).isEqualTo(Role.STUDENT);
        assertLogged("event=role-kept", "l9", "password");
    }

    @Test
    void nobodyCanClaimAnApiKeyOrScreenAccount() {
        new ApiKeys(access).create(call(), new UserId(0), "sync", Optional.of(Role.STAFF), Optional.empty(), 1);
        for (String id : List.of("api:sync", "API:sync", "api:not-made-yet", "screen-0123456789")) {
            assertRefused(id, Optional.empty());
        }
        assertThatThrownBy(() -> access.logIns()
                        .register(call(), HERE, new Accounts.Registration("api:later", "Thief", "password123")))
                .isInstanceOf(FailureException.class);
    }

    /** A session lasts a day, and the account's rights may change during that time. */
    @Test
    void universitySessionEndsWhenAnAccountWithAPasswordGetsStaffRights() {
        User ada = withPassword("ada", Role.STUDENT);
        signIn("ada", Optional.empty());
        String byUniversity =
                tokens.issueSession(ada, true, false, Assurance.SECOND_FACTOR).orElseThrow();
        String byPassword = tokens.issue(ada).orElseThrow();
        assertThatCode(() -> admit(byUniversity)).doesNotThrowAnyException();

        for (UserChange each : List.of(role(Role.STAFF), role(Role.OPERATOR), staffOf("Main Library"))) {
            change(ada, each);
            assertThatThrownBy(() -> admit(byUniversity)).isInstanceOf(FailureException.class);
            assertThatCode(() -> admit(byPassword)).doesNotThrowAnyException();
            change(ada, role(Role.STUDENT));
        }
    }

    private CallGuard.Admitted admit(String token) {
        return access.guard()
                .admit(
                        READS,
                        key -> key.equals(CallGuard.AUTHORIZATION) ? Optional.of("Bearer " + token) : Optional.empty(),
                        CallerAddress.UNKNOWN,
                        Optional.empty());
    }
}
