package dlsms.feature.reservations;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

/** Tests the student's page when offers and availability change while it is open. */
@NeedsBrowser
@PageFixture
@Tier.Release
class StudentOffersTest {

    private StudentFixture alice;
    private Browser browser;

    /** Accepting reserves the offered seat and time, whichever branch and day the page is showing. */
    @Test
    void offerCanBeAcceptedWhileViewingAnotherBranch() {
        alice.staff("/v1/bookingRules:set", "{\"hold_minutes\":10}");
        Instant start = alice.node.testNode.clock.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.HOURS);
        String wish = "{\"user\":\"%d\",\"seat_id\":%d,\"%s\":\"%s\",\"%s\":\"%s\"}";
        Instant end = start.plusSeconds(3_600);
        var taken = JsonParser.parseString(
                alice.staff("/v1/reservations", wish.formatted(BOB, FIRST_SEAT, "start_time", start, "end_time", end)));
        alice.staff("/v1/waitlist", wish.formatted(ALICE, FIRST_SEAT, "desired_time", start, "desired_end_time", end));
        alice.signIn("/");
        browser.find(".any"); // the entry is for another day than the plan shows
        browser.press("select.branch option[value='Main Library']");
        browser.press(".when");
        StudentFixture.chooseDay(browser, 3);
        browser.press(".asks .finish");
        alice.staff("/v1/reservations/" + taken.getAsJsonObject().get("id") + ":cancel", "{}");
        browser.await(".offer", "is available: ");
        browser.await(".offer", "Engineering Library");
        browser.awaitThat(
                "return /Seat 38.* is available. Accept by/.test(document.querySelector('.heard').textContent)");
        alice.check("offer-elsewhere");
        browser.press(".offer .main");
        browser.await(".mine", "Check in by");
        assertThat(alice.node
                        .send(alice.node.byStaff("/v1/users/1/reservations"))
                        .body())
                .contains(start.toString(), end.toString());
    }

    @Test
    void waitlistNoticeNamesTheRetiredSeat() {
        alice.staff("/v1/bookingRules:set", "{\"hold_minutes\":10}");
        alice.othersTake(FIRST_SEAT, Duration.ofHours(1));
        alice.staff("/v1/waitlist", "{\"user\":\"%d\",\"seat_id\":%d}".formatted(ALICE, FIRST_SEAT));
        alice.signIn("/");
        browser.await(".waits", "You are number 1 on the waitlist");
        alice.changeSeat(FIRST_SEAT, "{\"retired\":true,\"cancel_reservations\":true}");
        browser.find(".badge");
        browser.press(".to-mine");
        browser.await(".told", "no longer on the waitlist for seat 38");
    }

    @Test
    void openPageShowsThatTheBranchHasClosed() {
        alice.signIn("/");
        browser.find(".sheet .main");
        alice.staff("/v1/openingHours:set", "{\"branch\":\"Engineering Library\",\"closed_all_week\":true}");
        browser.press(".sheet .main");
        browser.await(".notice", "closed");
        browser.await(".legend", "Closed until further notice.");
    }
}
