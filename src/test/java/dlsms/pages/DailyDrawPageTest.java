package dlsms.pages;

import static dlsms.http.WebNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonArray;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the daily draw on the student's and the staff's pages. */
@NeedsBrowser
@PageFixture(height = 844)
class DailyDrawPageTest {

    private static final String ENTER = ".daily .main";

    private StudentFixture alice;
    private Browser browser;

    @BeforeEach
    void start() throws Exception {
        long fromNoon = alice.node.testNode.clock.now().getEpochSecond() / 3_600 % 24 - 12;
        alice.staff("/v1/openingHours:set", "{\"time_zone\":\"Etc/GMT%+d\"}".formatted(fromNoon));
    }

    private void openTimePicker(int daysAhead) {
        alice.staff(
                "/v1/bookingRules:set",
                "{\"daily_draw\":true,\"ahead_days_max\":%d,\"ahead_from\":\"18:00\"}".formatted(daysAhead));
        alice.signIn("/");
        browser.find(".any .main");
        browser.press(".when");
    }

    private void openTomorrow() {
        openTimePicker(1);
        browser.press(".asks .tomorrow");
        browser.await(".entries", "0 people");
        browser.press(".when");
        browser.awaitNo(".asks");
    }

    private JsonArray entries() {
        return json(alice.node.send(alice.node.by(WebNode.ALICE, "/v1/users/me/drawEntries")))
                .getAsJsonArray("entries");
    }

    private void enter() {
        browser.press(ENTER);
        browser.await(".entries", "1 person");
    }

    @Test
    void entryShowsWhetherChangedRulesAllowIt() {
        openTomorrow();
        enter();
        browser.press("nav [href$=mine]");
        alice.staff("/v1/bookingRules:set", "{\"branch\":\"Engineering Library\",\"groups_only\":\"law\"}");
        browser.await(".entry", "The rules no longer allow this entry");
        browser.await("main", "You are not in the draw");
        alice.check("daily-draw-excluded");

        alice.staff("/v1/bookingRules:set", "{\"branch\":\"Engineering Library\"}");
        browser.await("main", "You are now in the draw");
        assertThat(browser.text()).doesNotContainIgnoringCase("not in the draw");
    }

    @Test
    void winnerSeesTheSeatAndStaffSeeTheResult() {
        openTomorrow();
        browser.await(".about", "Tomorrow’s seats are drawn today at");
        browser.press(".preferences .add");
        browser.set(".preferences [name=seat]", "41");
        browser.await("#preference-1", "Seat 41");
        browser.press(".preferences .up");
        browser.await("#preference-0", "Seat 41");
        alice.check("daily-draw-edit");
        browser.press(".preferences .edit");
        browser.awaitNo(".preferences select");
        alice.check("daily-draw");
        enter();
        alice.check("daily-draw-entered");

        var drawTime = Instant.parse(
                entries().get(0).getAsJsonObject().get("draw_time").getAsString());
        alice.node.testNode.clock.advance(Duration.between(alice.node.testNode.clock.now(), drawTime));
        await().until(() -> entries().isEmpty());
        browser.find(".badge");
        browser.press(".to-mine");
        browser.await(".told", "You got seat 41");

        browser.press(".to-me");
        browser.press(".booking-rules summary");
        browser.await(".me", "seats are drawn at 6:00 PM");
        alice.signOut();
        browser.find(".sign-in");
        Librarian.signIn(alice.node, browser);
        browser.press("#menu-button");
        browser.press("a[href='#waiting']");
        browser.find(".draws td");
        assertThat(browser.texts(".draws td.number")).containsExactly("13", "1", "1", "0", "0", "0");
        alice.check("daily-draw-staff");
    }

    @Test
    @Tier.Release
    void entryIsChangedAndWithdrawnUnderMySeats() {
        openTomorrow();
        enter();
        alice.open("/");
        browser.press(".to-mine");
        browser.press(".entry");
        browser.press(".entered .edit");
        browser.press("[name=weekdays]");
        browser.await(".tick", "120 days");
        browser.press(ENTER);
        browser.await(".entered", "Repeats on Mon, Tue, Wed, Thu, Fri");
        assertThat(entries()).hasSize(1);

        browser.press(".to-mine");
        browser.press(".entry");
        browser.find(".entered .edit");
        alice.check("daily-draw-mine");
        browser.press(".withdraw");
        browser.awaitNo(".entered");
        assertThat(entries()).isEmpty();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tier.Release
    void changingARoomEntryKeepsItsGuests() {
        alice.changeSeat(41, "{\"group_room\":true,\"people\":4}");
        openTomorrow();
        browser.set(".size", "4");
        browser.fill("[name=guests]", "S2021002");
        enter();
        alice.open("/");
        browser.press(".to-mine");
        browser.press(".entry");
        browser.press(".entered .edit");
        browser.press("[name=weekdays]");
        browser.await(".tick", "120 days");
        browser.press(ENTER);
        browser.await(".entered", "Repeats");
        alice.check("daily-draw-room");

        assertThat(entries().toString()).contains("\"people\":4", "\"guests\":[\"S2021002\"]");
    }

    @Test
    @Tier.Release
    void entryForADayFourWeeksAheadCanBeMadeAndChanged() {
        openTimePicker(28);
        StudentFixture.chooseDay(browser, 30);
        browser.press(".asks .finish");
        browser.await(".entries", "0 people");
        browser.await(".about", "are drawn on");
        enter();
        String start = entries().get(0).getAsJsonObject().get("start_time").getAsString();

        alice.open("/");
        browser.press(".to-mine");
        browser.press(".entry");
        browser.press(".entered .edit");
        browser.press("[name=weekdays]");
        browser.await(".tick", "120 days");
        browser.press(ENTER);
        browser.await(".entered", "Repeats");

        assertThat(entries()).hasSize(1);
        assertThat(entries().toString()).contains(start);
    }
}
