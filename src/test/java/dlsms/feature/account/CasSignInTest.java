package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.http.LogCapture;
import dlsms.http.RawHttp;
import dlsms.http.WebNode;
import dlsms.integration.auth.CasServer;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.OidcAuthenticator;
import dlsms.integration.auth.OidcClientConfig;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.Strictness;
import dlsms.net.gate.TrustedProxies;
import dlsms.pages.Librarian;
import dlsms.process.FreePorts;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests sign-in through the university's CAS server. */
class CasSignInTest {

    private static final String ADA = """
            <cas:user>s2026001</cas:user>
            <cas:attributes><cas:displayName>Ada Grünwald 王</cas:displayName>
              <cas:affiliation>student</cas:affiliation><cas:affiliation>library</cas:affiliation></cas:attributes>""";

    private final LogCapture log = new LogCapture();
    private StrictCasServer campus;
    private WebNode node;
    private String site;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        campus = new StrictCasServer();
        campus.knows(ADA);
        int port = FreePorts.address().getPort();
        site = "http://127.0.0.1:" + port;
        var claims = ClaimMapping.parse(CasServer.DEFAULT_ATTRIBUTES, "--cas-attributes", "staff=affiliation:library");
        var server = new CasServer(campus.address(), URI.create(site), claims, Optional.empty());
        node = WebNode.of(
                folder,
                port,
                new Access.SignInConfig(
                        Optional.of(otherService()),
                        Optional.empty(),
                        Optional.of(server),
                        Optional.of(webServer()),
                        PasswordSignInScope.STAFF,
                        Strictness.TRIAL));
    }

    /** Returns a second sign-in service, which is configured but never used to sign in. */
    private OidcAuthenticator otherService() {
        return new OidcAuthenticator(new OidcClientConfig(
                campus.address(),
                "dlsms",
                Optional.empty(),
                OidcClientConfig.parseScopes(OidcClientConfig.DEFAULT_SCOPES),
                ClaimMapping.parse(ClaimMapping.DEFAULT),
                Optional.empty()));
    }

    private static SignInProxy webServer() {
        return new SignInProxy(
                TrustedProxies.parse(TrustedProxies.NONE),
                List.of(),
                ClaimMapping.parse(SignInProxy.DEFAULT_ATTRIBUTES),
                Optional.empty());
    }

    @AfterEach
    void stop() {
        log.close();
        node.close();
        campus.close();
    }

    private static String location(HttpResponse<?> answer) {
        return answer.headers().firstValue("Location").orElseThrow();
    }

    /** Starts a sign-in, and returns the browser's cookie and the service URL that CAS redirects back to. */
    private String[] begin(String page) {
        var answer = node.send(node.request("/sign-in/cas?to=" + page));
        String cookie = answer.headers().allValues("Set-Cookie").stream()
                .filter(each -> each.startsWith("dlsms_visit_"))
                .findFirst()
                .orElseThrow()
                .split(";")[0];
        String query = URI.create(location(answer)).getRawQuery();
        String service = URLDecoder.decode(query.replaceAll("^service=|&.*", ""), StandardCharsets.UTF_8);
        return new String[] {cookie, service};
    }

    private HttpResponse<String> comeBack(String cookie, String service, String ticket) {
        String address = service + "&ticket=" + URLEncoder.encode(ticket, StandardCharsets.UTF_8);
        return node.send(node.request(address.substring(site.length())).header("Cookie", cookie));
    }

    /** Follows the redirect to the CAS server, which issues a ticket for the session, and returns the final page. */
    private String finalPage(HttpResponse<String> answer) {
        URI server = URI.create(location(answer));
        assertThat(server.toString()).startsWith(campus.address() + "/login?gateway=true&service=");
        URI back = URI.create(location(node.send(HttpRequest.newBuilder(server))));
        assertThat(back.getRawQuery()).contains("ticket=");
        return location(node.send(HttpRequest.newBuilder(back)));
    }

    private void assertRefused(HttpResponse<String> answer, String why) {
        assertThat(location(answer)).contains("refused=ID_TOKEN_INVALID");
        assertThat(answer.headers().allValues("Set-Cookie")).noneMatch(each -> each.startsWith("dlsms_session="));
        log.await("event=login-refused why=", why);
    }

    private JsonObject account(String studentId) {
        return WebNode.json(node.send(node.byStaff("/v1/users/student:" + studentId)));
    }

    @Test
    void validTicketCreatesASession() {
        String[] visit = begin("/staff");
        var answer = comeBack(visit[0], visit[1], campus.ticket(visit[1], false));
        assertThat(finalPage(answer)).isEqualTo("/staff?signed-in");
        assertThat(answer.headers().allValues("Set-Cookie")).anyMatch(each -> each.startsWith("dlsms_session="));
        assertThat(account("s2026001").get("name").getAsString()).isEqualTo("Ada Grünwald 王");
        assertThat(account("s2026001").get("role").getAsString()).isEqualTo("STAFF");
    }

    @Test
    void sessionThatStaysSignedInIsNotTiedToTheCasSession() {
        campus.knows("<cas:user>s2026002</cas:user>");
        String[] visit = begin("/&stay=yes");
        var answer = comeBack(visit[0], visit[1], campus.ticket(visit[1], false));
        assertThat(location(answer)).isEqualTo("/?signed-in");
        assertThat(answer.headers().allValues("Set-Cookie"))
                .anyMatch(each -> each.startsWith("dlsms_stays=yes"))
                .anyMatch(each -> each.startsWith("dlsms_cas=yes; Max-Age=7776000"));
    }

    @Test
    void ticketCanBeUsedOnlyOnce() {
        String[] visit = begin("/");
        String ticket = campus.ticket(visit[1], false);
        assertThat(finalPage(comeBack(visit[0], visit[1], ticket))).isEqualTo("/?signed-in");
        assertRefused(comeBack(visit[0], visit[1], ticket), "INVALID_TICKET");
    }

    /** The operator of another university site sees the tickets that its visitors bring. */
    @Test
    void ticketForAnotherServiceIsRefused() {
        String[] visit = begin("/");
        assertRefused(
                comeBack(visit[0], visit[1], campus.ticket("https://blog.example.org/", false)), "INVALID_SERVICE");
        String[] other = begin("/");
        assertRefused(comeBack(visit[0], visit[1], campus.ticket(other[1], false)), "INVALID_SERVICE");
    }

    /** Trusting the Host header would let the owner of another site collect tickets and use them here. */
    @Test
    void serviceUrlIgnoresTheHostHeader() throws IOException {
        String request = "GET /sign-in/cas HTTP/1.1\r\nHost: blog.example.org\r\nConnection: close\r\n\r\n";
        assertThat(RawHttp.send(node.port().port(), request))
                .contains(URLEncoder.encode(site, StandardCharsets.UTF_8))
                .doesNotContain("blog.example.org");
    }

    /** Accepting the ticket would let a malicious page sign its visitors in as somebody else. */
    @Test
    void ticketIssuedToAnotherBrowserIsRefused() {
        String[] visit = begin("/");
        assertRefused(comeBack("dlsms_visit_other=none", visit[1], campus.ticket(visit[1], false)), "another browser");
    }

    @Test
    void kioskSignInAlwaysRequiresThePassword() {
        String[] visit = begin("/hall%3Fkiosk");
        assertRefused(comeBack(visit[0], visit[1], campus.ticket(visit[1], false)), "initial login");
        String[] next = begin("/hall%3Fkiosk");
        assertThat(location(comeBack(next[0], next[1], campus.ticket(next[1], true))))
                .isEqualTo("/hall?kiosk&signed-in");
    }

    @Test
    void endOfACasSessionRevokesOnlyItsOwnLocalSession() throws IOException {
        String phone = signIn();
        campus.beginAnotherSession();
        String laptop = signIn();
        String calendar = calendarAddress(laptop);
        var live = node.open(node.request("/v1/branches/Main%20Library/live").header("Cookie", laptop));
        assertThat(live.statusCode()).isEqualTo(200);

        assertThat(campus.signOut()).containsExactly(200, 200);

        Awaitility.await().until(() -> status(laptop) == 401);
        // A revoked stream ends instead of sending its next event.
        node.send(WebNode.post(node.byStaff("/v1/branches/Main%20Library/seats"), "{\"area\":\"Roof\"}"));
        Awaitility.await("the end of the stream")
                .atMost(Duration.ofMinutes(1))
                .until(() -> live.body().readAllBytes() != null);
        assertThat(status(phone)).isEqualTo(200);
        assertThat(calendarAddress(phone)).isEqualTo(calendar);
        assertThat(status(signIn())).isEqualTo(200);
    }

    /** Signs in and returns the session cookie. */
    private String signIn() {
        String[] visit = begin("/");
        var answer = comeBack(visit[0], visit[1], campus.ticket(visit[1], false));
        finalPage(answer);
        node.testNode.clock.advance(Duration.ofSeconds(2)); // token timestamps have a resolution of one second
        return answer.headers().allValues("Set-Cookie").stream()
                .filter(each -> each.startsWith("dlsms_session="))
                .map(each -> each.split(";")[0])
                .findFirst()
                .orElseThrow();
    }

    private String calendarAddress(String session) {
        var answer = node.send(node.request("/v1/users/me/calendarAddress").header("Cookie", session));
        assertThat(answer.statusCode()).isEqualTo(200);
        return answer.body();
    }

    @Test
    void signInAfterASignOutRequiresThePassword() {
        var left = node.send(node.request("/sign-out").header("Cookie", "dlsms_cas=yes"));
        assertThat(left.headers().allValues("Set-Cookie")).anyMatch(each -> each.startsWith("dlsms_left=yes"));
        String[] visit = begin("/");
        assertRefused(
                comeBack(visit[0] + "; dlsms_left=yes", visit[1], campus.ticket(visit[1], false)), "initial login");
    }

    @Test
    @NeedsBrowser
    @Tier.Release
    void kioskEndsTheCasSessionWithoutLeavingItsPage() {
        try (var browser = new Browser(768, 1024)) {
            browser.open(node.uri("/hall?kiosk"));
            browser.press("a[href^='/sign-in/cas']");
            browser.press("button.done");
            Awaitility.await().until(() -> !campus.logouts.isEmpty());
            assertThat(campus.logouts.getFirst()).contains("TGC=session");

            browser.open(node.uri("/sign-in/cas"));
            assertThat(campus.visits.get(1)).containsEntry("renew", "true");
        }
    }

    private int status(String session) {
        return node.send(node.request("/v1/sessions/current").header("Cookie", session))
                .statusCode();
    }

    @Test
    void localSignOutRedirectsToTheCasLogout() {
        var left = node.send(node.request("/sign-out?to=/staff").header("Cookie", "dlsms_cas=yes"));
        assertThat(location(left))
                .isEqualTo(campus.address() + "/logout?service="
                        + URLEncoder.encode(site + "/staff", StandardCharsets.UTF_8));
    }

    @Test
    void signInIsRefusedWhenTheCasServerIsDown() {
        String[] visit = begin("/");
        campus.close();
        assertRefused(comeBack(visit[0], visit[1], "ST-1"), "--cas does not answer");
    }

    @Test
    @NeedsBrowser
    void eachSignInMethodHasItsOwnButton() {
        try (var browser = new Browser(390, 800)) {
            for (String page : List.of("hall?kiosk", "staff", "")) {
                browser.open(node.uri("/" + page));
                browser.find("a[href^='/sign-in/cas']");
                assertThat(browser.texts("a[href^='/sign-in']"))
                        .containsExactly(
                                "Sign in with your university account",
                                "Sign in with CAS",
                                "Sign in with your institution’s login");
                assertThat(browser.barriers()).isEmpty();
                assertThat(browser.isWiderThanWindow()).isFalse();
                browser.picture(Librarian.PICTURES.resolve("sign-in-ways-" + page.replaceAll("\\W.*", "") + ".png"));
            }
            browser.open(node.uri("/#loans")); // as from a link in an email
            browser.press("a[href^='/sign-in/cas']");
            browser.await(".loans", "You have no loans");
            assertThat(campus.visits).hasSize(2); // the second visit gets the ticket that identifies the session
        }
    }

    @Test
    @NeedsBrowser
    void linkInAMessageOutlastsTheSignIn() {
        try (var browser = new Browser(390, 800)) {
            browser.open(node.uri("/#seats?branch=Science+Library&area=Reading+Room"));
            browser.press("a[href^='/sign-in/cas']");
            browser.awaitThat("return document.querySelector('select.area')?.value === 'Reading Room'");

            for (String page : List.of("/#me", "/staff#approvals/12")) {
                browser.open(node.uri("/icon.svg"));
                browser.run("localStorage.clear()");
                browser.open(node.uri(page));
                browser.find("a[href^='/sign-in/cas']");
                browser.awaitNavigation(() -> browser.press("a[href^='/sign-in/cas']"));
                browser.awaitThat("return location.pathname + location.search + location.hash === '" + page + "'");
            }
        }
    }
}
