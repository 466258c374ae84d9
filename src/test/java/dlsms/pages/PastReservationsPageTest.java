package dlsms.pages;

import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The list "Past reservations" under "My seats". */
@NeedsBrowser
@PageFixture
class PastReservationsPageTest {

    private StudentFixture alice;
    private Browser browser;
    private JsonCalls staff;

    @BeforeEach
    void connect() {
        staff = JsonCalls.staff(alice.node);
    }

    @Test
    void cancelledFutureDatesDoNotHideARealStay() {
        staff.ok(sitDown() + ":end", "{}");
        cancelSeries(45);

        alice.signIn("/#mine");

        browser.await(".past", "Seat 38: completed");
        assertThat(browser.texts(".past li")).hasSize(1);
        browser.awaitNo(".earlier");
    }

    @Test
    void earlierReservationsAreShownOnRequest() {
        staff.ok(sitDown() + ":end", "{}");
        cancelSeries(22);
        alice.travelTo(now().plus(Duration.ofDays(23)));
        alice.signIn("/#mine");
        browser.await(".past", "cancelled");
        assertThat(browser.texts(".past li")).hasSize(20);
        browser.ask("document.querySelector('.earlier').scrollIntoView()");
        SheetsInViewTest.checkAtEachSize(alice, "past");

        browser.press(".earlier");

        browser.await(".past li:last-child", "Seat 38: completed");
        assertThat(browser.texts(".past li")).hasSize(23);
        browser.awaitNo(".earlier");
    }

    @Test
    void seatThatWasChangedAtOnceHasNoRow() {
        String second = path(staff.ok(sitDown() + ":move", "{'seat_id':39}"));
        alice.node.testNode.clock.advance(Duration.ofMinutes(10));
        String third = path(staff.ok(second + ":move", "{'seat_id':40}"));
        staff.ok(third + ":end", "{}");

        alice.signIn("/#mine");

        browser.find(".past");
        assertThat(browser.texts(".past li"))
                .satisfiesExactly(
                        left -> assertThat(left).contains("Seat 40").doesNotContain("–"),
                        used -> assertThat(used).contains("Seat 39", "–"));
    }

    private String sitDown() {
        String body = "{'user':'1','end_time':'%s'}".formatted(now().plusSeconds(3_600));
        return path(staff.ok("POST /v1/seats/" + FIRST_SEAT + ":sitDown", body));
    }

    /** Reserves and cancels an hour on each of the next days. */
    private void cancelSeries(int days) {
        for (int day = 1; day <= days; day++) {
            Instant start = now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(day));
            String body = "{'user':'1','seat_id':39,'start_time':'%s','end_time':'%s'}";
            staff.ok(
                    path(staff.ok("POST /v1/reservations", body.formatted(start, start.plusSeconds(3_600))))
                            + ":cancel",
                    "{}");
        }
    }

    private static String path(JsonElement reservation) {
        return "POST /v1/reservations/" + reservation.getAsJsonObject().get("id");
    }

    private Instant now() {
        return alice.node.testNode.clock.now();
    }
}
