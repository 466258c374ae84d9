package dlsms.integration.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.LDAPException;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.integration.auth.AccountProblem;
import dlsms.integration.auth.Person;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests password checks and user identification against four simulated directory products. */
class UniversityDirectoryTest {

    private static final String PERMANENT = "1b4e28ba-2fa1-11d2-883f-0016d3cca427";

    private final MemoryWrongPasswordCounter wrong = new MemoryWrongPasswordCounter();

    private DirectoryResult ask(DirectorySettings settings, String typed, String password) {
        return new UniversityDirectory(settings, wrong)
                .authenticate(new UniversityDirectory.Attempt(typed, password, true))
                .join();
    }

    private DirectoryResult ask(DirectorySettings settings, String typed) {
        return ask(settings, typed, FakeDirectory.PASSWORD);
    }

    private static Person person(DirectoryResult answer) {
        assertThat(answer).isInstanceOf(DirectoryResult.Authenticated.class);
        return ((DirectoryResult.Authenticated) answer).person();
    }

    @ParameterizedTest
    @EnumSource
    void userIsIdentifiedByAccountNameAndPermanentId(DirectoryProduct product) throws LDAPException {
        String[] permanent = switch (product) {
            case ACTIVE_DIRECTORY -> new String[] {"objectGUID:: uihOG6Ev0hGIPwAW08ykJw=="};
            case OPENLDAP -> new String[] {};
            case FREEIPA -> new String[] {"ipaUniqueID: " + PERMANENT, "nsUniqueId: 5-5-5-5"};
            case DS_389 -> new String[] {"nsUniqueId: " + PERMANENT};
        };
        try (var campus = new FakeDirectory(product)) {
            campus.add("s77", "Ada, Countess", permanent);
            String generated = campus.server()
                    .getEntry(campus.entry("s77", "Ada, Countess"), "entryUUID")
                    .getAttributeValue("entryUUID");
            String subject = switch (product) {
                case ACTIVE_DIRECTORY -> "ba284e1ba12fd211883f0016d3cca427";
                case OPENLDAP -> generated;
                case FREEIPA, DS_389 -> PERMANENT;
            };
            for (DirectorySettings settings : new DirectorySettings[] {campus.settings(), campus.searching()}) {
                for (String typed : new String[] {"s77", "S77"}) {
                    assertThat(person(ask(settings, typed)))
                            .isEqualTo(new Person(
                                    Optional.of(new ExternalIdentity("ldap:///dc=example,dc=org", subject)),
                                    "s77",
                                    "Ada, Countess",
                                    Optional.empty(),
                                    Optional.empty()));
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void wrongPasswordsAndUnknownUsersAreRefused(DirectoryProduct product) throws LDAPException {
        try (var campus = new FakeDirectory(product)) {
            campus.add("s77", "Ada");
            for (DirectorySettings settings : new DirectorySettings[] {campus.settings(), campus.searching()}) {
                for (String[] each : new String[][] {
                    {"s77", "guessed"}, {"s77", ""}, {"s78", FakeDirectory.PASSWORD}, {"s*", FakeDirectory.PASSWORD}
                }) {
                    assertThat(ask(settings, each[0], each[1]))
                            .as(each[0])
                            .isEqualTo(new DirectoryResult.InvalidCredentials());
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void unusableAccountIsDistinguishedFromAWrongPassword(DirectoryProduct product) throws LDAPException {
        try (var campus = new FakeDirectory(product)) {
            for (AccountProblem fault : AccountProblem.values()) {
                String id = "s" + fault.ordinal();
                campus.add(id, id);
                campus.close(campus.entry(id, id), fault);
                boolean isOneSign = product == DirectoryProduct.OPENLDAP && fault == AccountProblem.CLOSED;
                assertThat(ask(campus.settings(), id))
                        .isInstanceOfSatisfying(
                                DirectoryResult.AccountUnusable.class,
                                closed -> assertThat(closed.problem())
                                        .isEqualTo(isOneSign ? AccountProblem.LOCKED : fault));
            }
        }
    }

    /** Eve's sign-in name is another user's account name. */
    @Test
    void signInNameNeverOpensAnotherUsersAccount() throws LDAPException {
        try (var campus = new FakeDirectory(DirectoryProduct.ACTIVE_DIRECTORY)) {
            campus.add("ada", "Ada");
            campus.add("s66", "Eve", "userPrincipalName: ada@example.org");
            assertThat(person(ask(campus.settings(), "ada")).studentId()).isEqualTo("s66");
        }
    }

    @Test
    void nameSharedByTwoEntriesIsRefused() throws LDAPException {
        try (var campus = new FakeDirectory(DirectoryProduct.ACTIVE_DIRECTORY)) {
            campus.add("s77", "Ada", "userPrincipalName: ada@example.org");
            campus.add("s77", "Eve");
            for (DirectorySettings settings : new DirectorySettings[] {campus.settings(), campus.searching()}) {
                assertThat(ask(settings, settings.equals(campus.searching()) ? "s77" : "ada"))
                        .isInstanceOfSatisfying(
                                DirectoryResult.Ambiguous.class,
                                unclear -> assertThat(unclear.message()).startsWith("more than one entry"));
            }
        }
    }

    /** The only match below the base DN is a user with the same name from another domain. */
    @Test
    void userFromAnotherDomainIsRefused() throws LDAPException {
        try (var campus = new FakeDirectory(DirectoryProduct.ACTIVE_DIRECTORY)) {
            campus.add("s77", "Eve", PersonEntryFinder.PRINCIPAL_ATTRIBUTE + ": STAFF\\s77");
            assertThat(ask(campus.settings(), "s77")).isInstanceOf(DirectoryResult.Ambiguous.class);
        }
    }

    /** The typed name alone must not identify a user whose entry cannot be read. */
    @ParameterizedTest
    @EnumSource
    void searchAccountIsRequiredIfUsersCannotReadTheirEntry(DirectoryProduct product) throws LDAPException {
        try (var campus = new FakeDirectory(product)) {
            campus.add("s77", "Ada");
            campus.letOnlySearcherRead();
            assertThat(ask(campus.settings(), "s77")).isInstanceOf(DirectoryResult.Ambiguous.class);
            assertThat(person(ask(campus.searching(), "s77")).studentId()).isEqualTo("s77");
        }
    }

    @Test
    void studentIdCanComeFromAnotherAttributeButMustBeUnambiguous() throws LDAPException {
        try (var campus = new FakeDirectory(DirectoryProduct.OPENLDAP)) {
            campus.add("ada", "Ada", "uid: countess", "employeeNumber: 77");
            campus.add("eve", "Eve", "employeeNumber: 66", "employeeNumber: 77");
            campus.add("bob", "Bob");
            var details = new DirectorySettings.AttributeMapping(
                    Optional.of("employeeNumber"), Optional.empty(), Optional.empty(), Optional.empty(), false);
            var settings = campus.settings(new DirectorySettings.ByLogin(DirectoryProduct.OPENLDAP.login), details);

            assertThat(person(ask(campus.settings(), "ada")).studentId()).isEqualTo("ada");
            assertThat(person(ask(settings, "ada")).studentId()).isEqualTo("77");
            for (String unclear : new String[] {"eve", "bob"}) {
                assertThat(ask(settings, unclear)).as(unclear).isInstanceOf(DirectoryResult.Ambiguous.class);
            }
        }
    }

    /** The last attempt is reserved for the account's owner, and a correct password resets the count. */
    @Test
    void wrongPasswordsForwardedToTheDirectoryAreLimited() throws LDAPException {
        try (var campus = new FakeDirectory(DirectoryProduct.ACTIVE_DIRECTORY)) {
            campus.add("s77", "Ada");
            var directory = new UniversityDirectory(campus.searching(), wrong);
            for (int i = 1; i <= 5; i++) {
                assertThat(directory
                                .authenticate(
                                        new UniversityDirectory.Attempt(i % 2 == 0 ? "s77" : "S77", "guessed", false))
                                .join())
                        .isEqualTo(
                                i <= 3
                                        ? new DirectoryResult.InvalidCredentials()
                                        : new DirectoryResult.TooManyFailures(FakeDirectory.BUDGET.resetAfter()));
            }
            assertThat(ask(campus.searching(), "s77")).isInstanceOf(DirectoryResult.Authenticated.class);
            assertThat(wrong.counts).isEmpty();
        }
    }

    @Test
    void unreachableDirectoryIsReported() throws LDAPException {
        var campus = new FakeDirectory(DirectoryProduct.OPENLDAP);
        DirectorySettings settings = campus.settings();
        campus.close();
        assertThat(ask(settings, "s77")).isInstanceOf(DirectoryResult.Unavailable.class);
    }
}
