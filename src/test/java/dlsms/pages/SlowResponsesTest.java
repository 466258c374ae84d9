package dlsms.pages;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that the pages don't forget what the user asked for while the server is slow. */
@NeedsBrowser
@PageFixture
@Tier.Release
class SlowResponsesTest {

    /** Holds back the requests whose path has a prefix, until the test calls {@code release()}. */
    private static final String HOLD = """
            {
              const send = window.fetch;
              const released = new Promise(resolve => { window.release = resolve; });
              window.fetch = async (path, how) => {
                if (String(path).startsWith('%s')) {
                  window.isHeld = true;
                  await released;
                }
                return send(path, { ...how, signal: null });
              };
            }
            """;

    /** Delays every response by more than the usual timeout of a read. */
    private static final String DELAY = """
            const send = window.fetch;
            window.fetch = async (path, how) => {
              await new Promise(resolve => setTimeout(resolve, 6100));
              return send(path, how);
            };
            """;

    /** Makes the reads whose path contains {@code window.failing} fail, and holds them back if {@code window.holds}. */
    private static final String FAIL = """
            const send = window.fetch;
            window.fetch = (path, how) => how?.method !== 'GET' || !path.includes(window.failing) ? send(path, how)
              : window.holds ? new Promise(() => {}) : Promise.resolve(new Response('{}', { status: 500 }));
            """;

    private WebNode node;
    private StudentFixture alice;
    private Browser browser;

    @Test
    void scannedSeatOpensAfterTheSavedDataWasShown() throws Exception {
        alice.signIn("/");
        browser.awaitThat("return localStorage.getItem('dlsms.kept') !== null");
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", HOLD.formatted("/v1/")));
        browser.open(alice.node.uri("/s/40"));
        browser.find(".to-mine[aria-current=page]");

        browser.run("release()");

        browser.await(".desk h1", "40");
    }

    @Test
    void slowCheckInIsShownAsDone() {
        reserveASeat();
        browser.run(DELAY);

        browser.pressText("Check in");

        browser.run("setTimeout(() => { window.isLate = true; }, 6100)");
        browser.awaitThat("return window.isLate === true");
        browser.await(".mine", "Checked in");
    }

    @Test
    void checkInIsConfirmedIfTheNextReadFails() {
        reserveASeat();
        browser.run(FAIL + "window.failing = '/overview';");

        browser.pressText("Check in");

        browser.await("[role=alert]", "You are checked in at seat");
    }

    @Test
    void failureIsNotShownWhileTheReadIsRepeated() {
        reserveASeat();
        browser.run(FAIL + "window.failing = '/me/reservations';");
        browser.press(".to-mine");
        browser.find(".not-loaded");
        browser.run("window.holds = true");

        browser.press(".to-me");
        browser.press(".to-mine");

        browser.find(".loading");
    }

    private void reserveASeat() {
        alice.signIn("/");
        browser.press(".sheet .main");
        browser.find(".mine");
    }

    @Test
    void enterDuringASearchAtTheDeskOpensThePerson() throws Exception {
        browser.resize(1280, 820);
        Librarian.signIn(node, browser);
        browser.find("[data-seat]");
        browser.run(HOLD.formatted("/v1/users?"));
        browser.fill("#find", "S2021002");
        browser.awaitThat("return window.isHeld === true");

        browser.keys(Keys.ENTER);
        browser.run("release()");

        browser.await("dialog", "Bob Smith");
    }
}
