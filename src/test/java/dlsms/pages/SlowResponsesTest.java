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

    private WebNode node;
    private StudentAtPage alice;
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
