package dlsms.pages;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Follows {@code turnover_minutes} and {@code open_minutes_max} from the staff page to a student's phone. */
@NeedsBrowser
@PageFixture
@Tier.Release
class RoomRulesPageTest {

    private StudentFixture alice;
    private Browser browser;
    private Browser desk;
    private Instant nine;
    private int room;

    @BeforeEach
    void start() {
        nine = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(33));
        alice.travelTo(nine);
        room = alice.newSeat("Rooms", "R1", 1_000, 1_000, "group_room");
        alice.changeSeat(room, "{\"people\":6}");
        desk = new Browser(1_440, 900);
        Librarian.signIn(alice.node, desk);
        desk.set(".menu select.branch", "Engineering Library");
        desk.find("[data-seat='38']");
    }

    @AfterEach
    void closeDesk() {
        desk.close();
    }

    private Instant after(int minutes) {
        return nine.plus(Duration.ofMinutes(minutes));
    }

    private void reserve(int user, int seat, int fromMinutes, int untilMinutes) {
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        alice.staff("/v1/reservations", body.formatted(user, seat, after(fromMinutes), after(untilMinutes)));
    }

    private void setRule(String search, String rule, String value, String sentence, String effect) {
        desk.open(alice.node.uri("/staff#rules"));
        desk.fill("#rule-search", search);
        desk.set("[name=" + rule + "]", value);
        desk.await(".student-text", sentence);
        desk.await(".effect", effect);
        desk.picture(Librarian.PICTURES.resolve("staff-" + rule + ".png"));
        desk.pressText("Save");
        desk.await(".effect", "No unsaved changes");
    }

    private JsonObject askAs(int user, String path) {
        return json(alice.node.send(alice.node.by(user, path)));
    }

    @Test
    void turnoverIsShownAndKeptBetweenDifferentPeople() {
        reserve(BOB, room, 90, 180);
        reserve(ALICE, room, 180, 240);
        String window = "?start_time=%s&end_time=%s".formatted(after(60), after(90));
        String freeRooms =
                "/v1/branches/" + StudentFixture.BRANCH + "/seats" + window + "&area=Rooms&available_only=true";
        assertThat(askAs(ALICE, freeRooms).getAsJsonArray("seats")).hasSize(1);
        alice.signIn("/");
        alice.showArea("Rooms");

        setRule("airing", "turnover_minutes", "15", "A gap of 15 min", "Too close to another person’s reservation");

        browser.find(".group-room .day .turnover"); // without a reload
        assertThat(askAs(ALICE, freeRooms).getAsJsonArray("seats")).isEmpty();
        String availability = "/v1/seats/" + room + "/availability" + window;
        assertThat(askAs(BOB, availability).get("available").getAsBoolean()).isTrue();
        assertThat(askAs(ALICE, availability).toString()).contains("\"available\":false", "\"turnover_before\":true");
        assertThat(alice.reservations()).hasSize(1);

        alice.open("/icon.svg");
        alice.open("/");
        alice.showArea("Rooms");
        browser.press("button.group-room");
        browser.await(".sheet", "A gap of 15 min is kept");
        browser.await(".sheet", "10:15");
        // Both of Bob's turnovers are shown, and neither of Alice's own.
        assertThat(browser.ask("return document.querySelectorAll('.sheet .day .turnover').length"))
                .isEqualTo(2L);
        alice.check("turnover-room");
        browser.press(".sheet .main");
        browser.find(".mine");
        assertThat(alice.reservations()).hasSize(2);

        alice.open("/icon.svg");
        alice.open("/#mine");
        browser.await("main", "10:15");
        browser.press(".mine .options");
        browser.await(".choices", "A gap of 15 min is kept between reservations");
        alice.check("turnover-refusal");
    }

    @Test
    void studentIsToldOfTheHoursHeldAtOnce() {
        reserve(ALICE, 40, 24 * 60, 26 * 60);
        reserve(ALICE, 40, 48 * 60, 49 * 60 + 30);
        reserve(BOB, 41, 24 * 60, 29 * 60);

        setRule("held at once", "open_minutes_max", "4", "can add up to 4 h", "Too many hours held at once");

        alice.signIn("/");
        browser.await(".limit", "more time than you have left");
        alice.check("held-warning");
        browser.press(".limit button");
        browser.awaitNo(".limit");
        browser.press(".dock .main");
        browser.find(".mine");
        assertThat(alice.reservations()).hasSize(3);
        alice.open("/icon.svg");
        alice.open("/#mine");
        browser.press(".mine .options");
        browser.await(".choices", "can add up to 4 h. Choose a shorter time or cancel one.");
        alice.check("held-refusal");
        alice.open("/#me");
        browser.press(".booking-rules summary");
        browser.await(".me", "Your current and upcoming reservations here can add up to 4 h.");
    }
}
