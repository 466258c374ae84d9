package dlsms.pages;

import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.feature.loans.AllocationFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the waitlist on the pages of a library that has no rule for offers. */
@NeedsBrowser
@PageFixture
class WaitlistPageTest {

    private StudentFixture alice;
    private Browser browser;

    @Test
    void freeSeatIsShownFirstAndAStandingOfferCanBeAccepted() {
        alice.staff("/v1/bookingRules:set", "{\"branch\":\"Engineering Library\"}");
        alice.staff("/v1/waitlist", "{\"user\":\"1\",\"seat_id\":" + FIRST_SEAT + "}");
        alice.signIn("/");
        browser.await(".already-free", "Seat 38 is already free");
        alice.check("waiting-already-free");
        browser.press(".already-free .main");
        browser.await(".dock.raised", "38");
        browser.press("nav [href$=mine]");
        browser.find(".already-free");

        alice.othersTake(FIRST_SEAT, Duration.ofHours(2));
        browser.awaitNo(".already-free");
        alice.staff("/v1/reservations/1:cancel", "{}");
        browser.await(".offer", "It isn’t held for you");
        assertThat(browser.text()).doesNotContain("Accept by");
        alice.check("offer-standing");
        browser.press(".offer .main");
        browser.await(".mine h2", "Seat 38");
        browser.awaitNo(".offer");
        assertThat(browser.complaints()).isEmpty();
    }

    /** Seat 1 is in another branch, whose changes the page doesn't receive. */
    @ParameterizedTest
    @ValueSource(ints = {FIRST_SEAT, 1})
    void offerThatIsAcceptedElsewhereDisappears(int seat) {
        alice.staff("/v1/bookingRules:set", "{\"branch\":\"Engineering Library\"}");
        alice.staff("/v1/bookingRules:set", "{\"branch\":\"Main Library\"}");
        alice.othersTake(seat, Duration.ofHours(2));
        alice.staff("/v1/waitlist", "{\"user\":\"1\",\"seat_id\":" + seat + "}");
        alice.staff("/v1/reservations/1:cancel", "{}");
        // Turns off the reload that the page does every minute.
        String script = "{ const set = setInterval; setInterval = (run, ms) => ms < 60000 ? set(run, ms) : 0; }";
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
        alice.signIn("/");
        browser.await(".offer", "It isn’t held for you");
        browser.awaitResponses();

        Instant now = alice.node.testNode.clock.now();
        String body = "{'seat_id':%d,'start_time':'%s','end_time':'%s'}".formatted(seat, now, now.plusSeconds(3_600));
        new AllocationFixture(alice.node).by(WebNode.ALICE, "/v1/reservations", body);

        browser.awaitNo(".offer");
        browser.await(".mine h2", "Seat " + seat);
    }

    @Test
    void staffSeeAStandingOffer() {
        alice.staff("/v1/bookingRules:set", "{\"branch\":\"Engineering Library\"}");
        alice.othersTake(FIRST_SEAT, Duration.ofHours(2));
        alice.staff("/v1/waitlist", "{\"user\":\"1\",\"seat_id\":" + FIRST_SEAT + "}");
        alice.staff("/v1/reservations/1:cancel", "{}");

        browser.resize(1280, 600);
        Librarian.signIn(alice.node, browser);
        browser.open(alice.node.uri("/staff#waiting"));
        browser.await("table", "offered seat 38 on");
        alice.check("staff-offer-standing");
    }
}
