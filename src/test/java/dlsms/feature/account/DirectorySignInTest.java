package dlsms.feature.account;

import static dlsms.service.UseCaseCalls.failure;
import static dlsms.service.UseCaseCalls.rejection;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.Actor;
import dlsms.core.model.Refusal;
import dlsms.core.model.User;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.auth.FastPasswords;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.Person;
import dlsms.integration.auth.Strictness;
import dlsms.integration.auth.Tokens;
import dlsms.integration.ldap.DirectoryProduct;
import dlsms.integration.ldap.DirectorySettings;
import dlsms.integration.ldap.FakeDirectory;
import dlsms.integration.ldap.MemoryWrongPasswordCounter;
import dlsms.integration.ldap.UniversityDirectory;
import dlsms.net.gate.CallerAddress;
import dlsms.service.AccountOwnerMailer;
import dlsms.service.Call;
import dlsms.service.CallOrigin;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests password sign-in against the university's directory, using an in-process LDAP server. */
class DirectorySignInTest {

    private static final CallOrigin HERE = new CallOrigin(CallerAddress.UNKNOWN, Optional.empty(), Optional.empty());

    private final Passwords passwords = FastPasswords.pool();
    private FakeDirectory directory;
    private TestNode one;
    private Tokens tokens;
    private SignInFlow logIns;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        directory = new FakeDirectory(DirectoryProduct.OPENLDAP);
        directory.add("s77", "Ada, Countess", "employeeNumber: s77");
        directory.add("b.oss", "Bea Oss", "employeeNumber: boss");
        one = TestNode.withSampleData(folder);
        tokens = new Tokens(one.secrets(), one.clock::now);
        logIns = logIns(new DirectorySettings.ByLogin(DirectoryProduct.OPENLDAP.login));
    }

    private SignInFlow logIns(DirectorySettings.Lookup people) {
        var details = new DirectorySettings.AttributeMapping(
                Optional.of("employeeNumber"), Optional.empty(), Optional.empty(), Optional.empty(), false);
        var asked = new UniversityDirectory(directory.settings(people, details), new MemoryWrongPasswordCounter());
        var signIn = SignInConfigs.trial(Optional.empty(), Optional.of(asked), PasswordSignInScope.STAFF);
        return Access.of(one.gateway, tokens, passwords, signIn, AccountOwnerMailer.NONE, false)
                .logIns();
    }

    @AfterEach
    void stop() {
        directory.close();
        one.close();
        passwords.close();
    }

    private SignInFlow.UserSession logIn(String id, String password) {
        var call = new Call(Actor.SYSTEM, "", Duration.ofSeconds(10), Call.Freshness.LINEARIZABLE);
        return logIns.signIn(call, HERE, id, password);
    }

    @Test
    void firstDirectorySignInCreatesAnAccount() {
        for (String typed : new String[] {"s77", "S77"}) {
            User user = logIn(typed, "of-the-university").user();
            assertThat(user.studentId()).isEqualTo("s77");
            assertThat(user.name()).isEqualTo("Ada, Countess");
            assertThat(user.passwordHash()).isEmpty();
        }
    }

    /** The allocation form uses this flag to decide whether accounts can be confirmed. */
    @Test
    void signInMethodsIncludeTheDirectory(@TempDir Path folder) throws Exception {
        try (var node = WebNode.of(folder, 0, logIns.signInMethods())) {
            assertThat(node.send(node.request("/v1/sessions:ways")).body())
                    .contains("\"directory\":true", "\"university\":false");
        }
    }

    @Test
    void directoryUserCanStaySignedIn(@TempDir Path folder) throws Exception {
        try (var node = WebNode.of(folder, 0, logIns.signInMethods())) {
            String body = "{'student_id':'s77','password':'of-the-university','stay_signed_in':true}";
            assertThat(new JsonCalls(node, "none").ok("POST /v1/sessions", body).keySet())
                    .contains("stay_signed_in");
        }
    }

    @Test
    void cardSignsItsHolderInAndLocksNobodyElseOut(@TempDir Path folder) throws Exception {
        try (var node = WebNode.of(folder, 0, logIns.signInMethods())) {
            JsonCalls anybody = new JsonCalls(node, "none");
            String body = "{'student_id':'%s','password':'of-the-university'}";
            anybody.ok("POST /v1/sessions", body.formatted("s77"));
            JsonCalls.staff(node).ok("PATCH /v1/users/student:s77", "{'card':'04A1B2C3'}");
            assertThat(anybody.ok("POST /v1/sessions", body.formatted("04A1B2C3"))
                            .toString())
                    .contains("Ada, Countess");

            JsonCalls.account(node, "S9", "{'card':'b.oss'}");
            assertThat(anybody.ok("POST /v1/sessions", body.formatted("b.oss")).toString())
                    .contains("Bea Oss");
        }
    }

    /** Many directories treat an empty password as a successful anonymous bind. */
    @Test
    void wrongPasswordsEmptyPasswordsAndUnknownUsersAreRefused() {
        for (String[] each : new String[][] {
            {"s77", "guessed"}, {"s77", ""}, {"s78", "of-the-university"}, {"s77,ou=people", "of-the-university"}
        }) {
            assertThat(failure(() -> logIn(each[0], each[1]))).as(each[0]).isInstanceOf(Failure.Unauthenticated.class);
        }
    }

    /** A person may have several names in the directory, and one of them may match a local account. */
    @Test
    void directorySignInIsRefusedForAStaffAccountWithAPassword() {
        var call = new Call(Actor.SYSTEM, "", Duration.ofSeconds(10), Call.Freshness.LINEARIZABLE);
        new Accounts(one.gateway, passwords, AccountOwnerMailer.NONE, Strictness.TRIAL)
                .addStaff(call, new Accounts.Registration("boss", "First Administrator", "of-the-library"));

        assertThatThrownBy(() -> logIn("boss", "of-the-university")).isInstanceOf(FailureException.class);
        assertThat(rejection(() -> logIn("b.oss", "of-the-university")).refusal())
                .isEqualTo(Refusal.LINK_NEEDS_PASSWORD);
        assertThatCode(() -> logIn("boss", "of-the-library")).doesNotThrowAnyException();
    }

    @Test
    void directoryIsNotQueriedAfterThreeWrongPasswords() {
        for (int i = 0; i < 3; i++) {
            assertThat(failure(() -> logIn("s77", "guessed"))).isInstanceOf(Failure.Unauthenticated.class);
        }
        assertThat(failure(() -> logIn("s77", "of-the-university")))
                .isEqualTo(new Failure.Busy("directoryFailuresMax", 1_800_000));
    }

    @Test
    void unreachableDirectoryCausesATemporaryFailure() {
        directory.close();
        assertThat(failure(() -> logIn("s77", "of-the-university"))).isInstanceOf(Failure.NotNow.class);
    }

    /** Signs in a person whom Kerberos has authenticated. Kerberos provides only a name. */
    private SignInFlow.UserSession logInWithKerberos(String name) {
        var call = new Call(Actor.SYSTEM, "", Duration.ofSeconds(10), Call.Freshness.LINEARIZABLE);
        var person = new Person(Optional.empty(), name, name, Optional.empty(), Optional.empty());
        String statement = tokens.confirmations().issue(person).orElseThrow();
        return logIns.signInAtUniversity(call, HERE, statement, "", "");
    }

    @Test
    void kerberosUserIsIdentifiedThroughTheDirectory() {
        logIns = logIns(new DirectorySettings.BySearch(Optional.of(FakeDirectory.SEARCHER), "(uid={})"));
        User bea = logInWithKerberos("b.oss").user();
        assertThat(bea.studentId()).isEqualTo("boss");
        assertThat(bea.name()).isEqualTo("Bea Oss");
        assertThat(logIn("b.oss", "of-the-university").user().id()).isEqualTo(bea.id());
        assertThat(logInWithKerberos("guest@other.example").user().details().identities())
                .isEmpty();
        directory.close();
        assertThatThrownBy(() -> logInWithKerberos("s77")).isInstanceOf(FailureException.class);
    }

    @Test
    void kerberosUserCannotUseALinkedAccountWithoutASearchAccount() {
        assertThatCode(() -> logIn("s77", "of-the-university")).doesNotThrowAnyException();
        assertThatThrownBy(() -> logInWithKerberos("s77")).isInstanceOf(FailureException.class);
    }
}
