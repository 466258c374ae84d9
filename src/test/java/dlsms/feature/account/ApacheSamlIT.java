package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.feature.account.SamlSite.Module;
import dlsms.http.WebNode;
import dlsms.process.FreePorts;
import dlsms.tier.Tier;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the files in package/apache with a real Apache, TLS and both SAML modules. The provider is scripted. */
@Tier.Release
class ApacheSamlIT {

    private static final int PAGES = 2_000;
    private static final int CONCURRENT_SIGN_INS = 8;
    private static final String NEW_AREA = "Roof terrace";

    @TempDir
    private Path folder;

    private final Set<String> updatedPages = ConcurrentHashMap.newKeySet();
    private SamlProvider provider;
    private ApacheProxy apache;
    private HttpClient client;
    private SamlSite site;

    @BeforeEach
    void prepare() throws Exception {
        assumeTrue(SignInTools.areThere(), "no Apache here");
        provider = new SamlProvider(folder);
        apache = new ApacheProxy(FreePorts.address().getPort());
        client = HttpClient.newBuilder().sslContext(apache.useTls()).build();
    }

    @AfterEach
    void stop() {
        Optional.ofNullable(client).ifPresent(HttpClient::shutdownNow);
        Optional.ofNullable(site).ifPresent(SamlSite::close);
        Optional.ofNullable(provider).ifPresent(SamlProvider::close);
    }

    @Test
    void twoThousandPagesStayLiveAndAnEarlierUserCanSignOut() throws Exception {
        start(Module.MELLON);
        SamlBrowser shared = signedIn("ada");
        SamlBrowser expired = signedIn("eve");
        expired.providerSession = Optional.empty();

        openPages();

        assertSignOutWorks(shared);
        assertThat(expired.signOut()).as("the module still has the session").isEqualTo(apache.uri("/"));
        var added = site.node.send(WebNode.post(
                site.node.byStaff("/v1/branches/Main%20Library/seats"), "{\"area\":\"" + NEW_AREA + "\"}"));
        assertThat(added.statusCode()).isEqualTo(200);
        await().atMost(Duration.ofMinutes(2)).until(updatedPages::size, size -> size == PAGES);
        assertThat(apache.log()).doesNotContain("MaxRequestWorkers", "exit signal");
        if (System.getProperty("user.name").equals("root")) {
            System.out.println("Apache with " + PAGES + " open pages: " + apache.memoryMebibytes() + " MiB");
        }
    }

    @ParameterizedTest
    @EnumSource
    void signOutWorksAfterTheModuleHasLostItsSession(Module module) throws Exception {
        start(module);
        SamlBrowser shared = signedIn("ada");
        loseModuleSession(shared);
        assertSignOutWorks(shared);
    }

    @ParameterizedTest
    @EnumSource
    void signOutWorksWithTheFilesOfRelease04(Module module) throws Exception {
        apache.useFilesOf("f5eb84e");
        signOutWorksAfterTheModuleHasLostItsSession(module);
    }

    @ParameterizedTest
    @EnumSource
    void signOutWorksWithTheFilesOfRelease03(Module module) throws Exception {
        apache.useFilesOf("b6fc068");
        start(module);
        SamlBrowser shared = signedIn("ada");
        if (module == Module.MELLON) {
            for (int other = 0; other < 110; other++) {
                signedIn("s" + other);
            }
            assertThat(apache.log()).contains("Dropping LRU entry");
        } else {
            loseModuleSession(shared);
        }
        assertSignOutWorks(shared);
    }

    @Test
    void signOutWorksAfterApacheHasRestarted() throws Exception {
        start(Module.MELLON);
        SamlBrowser shared = signedIn("ada");
        apache.restart();
        assertSignOutWorks(shared);
    }

    @ParameterizedTest
    @EnumSource
    void nextSignInCompletesAnInterruptedSignOut(Module module) throws Exception {
        start(module);
        SamlBrowser shared = signedIn("ada");
        loseModuleSession(shared);
        // The browser stops at the provider although its session is alive, as it would at a consent page.
        shared.providerSession = Optional.empty();
        assertThat(shared.signOut()).isEqualTo(provider.name());
        shared.providerSession = Optional.of("ada");

        assertThat(shared.signIn("bob")).isEqualTo("bob");
    }

    @Test
    void shibbolethAsksForThePasswordIfTheProviderKeepsItsSession() throws Exception {
        start(Module.SHIBBOLETH);
        var shared = new SamlBrowser(client, apache, provider);
        shared.providerSession = Optional.of("ada");
        assertThat(shared.open("/sign-in/proxy?to=%2Fhall%3Fkiosk", Optional.empty()))
                .isEqualTo(provider.name());
        assertThat(shared.signIn("nobody")).isEqualTo("ada");
        shared.signOut();
        shared.providerSession = Optional.of("ada");

        assertThat(shared.signIn("bob")).isEqualTo("bob");
    }

    @ParameterizedTest
    @EnumSource
    void kioskLeavesNoSessionAtTheProvider(Module module) throws Exception {
        start(module);
        var kiosk = new SamlBrowser(client, apache, provider);
        assertThat(kiosk.open("/sign-in/proxy?to=%2Fhall%3Fkiosk", Optional.of("ada")))
                .isEqualTo(apache.uri("/hall?kiosk&signed-in"));
        assertThat(kiosk.providerSession).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void firstMailAttributeBecomesTheEmailAddress(Module module) throws Exception {
        start(module, "email=mail");
        assertThat(signedIn("ada").account().get("email").getAsString()).isEqualTo("ada@mail.example.org");
    }

    private void start(Module module, String... attributes) throws Exception {
        site = new SamlSite(folder.resolve("node"), module, apache, provider.name(), attributes);
    }

    private SamlBrowser signedIn(String user) throws Exception {
        var browser = new SamlBrowser(client, apache, provider);
        assertThat(browser.signIn(user)).isEqualTo(user);
        return browser;
    }

    private void loseModuleSession(SamlBrowser browser) {
        browser.cookies.get(site.sessionCookie()).setValue("0".repeat(32));
    }

    private void assertSignOutWorks(SamlBrowser shared) throws Exception {
        assertThat(shared.signOut()).isEqualTo(apache.uri("/"));
        assertThat(shared.providerSession).isEmpty();
        assertThat(shared.signIn("bob")).isEqualTo("bob");
    }

    private void openPages() throws Exception {
        var threads = Executors.newFixedThreadPool(CONCURRENT_SIGN_INS);
        try {
            List<Future<?>> opened = new ArrayList<>();
            for (int page = 0; page < PAGES; page++) {
                String user = "s" + page;
                opened.add(threads.submit(() -> openPage(user)));
            }
            for (Future<?> each : opened) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Signs a user in, opens a live stream, and returns the thread that reads it. */
    private Thread openPage(String user) throws Exception {
        var request = signedIn(user).request(apache.uri("/v1/branches/Main%20Library/live"));
        var stream = client.send(request.build(), BodyHandlers.ofLines());
        assertThat(stream.statusCode()).isEqualTo(200);
        return Thread.startVirtualThread(() -> {
            try {
                stream.body().filter(line -> line.contains(NEW_AREA)).forEach(line -> updatedPages.add(user));
            } catch (UncheckedIOException e) {
                updatedPages.remove(user);
            }
        });
    }
}
