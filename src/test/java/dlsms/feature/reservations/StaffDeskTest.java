package dlsms.feature.reservations;

import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the staff's desk page in a real browser. Each test uses its own user and seat. */
@NeedsBrowser
@PageFixture(width = 1280, height = 820)
class StaffDeskTest {

    private static WebNode node;
    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        Librarian.ask(node, post(node.byStaff("/v1/bookingRules:set"), "{\"away_minutes\":30}"));
        Librarian.signIn(node, browser);
        browser.set(".menu select.branch", "Main Library");
        browser.find("[data-seat='1']");
    }

    /** Reloads the page to close anything that another test left open. */
    @BeforeEach
    void reloadPage() {
        browser.open(node.uri("/staff"));
        browser.find("[data-seat='1']");
    }

    /** Reserves a seat for the next two hours, and returns the reservation's number. */
    private static int reserve(int user, int seat) {
        return reserve(user, seat, Duration.ofHours(2));
    }

    private static int reserve(int user, int seat, Duration length) {
        Instant now = node.testNode.clock.now().truncatedTo(ChronoUnit.MINUTES);
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(user, seat, now, now.plus(length));
        var made = Librarian.ask(node, post(node.byStaff("/v1/reservations"), body));
        assertThat(made.statusCode()).as(made.body()).isEqualTo(200);
        int id = WebNode.json(made).get("id").getAsInt();
        browser.find(block(id));
        return id;
    }

    private static String block(int reservation) {
        return ".block[data-reservation='" + reservation + "']";
    }

    private static JsonObject reservation(int id) {
        return WebNode.json(node.send(node.byStaff("/v1/reservations/" + id)));
    }

    private static JsonObject newestOf(int user) {
        return WebNode.json(node.send(node.byStaff("/v1/users/" + user + "/reservations?upcoming_only=true")))
                .getAsJsonArray("reservations")
                .get(0)
                .getAsJsonObject();
    }

    private static void change(int user, String body) {
        var answer = Librarian.ask(
                node,
                node.byStaff("/v1/users/" + user)
                        .header("Content-Type", "application/json")
                        .method("PATCH", HttpRequest.BodyPublishers.ofString(body)));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    @Test
    void todayStartsWithThePlanAndWithCountsThatUnfold() {
        int id = reserve(6, 15);
        browser.ask("localStorage.removeItem('dlsms.today')");
        try {
            browser.open(node.uri("/staff"));
            browser.find(".live-plan");
            assertThat(browser.texts(".right-now li, .grid")).isEmpty();
            browser.set("[name=plan-area]", reservation(id).get("area").getAsString());
            browser.find("[data-seat='15'] .expected");
            assertThat(browser.barriers()).isEmpty();

            browser.press("[data-list=due]");
            browser.await(".right-now li", reservation(id).get("user_name").getAsString());
            browser.press("[data-seat='15'] .seat");
            browser.await("dialog", reservation(id).get("user_name").getAsString());
            browser.press("dialog .close");
            Librarian.ask(node, post(node.byStaff("/v1/reservations/" + id + ":cancel"), "{}"));
            browser.find("[data-seat='15'] .free");

            browser.pressText("Timeline");
            browser.find(".grid");
        } finally {
            Librarian.unfoldToday(browser);
            browser.open(node.uri("/staff"));
        }
    }

    @Test
    void reportedSeatIsListedAndUnknownProblemsAreRefused() {
        int id = reserve(7, 17);
        String path = "/v1/reservations/" + id + ":reportProblem";
        assertThat(Librarian.ask(node, post(node.byStaff(path), "{}")).statusCode())
                .isEqualTo(400);
        JsonObject moved = WebNode.json(
                Librarian.ask(node, post(node.byStaff(path), "{\"kind\":\"BROKEN\",\"description\":\"<b>Lamp</b>\"}")));
        browser.await(".todo .report q", "<b>Lamp</b>");
        assertThat(moved.get("first_id").getAsInt()).isEqualTo(id);
        browser.await(".todo .problem", "Broken");
        browser.picture(Librarian.PICTURES.resolve("staff-problem.png"));
        Librarian.ask(node, post(node.byStaff("/v1/reservations/" + moved.get("id") + ":cancel"), "{}"));

        browser.press(".todo .report .row button:first-child");
        browser.await(".said", "The report has ended.");
        assertThat(WebNode.json(node.send(node.byStaff("/v1/seats/17"))).has("report"))
                .isFalse();
    }

    @Test
    void staffCloseAReportedSeatForTheDay() {
        String path = "/v1/reservations/" + reserve(7, 19) + ":reportProblem";
        JsonObject moved = WebNode.json(Librarian.ask(node, post(node.byStaff(path), "{\"kind\":\"BROKEN\"}")));
        Librarian.ask(node, post(node.byStaff("/v1/reservations/" + moved.get("id") + ":cancel"), "{}"));

        reserve(7, 19);

        browser.press(".todo .report .row button:last-child");
        Librarian.confirmEffect(browser, "Close for today and move 1 reservation");

        browser.await(".said", "Closed for the rest of the day.");
        assertThat(node.send(node.byStaff("/v1/seats/19")).body()).contains("closing");
        var open = JsonCalls.staff(node).get("/v1/users/7/reservations?statuses=CONFIRMED");
        for (var each : open.getAsJsonArray("reservations")) {
            JsonCalls.staff(node)
                    .ok("POST /v1/reservations/" + each.getAsJsonObject().get("id") + ":cancel", "{}");
        }
    }

    @Test
    void staffCheckInADueReservationWithOneClick() {
        int id = reserve(1, 1);
        browser.picture(Librarian.PICTURES.resolve("staff-due.png"));
        browser.press(".todo button[aria-label='Check in: Alice Johnson']");
        browser.await(".said", "Alice Johnson is checked in at seat 1.");
        browser.find(block(id) + ".in");
        Librarian.ask(node, post(node.byStaff("/v1/reservations/" + id + ":stepAway"), "{}"));
        browser.press(".todo button[aria-label='End break: Alice Johnson']");
        browser.find(block(id) + ".in");
    }

    @Test
    void scanningACardAndPressingEnterChecksIn() {
        change(2, "{\"card\":\"4711\"}");
        int id = reserve(2, 2);
        browser.press("#find");
        browser.keys("4711", Keys.ENTER);
        browser.await("dialog", "Bob Smith");
        browser.find("dialog .seats-of button:focus");
        assertThat(browser.barriers()).isEmpty();
        browser.enter();
        browser.awaitNo("dialog");
        browser.find(block(id) + ".in");
    }

    @Test
    void personsDialogListsAWholeSeries() {
        var student = JsonCalls.student(node, "S-series");
        Instant start = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(30));
        for (int day = 0; day < 8; day++) {
            Instant from = start.plus(Duration.ofDays(day));
            student.ok(
                    "POST /v1/reservations",
                    "{'seat_id':3,'start_time':'%s','end_time':'%s'}".formatted(from, from.plusSeconds(3_600)));
        }

        browser.press("#find");
        browser.keys("S-series", Keys.ENTER);

        browser.find("dialog .seats-of li");
        assertThat(browser.texts("dialog .seats-of li")).hasSize(8);
        browser.pressText("Edit");
        browser.find("dialog [name=reason][placeholder='The person may be shown this reason']");
        browser.keys(Keys.ESCAPE);
        browser.awaitNo("dialog");
    }

    @Test
    @Tier.Release
    void staffSetAUsersEmailAddressAndLanguage() {
        change(6, "{\"card\":\"4716\"}");
        browser.press("#find");
        browser.keys("4716", Keys.ENTER);
        browser.await("dialog", "Frank Miller");
        browser.pressText("Edit");
        browser.fill("dialog [name=email]", "frank@uni.example");
        browser.set("dialog [name=language]", "de");
        browser.picture(Librarian.PICTURES.resolve("staff-person.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.pressText("Save");
        browser.awaitNo("dialog");
        assertThat(node.send(node.byStaff("/v1/users/6")).body())
                .contains("\"email\":\"frank@uni.example\"", "\"language\":\"de\"");
    }

    @Test
    void searchingForATakenSeatShowsWhoHasIt() {
        int id = reserve(JsonCalls.account(node, "Tara", "{}").id(), 18);
        browser.press("#find");
        browser.keys("18", Keys.ENTER);
        browser.await("dialog h2", reservation(id).get("user_name").getAsString());
    }

    @Test
    void aCardIsFoundWhileTheFocusIsOutsideTheSearchBox() {
        browser.press("nav a[href='#today']");
        browser.keys("S2021002", Keys.ENTER);
        browser.await("dialog", "Bob Smith");
    }

    @Test
    void todayOffersDesksBeforeGroupRooms() {
        String seat = "{'area':'%s','label':'%s','features':[%s]}";
        JsonCalls.staff(node).ok("POST /v1/branches/Annex/seats", seat.formatted("Group rooms", "G1", "'group_room'"));
        JsonCalls.staff(node).ok("POST /v1/branches/Annex/seats", seat.formatted("Reading room", "R1", ""));
        try {
            browser.open(node.uri("/staff"));
            browser.set(".menu select.branch", "Annex");
            browser.await(".grid", "R1");
            browser.press(".views .chip");
            browser.await(".live-plan", "R1");
            browser.press(".top button.main");
            Librarian.awaitSeat(browser, "R1");
        } finally {
            Librarian.unfoldToday(browser);
            browser.open(node.uri("/staff"));
            browser.set(".menu select.branch", "Main Library");
            browser.find("[data-seat='1']");
        }
    }

    @Test
    void staffReserveForAUserWithTheKeyboardOnly() {
        browser.press("#find");
        browser.keys("20", Keys.ENTER);
        browser.find("dialog [name=who]:focus");
        browser.keys("charlie");
        browser.await("dialog .people", "Charlie Brown");
        assertThat(browser.barriers()).isEmpty();
        browser.enter();
        browser.await("dialog .chosen", "Charlie Brown");
        browser.fill("dialog [name=reason]", "Asked at the desk" + Keys.ENTER);
        browser.awaitNo("dialog");
        assertThat(node.send(node.byStaff("/v1/users/3/notices")).body()).contains("Asked at the desk");
        assertThat(newestOf(3).get("seat_id").getAsInt()).isEqualTo(20);
    }

    @Test
    void clickingAFreeTimeOpensTheReservationDialog() {
        // The driver clicks the middle of the row, which is hidden behind the seat labels late in the day.
        browser.ask("document.querySelector('.grid').scrollLeft = 0");
        browser.press("[data-seat='22'] .track");
        Librarian.awaitSeat(browser, "22");
        browser.pressText("Reserve");
        browser.await("dialog .alert", "Search for a person and select them first");
    }

    @Test
    void reservationIsMovedAndExtendedWithArrowKeys() {
        int id = reserve(4, 4);
        browser.find(block(id)).sendKeys(Keys.ARROW_DOWN);
        browser.find("[data-seat='5'] " + block(id) + ".moved").sendKeys(Keys.ARROW_RIGHT);
        browser.find("[data-seat='5'] " + block(id)).sendKeys(Keys.ENTER);
        browser.fill("dialog [name=reason]", "The lamp is broken");
        browser.pressText("Change");
        browser.awaitNo("dialog");
        JsonObject now = newestOf(4);
        assertThat(now.get("seat_id").getAsInt()).isEqualTo(5);
        assertThat(Instant.parse(now.get("end_time").getAsString()))
                .isAfter(node.testNode.clock.now().plus(Duration.ofHours(2)));
        assertThat(node.send(node.byStaff("/v1/users/4/notices")).body()).contains("The lamp is broken");
    }

    @Test
    void reservationCanBeDraggedToAnotherSeat() {
        int id = reserve(5, 6);
        browser.drag(block(id), 0, 39);
        browser.await("dialog h2", "Eve Adams");
        browser.picture(Librarian.PICTURES.resolve("staff-move.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.pressText("Change");
        browser.awaitNo("dialog");
        assertThat(newestOf(5).get("seat_id").getAsInt()).isEqualTo(7);
    }

    /** A narrow block, such as one late in the evening, must also be draggable by its middle. */
    @Test
    @Tier.Release
    void shortReservationCanBeDragged() {
        int id = reserve(10, 14, Duration.ofMinutes(15));
        browser.drag(block(id), 0, 39);
        browser.await("dialog h2", "Jack Wilson");
        browser.pressText("Change");
        browser.awaitNo("dialog");
        assertThat(newestOf(10).get("seat_id").getAsInt()).isEqualTo(15);
    }

    @Test
    void userSeesTheReasonWhenStaffCancelTheirReservation() {
        int id = reserve(6, 8);
        browser.press(block(id));
        browser.fill("dialog [name=reason]", "Fire drill");
        browser.pressText("Cancel reservation");
        browser.awaitNo(block(id));
        assertThat(reservation(id).get("status").getAsString()).isEqualTo("CANCELLED");
        assertThat(node.send(node.byStaff("/v1/users/6/notices")).body()).contains("Fire drill");
    }

    @Test
    void staffMustSayOnWhoseInitiativeTheyCutAStayShort() {
        int id = reserve(6, 24);
        browser.press(block(id));
        browser.find("dialog [name=until]");
        var end = LocalTime.parse((String) browser.ask("return document.querySelector('dialog [name=until]').value"));
        browser.set("dialog [name=until]", end.minusMinutes(30).toString());
        browser.pressText("Change");
        browser.await("dialog .alert", "Choose whether");
        browser.press("dialog [value=library]");
        browser.pressText("Cancel reservation");
        browser.await("dialog .alert", "Enter the library’s reason");
        browser.fill("dialog [name=reason]", "Phoned us");
        browser.picture(Librarian.PICTURES.resolve("staff-initiator.png"));
        assertThat(browser.barriers()).isEmpty();

        browser.press("dialog [value=user]");
        browser.pressText("Cancel reservation");
        browser.awaitNo(block(id));
        assertThat(reservation(id).get("interrupted").getAsBoolean()).isFalse();
    }

    @Test
    void staffAssignASeatToAUserOnTheWaitlist() {
        String wait = "{\"user\":\"7\",\"branch\":\"Main Library\"}";
        assertThat(Librarian.ask(node, post(node.byStaff("/v1/waitlist"), wait)).statusCode())
                .isEqualTo(200);
        reserve(8, 9);
        browser.press(".todo button[aria-label='Assign seat: Grace Hopper']");
        browser.await("dialog .chosen", "Grace Hopper");
        Librarian.chooseSeat(browser, "12");
        browser.pressText("Reserve");
        browser.await(".said", "Seat 12 is reserved for Grace Hopper until");
    }

    @Test
    void markupInAUserNameIsShownAsText() {
        String name = "<script>alert(1)</script> \\\"Ann\\\" & 'Bo' 👩‍🔬 " + "long ".repeat(28) + "end";
        change(9, "{\"name\":\"%s\"}".formatted(name));
        int id = reserve(9, 10);
        assertThat(browser.find(block(id)).getDomAttribute("aria-label"))
                .startsWith("<script>alert(1)</script> \"Ann\"");
        browser.press(block(id));
        browser.await("dialog h2", "<script>alert(1)</script> \"Ann\" & 'Bo' 👩‍🔬");
        browser.picture(Librarian.PICTURES.resolve("staff-long-name.png"));
        browser.keys(Keys.ESCAPE);
        browser.awaitNo("dialog");
        assertThat(browser.ask("return document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo(true);
        assertThat(browser.complaints()).isEmpty();
    }
}
