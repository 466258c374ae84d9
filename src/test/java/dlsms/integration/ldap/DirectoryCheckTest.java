package dlsms.integration.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.LDAPException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the directory check tells the administrator which setting is wrong. */
class DirectoryCheckTest {

    private FakeDirectory campus;
    private int port;

    @BeforeEach
    void start() throws LDAPException {
        campus = new FakeDirectory(DirectoryProduct.OPENLDAP);
        port = campus.server().getListenPort();
    }

    @AfterEach
    void stop() {
        campus.close();
    }

    private List<String> faults(String base, DirectorySettings.SearchAccount account, String staff) {
        String url = "ldap://127.0.0.1:" + port + "/" + base + "?tls=off";
        return new DirectoryCheck(new DirectorySettings(
                        DirectorySettings.Servers.of(url, Optional.empty()),
                        new DirectorySettings.BySearch(Optional.of(account), "(uid={})"),
                        new DirectorySettings.AttributeMapping(
                                Optional.empty(), Optional.empty(), Optional.of(staff), Optional.empty(), false),
                        FakeDirectory.BUDGET))
                .run()
                .problems();
    }

    @Test
    void eachMisconfigurationHasItsOwnErrorMessage() throws LDAPException {
        String staff = campus.addGroup("staff");
        var unknown = new DirectorySettings.SearchAccount("cn=nobody", "guessed");
        assertThat(faults(FakeDirectory.BASE, FakeDirectory.SEARCHER, staff))
                .singleElement()
                .asString()
                .startsWith("no name can be found")
                .contains("(uid={})");
        campus.add("s77", "Ada");
        assertThat(faults(FakeDirectory.BASE, FakeDirectory.SEARCHER, staff)).isEmpty();
        assertThat(faults(FakeDirectory.BASE, unknown, staff))
                .singleElement()
                .asString()
                .startsWith("the search account cn=nobody can't sign in");
        assertThat(faults("dc=other", FakeDirectory.SEARCHER, "cn=missing," + FakeDirectory.BASE))
                .satisfiesExactly(
                        base -> assertThat(base).contains("'dc=other' doesn't exist", "has dc=example,dc=org"),
                        group -> assertThat(group).startsWith("the group 'cn=missing"));
    }

    @Test
    void unreachableServerIsReported() {
        campus.close();
        assertThat(faults(FakeDirectory.BASE, FakeDirectory.SEARCHER, "cn=x"))
                .singleElement()
                .asString()
                .isEqualTo("there is no connection: nobody listens there");
    }
}
