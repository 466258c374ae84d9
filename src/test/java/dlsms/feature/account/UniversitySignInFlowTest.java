package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.OidcClientConfig;
import dlsms.process.FreePorts;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests sign-in through the university's identity provider, in a library that has no student passwords. */
@Tier.All
class UniversitySignInFlowTest {

    private static final String STATUS = "return (await fetch('/v1/sessions/current')).status";

    /** A proxy's buffer of 4 KiB, less the status line and the headers that proxies before it add. */
    private static final int HEADER_BYTES_MAX = 3_900;

    private StrictOidcProvider campus;
    private WebNode node;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        int port = FreePorts.address().getPort();
        campus = new StrictOidcProvider("http://127.0.0.1:" + port + "/sign-in/done");
        campus.knows(Map.of("uid", List.of("a.meyer"), "displayName", "Ada Meyer", "affiliation", "member"));
        var claims = ClaimMapping.parse("student_id=uid,name=displayName,group=groups,staff=affiliation:library");
        node = WebNode.of(
                folder,
                port,
                new OidcClientConfig(
                        campus.issuer(),
                        "dlsms",
                        Optional.of(StrictOidcProvider.SECRET),
                        OidcClientConfig.parseScopes(OidcClientConfig.DEFAULT_SCOPES),
                        claims,
                        Optional.empty()));
    }

    @AfterEach
    void stop() {
        node.close();
        campus.close();
    }

    /** A minimal browser that keeps cookies. */
    private final class Visitor {

        private final Map<String, String> cookies = new TreeMap<>();

        /** Requests a path of the node, and returns the redirect target. */
        String goes(String path) {
            String sent = cookies.entrySet().stream()
                    .map(each -> each.getKey() + "=" + each.getValue())
                    .collect(Collectors.joining("; "));
            HttpResponse<String> answer = node.send(
                    sent.isEmpty() ? node.request(path) : node.request(path).header("Cookie", sent));
            assertThat(headerBytes(answer)).as(path).isLessThan(HEADER_BYTES_MAX);
            answer.headers().allValues("Set-Cookie").forEach(each -> {
                String[] cookie = each.split(";")[0].split("=", 2);
                cookies.remove(cookie[0]);
                if (!cookie[1].isEmpty()) {
                    cookies.put(cookie[0], cookie[1]);
                }
            });
            return answer.headers().firstValue("Location").orElseThrow();
        }

        /** Opens a page of the identity provider, and returns the path that it redirects back to. */
        String signsIn(String page) {
            var answer = node.send(java.net.http.HttpRequest.newBuilder(URI.create(page)));
            URI back = URI.create(answer.headers().firstValue("Location").orElseThrow());
            return back.getRawPath() + "?" + back.getRawQuery();
        }
    }

    private static int headerBytes(HttpResponse<String> response) {
        return response.headers().map().entrySet().stream()
                .flatMap(header -> header.getValue().stream().map(value -> header.getKey() + ": " + value + "\r\n"))
                .mapToInt(String::length)
                .sum();
    }

    private static List<String> groups(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new UUID(0, number).toString())
                .toList();
    }

    @Test
    void headersFitIntoAProxysBufferWithAnyNumberOfGroups() {
        for (String name : List.of("Ada Meyer", "梅".repeat(200))) {
            for (int count : new int[] {0, 10, 20, 25, 30, 35, 40, 53, 70, 500}) {
                campus.knows(Map.of(
                        "sub",
                        name,
                        "uid",
                        "s" + name.length(),
                        "displayName",
                        name,
                        "groups",
                        groups(count),
                        "login_hint",
                        "O.a+b/c= d"));
                var phone = new Visitor();
                assertThat(phone.goes(phone.signsIn(phone.goes("/sign-in?to=/&stay=yes"))))
                        .isEqualTo("/?signed-in");
                assertThat(phone.goes("/sign-out?to=/")).contains("/end?", "logout_hint=O.a%2Bb%2Fc%3D+d");
                assertThat(phone.cookies).doesNotContainKeys("dlsms_id_token", "dlsms_logout_hint");

                var kiosk = new Visitor();
                assertThat(kiosk.goes(kiosk.signsIn(kiosk.goes("/sign-in?to=/hall%3Fkiosk"))))
                        .contains("/end?", "logout_hint=O.a%2Bb%2Fc%3D+d");
            }
        }
    }

    @Test
    void personInManyGroupsCanLinkAnAccountAndKeepsTheGroupThatTheRulesName() {
        List<String> groups = groups(500);
        JsonCalls staff = JsonCalls.staff(node);
        staff.ok("POST /v1/bookingRules:set", "{'group':'" + groups.getLast() + "','minutes_max':60}");
        campus.knows(Map.of("uid", "S2021001", "groups", groups));
        var visitor = new Visitor();

        assertThat(visitor.goes(visitor.signsIn(visitor.goes("/sign-in?to=/"))))
                .isEqualTo("/?refused=LINK_NEEDS_PASSWORD");
        var link = node.request("/v1/sessions")
                .header("Cookie", "dlsms_confirmed=" + visitor.cookies.get("dlsms_confirmed"));
        assertThat(node.send(WebNode.post(link, "{\"password\":\"password123\"}"))
                        .statusCode())
                .isEqualTo(200);

        assertThat(staff.get("/v1/users/student:S2021001").get("groups").toString())
                .contains(groups.getFirst(), groups.getLast());
    }

    @Test
    void signInsInSeveralTabsCanFinishInAnyOrder() {
        var visitor = new Visitor();
        String desk = visitor.goes("/sign-in?to=/s/7");
        String staff = visitor.goes("/sign-in?to=/staff");
        String first = visitor.goes("/sign-in?to=/");
        assertThat(visitor.goes(visitor.signsIn(staff))).isEqualTo("/staff?signed-in");
        assertThat(visitor.goes(visitor.signsIn(desk))).isEqualTo("/s/7?signed-in");
        assertThat(visitor.goes(visitor.signsIn(first))).isEqualTo("/?signed-in");
        assertThat(visitor.cookies).containsOnlyKeys("dlsms_session", "dlsms_id_token");
    }

    @Test
    void studentsCanStaySignedInExceptAtTheKiosk() {
        var phone = new Visitor();
        assertThat(phone.goes(phone.signsIn(phone.goes("/sign-in?to=/s/7&stay=yes"))))
                .isEqualTo("/s/7?signed-in");
        assertThat(phone.cookies).containsOnlyKeys("dlsms_session", "dlsms_stays", "dlsms_id_token");

        var kiosk = new Visitor();
        kiosk.goes(kiosk.signsIn(kiosk.goes("/sign-in?to=/hall%3Fkiosk&stay=yes")));
        assertThat(kiosk.cookies).containsOnlyKeys("dlsms_session", "dlsms_left");
    }

    @Test
    void everyPageRequiresThePasswordAfterAKioskSignIn() {
        var kiosk = new Visitor();
        kiosk.goes(kiosk.signsIn(kiosk.goes("/sign-in?to=/hall%3Fkiosk")));
        assertThat(kiosk.goes("/sign-in?to=/")).contains("prompt=login");
    }

    /** Entra ID ends a session only in the browser, and needs the hint to do so without a question. */
    @Test
    void kioskSignsOutInTheBrowserIfTheTokenHasALoginHint() {
        campus.knows(Map.of("uid", "a.meyer", "login_hint", "O.opaque"));
        var kiosk = new Visitor();
        String end = kiosk.goes(kiosk.signsIn(kiosk.goes("/sign-in?to=/hall%3Fkiosk")));
        assertThat(end).startsWith(campus.issuer() + "/end?").contains("logout_hint=O.opaque");
        assertThat(kiosk.goes(kiosk.signsIn(end))).isEqualTo("/hall?kiosk&signed-in");
        assertThat(kiosk.cookies).containsOnlyKeys("dlsms_session", "dlsms_left");
    }

    @Test
    @NeedsBrowser
    @Tier.Release
    void signOutAfterLinkingAnAccountAlsoSignsOutAtTheProvider() {
        campus.knows(Map.of("uid", "S2021001"));
        try (var browser = new Browser(390, 800)) {
            browser.open(node.uri("/"));
            browser.press("a[href^='/sign-in']");
            browser.fill("form.link input", "password123");
            browser.press("form.link button");
            browser.press("nav a.to-me");
            browser.press("button.sign-out");
            org.awaitility.Awaitility.await().until(() -> !campus.ends.isEmpty());
        }
    }

    @Test
    @NeedsBrowser
    @Tier.Release
    void pagePassesTheChoiceToStaySignedIn() {
        try (var browser = new Browser(390, 844)) {
            browser.open(node.uri("/"));
            browser.press(".stay input");
            browser.press(".university a[href$='stay=yes']");
            browser.find("nav");
            assertThat((String) browser.ask("return document.cookie")).contains("dlsms_stays=yes");
        }
    }

    @Test
    @NeedsBrowser
    void freeTimeOfARoomSurvivesTheSignInAndSigningOutReachesTheProvider() {
        JsonCalls staff = JsonCalls.staff(node);
        staff.ok("PATCH /v1/seats/3", "{'group_room':true,'people':6,'label':'G1'}");
        staff.ok("PATCH /v1/branches/Main Library", "{'public_room_times':true}");
        try (var browser = new Browser(390, 844)) {
            browser.open(node.uri("/rooms"));
            browser.press(".days button:nth-child(3)");
            browser.press("a.free");
            browser.press("a[href^='/sign-in']");
            browser.await(".sheet h2", "Room G1");
            browser.await(".sheet .main", "12:00 AM – 2:00 AM");

            browser.press("nav a.to-me");
            browser.press("button.sign-out");
            org.awaitility.Awaitility.await().until(() -> !campus.ends.isEmpty());
            browser.find("a[href^='/sign-in']");
            assertThat(browser.run(STATUS)).isEqualTo(401L);
        }
    }

    /** The number of cookies must stay small, however many sign-ins a user starts. */
    @Test
    void onlyTheNewestPendingSignInsAreKept() {
        var visitor = new Visitor();
        String last = "";
        for (int visit = 0; visit < 30; visit++) {
            last = visitor.goes("/sign-in");
        }
        assertThat(visitor.cookies).hasSizeLessThan(12);
        assertThat(visitor.goes(visitor.signsIn(last))).isEqualTo("/?signed-in");
    }

    @Test
    void localSignOutAlsoSignsOutAtTheProvider() {
        var visitor = new Visitor();
        visitor.goes(visitor.signsIn(visitor.goes("/sign-in?to=/staff")));
        assertThat(campus.visits.getLast()).doesNotContainKey("prompt");

        String end = visitor.goes("/sign-out?to=/staff");
        assertThat(end).startsWith(campus.issuer() + "/end?");
        assertThat(visitor.goes(visitor.signsIn(end))).isEqualTo("/staff");
        assertThat(campus.ends.getLast()).containsKey("id_token_hint");

        // The user may have declined to sign out at the provider, so the next sign-in must prompt again.
        String again = visitor.goes("/sign-in?to=/");
        assertThat(visitor.goes(visitor.signsIn(again))).isEqualTo("/?signed-in");
        assertThat(campus.visits.getLast()).containsEntry("prompt", "login");
        visitor.goes(visitor.signsIn(visitor.goes("/sign-in?to=/")));
        assertThat(campus.visits.getLast()).doesNotContainKey("prompt");
    }

    @Test
    void signOutWithoutAUniversitySessionSkipsTheProvider() {
        assertThat(new Visitor().goes("/sign-out?to=/staff")).isEqualTo("/staff");
        assertThat(new Visitor().goes("/sign-out?to=https://evil.example")).isEqualTo("/");
        assertThat(campus.ends).isEmpty();
    }

    @Test
    void kioskSignInIsRefusedIfTheProviderDoesNotReauthenticate() {
        var visitor = new Visitor();
        campus.knows(Map.of("uid", "a.meyer", "auth_time", 1_700_000_000));
        assertThat(visitor.goes(visitor.signsIn(visitor.goes("/sign-in?to=/hall?kiosk"))))
                .isEqualTo("/hall?kiosk&refused=ID_TOKEN_INVALID");
        assertThat(visitor.goes(visitor.signsIn(visitor.goes("/sign-in?to=/")))).isEqualTo("/?signed-in");
    }

    @Test
    @NeedsBrowser
    void signOutButtonAlsoSignsOutAtTheProvider() {
        try (var browser = new Browser(390, 800)) {
            browser.open(node.uri("/"));
            browser.press("a[href^='/sign-in']");
            browser.press("nav a.to-me");
            browser.press("button.sign-out");
            browser.find("a[href^='/sign-in']");
            org.awaitility.Awaitility.await().until(() -> !campus.ends.isEmpty());
            browser.find("a[href^='/sign-in']");
            assertThat(browser.ask("return location.pathname + location.search"))
                    .isEqualTo("/");
            assertThat(campus.ends)
                    .singleElement()
                    .satisfies(end -> assertThat(end).containsKey("id_token_hint"));
        }
    }

    @Test
    @NeedsBrowser
    @Tier.Release
    void usedSignInLinkShowsNoErrorToASignedInUser() {
        try (var browser = new Browser(390, 800)) {
            browser.open(node.uri("/"));
            browser.press("a[href^='/sign-in']");
            browser.find("nav a[aria-current=page]");
            browser.open(node.uri("/sign-in/done?code=used&state=used/"));
            browser.find("nav a[aria-current=page]");
            browser.awaitNo("[role=alert]");

            browser.run("return (await fetch('/v1/sessions/current', { method: 'DELETE' })).status");
            browser.run("localStorage.clear()");
            browser.open(node.uri("/sign-in/done?code=used&state=used/"));
            browser.await("[role=alert]", "couldn’t verify your identity");
        }
    }

    @Test
    @NeedsBrowser
    void kioskUseLeavesNoSessionBehind() {
        try (var browser = new Browser(768, 1024)) {
            browser.open(node.uri("/hall?kiosk&branch=Science%20Library"));
            browser.press("a[href^='/sign-in']");
            browser.press(".free-seats button");
            browser.await("[role=status]", "is yours until");
            assertThat(browser.ask("return location.search")).isEqualTo("?kiosk&branch=Science%20Library");
            assertThat(campus.visits.getLast()).containsEntry("prompt", "login");
            assertThat(campus.requests).contains("/end");

            browser.press("button.done");
            browser.find("a[href^='/sign-in']");
            org.awaitility.Awaitility.await().until(() -> browser.run(STATUS).equals(401L));
        }
    }
}
