package dlsms.integration.ldap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import dlsms.core.model.value.Role;
import dlsms.integration.auth.AccountProblem;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests sign-in against a real OpenLDAP server over TLS. */
@Tier.All
class OpenLdapIT {

    private static final DirectorySettings.Lookup BY_LOGIN =
            new DirectorySettings.ByLogin(DirectoryProduct.OPENLDAP.login);
    private static final DirectorySettings.Lookup BY_SEARCH =
            new DirectorySettings.BySearch(Optional.of(FakeDirectory.SEARCHER), "(uid={})");

    private final MemoryWrongPasswordCounter wrong = new MemoryWrongPasswordCounter();
    private Slapd slapd;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        assumeTrue(Slapd.isThere(), "no slapd here");
        slapd = new Slapd(folder);
    }

    @AfterEach
    void stop() {
        if (slapd != null) {
            slapd.close();
        }
    }

    private DirectoryResult ask(DirectorySettings settings, String typed, String password) {
        return new UniversityDirectory(settings, wrong)
                .authenticate(new UniversityDirectory.Attempt(typed, password, true))
                .join();
    }

    @Test
    void searchAndDirectBindIdentifyTheSameUser() throws Exception {
        String ada = slapd.addPerson("s77");
        String staff = "cn=staff," + FakeDirectory.BASE;
        slapd.add("dn: " + staff + "\nobjectClass: groupOfNames\nmember: " + ada);
        var answer = ask(slapd.settings(BY_SEARCH, Optional.of(staff)), "S77", FakeDirectory.PASSWORD);
        assertThat(answer)
                .isInstanceOfSatisfying(
                        DirectoryResult.Authenticated.class,
                        confirmed -> assertThat(confirmed.person()).satisfies(person -> {
                            assertThat(person.studentId()).isEqualTo("s77");
                            assertThat(person.role()).contains(Role.STAFF);
                            assertThat(person.identity()).isPresent();
                        }));
        // Users may not read the group, so with a direct bind it grants nothing.
        assertThat(ask(slapd.settings(BY_LOGIN, Optional.of(staff)), "s77", FakeDirectory.PASSWORD))
                .isInstanceOfSatisfying(
                        DirectoryResult.Authenticated.class,
                        confirmed -> assertThat(confirmed.person())
                                .satisfies(person -> assertThat(person.role()).contains(Role.STUDENT))
                                .extracting(person -> person.identity())
                                .isEqualTo(((DirectoryResult.Authenticated) answer)
                                        .person()
                                        .identity()));
    }

    @Test
    void tenWrongPasswordsDoNotLockTheDirectoryAccount() throws Exception {
        String ada = slapd.addPerson("s77");
        for (int i = 0; i < 10; i++) {
            ask(slapd.settings(BY_SEARCH, Optional.empty()), "s77", "guess " + i);
        }
        try (LDAPConnection connection = slapd.signedIn(ada)) {
            assertThat(connection.isConnected()).isTrue();
        }
    }

    @Test
    void lockedAccountsAndExpiredPasswordsAreReported() throws Exception {
        String locked = slapd.addPerson("locked");
        for (int i = 0; i < Slapd.LOCKS_AFTER; i++) {
            assertThatExceptionOfType(LDAPException.class)
                    .isThrownBy(() -> new LDAPConnection("127.0.0.1", slapd.port, locked, "guessed").close());
        }
        String reset = slapd.addPerson("reset");
        try (LDAPConnection connection = slapd.signedIn(Slapd.ADMIN)) {
            connection.modify(reset, new Modification(ModificationType.REPLACE, "pwdReset", "TRUE"));
        }
        for (var people : new DirectorySettings.Lookup[] {BY_LOGIN, BY_SEARCH}) {
            var settings = slapd.settings(people, Optional.empty());
            assertThat(ask(settings, "locked", FakeDirectory.PASSWORD))
                    .isInstanceOfSatisfying(
                            DirectoryResult.AccountUnusable.class,
                            closed -> assertThat(closed.problem()).isEqualTo(AccountProblem.LOCKED));
            assertThat(ask(settings, "reset", FakeDirectory.PASSWORD))
                    .isInstanceOfSatisfying(
                            DirectoryResult.AccountUnusable.class,
                            closed -> assertThat(closed.problem()).isEqualTo(AccountProblem.PASSWORD_EXPIRED));
        }
    }
}
