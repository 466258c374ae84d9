package dlsms.feature.presence;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.core.model.value.Role;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Makes rounds on a phone. Seats are named by their number in the area, from 1. */
@NeedsBrowser
@PageFixture(height = 720)
class RoundBrowserTest {

    private static final String BRANCH = "Annex";
    private static final String AREA = "Silent Study";

    private final Map<Integer, Integer> seatIds = new HashMap<>();
    private final Map<Integer, Integer> reservationIds = new HashMap<>();
    private final Map<Integer, JsonCalls> holders = new HashMap<>();

    private StudentFixture fixture;
    private WebNode node;
    private Browser browser;
    private JsonCalls staff;
    private int assistant;
    private Instant end;
    private int taps;

    @BeforeEach
    void start() {
        staff = JsonCalls.staff(node);
        end = node.testNode.clock.now().plus(Duration.ofHours(3));
        staff.ok("POST /v1/branches/Annex/seats", "{'area':'Lounge'}");
        staff.ok("POST /v1/bookingRules:set", "{'away_minutes':30,'offer_minutes':15}");
        assistant = JsonCalls.account(node, "desk", "{'staff_of':{'role':'DESK','branches':['Annex']}}")
                .id();
    }

    @Test
    void roundOfSixtySixSeatsTakesNineTapsAndFreesTheSeatOfWhoeverStaysAway() {
        addSeats(66, List.of(2, 13, 24, 35, 46, 57));
        JsonCalls first = waitsFor(15, "first");
        JsonCalls second = waitsFor(15, "second");
        openToday();
        fixture.check("round-today");

        tap(".to-round");
        tap(areaButton());
        browser.await(".tally", "60 checked in");
        List.of(4, 15, 26, 37, 48, 59).forEach(seat -> tap(seatButton(seat)));
        browser.await(".tally", "6 of them empty");
        browser.await(".round footer button", "Finish, and ask 6 people to return");
        fixture.check("round");
        assertThat(browser.ask("""
                        const plan = document.querySelector('.live-plan');
                        return [plan, document.documentElement].every(
                          (each) => each.scrollHeight <= each.clientHeight && each.scrollWidth <= each.clientWidth)"""))
                .as("everything is visible without scrolling")
                .isEqualTo(true);
        assertThat(isReported(4)).isFalse();
        tap(".round footer button");
        browser.await(".round-result", "6 people were asked to return");
        fixture.check("round-finished");
        assertThat(taps).isLessThanOrEqualTo(9);

        open(holders.get(4).id(), "/#mine");
        browser.await(".reported", "Are you still there?");
        browser.pressText("I’m still here");
        browser.awaitNo(".reported");

        fixture.travelTo(node.testNode.clock.now().plus(Duration.ofMinutes(31)));
        Awaitility.await().until(() -> offeredSeat(first) == seatIds.get(15));
        assertThat(offeredSeat(second)).isZero();
        assertThat(reservation(4).get("status").getAsString()).isEqualTo("CHECKED_IN");
        assertThat(reservation(15).get("status").getAsString()).isEqualTo("COMPLETED");

        openToday();
        browser.await(".to-clear", "Clear seat A15, Silent Study");
        browser.await(".to-clear", "so it was released");
        assertThat(browser.texts(".to-clear h3")).hasSize(5);
        fixture.check("round-clear");
        browser.press(".to-clear button");
        browser.await(".said", "Seat A15 is cleared");
        assertThat(browser.texts(".to-clear h3")).hasSize(4);
        browser.resize(1280, 800);
        fixture.check("round-clear-desk");
    }

    @Test
    void tapsSurviveALostConnectionAndAReload() {
        addSeats(5, List.of(2));
        holders.get(5).ok("POST /v1/reservations/" + reservationIds.get(5) + ":stepAway", "{}");
        openToday();
        tap(".to-round");
        tap(areaButton());
        browser.await(".tally", "3 checked in");
        setOffline(true);
        List.of(1, 2, 3, 4, 4, 5).forEach(seat -> tap(seatButton(seat)));
        browser.await(".tally", "3 checked in · 2 of them empty");

        setOffline(false);
        openToday();
        browser.await(".to-round", "Continue the round");
        tap(".to-round");
        browser.await(".tally", "3 checked in · 2 of them empty");
        browser.await(".round .note", "1 taken without a reservation");
        tap(".round .stop");
        fixture.check("round-stop");
        tap("dialog .close");

        setOffline(true);
        tap(".round footer button");
        browser.await(".round .note", "Not sent yet");
        fixture.check("round-unsent");
        holders.get(3).ok("POST /v1/reservations/" + reservationIds.get(3) + ":stepAway", "{}");
        assertThat(isReported(1)).isFalse();
        setOffline(false);
        browser.await(".round-result", "1 person was asked to return");
        browser.await(".round-result", "1 empty seat was only counted");
        assertThat(List.of(1, 3, 4, 5)).filteredOn(this::isReported).containsExactly(1);

        tap(areaButton());
        tap(seatButton(4));
        tap(".round .stop");
        tap("dialog .main");
        browser.await(".to-round", "Start a round");
        assertThat(isReported(4)).isFalse();
    }

    /** Adds seats at tables for six, three tables in a row, and checks a student in at all but the free ones. */
    private void addSeats(int count, List<Integer> free) {
        for (int number = 1; number <= count; number++) {
            int table = (number - 1) / 6;
            int place = (number - 1) % 6;
            int x = 500 + table % 3 * 2_000 + place % 3 * 600;
            int y = 500 + table / 3 * 2_000 + place / 3 * 800;
            JsonObject seat = staff.ok(
                    "POST /v1/branches/Annex/seats",
                    "{'area':'%s','label':'A%d','position':{'x':%d,'y':%d}}".formatted(AREA, number, x, y));
            seatIds.put(number, seat.get("id").getAsInt());
            if (!free.contains(number)) {
                checkInAt(number);
            }
        }
    }

    private void checkInAt(int seat) {
        holders.put(seat, JsonCalls.student(node, "holder" + seat));
        JsonObject reservation = holders.get(seat)
                .ok("POST /v1/seats/" + seatIds.get(seat) + ":sitDown", "{'end_time':'%s'}".formatted(end));
        reservationIds.put(seat, reservation.get("id").getAsInt());
    }

    private JsonCalls waitsFor(int seat, String name) {
        JsonCalls student = JsonCalls.student(node, name);
        student.ok("POST /v1/waitlist", "{'seat_id':%d}".formatted(seatIds.get(seat)));
        return student;
    }

    /** Returns 0 if no seat is offered. */
    private int offeredSeat(JsonCalls student) {
        JsonObject entry = staff.get("/v1/users/" + student.id() + "/waitlist")
                .getAsJsonArray("entries")
                .get(0)
                .getAsJsonObject();
        return entry.has("available_seat_id") ? entry.get("available_seat_id").getAsInt() : 0;
    }

    private JsonObject reservation(int seat) {
        return staff.get("/v1/reservations/" + reservationIds.get(seat));
    }

    private boolean isReported(int seat) {
        return reservation(seat).get("reported_empty").getAsBoolean();
    }

    private void openToday() {
        open(assistant, "/staff#today");
        browser.await(".menu .place", BRANCH);
        browser.find(".needs");
    }

    private void open(int user, String path) {
        browser.open(URI.create("about:blank"));
        node.setSessionCookie(browser, user, Role.STUDENT);
        browser.open(node.uri("/v1/library"));
        browser.run("localStorage.setItem('dlsms.signed-in', 'yes')");
        fixture.open(path);
    }

    private static String areaButton() {
        return ".round-areas [value='" + AREA + "']";
    }

    private String seatButton(int seat) {
        return ".round [data-seat='" + seatIds.get(seat) + "'] button";
    }

    private void tap(String css) {
        taps += 1;
        browser.press(css);
    }

    private void setOffline(boolean isOffline) {
        browser.tell("Network.enable", Map.of());
        browser.tell(
                "Network.emulateNetworkConditions",
                Map.of("offline", isOffline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
    }
}
