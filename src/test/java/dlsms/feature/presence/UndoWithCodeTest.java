package dlsms.feature.presence;

import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a check-out of two seats can be undone where that needs a screen's code. */
@NeedsBrowser
@PageFixture
class UndoWithCodeTest {

    private StudentFixture alice;
    private Browser browser;
    private JsonCalls staff;

    @BeforeEach
    void checkOutAndPressUndo() {
        staff = JsonCalls.staff(alice.node);
        staff.ok("POST /v1/bookingRules:set", "{'presence':'code','seats_at_a_time_max':2}");
        Instant now = alice.node.testNode.clock.now();
        String times = "'start_time':'%s','end_time':'%s'".formatted(now, now.plusSeconds(7_200));
        staff.ok(
                        "POST /v1/reservations:batchCreate",
                        "{'user':'%d','reservations':[{'seat_id':%d,%s},{'seat_id':%d,%3$s}]}"
                                .formatted(WebNode.ALICE, FIRST_SEAT, times, FIRST_SEAT + 1))
                .getAsJsonArray("reservations")
                .forEach(each -> staff.ok(
                        "POST /v1/reservations/" + each.getAsJsonObject().get("id") + ":checkIn", "{}"));
        alice.signIn("/#mine");
        browser.pressText("Check out");
        browser.press(".undo .again");
        browser.find("[name=digits]");
    }

    private String scanCode() {
        String device = "{'name':'Door','kind':'SCREEN','branch':'Engineering Library'}";
        String key = staff.ok("POST /v1/deviceKeys", device).get("key").getAsString();
        return staff.ok("POST /v1/presence:code", "{'key':'%s'}".formatted(key))
                .get("scan_code")
                .getAsString();
    }

    private void assertRestored() {
        browser.await(".mine", "Checked in");
        assertThat(alice.reservations()).hasSize(2);
    }

    @Test
    void scanInTheSameTabCompletesTheUndo() {
        browser.ask("location.hash = arguments[0]", "#here/" + scanCode());

        assertRestored();
    }

    @Test
    void scanInAnotherTabCompletesTheUndo() {
        browser.ask("void (window.other = window.open(arguments[0]))", "/#here/" + scanCode());

        assertRestored();
        browser.awaitThat("return /Code received|checked in/i.test(other.document.querySelector('h1')?.textContent)");
    }

    @Test
    void browsersBackButtonClosesTheForm() {
        browser.ask("history.back()");

        browser.awaitNo("[name=digits]");
        browser.await("h1", "My seats");
        browser.find(".undo .again");
    }

    @Test
    void undoIsStillOfferedAfterGoingBack() {
        browser.pressText("Go back");

        browser.find(".undo .again");
        assertThat(alice.reservations()).isEmpty();
    }
}
