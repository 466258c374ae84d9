package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the desk's dialog for a reservation. The desk shows the main library, and the law library is in Tokyo. */
@NeedsBrowser
@PageFixture(width = 1366, height = 768, librarian = true)
class ChangeDialogTest {

    private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");

    private static WebNode node;
    private static Browser browser;
    private static JsonCalls staff;
    private static int seatJ7;
    private static int seatJ8;

    @BeforeAll
    static void addLawLibrary() {
        staff = JsonCalls.staff(node);
        seatJ7 = addSeat("J7");
        seatJ8 = addSeat("J8");
        staff.ok("POST /v1/openingHours:set", """
                {'branch':'Law Library','time_zone':'Asia/Tokyo','week':[{'opens':'08:00','closes':'22:00',
                'days':['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY','SUNDAY']}]}""");
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Law Library','minutes_max':240}");
    }

    private static int addSeat(String label) {
        return staff.ok("POST /v1/branches/Law%20Library/seats", "{'area':'Law Reading Room','label':'" + label + "'}")
                .get("id")
                .getAsInt();
    }

    @Test
    void changingOnlyTheEndKeepsTheSeatInItsOwnLibrary() {
        int user = reserveAndOpen("Eve Marlow", seatJ7, at(2, "10:00"), at(2, "12:00"));
        browser.await("dialog", "Seat J7 · Law Reading Room · Law Library");
        browser.await("dialog .purpose", "Statistics 101");
        Librarian.awaitSeat(browser, "J7");

        browser.set("dialog [name=until]", "13:00");
        browser.pressText("Change");

        browser.awaitNo("dialog");
        assertHolds(user, seatJ7, at(2, "10:00"), at(2, "13:00"));
    }

    @Test
    void personsDialogNamesASeatInAnotherLibrary() {
        int user = JsonCalls.account(node, "Una", "{'name':'Una Reyes'}").id();
        reserve(user, seatJ7, at(9, "10:00"), at(9, "12:00"));
        openToday();

        browser.fill("#find", "Una Reyes" + Keys.ENTER);

        browser.await("dialog .seats-of b", "J7");
        browser.await("dialog .seats-of", "Law Library");
    }

    @Test
    void endAfterClosingIsWarnedOfAndCanBeCorrected() {
        int user = reserveAndOpen("Nora Vance", seatJ7, at(3, "18:00"), at(3, "20:00"));
        browser.set("dialog [name=until]", "23:30");
        browser.await("dialog .warning", "Law Reading Room closes at 10:00");
        browser.await("dialog .warning", "and the rules allow 4");
        browser.await("dialog footer .main", "Change anyway");
        assertHolds(user, seatJ7, at(3, "18:00"), at(3, "20:00"));
        browser.picture(Librarian.PICTURES.resolve("desk-change.png"));
        assertThat(browser.barriers()).isEmpty();

        browser.press("dialog footer .grow + button");

        browser.awaitNo("dialog");
        assertHolds(user, seatJ7, at(3, "18:00"), at(3, "22:00"));
    }

    @Test
    void startTwelveHoursTooEarlyGetsAWarningWithoutAnyRule() {
        reserveAndOpen("Petra Lind", seatJ7, at(20, "20:00"), at(20, "21:00"));
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Law Library'}");
        try {
            browser.set("dialog [name=from]", "08:00");

            browser.await("dialog .warning", "It would last 13");
        } finally {
            staff.ok("POST /v1/bookingRules:set", "{'branch':'Law Library','minutes_max':240}");
        }
    }

    @Test
    void changeWithUnreadWarningsIsMadeOnlyAtTheSecondPress() {
        int user = reserveAndOpen("Olga Brandt", seatJ7, at(4, "18:00"), at(4, "20:00"));

        browser.ask("""
                const until = document.querySelector('dialog [name=until]');
                until.value = '08:00';
                until.dispatchEvent(new Event('input'));
                until.form.requestSubmit();
                """);

        browser.await("dialog .warning", "It would end on the next day, after 14");
        browser.awaitResponses();
        assertHolds(user, seatJ7, at(4, "18:00"), at(4, "20:00"));
        Librarian.confirmEffect(browser, "Change anyway");
        browser.awaitNo("dialog");
        assertHolds(user, seatJ7, at(4, "18:00"), at(5, "08:00"));
    }

    @Test
    void seatAndPeriodChangeTogetherOrNotAtAll() {
        reserve(1, seatJ8, at(6, "12:00"), at(6, "13:00"));
        int user = reserveAndOpen("Paul Ferris", seatJ7, at(6, "10:00"), at(6, "12:00"));
        Librarian.chooseSeat(browser, "J8");
        browser.set("dialog [name=until]", "13:00");
        browser.await("dialog .warning", "This place is taken");
        browser.pressText("Change");
        browser.await("dialog .alert", "This place is taken");
        assertHolds(user, seatJ7, at(6, "10:00"), at(6, "12:00"));

        browser.set(
                "dialog [name=date]", LocalDate.ofInstant(at(7, "10:00"), TOKYO).toString());
        browser.set("dialog [name=from]", "11:00");
        browser.pressText("Change");

        browser.awaitNo("dialog");
        assertHolds(user, seatJ8, at(7, "11:00"), at(7, "13:00"));
    }

    @Test
    void checkInTakesTheSeatThatWasJustChosen() {
        Instant now = node.testNode.clock.now().truncatedTo(ChronoUnit.MINUTES);
        int user = reserveAndOpen("Rita Holm", 3, now, now.plus(Duration.ofHours(1)));
        Librarian.chooseSeat(browser, "4");
        browser.picture(Librarian.PICTURES.resolve("desk-change-now.png"));

        browser.press("dialog footer [autofocus]");

        browser.await(".said", "Rita Holm is checked in at seat 4.");
        assertThat(heldBy(user).get("seat_id").getAsInt()).isEqualTo(4);
        assertThat(heldBy(user).get("status").getAsString()).isEqualTo("CHECKED_IN");
    }

    @Test
    void dateOfASeriesLeadsToAllItsDates() {
        int user = JsonCalls.account(node, "Sam", "{'name':'Sam Okafor'}").id();
        staff.ok(
                "POST /v1/reservations:batchCreate",
                "{'user':'%d','weeks':12,'reservations':[{'seat_id':%d,'start_time':'%s','end_time':'%s'}]}"
                        .formatted(user, seatJ8, at(8, "14:00"), at(8, "16:00")));
        openToday();
        browser.fill("#find", "Sam Okafor" + Keys.ENTER);
        browser.pressText("Change");
        browser.await("dialog", "one of a series of 12:");
        browser.picture(Librarian.PICTURES.resolve("desk-change-series.png"));

        browser.pressText("show all");

        browser.awaitNo("dialog");
        browser.awaitThat("return document.querySelectorAll('#content tbody tr').length === 12");

        browser.press(".list-rows tbody tr:first-child input");
        browser.pressText("Move…");
        browser.set("dialog [name=target]", "named");
        Librarian.chooseSeat(browser, "J7");
        browser.await(".list-preview", "J7");
    }

    @Test
    void roomsWeekShowsThePurpose() {
        int room = staff.ok(
                        "POST /v1/branches/Main%20Library/seats",
                        "{'area':'Rooms','label':'G4','people':4,'features':['group_room']}")
                .get("id")
                .getAsInt();
        Instant now = node.testNode.clock.now();
        reserve(2, room, now, now.plus(Duration.ofHours(1)));
        openToday();

        browser.pressText("A room’s week");

        browser.await(".room-week .stay", "Statistics 101");
        browser.picture(Librarian.PICTURES.resolve("desk-week.png"));
    }

    /** Returns the new user's number. */
    private static int reserveAndOpen(String name, int seat, Instant start, Instant end) {
        int user = JsonCalls.account(node, name.replace(" ", ""), "{'name':'" + name + "'}")
                .id();
        reserve(user, seat, start, end);
        openToday();
        browser.fill("#find", name + Keys.ENTER);
        browser.pressText("Change");
        browser.find("dialog [name=until]");
        return user;
    }

    private static void openToday() {
        browser.ask("localStorage.setItem('dlsms.branch', 'Main Library')");
        browser.open(node.uri("/staff?" + UUID.randomUUID()));
        browser.find("[data-seat='1']");
    }

    private static void reserve(int user, int seat, Instant start, Instant end) {
        staff.ok(
                "POST /v1/reservations",
                "{'user':'%d','seat_id':%d,'start_time':'%s','end_time':'%s','reason':'Statistics 101'}"
                        .formatted(user, seat, start, end));
    }

    private static Instant at(int daysAhead, String time) {
        return LocalDate.ofInstant(node.testNode.clock.now(), TOKYO)
                .plusDays(daysAhead)
                .atTime(LocalTime.parse(time))
                .atZone(TOKYO)
                .toInstant();
    }

    private static JsonObject heldBy(int user) {
        var held = staff.get("/v1/users/" + user + "/reservations?statuses=CONFIRMED&statuses=CHECKED_IN")
                .getAsJsonArray("reservations");
        assertThat(held).hasSize(1);
        return held.get(0).getAsJsonObject();
    }

    private static void assertHolds(int user, int seat, Instant start, Instant end) {
        JsonObject held = heldBy(user);
        assertThat(held.get("seat_id").getAsInt()).isEqualTo(seat);
        assertThat(held.get("start_time").getAsString()).isEqualTo(start.toString());
        assertThat(held.get("end_time").getAsString()).isEqualTo(end.toString());
    }
}
