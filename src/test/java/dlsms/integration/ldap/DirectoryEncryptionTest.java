package dlsms.integration.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.util.ssl.PEMFileKeyManager;
import com.unboundid.util.ssl.SSLUtil;
import com.unboundid.util.ssl.TrustAllTrustManager;
import dlsms.browser.Browser;
import dlsms.feature.account.SignInConfigs;
import dlsms.http.WebNode;
import dlsms.integration.auth.AccountProblem;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.net.tls.CertificateAuthority;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests TLS to a directory whose certificate was issued by the university's own CA. */
class DirectoryEncryptionTest {

    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    @TempDir
    private Path folder;

    private SSLUtil keys;
    private Path authority;

    @BeforeEach
    void issue() throws Exception {
        keys = keys("127.0.0.1");
    }

    private SSLUtil keys(String host) throws Exception {
        Path issued = CertificateAuthority.openOrCreate(folder, Instant.now())
                .issue(host.replace('.', '-'), List.of(host), Instant.now());
        authority = issued.resolve("ca.crt");
        return new SSLUtil(
                new PEMFileKeyManager(
                        issued.resolve("node.crt").toFile(),
                        issued.resolve("node.key").toFile()),
                new TrustAllTrustManager());
    }

    private static DirectorySettings settings(FakeDirectory campus, String scheme, Optional<Path> authority) {
        String url = scheme + "://127.0.0.1:" + campus.server().getListenPort() + "/" + FakeDirectory.BASE;
        return new DirectorySettings(
                DirectorySettings.Servers.of(url, authority),
                campus.settings().lookup(),
                FakeDirectory.NO_DETAILS,
                FakeDirectory.BUDGET);
    }

    private static DirectoryResult ask(DirectorySettings settings) {
        return new UniversityDirectory(settings, new MemoryWrongPasswordCounter())
                .authenticate(new UniversityDirectory.Attempt("s77", FakeDirectory.PASSWORD, true))
                .join();
    }

    private static FakeDirectory campus(InMemoryListenerConfig listener) throws Exception {
        var campus = new FakeDirectory(DirectoryProduct.OPENLDAP, listener);
        campus.add("s77", "Ada");
        return campus;
    }

    private static void assertSilent(DirectorySettings settings) {
        assertThat(ask(settings)).isInstanceOf(DirectoryResult.Unavailable.class);
    }

    @Test
    void certificateFromAPrivateCaIsTrustedOnlyIfTheCaIsConfigured() throws Exception {
        var secure = InMemoryListenerConfig.createLDAPSConfig("s", HERE, 0, keys.createSSLServerSocketFactory(), null);
        try (var campus = campus(secure)) {
            assertThat(ask(settings(campus, "ldaps", Optional.of(authority))))
                    .isInstanceOf(DirectoryResult.Authenticated.class);
            var unknown = settings(campus, "ldaps", Optional.empty());
            assertSilent(unknown);
            assertThat(new DirectoryCheck(unknown).run().problems())
                    .singleElement()
                    .asString()
                    .contains("--ldap-ca");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ACTIVE_DIRECTORY", "FREEIPA", "DS_389"})
    @NeedsBrowser
    @Tier.Release
    void browserSignInSucceedsOrShowsThatTheAccountIsLocked(DirectoryProduct product) throws Exception {
        var secure = InMemoryListenerConfig.createLDAPSConfig("s", HERE, 0, keys.createSSLServerSocketFactory(), null);
        try (var campus = new FakeDirectory(product, secure);
                var node = library(settings(campus, "ldaps", Optional.of(authority)));
                var browser = new Browser(390, 800)) {
            campus.add("s77", "Ada");
            campus.add("s66", "Eve");
            campus.close(campus.entry("s66", "Eve"), AccountProblem.LOCKED);
            browser.open(node.uri("/"));
            signIn(browser, "s66");
            browser.await("[role=alert]", "Your university account is temporarily locked");
            signIn(browser, "s77");
            browser.press("nav a.to-me");
            browser.await("main", "Ada");
        }
    }

    private WebNode library(DirectorySettings settings) throws IOException {
        var directory = Optional.of(new UniversityDirectory(settings, new MemoryWrongPasswordCounter()));
        return WebNode.of(
                folder.resolve("node"), 0, SignInConfigs.trial(Optional.empty(), directory, PasswordSignInScope.STAFF));
    }

    private static void signIn(Browser browser, String studentId) {
        browser.fill("input[name=student_id]", studentId);
        browser.fill("input[name=password]", FakeDirectory.PASSWORD);
        browser.press("button.main");
    }

    /** Uses a host name, because the LDAP library skips host verification for numeric loopback addresses. */
    @Test
    void certificateForAnotherHostIsRefused() throws Exception {
        for (String named : new String[] {"localhost", "ldap.example.org"}) {
            var secure = InMemoryListenerConfig.createLDAPSConfig(
                    "s", HERE, 0, keys(named).createSSLServerSocketFactory(), null);
            try (var campus = campus(secure)) {
                String url = "ldaps://localhost:" + campus.server().getListenPort() + "/" + FakeDirectory.BASE;
                var servers = DirectorySettings.Servers.of(url, Optional.of(authority));
                var settings = new DirectorySettings(
                        servers, campus.settings().lookup(), FakeDirectory.NO_DETAILS, FakeDirectory.BUDGET);
                assertThat(ask(settings))
                        .isInstanceOf(
                                named.equals("localhost")
                                        ? DirectoryResult.Authenticated.class
                                        : DirectoryResult.Unavailable.class);
            }
        }
    }

    @Test
    void startTlsWithAnUntrustedCertificateIsRefused() throws Exception {
        var both = InMemoryListenerConfig.createLDAPConfig("b", HERE, 0, keys.createSSLSocketFactory());
        try (var campus = campus(both)) {
            var trusted = settings(campus, "ldap", Optional.of(authority));
            assertThat(ask(trusted)).isInstanceOf(DirectoryResult.Authenticated.class);
            assertThat(new DirectoryCheck(trusted).run().notes()).contains("the connection is encrypted");

            var untrusted = settings(campus, "ldap", Optional.empty());
            assertSilent(untrusted);
            assertThat(new DirectoryCheck(untrusted).run().problems())
                    .singleElement()
                    .asString()
                    .contains("--ldap-ca");
        }
    }

    @Test
    void directoryWithoutStartTlsIsUsedOnlyIfTheUrlTurnsTlsOff() throws Exception {
        try (var campus = campus(InMemoryListenerConfig.createLDAPConfig("p", HERE, 0, null))) {
            var byDefault = settings(campus, "ldap", Optional.empty());
            assertSilent(byDefault);
            assertThat(new DirectoryCheck(byDefault).run().problems())
                    .singleElement()
                    .asString()
                    .contains("?tls=off");

            assertThat(campus.settings().toString()).endsWith("?tls=off");
            assertThat(ask(campus.settings())).isInstanceOf(DirectoryResult.Authenticated.class);
        }
    }
}
