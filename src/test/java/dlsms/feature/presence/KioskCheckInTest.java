package dlsms.feature.presence;

import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests check-in at a public kiosk, in a real browser. */
@NeedsBrowser
@PageFixture(width = 768, height = 1024)
class KioskCheckInTest {

    private static final Path PICTURES = Path.of("target/pictures");

    private static final String PAGE = "/hall?kiosk&branch=Science%20Library";

    /** A script that signs in with a session cookie. */
    private static final String SIGN_IN = """
            const headers = { 'Content-Type': 'application/json' };
            const answer = await fetch('/v1/sessions', { method: 'POST', headers,
              body: JSON.stringify({ student_id: arguments[0], password: 'password123', cookie: true }) });
            return answer.status;
            """;

    private static final String STATUS = "return (await fetch('/v1/sessions/current')).status";

    /** A script that returns everything that the page stores on the device or displays. */
    private static final String PAGE_STATE = """
            return JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.cookie,
              document.body.innerHTML.replace('"not-started" hidden=""', '"not-started"'),
              [...document.querySelectorAll('input')].map(each => each.value), location.href, history.length]);
            """;

    /** A script that advances the page's clock, to simulate idle time. */
    private static final String SECONDS_PASS = """
            const now = Date.now;
            Date.now = () => now() + 1000 * arguments[0];
            """;

    private WebNode node;
    private Browser browser;

    private void signInAsAlice(String password) {
        browser.find("input[name=student_id]").sendKeys("S2021001\n"); // as a card scanner types it
        browser.find("input[name=password]").sendKeys(password);
        browser.press("form button");
    }

    private void checkLayout(String picture) {
        assertThat(browser.barriers()).isEmpty();
        browser.picture(PICTURES.resolve(picture + ".png"));
        assertThat(browser.isWiderThanWindow()).isFalse();
    }

    @Test
    void kioskKeepsNoDataAfterAUserSitsDownAndChecksOut() {
        browser.open(node.uri(PAGE));
        browser.find("input[name=student_id]");
        checkLayout("kiosk-768");
        Object before = browser.run(PAGE_STATE);

        signInAsAlice("password123");
        browser.find(".free-seats button");
        checkLayout("kiosk-free");
        browser.press(".free-seats button");
        browser.await("[role=status]", "is yours until");
        checkLayout("kiosk-sits");
        assertThat(node.send(node.by(WebNode.ALICE, "/v1/users/me/reservations"))
                        .body())
                .containsPattern("\"end_time\":\\s*\"[^\"]*:(00|15|30|45):00Z");
        assertThat(browser.text()).contains("Alice Johnson").doesNotContain("S2021001");
        browser.press("[data-action=END]");
        browser.await("[role=status]", "You have checked out");
        browser.goDark();
        checkLayout("kiosk-dark");
        browser.press("button.done");
        browser.find("input[name=student_id]");
        assertThat(browser.run(PAGE_STATE)).isEqualTo(before);
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void kioskChecksInAReservationAndThenResetsItself() {
        String body = "{\"seat_id\":26,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(node.testNode.clock.now(), node.testNode.clock.now().plusSeconds(7_200));
        node.send(post(node.by(WebNode.ALICE, "/v1/reservations"), body));
        browser.open(node.uri(PAGE));
        browser.resize(360, 740);
        browser.find("input[name=student_id]");
        Object before = browser.run(PAGE_STATE);
        checkLayout("kiosk-360");
        signInAsAlice("password123");
        browser.press("[data-action=CHECK_IN]");
        browser.await("[role=status]", "is yours until");
        checkLayout("kiosk-checked-in-360");
        browser.run(SECONDS_PASS, 11);
        browser.find("input[name=student_id]");
        assertThat(browser.run(PAGE_STATE)).isEqualTo(before);
    }

    @Test
    @Tier.Release
    void kioskEndsAnExistingSessionAndSetsNoSessionCookie() {
        browser.open(node.uri("/icon.svg"));
        assertThat(browser.run(SIGN_IN, "S2021002")).isEqualTo(200L);
        assertThat(browser.run(STATUS)).isEqualTo(200L);
        browser.open(node.uri(PAGE));
        browser.find("input[name=student_id]");
        Awaitility.await().until(() -> browser.run(STATUS).equals(401L));

        signInAsAlice("wrong-password");
        browser.await("[role=alert]", "Incorrect ID or password");
        checkLayout("kiosk-wrong");
        browser.find("input[name=password]").sendKeys("password123");
        browser.press("form button");
        browser.find("button.done");
        assertThat(browser.run(STATUS)).isEqualTo(401L);
    }

    @Test
    @Tier.Release
    void idleKioskReturnsToTheDeviceLanguage() {
        browser.open(node.uri(PAGE));
        browser.press("button[lang=de]");
        browser.await("h1", "Ihr Platz");
        browser.find("input[name=student_id]").sendKeys("S2021001");
        browser.run(SECONDS_PASS, 15);
        browser.await("h1", "Your seat");
        assertThat(browser.find("input[name=student_id]").getDomProperty("value"))
                .isEmpty();
        assertThat(browser.complaints()).isEmpty();
    }
}
