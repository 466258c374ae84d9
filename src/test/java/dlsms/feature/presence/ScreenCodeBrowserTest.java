package dlsms.feature.presence;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpServer;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.integration.auth.PresenceCodes;
import dlsms.pages.Librarian;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Browser tests for a library whose presence rule requires the code shown on a screen. */
@NeedsBrowser
@PageFixture
class ScreenCodeBrowserTest {

    private static final String BRANCH = "Engineering Library";
    private static final Duration CODE_ACCEPTED = Duration.ofSeconds(90);

    private StudentFixture alice;
    private WebNode node;
    private Browser browser;
    private String area;
    private String key;

    @BeforeEach
    void start() throws Exception {
        node = alice.node;
        browser = alice.browser;
        area = json(node.send(node.byStaff("/v1/seats/" + FIRST_SEAT)))
                .get("area")
                .getAsString();
        alice.staff("/v1/bookingRules:set", "{\"presence\":\"code\",\"away_minutes\":20}");
        key = newKey(365);
    }

    @Test
    void scannedCodeChecksInEvenIfSignInTakesMinutes() throws Exception {
        int id = reserve(ALICE, FIRST_SEAT);
        alice.staff(
                "/v1/publicNotices:set",
                "{\"branch\":\"Engineering Library\",\"text\":\"No lift\",\"end_time\":\"%s\"}"
                        .formatted(node.testNode.clock.now().plusSeconds(3_600)));
        alice.open("/hall/here.html#key=" + key);
        browser.resize(1280, 720);
        browser.await("h1", area);
        browser.await(".public-notice", "No lift");
        browser.await(".free-now", "seats free");
        assertThat(browser.ask("return location.hash")).isEqualTo("");
        alice.check("presence-screen");
        URI scanned = URI.create(QrScanner.read(browser.find(".shown img").picture()));
        assertThat(browser.complaints()).isEmpty();

        browser.resize(390, 780);
        browser.open(scanned);
        browser.await(".sign-in", "Code scanned");
        alice.check("presence-sign-in");
        node.testNode.clock.advance(Duration.ofMinutes(4));
        alice.open("/"); // as after the redirect from the university's sign-in service
        alice.signIn("S2021001", "password123");
        browser.await("h1", "You are checked in");
        browser.await(".mine", "Seat 38");
        alice.check("presence-arrived");
        assertThat(reservation(id).get("proof").getAsString()).isEqualTo("code");
    }

    @Test
    void screenOfAnotherAreaSaysWhereTheSeatIs() {
        int id = reserve(ALICE, 1);
        alice.signIn("/");
        alice.open("/#here/" + shown("scan_code"));
        browser.await("h1", "Your reservation is in another area: Silent Study Zone · Main Library");
        for (int[] size : new int[][] {{360, 600}, {390, 720}, {1280, 800}}) {
            browser.resize(size[0], size[1]);
            alice.check("presence-elsewhere-" + size[0]);
        }
        assertThat(reservation(id).get("status").getAsString()).isEqualTo("CONFIRMED");
    }

    @Test
    void staffSeeTheScreenAndAreWarnedBeforeTheyRevokeIt() {
        byStaff("/v1/deviceKeys", Map.of("name", "North <b>gate</b>", "kind", "GATE", "branch", BRANCH));
        shown("digits");
        Awaitility.await()
                .until(() -> node.send(node.byStaff("/v1/devices")).body().contains("seen_time"));
        browser.resize(1280, 800);
        Librarian.signIn(node, browser);
        browser.press("nav [href='#screens']");
        browser.await(".device-list li:first-child", "Door Check-in screen · " + area + " · " + BRANCH);
        browser.await(".device-list li:first-child", "Last seen");
        browser.await(".device-list li:last-child", "North <b>gate</b>");
        browser.await(".device-list li:last-child", "Not seen");
        for (int[] size : new int[][] {{360, 600}, {390, 720}, {1280, 800}}) {
            browser.resize(size[0], size[1]);
            browser.ask("document.querySelector('.device-list').scrollIntoView()");
            alice.check("presence-devices-" + size[0]);
        }

        browser.press(".device-list li:first-child button");
        browser.await("dialog .warning", "This is the last check-in screen of an area");
        alice.check("presence-last-screen");
        browser.press("dialog .main");
        browser.awaitNo(".device-list li:nth-child(2)");
        String body = new Gson().toJson(Map.of("key", key));
        assertThat(node.send(post(node.request("/v1/presence:code"), body)).body())
                .contains("DEVICE_KEY_INVALID");
    }

    @Test
    void checkInAcceptsOnlyTheCurrentNumericCode() {
        int id = reserve(ALICE, FIRST_SEAT);
        alice.signIn("/#mine");
        String old = shown("digits");
        node.testNode.clock.advance(CODE_ACCEPTED);
        browser.press(".mine .next");
        browser.find("input[inputmode=numeric]:focus");
        browser.await("main", "Staff at the desk");
        type("00000x");
        awaitRefusal("CODE_WRONG", "This code isn’t valid");
        alice.check("presence-wrong");
        type(old);
        awaitRefusal("CODE_TOO_OLD", "This code has expired");
        type(shown("digits"));
        browser.await(".mine", "Checked in");
        assertThat(reservation(id).get("proof").getAsString()).isEqualTo("code");
    }

    @Test
    @Tier.Release
    void expiredForwardedCodeIsRefusedButStaffCanCheckTheUserIn() {
        int id = reserve(ALICE, FIRST_SEAT);
        alice.signIn("/");
        String sent = shown("scan_code");
        node.testNode.clock.advance(CODE_ACCEPTED);
        alice.open("/#here/" + sent);
        awaitRefusal("CODE_TOO_OLD", "This code has expired");
        browser.await("main", "Staff at the desk");
        alice.check("presence-too-old");
        assertThat(reservation(id).get("status").getAsString()).isEqualTo("CONFIRMED");

        browser.tell("Network.clearBrowserCookies", Map.of());
        Librarian.signIn(node, browser);
        browser.resize(1280, 820);
        browser.set(".menu select.branch", BRANCH);
        browser.press(".todo button[aria-label='Check in: Alice Johnson']");
        browser.await(".said", "Alice Johnson is checked in at seat 38.");
        assertThat(reservation(id).get("proof").getAsString()).isEqualTo("desk");
    }

    @Test
    @Tier.Release
    void scannedCodeIsValidInAnotherBrowserTab() {
        alice.signIn("/");
        alice.open("/#here/" + shown("scan_code"));
        browser.await("h1", "You have no reservation here right now");
        alice.check("presence-nothing-due");
        node.testNode.clock.advance(Duration.ofMinutes(3));
        browser.anotherTab();
        alice.open("/s/" + FIRST_SEAT);
        browser.await(".desk", "You’ll be checked in straight away");
        browser.press(".desk .main");
        browser.await(".mine", "Checked in");
    }

    @Test
    @Tier.Release
    void movingFromAnAreaWithoutAPresenceRuleRequiresTheCode() {
        alice.staff("/v1/bookingRules:set", "{\"branch\":\"Main Library\",\"presence\":\"none\"}");
        reserve(ALICE, 1);
        alice.signIn("/#mine");
        browser.press(".mine .next");
        browser.await(".mine", "Checked in");
        alice.open("/s/" + FIRST_SEAT);
        browser.await(".desk", "You have seat");
        browser.press(".desk .main");
        browser.pressText("Go back");
        browser.press(".desk .main");
        type(shown("digits"));
        browser.await(".mine", "Seat 38");
    }

    @Test
    void userConfirmsPresenceAfterTheirSeatIsReportedEmpty() {
        int id = reserve(ALICE, FIRST_SEAT);
        alice.staff("/v1/reservations/" + id + ":checkIn", "{}");
        alice.open("/s/" + FIRST_SEAT);
        alice.signIn("S2021002", "password123");
        browser.await(".empty", "Report empty seat");
        alice.check("presence-taken");
        browser.press(".empty");
        type(shown("digits"));
        browser.await(".desk .done", "Seat 38 will be released at");

        browser.tell("Network.clearBrowserCookies", Map.of());
        browser.ask("localStorage.clear()");
        alice.signIn("/");
        browser.await(".mine", "Are you still there?");
        alice.check("presence-still-there");
        browser.press(".to-mine");
        browser.await(".news", "empty");
        browser.pressText("I’m still here");
        type(shown("digits"));
        browser.await(".mine", "Checked in");
        browser.awaitNo(".reported");
        assertThat(browser.texts(".news li")).noneMatch(text -> text.contains("empty"));
    }

    @Test
    @Tier.Release
    void kioskAsksForThePresenceCode() {
        int id = reserve(BOB, FIRST_SEAT);
        alice.open("/hall?kiosk");
        browser.fill("input[name=student_id]", "S2021002");
        browser.fill("input[name=password]", "password123");
        browser.press("form button");
        browser.press("[data-action=CHECK_IN]");
        browser.find("input[inputmode=numeric]:focus");
        type("00000x");
        awaitRefusal("CODE_WRONG", "This code isn’t valid");
        alice.check("presence-kiosk");
        type(shown("digits"));
        browser.await(".done-now", "Seat 38 is yours");
        assertThat(reservation(id).get("proof").getAsString()).isEqualTo("code");
    }

    @Test
    @Tier.Release
    void screenShowsKeyAndConnectionErrors() {
        alice.open("/hall/here.html");
        browser.fill("[name=key]", "no.key");
        browser.press("form button");
        browser.await("[role=alert]", "invalid, expired or revoked");
        alice.check("presence-key");
        browser.fill("[name=key]", newKey(3));
        browser.press("form button");
        browser.await(".expires", "expires on");

        // Advance to just before a code change, so that the test need not wait a whole period.
        Duration left = PresenceCodes.timeToNextCode(node.testNode.clock.now());
        node.testNode.clock.advance(left.plus(PresenceCodes.STEP).minusSeconds(4));
        alice.open("/hall/here.html");
        browser.find(".six");
        alice.check("presence-screen-narrow");
        browser.tell("Network.enable", Map.of());
        setOffline(true);
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> browser.text().contains("is offline"));
        assertThat(browser.texts(".six, img")).isEmpty();
        alice.check("presence-screen-lost");
        setOffline(false);
        browser.find(".six");
    }

    @Test
    void anotherWebsiteCanEmbedTheFreeSeatCounts() throws IOException {
        String script = "<script src='%s' data-branch='%s' data-language='de'></script>"
                .formatted(node.uri("/free.js"), BRANCH);
        HttpServer site = serve("<!doctype html><html lang=en><title>Library</title><main><h1>Library</h1>" + script);
        try {
            browser.open(URI.create("http://localhost:" + site.getAddress().getPort() + "/"));
            browser.await(".dlsms-free .dlsms-open", area + ": ");
            browser.await(".dlsms-free strong", "Plätzen frei");
            assertThat(browser.barriers()).isEmpty();
            assertThat(browser.complaints()).isEmpty();
        } finally {
            site.stop(0);
        }
    }

    private static HttpServer serve(String page) throws IOException {
        HttpServer site = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        byte[] bytes = page.getBytes(StandardCharsets.UTF_8);
        site.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Content-Type", "text/html");
                exchange.sendResponseHeaders(200, bytes.length);
                exchange.getResponseBody().write(bytes);
            }
        });
        site.start();
        return site;
    }

    private String newKey(int days) {
        var device = Map.of("name", "Door", "kind", "SCREEN", "branch", BRANCH, "area", area, "days", days);
        return byStaff("/v1/deviceKeys", device).get("key").getAsString();
    }

    /** Reserves a seat for two hours from now, and returns the reservation's number. */
    private int reserve(int user, int seat) {
        Instant now = node.testNode.clock.now();
        var wish = Map.of(
                "user", "" + user, "seat_id", seat, "start_time", "" + now, "end_time", "" + now.plusSeconds(7_200));
        return byStaff("/v1/reservations", wish).get("id").getAsInt();
    }

    private JsonObject byStaff(String path, Map<String, ?> body) {
        return JsonParser.parseString(alice.staff(path, new Gson().toJson(body)))
                .getAsJsonObject();
    }

    private JsonObject reservation(int id) {
        return json(node.send(node.byStaff("/v1/reservations/" + id)));
    }

    /** Returns a field of the screen's current code. */
    private String shown(String field) {
        String body = new Gson().toJson(Map.of("key", key));
        return json(node.send(post(node.request("/v1/presence:code"), body)))
                .get(field)
                .getAsString();
    }

    private void type(String digits) {
        browser.fill("[name=digits]", digits);
        browser.press(".digits button");
    }

    /** Waits until the page shows its text for a refusal reason. */
    private void awaitRefusal(String reason, String detail) {
        String script = "return (await import('/modules/shared/api/refusals.js'))"
                + ".refusalText({ reason: arguments[0], detail: arguments[1] })";
        browser.await("[role=alert]", (String) browser.run(script, reason, detail));
    }

    private void setOffline(boolean isOffline) {
        browser.tell(
                "Network.emulateNetworkConditions",
                Map.of("offline", isOffline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
    }
}
