package dlsms.feature.reservations;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.integration.auth.ActionLink;
import dlsms.pages.Librarian;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Students reserve rooms with guests, choose among the times that the rules allow, and read those rules. */
@NeedsBrowser
@PageFixture
class StudentRoomsTest {

    private static final int ROOM = FIRST_SEAT + 1;
    private static final String STARTS = "return [...document.querySelectorAll('[name=start] option')].length === %d";

    private StudentFixture alice;
    private Browser browser;

    @BeforeEach
    void start() throws Exception {
        alice.changeSeat(FIRST_SEAT, "{\"label\":\"G2\",\"people\":4,\"group_room\":true}");
        alice.changeSeat(ROOM, "{\"label\":\"G3\",\"people\":8,\"group_room\":true}");
    }

    @Test
    void hostReservesARoomAndTheGuestConfirms() {
        setRules("{\"people_min\":3,\"confirmations_min\":1}");
        alice.signIn("/");
        browser.press(".size option[value='8']");
        browser.await(".sheet h2", "Room G3, for 8");
        browser.await(".legend", "1 free");
        browser.pressText("Add guests");
        browser.await(".people", "one guest must confirm");
        browser.fill("[name=people]", "5");
        browser.fill("[name=guests]", "S2021002");
        alice.check("room");
        browser.press(".sheet .main");
        browser.await(".mine", "1 more guest must confirm by");
        browser.await(".mine", "S2021002: no reply yet");
        browser.await(".mine", "People: 5");
        alice.check("room-waits");

        changeUser("S2021002");
        browser.await(".invitation", "Invitation from Alice");
        browser.awaitNo(".news");
        alice.check("room-invitation");
        browser.press(".invitation .main");
        browser.await(".invitation", "You have confirmed.");

        changeUser("S2021001");
        browser.await(".mine", ": confirmed");
        browser.pressText("Check in");
        browser.await(".mine", "Checked in");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tier.Release
    void staffAskAQuestionAndSeeTheAnswer() {
        String question = "What is the room for?";
        String answer = "Rehearsing our <b> talk for the seminar on medieval history";
        Path pictures = Path.of("target/pictures/staff");
        setRules("{\"approval_hours\":24}");
        try (var desk = new Browser(1_280, 800)) {
            Librarian.signIn(alice.node, desk);
            desk.press("nav a[href='#rules']");
            desk.fill("#rule-search", "question");
            desk.fill("[name=room_question]", question);
            desk.pressText("Save");
            desk.await(".effect", "No unsaved changes");
            desk.picture(pictures.resolve("question-rule.png"));

            alice.signIn("/");
            browser.press(".size option[value='8']");
            browser.press(".suggested .main");
            browser.await(".room-question", question);
            browser.fill("[name=guests]", "S2021002");
            browser.fill("[name=room_answer]", answer);
            alice.check("question-form");
            browser.press(".sheet .main");
            browser.await(".mine", answer);
            alice.check("question-answered");
            alice.staff("/v1/reservations/1:answer", "{\"user\":\"student:S2021002\",\"accept\":true}");

            desk.open(alice.node.uri("/staff"));
            desk.await(".approvals", answer);
            desk.picture(pictures.resolve("question-approval.png"));
            desk.fill("#find", "S2021002");
            desk.press(".finder li");
            desk.await("dialog .seats-of", "Guest of Alice");
            desk.press("dialog .seats-of .quiet");
            desk.await("dialog .particulars", answer);
            desk.picture(pictures.resolve("question-reservation.png"));
            assertThat(desk.barriers()).isEmpty();
        }
    }

    @Test
    @Tier.Release
    void calendarLinkOpensOnlyItsStayForHostAndGuestAfterAMove() {
        Instant start = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(60, ChronoUnit.HOURS);
        String room =
                "{'user':'1','seat_id':%d,'start_time':'%s','end_time':'%s','guests':['S2021002']}".replace('\'', '"');
        alice.staff("/v1/reservations", room.formatted(FIRST_SEAT, start, start.plusSeconds(3_600)));
        alice.staff(
                "/v1/reservations", room.formatted(FIRST_SEAT, start.plusSeconds(7_200), start.plusSeconds(10_800)));
        alice.staff("/v1/reservations/2:move", "{\"seat_id\":" + ROOM + "}");

        alice.signIn("/#mine/2");
        browser.await(".reads > .mine:only-of-type", "G3");
        browser.pressText("Show all my reservations");
        browser.await(".mine", "G2");

        changeUser("S2021002");
        alice.open("/#mine/2");
        browser.await(".reads > .invitation:only-of-type", "G3");
        alice.open("/#mine/999");
        browser.await(".invitation", "G2");
    }

    @Test
    @Tier.Release
    void qrCodeOnARoomsDoorOpensItsReservationForm() {
        setRules("{\"approval_hours\":24}");
        alice.signIn("/s/" + ROOM);
        browser.await(".desk .main", "Reserve G3");
        alice.check("room-door");
        browser.press(".desk .main");
        browser.await(".sheet h2", "Room G3, for 8");
        browser.press(".sheet .main");
        browser.await(".mine", "Awaiting approval");
    }

    @Test
    @Tier.Release
    void userWithASeatCanMoveToASeatThatRequiresAReservation() {
        setRules("{\"reservation_needed\":true}");
        alice.signIn("/s/" + ROOM);
        browser.pressText("Reserve G3");
        browser.press(".sheet .main");
        browser.find(".mine");
        alice.open("/s/" + FIRST_SEAT);
        browser.await(".desk .main", "Move to this");
        assertThat(browser.texts(".desk .main")).containsExactly("Move to this room");
        browser.press(".desk .main");
        browser.await(".desk .mine", "G2");
    }

    @Test
    @Tier.Release
    void changeToARoomThatIsTooSmallIsNotOffered() {
        Instant start = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(60, ChronoUnit.HOURS);
        String room = "{'user':'1','seat_id':%d,'start_time':'%s','end_time':'%s','people':5}".replace('\'', '"');
        alice.staff("/v1/reservations", room.formatted(ROOM, start, start.plusSeconds(3_600)));
        alice.signIn("/#mine");
        browser.press(".mine .next");
        browser.pressText("Done");

        browser.press("li[data-seat='" + FIRST_SEAT + "'] button");

        browser.await(".sheet", "There is only space for 4 here.");
        browser.awaitNo(".sheet .main");
    }

    private void changeUser(String studentId) {
        browser.press(".to-me");
        alice.signOut();
        alice.signIn(studentId, "password123");
        browser.press(".to-mine");
    }

    @Test
    @Tier.Release
    void hostChangesTheGuestsOfARoomThatNeedsApproval() {
        setRules("{\"approval_hours\":24}");
        alice.signIn("/");
        browser.press("li[data-seat='" + ROOM + "'] button");
        browser.await(".sheet", "This reservation needs the library’s approval.");
        browser.press(".sheet .main");
        browser.await(".mine", "Awaiting approval");
        browser.pressText("Edit guests");
        browser.fill("[name=guests]", "S2021002, <b>nobody</b>");
        browser.pressText("Save guests");
        browser.await("[role=alert]", "No one else has the ID or email address “<b>nobody</b>”.");
        alice.check("room-guests");
        browser.fill("[name=guests]", "S2021002");
        browser.pressText("Save guests");
        browser.await(".mine", "S2021002: no reply yet");

        int id = reservation().get("id").getAsInt();
        alice.staff("/v1/reservations/" + id + ":decide", "{\"approve\":true}");
        browser.await(".mine", "Approved by the library.");
        alice.open(alice.node.actionLink(BOB, ActionLink.Action.DECLINE_INVITATION, id, now().plusSeconds(3_600)));
        browser.await(".state", "You are invited");
        browser.pressText("Decline");
        browser.await(".state", "You have declined.");
        alice.open("/#mine");
        browser.await(".mine", "S2021002: declined");
    }

    @Test
    void studentReservesFixedSlotsOnTheChosenDay() {
        LocalDate day = LocalDate.ofInstant(now(), zone()).plusDays(3);
        setRules("{\"slots\":\"08:00-13:00, 13:00-18:00\",\"reserve_before_minutes\":60}");
        setRules("{\"first_day\":\"%s\",\"last_day\":\"%s\",\"slots\":\"%s\"}"
                .formatted(day, day, "09:10-12:00, 12:00-15:00, 16:00-24:00"));
        alice.signIn("/");
        browser.press(".when");
        browser.find(".days-near .chip:first-child:disabled");
        StudentFixture.chooseDay(browser, day.minusDays(1));
        browser.awaitThat(STARTS.formatted(2));
        StudentFixture.chooseDay(browser, day);
        browser.awaitThat(STARTS.formatted(3));
        browser.press("[name=start] option:first-child");
        browser.press(".when");
        browser.awaitNo(".asks");
        browser.press("li[data-seat='41'] button");
        browser.press(".retime");
        browser.press("[name=end] option:nth-child(2):last-child");
        alice.check("slots");
        browser.press(".sheet .main");
        browser.await(".mine", "Seat 41");
        assertThat(reserved("start_time"))
                .isEqualTo(day.atTime(9, 10).atZone(zone()).toInstant());
        assertThat(reserved("end_time"))
                .isEqualTo(day.atTime(15, 0).atZone(zone()).toInstant());
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tier.Release
    void immediateOnlySeatsAreReservedAndExtendedInSteps() {
        setRules("{\"only_for_now\":true,\"length_step_minutes\":45}");
        alice.signIn("/");
        browser.press(".when");
        browser.press(".asks .tomorrow");
        browser.await(".barred", "can’t be reserved in advance");
        browser.press(".asks .now");
        browser.awaitThat("const ends = document.querySelector('[name=end]').options;"
                + "return ends[1].value - ends[0].value === 45 * 60_000");
        browser.press("[name=end] option:nth-child(2)");
        Instant end =
                Instant.ofEpochMilli(Long.parseLong(browser.find("[name=end]").getDomProperty("value")));
        browser.press(".when");
        browser.awaitNo(".asks");
        browser.press("li[data-seat='41'] button");
        browser.press(".sheet .main");
        browser.press(".options");
        browser.press(".choices .end");
        browser.press(".ends button");
        browser.awaitThat("return !document.querySelector('#app[aria-busy], .alert')");
        assertThat(reserved("end_time")).isEqualTo(end.plus(Duration.ofMinutes(45)));
        assertThat(end.atZone(zone()).toLocalTime().toSecondOfDay() % (45 * 60)).isZero();
    }

    @Test
    @Tier.Release
    void rulesAreShownWithTheirDatesAndReason() {
        LocalDate today = LocalDate.ofInstant(now(), zone());
        setRules("""
                {"explanation":"Rooms are <scarce>.","people_min":3,"confirmations_min":2,"approval_hours":48,
                 "term_reservations_max":30,"term_starts":"04-01, 10-01","presence":"code","no_shows_max":3,
                 "further_pause_days":"14, 30","groups_excluded":"guest"}""");
        setRules("{\"first_day\":\"%s\",\"last_day\":\"%s\",\"slots\":\"08:00-13:00\",\"explanation\":\"Exams\"}"
                .formatted(today.minusDays(1), today.plusDays(9)));
        alice.signIn("/#me");
        browser.press(".booking-rules summary");
        browser.await(".me", "You can only reserve these time slots: 8:00 AM–1:00 PM.");
        assertThat(browser.texts(".rules"))
                .anySatisfy(list -> assertThat(list).contains("these time slots", "In effect from", "Reason: Exams"))
                .anySatisfy(list -> assertThat(list)
                        .contains("2 guests must confirm", "30 reservations a term", "the code on the screen")
                        .contains("last 14, then 30 days", "In effect since", "Reason: Rooms are <scarce>."))
                .noneMatch(list -> list.contains("Your group"));
        alice.check("rules");
    }

    private void setRules(String rules) {
        alice.staff("/v1/bookingRules:set", rules);
    }

    private Instant now() {
        return alice.node.testNode.clock.now();
    }

    private ZoneId zone() {
        return ZoneId.of(read("/v1/branches/" + StudentFixture.BRANCH + "/openDays")
                .get("time_zone")
                .getAsString());
    }

    private Instant reserved(String field) {
        return Instant.parse(reservation().get(field).getAsString());
    }

    private JsonObject reservation() {
        return read("/v1/users/" + ALICE + "/reservations")
                .getAsJsonArray("reservations")
                .get(0)
                .getAsJsonObject();
    }

    private JsonObject read(String path) {
        return WebNode.json(alice.node.send(alice.node.byStaff(path)));
    }
}
