package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

/** Checks that the students' page suggests only what the server accepts. */
@NeedsBrowser
@PageFixture
class SuggestionsPageTest {

    private StudentFixture alice;
    private Browser browser;

    @Test
    void stayLongerEndsWhereALaterDaysQuotaDoes() {
        alice.staff("/v1/bookingRules:set", "{\"day_minutes_max\":350}");
        Instant start =
                alice.node.testNode.clock.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(7 * 24 + 10));
        alice.staff("/v1/reservations", """
                {"user":"%d","seat_id":%d,"start_time":"%s","end_time":"%s"}""".formatted(
                        WebNode.ALICE, StudentFixture.FIRST_SEAT, start, start.plus(Duration.ofHours(4))));
        alice.signIn("/#mine");
        browser.press(".mine .options");

        browser.press(".choices .end");

        browser.await(".ends button:last-child", "3:50");
        alice.check("stay-longer-within-quota");
        browser.press(".ends button:last-child");
        browser.await(".mine", "3:50");
    }

    @Test
    void suggestedAreaHasASeatWithTheChosenFeatures() {
        alice.newSeat("Attic", "Z1", 100, 100, "monitor");
        alice.newSeat("Attic", "Z2", 300, 100, "window");
        alice.newSeat("Loft", "L1", 100, 100, "window");
        alice.newSeat("Loft", "L2", 300, 100, "window");
        int suitable = alice.newSeat("Studio", "M1", 100, 100, "window");
        alice.changeSeat(suitable, "{\"monitor\":true}");
        alice.signIn("/");
        alice.showArea("Attic");

        browser.pressText("Monitor");
        browser.pressText("Window");

        browser.await(".none button", "1 seat is free in Studio");
        browser.await(".none p", "Nothing here matches your filters.");
        assertThat(browser.texts(".none .wait")).isEmpty();
        alice.check("other-area-with-features");
    }

    @Test
    void waitlistEntryKeepsTheChosenFeatures() {
        alice.newSeat("Attic", "Z1", 100, 100, "monitor");
        alice.othersTake(alice.newSeat("Attic", "Z2", 300, 100, "window"), Duration.ofHours(5));
        alice.signIn("/");
        alice.showArea("Attic");
        browser.pressText("Window");

        browser.press(".none .wait");

        browser.awaitNo(".none .wait");
        assertThat(JsonCalls.staff(alice.node)
                        .get("/v1/users/" + WebNode.ALICE + "/waitlist")
                        .toString())
                .contains("window");
    }
}
