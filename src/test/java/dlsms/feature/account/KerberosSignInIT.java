package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.http.WebNode;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.Strictness;
import dlsms.integration.ldap.DirectorySettings;
import dlsms.integration.ldap.FakeDirectory;
import dlsms.integration.ldap.MemoryWrongPasswordCounter;
import dlsms.integration.ldap.Slapd;
import dlsms.integration.ldap.UniversityDirectory;
import dlsms.net.gate.TrustedProxies;
import dlsms.pages.Librarian;
import dlsms.process.FreePorts;
import dlsms.tier.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a university with Kerberos and OpenLDAP. Campus computers sign users in with a Kerberos ticket; on other
 * devices, users type their password.
 */
@EnabledIf("dlsms.feature.account.SignInTools#areThere")
@Tier.Release
class KerberosSignInIT {

    @TempDir
    private Path folder;

    private Access.SignInConfig ways(Slapd directory) {
        var search = new DirectorySettings.BySearch(Optional.of(FakeDirectory.SEARCHER), "(uid={})");
        var attributes = ClaimMapping.parse(SignInProxy.DEFAULT_ATTRIBUTES, "--sso-attributes", "domain=EXAMPLE.ORG");
        var apache = new SignInProxy(
                TrustedProxies.parse("127.0.0.1"), List.of(ApacheProxy.SECRET), attributes, Optional.empty());
        return new Access.SignInConfig(
                Optional.empty(),
                Optional.of(new UniversityDirectory(
                        directory.settings(search, Optional.empty()), new MemoryWrongPasswordCounter())),
                Optional.empty(),
                Optional.of(apache),
                PasswordSignInScope.STAFF,
                Strictness.TRIAL);
    }

    private static String readAccount(WebNode node) {
        var account = WebNode.json(node.send(node.byStaff("/v1/users/student:s77")));
        account.remove("page_language"); // the page saves it in the background, at some time after the sign-in
        return account.toString();
    }

    @Test
    void kerberosTicketAndPasswordSignInToTheSameAccount() throws Exception {
        try (var directory = new Slapd(Files.createDirectory(folder.resolve("ldap")));
                var realm = new KerberosRealm(Files.createDirectory(folder.resolve("kerberos")));
                var node = WebNode.of(folder.resolve("node"), 0, ways(directory));
                var apache = new ApacheProxy(FreePorts.address().getPort())) {
            directory.addPerson("s77");
            Path key = apache.folder.resolve("http.keytab");
            realm.addWebServer(key);
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
            var settings = realm.settings(apache.folder.resolve("krb5.conf"));
            apache.start(node.port().port(), "auth_gssapi", "gssapi.conf", settings);
            var ticket = realm.signIn("s77");
            try (var browser = Browser.withTicket(390, 800, ticket)) {
                browser.open(apache.uri("/"));
                browser.press("a[href^='/sign-in/proxy']");
                browser.find("nav a[aria-current=page]");
                String account = readAccount(node);
                assertThat(account).contains("\"name\":\"Ada\"", "ldap:///dc");

                browser.press("nav a.to-me");
                browser.awaitNavigation(() -> browser.press("button.sign-out"));
                browser.pressText("Sign in with a password");
                browser.fill("input[name=student_id]", "s77");
                browser.fill("input[name=password]", "guessed");
                browser.press("button.main");
                browser.await("[role=alert]", "Incorrect ID or password");
                browser.picture(Librarian.PICTURES.resolve("student-sign-in-directory.png"));
                browser.fill("input[name=password]", FakeDirectory.PASSWORD);
                browser.press("button.main");
                browser.find("nav a[aria-current=page]");
                assertThat(readAccount(node)).isEqualTo(account);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(apache.log(), e);
            }
        }
    }
}
