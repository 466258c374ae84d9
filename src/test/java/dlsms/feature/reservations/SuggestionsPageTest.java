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

    @Test
    void twoSeatsThatCoverThePeriodAreReservedWithOneTap() {
        Instant change =
                alice.node.testNode.clock.now().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.MINUTES);
        int first = alice.newSeat("Attic", "Z1", 100, 100, "window");
        int second = alice.newSeat("Attic", "Z2", 300, 100, "window");
        alice.othersTake(first, change, Duration.ofHours(5));
        Instant now = alice.node.testNode.clock.now();
        alice.othersTake(second, now, Duration.between(now, change));
        alice.signIn("/");
        alice.showArea("Attic");

        browser.await(".none .two-seats", "then Z2 until");

        browser.await(".none", "You need to check in at each seat.");
        browser.await(".none .shorter", "Reserve seat Z1 until");
        for (int[] size : new int[][] {{1280, 800}, {360, 600}, {390, 720}}) {
            browser.resize(size[0], size[1]);
            browser.awaitThat("const { top, bottom } = document.querySelector('.two-seats').getBoundingClientRect();"
                    + "return top >= 0 && bottom <= innerHeight");
            alice.check("two-seats-" + size[0]);
        }
        browser.press(".none .two-seats");
        browser.await(".mine", "Z1");
        browser.press(".to-mine");
        browser.await("main", "Seat Z2");
        assertThat(browser.texts(".dates")).isEmpty();
        alice.check("two-seats-reserved");
        assertThat(alice.reservations())
                .extracting(each -> each.get("seat_id").getAsInt())
                .containsExactly(first, second);
        assertThat(alice.reservations().getFirst().get("end_time").getAsString())
                .isEqualTo(change.toString());
    }

    @Test
    void fullAreaAsksForOtherTimesOnlyAfterATap() {
        alice.othersTake(alice.newSeat("Attic", "Z1", 100, 100, "window"), Duration.ofHours(5));
        alice.othersTake(alice.newSeat("Attic", "Z2", 300, 100, "window"), Duration.ofHours(6));
        alice.signIn("/");
        alice.showArea("Attic");
        browser.find(".none .other-times");
        browser.awaitResponses();
        alice.check("full-area");
        assertThat(browser.ask("return performance.getEntriesByType('resource').map(each => each.name).join()"))
                .asString()
                .contains("overview")
                .doesNotContain("alternatives", "extras");

        browser.press(".none .other-times");

        browser.find(".none .then");
        alice.check("full-area-later");
        browser.press(".none .then");
        browser.await(".seat.free", "Z1");
    }

    @Test
    void nearestSeatIsOneThatTheRulesAllow() {
        int taken = alice.newSeat("Attic", "Z1", 100, 100, "window");
        alice.othersTake(taken, Duration.ofHours(5));
        alice.staff("/v1/bookingRules:set", """
                {"branch":"Engineering Library","groups_only":"doctoral"}""");
        alice.newSeat("Loft", "L1", 100, 100, "window");
        for (String area : new String[] {"Attic", "Loft"}) {
            alice.staff("/v1/bookingRules:set", """
                    {"branch":"Engineering Library","area":"%s","groups_only":""}""".formatted(area));
        }

        alice.signIn("/s/" + taken);

        browser.await(".desk", "The nearest free seat is L1 in Loft.");
        alice.check("desk-nearest-elsewhere");
        browser.press(".desk .beside");
        browser.awaitNo(".desk .beside");
        assertThat(alice.reservations()).singleElement().asString().contains("Loft");
    }

    @Test
    void nearestSeatFollowsWhatOthersTakeAndRelease() {
        int taken = alice.newSeat("Attic", "Z1", 100, 100, "window");
        int beside = alice.newSeat("Attic", "Z2", 300, 100, "window");
        alice.othersTake(taken, Duration.ofHours(5));
        alice.signIn("/s/" + taken);
        browser.await(".desk", "The nearest free seat is Z2.");

        alice.othersTake(beside, Duration.ofHours(5));
        browser.await(".desk", " in Computer Lab.");

        alice.newSeat("Attic", "Z3", 500, 100, "window");
        browser.await(".desk", "The nearest free seat is Z3.");
    }

    @Test
    void changeOfSeatInAFullAreaSuggestsAnotherArea() {
        int own = alice.newSeat("Attic", "Z1", 100, 100, "window");
        alice.othersTake(alice.newSeat("Attic", "Z2", 300, 100, "window"), Duration.ofHours(5));
        Instant end = alice.node.testNode.clock.now().plus(Duration.ofHours(2));
        alice.staff(
                "/v1/seats/" + own + ":sitDown", "{\"user\":\"%d\",\"end_time\":\"%s\"}".formatted(WebNode.ALICE, end));
        alice.signIn("/#mine");
        browser.press(".mine .options");

        browser.pressText("Change seat");

        browser.await(".none button", "seats are free in");
        assertThat(browser.texts(".none .wait")).isEmpty();
        alice.check("move-from-full-area");
    }
}
