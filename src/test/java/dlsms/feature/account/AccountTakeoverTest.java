package dlsms.feature.account;

import static dlsms.service.UseCaseCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.ProfileField;
import dlsms.core.model.Refusal;
import dlsms.core.model.User;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Permission;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.StaffRole;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.FastPasswords;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.Person;
import dlsms.integration.auth.Tokens;
import dlsms.net.gate.CallerAddress;
import dlsms.service.AccountOwnerMailer;
import dlsms.service.Call;
import dlsms.service.CallOrigin;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.TestNode;
import dlsms.service.UseCaseCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a university sign-in can never take over another person's account. */
class AccountTakeoverTest {

    private static final String CAMPUS = "https://login.uni.example";
    private static final CallOrigin HERE = new CallOrigin(CallerAddress.UNKNOWN, Optional.empty(), Optional.empty());
    private static final Optional<Role> NOTHING = Optional.empty();

    private static Passwords passwords;
    private static TestNode one;
    private static Access access;
    private static UniversityUsers people;

    @BeforeAll
    static void start(@TempDir Path folder) {
        passwords = FastPasswords.pool();
        one = TestNode.withSampleData(folder);
        access = Access.of(
                one.gateway,
                new Tokens(one.secrets(), one.clock::now),
                passwords,
                SignInConfigs.TRIAL,
                AccountOwnerMailer.NONE,
                false);
        people = new UniversityUsers(access.accounts());
    }

    @AfterAll
    static void stop() {
        one.close();
        passwords.close();
    }

    /**
     * A takeover attempt that must fail.
     *
     * @param victim the target account
     * @param told the role that the university reports for the thief
     */
    private record Case(String name, User victim, Optional<ExternalIdentity> thief, Optional<Role> told, Failure why) {

        DynamicTest test() {
            return DynamicTest.dynamicTest(name, () -> {
                String spelled = " " + victim.studentId().toUpperCase(java.util.Locale.ROOT);
                for (String id : List.of(victim.studentId(), spelled)) {
                    assertThat(failure(() -> signIn(thief, id, told))).isEqualTo(why);
                }
                assertThat(account(victim)).isEqualTo(victim);
            });
        }
    }

    @TestFactory
    Stream<DynamicTest> universitySignInCannotTakeOverAnotherAccount() {
        var thief = Optional.of(at(CAMPUS, "thief"));
        Failure another = new Failure.Rejected(Refusal.LINKED_TO_ANOTHER.rejected());
        Failure needsPassword = new Failure.Rejected(Refusal.LINK_NEEDS_PASSWORD.rejected());
        Failure closed = new Failure.LibraryAccount();
        Optional<Role> staff = Optional.of(Role.STAFF);
        Optional<Role> student = Optional.of(Role.STUDENT);
        User linked = signIn(Optional.of(at(CAMPUS, "ann")), "ann", NOTHING);
        User boss = withRole(imported("boss"), Role.STAFF);
        User operator = withRole(imported("runs-servers"), Role.OPERATOR);
        User desk = changed(
                imported("desk"),
                UserChange.NONE.withAssignment(Optional.of(Assignment.managerOf(List.of("Main Library")))));
        User erased = access.accounts().erase(call(), imported("gone").id());
        return Stream.of(
                        new Case("an ID that was given again", linked, thief, NOTHING, another),
                        new Case("an ID that was given again to a librarian", linked, thief, staff, another),
                        new Case("a service without permanent names", linked, Optional.empty(), NOTHING, closed),
                        new Case("a student who has a password", registered("ben"), thief, student, needsPassword),
                        new Case("an administrator who has a password", staff("chef"), thief, staff, needsPassword),
                        new Case("an administrator, as a student", boss, thief, student, needsPassword),
                        new Case("an administrator, without a role", boss, thief, NOTHING, needsPassword),
                        new Case("an administrator, as an operator", boss, thief, role(Role.OPERATOR), needsPassword),
                        new Case("an operator, as a student", operator, thief, student, needsPassword),
                        new Case("the staff of a branch, as a student", desk, thief, student, needsPassword),
                        new Case("a program", key("sync"), thief, staff, closed),
                        new Case("a screen in the hall", registered("screen-0123456789"), thief, NOTHING, closed),
                        new Case(
                                "an account that was erased",
                                account(erased),
                                thief,
                                NOTHING,
                                new Failure.Rejected(Refusal.STUDENT_ID_TAKEN.rejected())))
                .map(Case::test);
    }

    @Test
    void staffAccountIsLinkedOnlyIfTheUniversityConfirmsAllOfItsRights() {
        List<String> both = List.of("Main Library", "Science Library");
        var desk = new Assignment(StaffRole.DESK, both, false);
        var allDesks = new Assignment(StaffRole.DESK, List.of(), true);
        var administrator = new Assignment(StaffRole.ADMINISTRATOR, List.of(), true);

        assertThat(links("higher", administrator, allDesks)).isFalse();
        assertThat(links("other-job", new Assignment(StaffRole.ANALYST, both, false), desk))
                .isFalse();
        assertThat(links("more-branches", desk, Assignment.managerOf(List.of("Main Library"))))
                .isFalse();
        assertThat(links("all-branches", allDesks, desk)).isFalse();
        assertThat(links("same", desk, desk.withBranchesRenamed(name -> name.replace('L', 'l'))))
                .isTrue();
        assertThat(links("lower", desk, administrator)).isTrue();
    }

    private static boolean links(String id, Assignment held, Assignment reported) {
        changed(imported(id), UserChange.NONE.withAssignment(Optional.of(held)));
        var person = new Person(Optional.of(at(CAMPUS, id)), id, "Somebody", Optional.empty(), NOTHING);
        try {
            people.findOrCreate(call(), HERE, person.withAssignment(Optional.of(reported)));
            return true;
        } catch (FailureException _) {
            return false;
        }
    }

    @Test
    void universityEmailAddressNeverReplacesAnExistingAddress() {
        var who = Optional.of(at("https://login.uni.example", "mail-1"));
        for (String told : List.of("", "eve@uni.example", "other@uni.example")) {
            var person = new Person(who, "s777", "Eve", Optional.empty(), NOTHING, Optional.of(told));
            User user = people.findOrCreate(call(), HERE, person);
            assertThat(user.details().profile().get(ProfileField.EMAIL))
                    .isEqualTo(told.isEmpty() ? "" : "eve@uni.example");
        }
    }

    private static Optional<Role> role(Role role) {
        return Optional.of(role);
    }

    @Test
    void universityGivesAndRemovesAStaffRoleUnlessTheAccountHasAPassword() {
        var desk = new Assignment(StaffRole.DESK, List.of("main library"), false);
        for (Optional<ExternalIdentity> who :
                List.of(Optional.of(at(CAMPUS, "assistant")), Optional.<ExternalIdentity>empty())) {
            var person = new Person(who, "assistant" + who.isPresent(), "Ada", Optional.empty(), NOTHING);
            assertThat(people.findOrCreate(call(), HERE, person.withAssignment(Optional.of(desk)))
                            .rights()
                            .has(Permission.DESK, "Main Library"))
                    .isTrue();
            assertThat(people.findOrCreate(call(), HERE, person.withAssignment(Optional.of(Assignment.NONE)))
                            .rights())
                    .isEqualTo(Rights.NONE);
        }
        var known =
                new Person(Optional.empty(), registered("has-password").studentId(), "Ben", Optional.empty(), NOTHING);
        assertThat(people.findOrCreate(call(), HERE, known.withAssignment(Optional.of(desk)))
                        .rights())
                .isEqualTo(Rights.NONE);
    }

    private static ExternalIdentity at(String issuer, String subject) {
        return new ExternalIdentity(issuer, subject);
    }

    private static User signIn(Optional<ExternalIdentity> who, String id, Optional<Role> told) {
        return people.findOrCreate(call(), HERE, new Person(who, id, "Somebody", Optional.empty(), told));
    }

    private static Call call() {
        return Call.bySystem("", Duration.ofSeconds(10));
    }

    private static User account(User user) {
        return access.accounts().get(call(), user.id());
    }

    private static User imported(String id) {
        return access.accounts().createOrUpdate(call(), id, UserChange.NONE);
    }

    private static User registered(String id) {
        return add(id, Role.STUDENT);
    }

    private static User staff(String id) {
        return add(id, Role.STAFF);
    }

    private static User add(String id, Role role) {
        return account(access.accounts().add(call(), new Accounts.Registration(id, id, "password123"), role));
    }

    private static User key(String name) {
        return account(new ApiKeys(access)
                .create(call(), new UserId(0), name, Optional.of(Role.STAFF), Optional.empty(), 1)
                .user());
    }

    private static User changed(User user, UserChange change) {
        return account(access.accounts().change(call(), user.id(), change).user());
    }

    private static User withRole(User user, Role role) {
        return changed(user, UserChange.NONE.role(Optional.of(role)));
    }

    /** The university has reassigned a person's ID to somebody who already has an account of their own. */
    @Test
    void reassignedIdDoesNotOpenThePreviousOwnersAccount() {
        User eve = signIn(Optional.of(at(CAMPUS, "eve")), "eve", NOTHING);
        User fay = imported("fay");
        assertThat(signIn(Optional.of(at(CAMPUS, "eve")), "fay", NOTHING)).isEqualTo(eve);
        assertThat(account(fay)).isEqualTo(fay);
    }

    @Test
    void concurrentFirstSignInsLinkTheAccountOnce() {
        User imported = imported("gus");
        for (String id : List.of("gus", "hal")) {
            List<CompletableFuture<User>> sessions = IntStream.range(0, 8)
                    .mapToObj(number ->
                            UseCaseCalls.start(() -> signIn(Optional.of(at(CAMPUS, "sub-" + id)), id, NOTHING)))
                    .toList();
            assertThat(sessions.stream().map(CompletableFuture::join).distinct())
                    .singleElement()
                    .matches(user -> user.id().equals(imported.id()) == id.equals("gus")
                            && user.details().identities().size() == 1);
        }
    }

    @Test
    void unlinkedAccountCanBeLinkedToANewSubjectIdentifier() {
        User ida = signIn(Optional.of(at(CAMPUS, "ida")), "ida", NOTHING);
        assertThatThrownBy(() -> signIn(Optional.of(at(CAMPUS, "ida-2")), "ida", NOTHING))
                .isInstanceOf(FailureException.class);
        changed(ida, UserChange.NONE.withUnlink());
        assertThat(signIn(Optional.of(at(CAMPUS, "ida-2")), "ida", NOTHING).id())
                .isEqualTo(ida.id());
        assertThatThrownBy(() -> signIn(Optional.of(at(CAMPUS, "ida")), "ida", NOTHING))
                .isInstanceOf(FailureException.class);
    }

    @Test
    void librarianSignsInToAPreparedStaffAccount() {
        User jan = withRole(imported("jan"), Role.STAFF);
        assertThat(signIn(Optional.of(at(CAMPUS, "jan")), "jan", role(Role.STAFF)))
                .matches(user -> user.id().equals(jan.id()) && user.isStaff());
    }
}
