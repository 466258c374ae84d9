package dlsms.pages;

import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import org.junit.jupiter.api.Test;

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
