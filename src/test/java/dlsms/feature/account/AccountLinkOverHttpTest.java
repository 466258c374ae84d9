package dlsms.feature.account;

import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.http.WebNode;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.OidcClientConfig;
import dlsms.pages.Librarian;
import dlsms.process.FreePorts;
import dlsms.tier.NeedsBrowser;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the first university sign-in of users for whose ID a local account already exists. */
class AccountLinkOverHttpTest {

    private static final String NEEDS_PASSWORD = "/?refused=LINK_NEEDS_PASSWORD";

    private StrictOidcProvider campus;
    private WebNode node;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        int port = FreePorts.address().getPort();
        campus = new StrictOidcProvider("http://127.0.0.1:" + port + "/sign-in/done");
        node = WebNode.of(
                folder,
                port,
                new OidcClientConfig(
                        campus.issuer(),
                        "dlsms",
                        Optional.of(StrictOidcProvider.SECRET),
                        OidcClientConfig.parseScopes(OidcClientConfig.DEFAULT_SCOPES),
                        ClaimMapping.parse("student_id=uid,name=displayName"),
                        Optional.empty()));
        String boss = "{\"student_id\":\"boss\",\"password\":\"password123\",\"name\":\"First Administrator\"}";
        // On a busy machine the first write may fail, so retry it.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> node.send(post(node.byStaff("/v1/users").header("Idempotency-Key", "boss"), boss))
                                .statusCode()
                        == 200);
    }

    @AfterEach
    void stop() {
        node.close();
        campus.close();
    }

    private void setUniversityUser(String subject, String studentId) {
        campus.knows(Map.of("sub", subject, "uid", studentId, "displayName", "Bea Oss"));
    }

    /** Signs in as a browser would, and returns the last response, which redirects to a library page. */
    private HttpResponse<String> visit(String page) {
        HttpResponse<String> sent = node.send(node.request("/sign-in?to=" + page));
        URI back = URI.create(location(node.send(HttpRequest.newBuilder(URI.create(location(sent))))));
        String path = back.getRawPath() + "?" + back.getRawQuery();
        return node.send(node.request(path).header("Cookie", cookie(sent, "dlsms_visit_")));
    }

    private static String location(HttpResponse<String> answer) {
        return answer.headers().firstValue("Location").orElseThrow();
    }

    private static Stream<String> cookies(HttpResponse<String> answer) {
        return answer.headers().allValues("Set-Cookie").stream();
    }

    private static String cookie(HttpResponse<String> answer, String name) {
        return cookies(answer)
                .map(each -> each.split(";")[0])
                .filter(each -> each.startsWith(name))
                .findFirst()
                .orElseThrow();
    }

    private HttpResponse<String> type(String cookie, String passwordOrCode) {
        String body = "{\"password\":\"" + passwordOrCode + "\",\"cookie\":true}";
        return node.send(post(node.request("/v1/sessions").header("Cookie", cookie), body));
    }

    private JsonObject boss() {
        return WebNode.json(node.send(node.byStaff("/v1/users/student:boss")));
    }

    @Test
    void localPasswordLinksTheAccountToOneUniversityIdentity() {
        setUniversityUser("bea", "boss");
        HttpResponse<String> refused = visit("/");
        assertThat(location(refused)).isEqualTo(NEEDS_PASSWORD);
        assertThat(cookies(refused).filter(each -> each.startsWith("dlsms_confirmed")))
                .singleElement()
                .satisfies(each -> assertThat(each).contains("HTTPOnly", "SameSite=Strict", "Path=/v1/sessions"));

        String confirmed = cookie(refused, "dlsms_confirmed");
        assertThat(type(confirmed, "guessed"))
                .matches(answer -> answer.statusCode() == 401 && answer.body().contains("CREDENTIALS_WRONG"));
        assertThat(type("dlsms_confirmed=made-up", "password123").statusCode()).isNotEqualTo(200);
        HttpResponse<String> linked = type(confirmed, "password123");
        assertThat(linked.statusCode()).isEqualTo(200);
        assertThat(cookies(linked)).anyMatch(each -> each.startsWith("dlsms_session=ey"));
        assertThat(cookie(linked, "dlsms_confirmed")).isEqualTo("dlsms_confirmed=");
        assertThat(boss().get("role").getAsString()).isEqualTo("STAFF");
        assertThat(boss().getAsJsonArray("linked_services"))
                .extracting(each -> each.getAsString())
                .containsExactly(campus.issuer().toString());

        assertThat(location(visit("/"))).isEqualTo("/?signed-in");
        setUniversityUser("bea", "bea.oss");
        assertThat(location(visit("/"))).isEqualTo("/?signed-in");
        setUniversityUser("thief", "bea.oss");
        assertThat(location(visit("/"))).isEqualTo("/?refused=LINKED_TO_ANOTHER");
    }

    @Test
    void staffIssuedCodeLinksTheAccountAndReplacesThePassword() {
        setUniversityUser("bea", "boss");
        String confirmed = cookie(visit("/"), "dlsms_confirmed");
        String code = WebNode.json(node.send(post(node.byStaff("/v1/users/student:boss:createCode"), "{}")))
                .get("code")
                .getAsString();
        assertThat(type(confirmed, code).statusCode()).isEqualTo(200);
        String old = "{\"student_id\":\"boss\",\"password\":\"password123\"}";
        assertThat(node.send(post(node.request("/v1/sessions"), old)).statusCode())
                .isEqualTo(401);

        String unlink = "{\"unlink\":true}";
        var request = node.byStaff("/v1/users/student:boss").header("Content-Type", "application/json");
        assertThat(node.send(request.method("PATCH", HttpRequest.BodyPublishers.ofString(unlink)))
                        .statusCode())
                .isEqualTo(200);
        assertThat(boss().getAsJsonArray("linked_services")).isEmpty();
    }

    /** Otherwise the next person at the kiosk could continue the sign-in. */
    @Test
    void kioskSignInSetsNoLinkingCookie() {
        setUniversityUser("bea", "boss");
        HttpResponse<String> refused = visit("/hall?kiosk");
        assertThat(location(refused)).isEqualTo("/hall?kiosk&refused=LINK_NEEDS_PASSWORD");
        assertThat(cookies(refused)).noneMatch(each -> each.startsWith("dlsms_confirmed"));
    }

    @Test
    @NeedsBrowser
    void pageAsksForThePasswordToLinkAndStaffCanUnlink() {
        setUniversityUser("bea", "boss");
        try (var browser = new Browser(390, 800)) {
            for (String page : List.of("/", "/staff")) {
                browser.open(node.uri(page));
                browser.press("a[href^='/sign-in']");
                browser.await("[role=alert]", "account with your ID already exists");
                assertThat(browser.barriers()).isEmpty();
            }
            browser.fill("form.link input", "guessed");
            browser.press("form.link button");
            browser.await("[role=alert]", "Incorrect ID or password");
            browser.fill("form.link input", "password123");
            browser.press("form.link button");
            browser.press("#menu-button");
            browser.press("nav a[href='#people']");
            browser.pressText("First Administrator");
            browser.pressText("Edit");
            browser.press("dialog [name=unlink]");
            browser.picture(Librarian.PICTURES.resolve("staff-unlink.png"));
            browser.pressText("Save");
            browser.find("a[href^='/sign-in']"); // unlinking signs the user out
            assertThat(boss().getAsJsonArray("linked_services")).isEmpty();
        }
    }
}
