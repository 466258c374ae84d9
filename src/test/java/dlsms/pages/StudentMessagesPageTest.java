package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the pages on which people learn what reaches them: notices, email addresses and the calendar. */
@NeedsBrowser
@PageFixture
class StudentMessagesPageTest {

    private StudentFixture alice;
    private Browser browser;
    private JsonCalls staff;

    @BeforeEach
    void start() {
        staff = JsonCalls.staff(alice.node);
        long fromNoon = alice.node.testNode.clock.now().getEpochSecond() / 3_600 % 24 - 12;
        alice.staff("/v1/openingHours:set", "{\"time_zone\":\"Etc/GMT%+d\"}".formatted(fromNoon));
        browser.resize(390, 720);
    }

    private Instant inHours(int hours) {
        return alice.node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(hours, ChronoUnit.HOURS);
    }

    private void publish(String branch, String text) {
        staff.ok(
                "POST /v1/publicNotices:set",
                "{'branch':'%s','text':'%s','end_time':'%s'}".formatted(branch, text, inHours(3)));
    }

    @Test
    void noticesAppearBeforeSignInAndOnDevicesWhereAddressesAreNoLinks() {
        String general = "Signing in is <b>slow</b>. See https://status.uni.example/.";
        publish("", general);
        publish("Engineering Library", "No lift");
        publish("Science Library", "No heating");

        alice.open("/");
        browser.await(".sign-in > .public-notice", general);
        assertThat(browser.find(".public-notice a").getDomProperty("href")).isEqualTo("https://status.uni.example/");
        browser.await(".welcome .card:first-child .public-notice", "No lift");
        browser.await(".welcome .card:last-child .public-notice", "No heating");
        alice.checkLightAndDark("notice-sign-in");

        browser.resize(1_280, 800);
        alice.open("/hall?kiosk");
        browser.await("main", "No lift");
        alice.open("/hall?kiosk&branch=science%20library");
        browser.await("main", "No heating");
        assertThat(browser.texts(".public-notice")).containsExactly(general, "No heating");
        assertThat(browser.texts(".public-notice a")).isEmpty();
        alice.check("notice-kiosk");
        browser.fill("[name=student_id]", "S2021001");
        browser.fill("[name=password]", "password123\n");
        browser.find(".who");
        assertThat(browser.texts(".public-notice")).containsExactly(general, "No heating");
        alice.check("notice-kiosk-visit");
    }

    @Test
    void studentWithoutAnAddressIsAskedForOneWhenSheStartsToWait() {
        alice.othersTake(StudentFixture.FIRST_SEAT, Duration.ofHours(4));
        alice.signIn("/");
        browser.press("li[data-seat='" + StudentFixture.FIRST_SEAT + "'] button");
        browser.press(".sheet .wait");
        browser.await(".email-prompt", "Add your email address");
        alice.checkLightAndDark("email-prompt");

        browser.fill(".email-prompt [name=email]", "alice@uni.example");
        browser.press(".email-prompt .main");
        browser.fill(".email-prompt [name=code]", "000000");
        browser.fill(".email-prompt [name=password]", "password123");
        browser.press(".email-prompt .main");
        browser.find(".email-prompt [role=alert]");
        alice.check("email-prompt-code");
        browser.fill(".email-prompt [name=code]", alice.node.testNode.emailCodes.get("alice@uni.example"));
        browser.press(".email-prompt .main");
        browser.awaitNo(".email-prompt");
        assertThat(staff.get("/v1/users/1").get("email").getAsString()).isEqualTo("alice@uni.example");
    }

    @Test
    void drawEntryAsksForAnAddressUntilSheCloses() {
        alice.staff("/v1/bookingRules:set", "{\"daily_draw\":true,\"ahead_days_max\":1,\"ahead_from\":\"18:00\"}");
        alice.signIn("/");
        browser.find(".any .main");
        browser.press(".when");
        browser.press(".asks .tomorrow");
        browser.await(".entries", "0 people");
        browser.press(".when");
        browser.awaitNo(".asks");
        browser.pressText("Enter the draw");
        browser.find(".email-prompt");
        alice.check("email-prompt-draw");
        browser.press(".email-prompt .close");
        browser.awaitNo(".email-prompt");
    }

    private int addRoom() {
        return staff.ok(
                        "POST /v1/branches/Engineering Library/seats",
                        "{'area':'Rooms','label':'Oak','people':6,'features':['group_room']}")
                .get("id")
                .getAsInt();
    }

    @Test
    void hostIsToldWhichGuestsGetNoEmail() {
        int room = addRoom();
        staff.ok("PATCH /v1/users/student:S2021003", "{'email':'charlie@uni.example'}");
        alice.signIn("/");
        browser.press("select.area option[value='Rooms']");
        browser.press("[data-seat='" + room + "'] button");
        browser.fill(".people [name=guests]", "S2021002,S2021003");
        browser.press(".people .main");

        browser.await("[role=alert]", "We can’t email S2021002. Please tell");
        browser.await(".party li:first-child", "gets no email");
        assertThat(browser.texts(".no-email")).hasSize(1);
        alice.check("guest-without-email");
    }

    @Test
    void undoGivesAnApprovedRoomBackAndLeavesNoRequestToStaff() {
        int room = addRoom();
        alice.staff("/v1/bookingRules:set", "{\"approval_hours\":24}");
        alice.signIn("/#mine");
        String reservation =
                "{\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}".formatted(room, inHours(48), inHours(50));
        alice.node.send(WebNode.post(alice.node.by(WebNode.ALICE, "/v1/reservations"), reservation));
        staff.ok("POST /v1/reservations/1:decide", "{'approve':true}");
        browser.press(".to-mine");
        browser.pressText("Change");
        browser.press("[name=start] option[value='" + inHours(49).toEpochMilli() + "']");
        browser.pressText("Done");
        browser.press(".sheet .main");
        browser.await(".mine", "Awaiting approval");
        alice.check("undo-approval");
        browser.press(".undo .again");

        browser.await(".mine", "Approved by the library");
        browser.awaitNo(".undo");
        JsonObject restored = alice.reservations().getFirst();
        assertThat(restored.get("start_time").getAsString())
                .isEqualTo(inHours(48).toString());
        assertThat(staff.get("/v1/branches/Engineering Library/approvals").getAsJsonArray("reservations"))
                .isEmpty();
    }

    @Test
    void subscriptionOpensTheCalendarAppAndSaysWhatEndsIt() {
        alice.signIn("/#me");
        browser.press(".subscription summary");
        String address = browser.find(".subscription code").getText();

        assertThat(browser.find(".subscription a.main").getDomProperty("href"))
                .isEqualTo(address.replace("http:", "webcal:"));
        browser.await(".subscription", "“Sign out on all devices” also ends");
        alice.check("calendar-subscription");
        browser.run("document.querySelector('#ends-calendar').scrollIntoView()");
        browser.await("#ends-calendar", "ends your calendar subscription");
        alice.check("sign-out-everywhere");
    }
}
