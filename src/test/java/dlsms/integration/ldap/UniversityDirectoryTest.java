package dlsms.integration.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.LDAPException;
import dlsms.core.seat.value.ExternalIdentity;
import dlsms.integration.auth.AccountFault;
import dlsms.integration.auth.Person;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Directories of four products say whose password it is. */
class UniversityDirectoryTest {

    private static final String PERMANENT = "1b4e28ba-2fa1-11d2-883f-0016d3cca427";

    private final LocalCounts wrong = new LocalCounts();

    private DirectoryAnswer ask(DirectorySettings settings, String typed, String password) {
        return new UniversityDirectory(settings, wrong)
                .ask(new UniversityDirectory.Attempt(typed, password, true))
                .join();
    }

    private DirectoryAnswer ask(DirectorySettings settings, String typed) {
        return ask(settings, typed, CampusDirectory.PASSWORD);
    }

    private static Person person(DirectoryAnswer answer) {
        assertThat(answer).isInstanceOf(DirectoryAnswer.Confirmed.class);
        return ((DirectoryAnswer.Confirmed) answer).person();
    }

    @ParameterizedTest
    @EnumSource
    void aPersonIsKnownByTheirAccountAndByWhatNeverChanges(DirectoryProduct product) throws LDAPException {
        String[] permanent = switch (product) {
            case ACTIVE_DIRECTORY -> new String[] {"objectGUID:: uihOG6Ev0hGIPwAW08ykJw=="};
            case OPENLDAP -> new String[] {};
            case FREEIPA -> new String[] {"ipaUniqueID: " + PERMANENT, "nsUniqueId: 5-5-5-5"};
            case DS_389 -> new String[] {"nsUniqueId: " + PERMANENT};
        };
        try (var campus = new CampusDirectory(product)) {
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
    void aWrongPasswordAndAStrangerAreRefused(DirectoryProduct product) throws LDAPException {
        try (var campus = new CampusDirectory(product)) {
            campus.add("s77", "Ada");
            for (DirectorySettings settings : new DirectorySettings[] {campus.settings(), campus.searching()}) {
                for (String[] each : new String[][] {
                    {"s77", "guessed"}, {"s77", ""}, {"s78", CampusDirectory.PASSWORD}, {"s*", CampusDirectory.PASSWORD}
                }) {
                    assertThat(ask(settings, each[0], each[1])).as(each[0]).isEqualTo(new DirectoryAnswer.Wrong());
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void anAccountThatCannotBeUsedIsToldFromAWrongPassword(DirectoryProduct product) throws LDAPException {
        try (var campus = new CampusDirectory(product)) {
            for (AccountFault fault : AccountFault.values()) {
                String id = "s" + fault.ordinal();
                campus.add(id, id);
                campus.close(campus.entry(id, id), fault);
                boolean isOneSign = product == DirectoryProduct.OPENLDAP && fault == AccountFault.CLOSED;
                assertThat(ask(campus.settings(), id))
                        .isInstanceOfSatisfying(
                                DirectoryAnswer.Closed.class,
                                closed ->
                                        assertThat(closed.fault()).isEqualTo(isOneSign ? AccountFault.LOCKED : fault));
            }
        }
    }

    /** The name that Eve signs in with is the account name of somebody else. */
    @Test
    void aSignInNameOpensNobodyElsesAccount() throws LDAPException {
        try (var campus = new CampusDirectory(DirectoryProduct.ACTIVE_DIRECTORY)) {
            campus.add("ada", "Ada");
            campus.add("s66", "Eve", "userPrincipalName: ada@example.org");
            assertThat(person(ask(campus.settings(), "ada")).studentId()).isEqualTo("s66");
        }
    }

    @Test
    void aNameThatTwoEntriesHaveOpensNoAccount() throws LDAPException {
        try (var campus = new CampusDirectory(DirectoryProduct.ACTIVE_DIRECTORY)) {
            campus.add("s77", "Ada", "userPrincipalName: ada@example.org");
            campus.add("s77", "Eve");
            for (DirectorySettings settings : new DirectorySettings[] {campus.settings(), campus.searching()}) {
                assertThat(ask(settings, settings.equals(campus.searching()) ? "s77" : "ada"))
                        .isInstanceOfSatisfying(
                                DirectoryAnswer.Unclear.class,
                                unclear -> assertThat(unclear.why()).startsWith("more than one entry"));
            }
        }
    }

    /** Below the base DN there is only a namesake from another domain. */
    @Test
    void anAccountOfAnotherDomainIsNotOpened() throws LDAPException {
        try (var campus = new CampusDirectory(DirectoryProduct.ACTIVE_DIRECTORY)) {
            campus.add("s77", "Eve", PersonEntries.PRINCIPAL + ": STAFF\\s77");
            assertThat(ask(campus.settings(), "s77")).isInstanceOf(DirectoryAnswer.Unclear.class);
        }
    }

    /** The typed name is no substitute for an entry. */
    @ParameterizedTest
    @EnumSource
    void whereOnlyASearchAccountMayReadPeopleNeedIt(DirectoryProduct product) throws LDAPException {
        try (var campus = new CampusDirectory(product)) {
            campus.add("s77", "Ada");
            campus.letOnlySearcherRead();
            assertThat(ask(campus.settings(), "s77")).isInstanceOf(DirectoryAnswer.Unclear.class);
            assertThat(person(ask(campus.searching(), "s77")).studentId()).isEqualTo("s77");
        }
    }

    @Test
    void theIdCanComeFromAnotherAttributeAndIsNeverGuessed() throws LDAPException {
        try (var campus = new CampusDirectory(DirectoryProduct.OPENLDAP)) {
            campus.add("ada", "Ada", "uid: countess", "employeeNumber: 77");
            campus.add("eve", "Eve", "employeeNumber: 66", "employeeNumber: 77");
            campus.add("bob", "Bob");
            var details = new DirectorySettings.Details(
                    Optional.of("employeeNumber"), Optional.empty(), Optional.empty(), Optional.empty(), false);
            var settings = campus.settings(new DirectorySettings.ByLogin(DirectoryProduct.OPENLDAP.login), details);

            assertThat(person(ask(campus.settings(), "ada")).studentId()).isEqualTo("ada");
            assertThat(person(ask(settings, "ada")).studentId()).isEqualTo("77");
            for (String unclear : new String[] {"eve", "bob"}) {
                assertThat(ask(settings, unclear)).as(unclear).isInstanceOf(DirectoryAnswer.Unclear.class);
            }
        }
    }

    /** The last try is kept for the owner, and the right password begins the count anew. */
    @Test
    void theDirectorySeesOnlySoManyWrongPasswords() throws LDAPException {
        try (var campus = new CampusDirectory(DirectoryProduct.ACTIVE_DIRECTORY)) {
            campus.add("s77", "Ada");
            var directory = new UniversityDirectory(campus.searching(), wrong);
            for (int i = 1; i <= 5; i++) {
                assertThat(directory
                                .ask(new UniversityDirectory.Attempt(i % 2 == 0 ? "s77" : "S77", "guessed", false))
                                .join())
                        .isEqualTo(
                                i <= 3
                                        ? new DirectoryAnswer.Wrong()
                                        : new DirectoryAnswer.TooManyWrong(CampusDirectory.BUDGET.pause()));
            }
            assertThat(ask(campus.searching(), "s77")).isInstanceOf(DirectoryAnswer.Confirmed.class);
            assertThat(wrong.counts).isEmpty();
        }
    }

    @Test
    void aDirectoryThatIsAwayIsSaidToBe() throws LDAPException {
        var campus = new CampusDirectory(DirectoryProduct.OPENLDAP);
        DirectorySettings settings = campus.settings();
        campus.close();
        assertThat(ask(settings, "s77")).isInstanceOf(DirectoryAnswer.Silent.class);
    }
}
