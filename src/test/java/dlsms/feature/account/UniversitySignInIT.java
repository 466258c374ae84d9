package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.http.WebNode;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.OidcClientConfig;
import dlsms.pages.Librarian;
import dlsms.process.FreePorts;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Tests university sign-in with a real Keycloak server and a real browser. */
@Tier.Release
class UniversitySignInIT {

    private static final Map<String, Integer> PORTS = Stream.of("@LIBRARY@", "@MELLON@", "@SHIBBOLETH@")
            .collect(Collectors.toMap(name -> name, name -> FreePorts.address().getPort()));

    private static Keycloak campus;
    private static WebNode node;

    @TempDir
    private static Path folder;

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private Browser browser;

    @BeforeAll
    static void start() throws IOException {
        campus = new Keycloak(folder.resolve("keycloak"), PORTS);
        var claims = ClaimMapping.parse("group=groups,staff=groups:librarians");
        node = WebNode.of(
                folder.resolve("node"),
                PORTS.get("@LIBRARY@"),
                new OidcClientConfig(
                        campus.issuer(),
                        "dlsms",
                        Optional.of(Keycloak.SECRET),
                        OidcClientConfig.parseScopes(OidcClientConfig.DEFAULT_SCOPES),
                        claims,
                        Optional.empty()));
        campus.awaitReady();
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(node).ifPresent(WebNode::close);
        Optional.ofNullable(campus).ifPresent(Keycloak::close);
    }

    @BeforeEach
    void watch() {
        browser = new Browser(390, 800);
        log.start();
        ours().addAppender(log);
        ours().setLevel(Level.INFO); // tests log only warnings by default
    }

    @AfterEach
    void unwatch() {
        ours().detachAppender(log);
        ours().setLevel(null);
        browser.close();
    }

    private static Logger ours() {
        return (Logger) LoggerFactory.getLogger("dlsms");
    }

    @Test
    void firstSignInCreatesAStudentAccount() {
        browser.open(node.uri("/"));
        browser.find("a[href^='/sign-in']");
        browser.picture(Librarian.PICTURES.resolve("student-sign-in-university.png"));
        assertThat(browser.barriers()).isEmpty();
        signIn("s2026001");
        browser.find("nav a[aria-current=page]");
        assertThat(browser.ask("return location.href")).isEqualTo(node.uri("/").toString());
        var ada = account("s2026001");
        assertThat(ada.get("name").getAsString()).isEqualTo("Ada Meyer");
        assertThat(ada.get("group").getAsString()).isEqualTo("doctoral");
        assertThat(ada.get("role").getAsString()).isEqualTo("STUDENT");
    }

    @Test
    void librarianSignsInToTheStaffPages() {
        browser.open(node.uri("/staff"));
        signIn("l7");
        browser.find("nav a[href='#today']");
        assertThat(account("l7").get("role").getAsString()).isEqualTo("STAFF");
    }

    /** Otherwise the next person at this computer would be signed in as Ada. */
    @Test
    void signingOutEndsTheSessionAtTheUniversityToo() {
        browser.open(node.uri("/"));
        signIn("s2026001");
        browser.press("nav a.to-me");
        signOut(node.uri("/"));
        browser.press("a[href^='/sign-in']");
        browser.find("#username");
        assertThat(browser.ask("return document.querySelector('#username').value + document.body.innerText")
                        .toString())
                .doesNotContain("s2026001");
    }

    /** Both tabs have the university's sign-in form open, and submitting either must work. */
    @Test
    void signInWorksInTwoTabsAtOnce() {
        browser.open(node.uri("/staff"));
        browser.press("a[href^='/sign-in']");
        browser.find("#username");
        int first = browser.anotherTab();
        browser.open(node.uri("/"));
        signIn("l7");
        browser.find("nav a[aria-current=page]");

        browser.showTab(first);
        // Keycloak may redirect this tab at any moment, so a single script fills in and submits the form.
        String signIn = """
                const button = document.querySelector('#kc-login');
                if (button) {
                  document.querySelector('#username').value = 'l7';
                  document.querySelector('#password').value = arguments[0];
                  button.click();
                }
                """;
        browser.ask(signIn, Keycloak.PASSWORD);
        browser.find("nav a[href='#today']");
        browser.awaitNo("[role=alert]");
        browser.back(); // to the university's page, which redirects back to the library
        browser.find("nav a[href='#today']");
        browser.awaitNo("[role=alert]");
    }

    /** The next user must not be signed in as the previous user, or see that user's name. */
    @Test
    void kioskLeavesNoUniversitySessionBehind() {
        for (String person : List.of("s2026001", "l7")) {
            browser.open(node.uri("/hall?kiosk"));
            signIn(person);
            browser.find(".free-seats button");
            browser.press("button.done");
            browser.find("input[name=student_id]");
        }
        browser.press("a[href^='/sign-in']");
        browser.find("#username");
        assertThat(browser.ask("return document.querySelector('#username').value + document.body.innerText")
                        .toString())
                .doesNotContain("l7");
    }

    @Test
    void universityUserCannotTakeOverALocalAdministrator() throws Exception {
        String boss = "{\"student_id\":\"boss\",\"password\":\"password123\",\"name\":\"First Administrator\"}";
        node.send(WebNode.post(node.byStaff("/v1/users"), boss));
        assertThat(show(campus.idToken("dlsms", "boss")).body()).contains("LINK_NEEDS_PASSWORD");
        awaitRefused("the account boss has a password");
        assertThat(account("boss").get("role").getAsString()).isEqualTo("STAFF");
    }

    private void signIn(String user) {
        browser.press("a[href^='/sign-in']");
        browser.fill("#username", user);
        browser.fill("#password", Keycloak.PASSWORD);
        browser.press("#kc-login");
    }

    /** Waits until the browser is back from the provider. Pressing "Sign in" earlier would abort the sign-out there. */
    private void signOut(URI home) {
        browser.find("button.sign-out");
        browser.awaitNavigation(() -> browser.press("button.sign-out"));
        browser.awaitThat("return location.href === '%s'".formatted(home));
    }

    private static JsonObject account(String studentId) {
        return WebNode.json(node.send(node.byStaff("/v1/users/student:" + studentId)));
    }

    /** Runs the authorization code flow without a browser, and tries a wrong state, a wrong cookie and a replay. */
    @Test
    void authorizationCodeWorksOnceAndOnlyInTheRequestingBrowser() throws Exception {
        var visit = node.send(node.request("/sign-in"));
        String kept = cookie(visit);
        assertThat(visit.headers().firstValue("Set-Cookie").orElseThrow()).contains("HTTPOnly", "SameSite=Lax");
        URI back = campus.signIn(URI.create(location(visit)), "s2026001");

        assertThat(location(come(back.getRawQuery().replaceFirst("state=[^&]*", "state=another"), kept)))
                .isEqualTo("/?refused=ID_TOKEN_INVALID");
        awaitRefused("another browser");
        assertThat(location(come(back.getRawQuery(), "dlsms_visit_other=none")))
                .isEqualTo("/?refused=ID_TOKEN_INVALID");

        var done = come(back.getRawQuery(), kept);
        assertThat(location(done)).isEqualTo("/?signed-in");
        assertThat(done.headers().allValues("Set-Cookie"))
                .anyMatch(each -> each.startsWith("dlsms_session="))
                .anyMatch(each -> each.startsWith(kept.split("=")[0] + "=;"));

        assertThat(location(come(back.getRawQuery(), kept))).isEqualTo("/?refused=ID_TOKEN_INVALID");
        awaitRefused("invalid_grant");
    }

    private static HttpResponse<String> come(String query, String cookie) {
        return node.send(node.request("/sign-in/done?" + query).header("Cookie", cookie));
    }

    private static String location(HttpResponse<?> answer) {
        return answer.headers().firstValue("Location").orElseThrow();
    }

    private static String cookie(HttpResponse<?> answer) {
        return answer.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];
    }

    @Test
    void tokenForAnotherClientIsRefused() throws Exception {
        assertThat(show(campus.idToken("dlsms", "s2026001")).statusCode()).isEqualTo(200);
        refused(campus.idToken("cafeteria", "s2026001"), "audience");
    }

    /** The token is valid for one second, plus 30 seconds of allowed clock skew. */
    @Test
    void expiredTokenIsRefused() throws Exception {
        refused(campus.idToken("dlsms", "s2026001"), "xpired");
    }

    private void refused(String token, String why) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(show(token).body()).contains("ID_TOKEN_INVALID"));
        awaitRefused(why);
    }

    private void awaitRefused(String why) {
        await().until(() -> log.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.startsWith("event=login-refused why=") && line.contains(why)));
    }

    private static HttpResponse<String> show(String token) {
        return node.send(node.request("/v1/sessions")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"id_token\":\"" + token + "\"}")));
    }

    @Test
    void studentsCannotSignInWithLocalPasswords() {
        var answer = node.send(node.request("/v1/sessions")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"student_id\":\"S2021001\",\"password\":\"password123\"}")));
        assertThat(answer.statusCode()).isEqualTo(403);
        assertThat(answer.body()).contains("PASSWORDS_OFF");
    }

    /** Apache authenticates with the same Keycloak over SAML, passes the user to the node, and forwards sign-outs. */
    @ParameterizedTest
    @EnumSource
    void samlSignInWorksThroughApache(SamlSite.Module module, @TempDir Path folder) throws IOException {
        assumeTrue(SignInTools.areThere(), "no Apache here");
        try (var site =
                new SamlSite(folder, module, new ApacheProxy(PORTS.get("@" + module + "@")), campus.samlName())) {
            browser.open(site.front.uri("/"));
            signIn("l8");
            browser.press("nav a.to-me");
            var zoe = WebNode.json(site.node.send(site.node.byStaff("/v1/users/student:l8")));
            assertThat(zoe.get("name").getAsString()).isEqualTo("Zoë");
            assertThat(zoe.get("role").getAsString()).isEqualTo("STAFF");
            assertThat(zoe.getAsJsonArray("linked_services")).hasSize(1);

            signOut(site.front.uri("/"));
            browser.press("a[href^='/sign-in']");
            browser.find("#username");

            // Without its cookie, the module no longer knows the session.
            browser.open(site.front.uri("/"));
            signIn("l8");
            browser.press("nav a.to-me");
            browser.tell("Network.deleteCookies", Map.of("name", site.sessionCookie(), "domain", "127.0.0.1"));
            signOut(site.front.uri("/"));
            browser.press("a[href^='/sign-in']");
            browser.find("#username");
            assertThat(forged(site)).contains("localhost"); // a redirect to the identity provider
        }
    }

    /** Sends forged identity headers, which Apache must ignore, and returns the redirect target. */
    private static String forged(SamlSite site) {
        var request = HttpRequest.newBuilder(site.front.uri("/sign-in/proxy"))
                .header("eduPersonPrincipalName", "l8")
                .header("X-SSO-Secret", ApacheProxy.SECRET);
        return location(site.node.send(request));
    }
}
