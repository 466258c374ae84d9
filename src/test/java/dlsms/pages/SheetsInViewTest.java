package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A sheet's main button and a refusal can be seen without scrolling, on small phones and at a desk. */
@NeedsBrowser
@PageFixture
@Tier.Release
class SheetsInViewTest {

    private record Size(int width, int height) {}

    private static final List<Size> SIZES = List.of(new Size(360, 600), new Size(1_280, 800), new Size(390, 720));

    /** Whether the top and bottom of an element are in the window, and neither covered nor scrolled away. */
    private static final String IS_IN_VIEW = """
            const element = document.querySelector(arguments[0]);
            const { x, width, top, bottom } = element.getBoundingClientRect();
            return [top + 2, bottom - 2].every(y => element.contains(document.elementFromPoint(x + width / 2, y)));""";

    private StudentFixture alice;
    private Browser browser;
    private JsonCalls staff;

    /** The first day of a month that takes six rows, whether weeks start on Sunday or on Monday. */
    private LocalDate today;

    @BeforeEach
    void open() {
        today = Stream.iterate(LocalDate.now().plusMonths(1).withDayOfMonth(1), day -> day.plusMonths(1))
                .filter(day -> day.getDayOfWeek() == DayOfWeek.SATURDAY && day.lengthOfMonth() == 31)
                .findFirst()
                .orElseThrow();
        alice.travelTo(at(0, 9));
        staff = JsonCalls.staff(alice.node);
        staff.ok("POST /v1/openingHours:set", """
                {'time_zone':'UTC','week':[{'opens':'08:00','closes':'22:00',
                 'days':['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY']}]}""");
        browser.resize(390, 720);
    }

    @Test
    void calendarShowsTheChosenDaysReasonAndTimesDespiteManyNotes() {
        staff.ok("POST /v1/bookingRules:set", "{'ahead_days_max':20}");
        List<String> reasons = List.of("Stocktaking", "Public holiday", "The heating is being repaired", "Staff day");
        for (int closure = 0; closure < reasons.size(); closure++) {
            String body = "{'special_days':[{'date':'%s','reason':'%s'}]}";
            staff.ok(
                    "POST /v1/openingHours:setSpecialDays",
                    body.formatted(today.plusDays(9 + closure), reasons.get(closure)));
        }
        alice.signIn("/");
        browser.press(".when");
        checkAtEachSize(alice, "times", ".finish", "[name=start]", ".any .main");

        StudentFixture.chooseDay(browser, today.plusDays(12));
        browser.await(".chosen-day", "Closed: Staff day");
        checkAtEachSize(alice, "calendar-closed", ".finish", ".chosen-day .day-reasons");

        StudentFixture.chooseDay(browser, today.plusDays(30));
        browser.await(".chosen-day", "Can be reserved from");
        checkAtEachSize(
                alice,
                "calendar",
                ".finish",
                ".chosen-day .day-reasons",
                "[name=start]",
                "[name=end]",
                ".month [aria-pressed=true]");
        browser.press(".finish");
        browser.find(".when:focus");
    }

    @Test
    void seriesShowsItsButtonAndItsRefusal() {
        openRoomSheet();
        checkAtEachSize(alice, "room", ".sheet .main");
        browser.press(".repeat");
        browser.press(".series [value=WEDNESDAY]");
        browser.await(".series .main", "Reserve 9 dates");
        checkAtEachSize(alice, "series", ".series .main", ".series .close", ".series-dates li");

        inviteTenTimes();
        browser.press(".series .main");

        browser.await(".notice", "You have invited S2021003 too often");
        browser.awaitNo(".series-dates");
        assertThat(browser.texts("[role=alert]")).hasSize(1);
        checkAtEachSize(alice, "series-refused", ".series .wide", ".notice");

        browser.press(".series .wide");
        browser.press(".repeat");
        browser.await(".series [role=alert]", "You have invited S2021003 too often");
        checkAtEachSize(alice, "series-limit", ".series .wide", ".series .alert");
    }

    @Test
    void roomShowsItsRefusalAndItsButton() {
        openRoomSheet();
        inviteTenTimes();

        browser.press(".sheet .main");

        browser.await(".notice", "You have invited S2021003 too often");
        checkAtEachSize(alice, "room-refused", ".notice", ".sheet .main");
    }

    @Test
    void seatAndReservationShowTheirButtons() {
        alice.signIn("/");
        browser.press(".seat.free");
        checkAtEachSize(alice, "seat", ".sheet .main");
        browser.press(".sheet .main");
        browser.press(".options");
        browser.find(".lifted");
        browser.awaitResponses();
        checkAtEachSize(alice, "menu", ".dismiss", ".lifted .card button");
    }

    /** Checks the page at each size, and that the first element for each selector is in view. */
    static void checkAtEachSize(StudentFixture alice, String picture, String... inView) {
        for (Size size : SIZES) {
            String name = "in-view-%s-%d".formatted(picture, size.width());
            alice.browser.resize(size.width(), size.height());
            alice.browser.run("await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)))");
            alice.check(name);
            assertThat(inView)
                    .as(name)
                    .allMatch(css -> Boolean.TRUE.equals(alice.browser.ask(IS_IN_VIEW, css)), "is in view");
        }
    }

    private void openRoomSheet() {
        int room = alice.newSeat("Rooms", "G4", 1_000, 1_000, "group_room");
        alice.changeSeat(room, "{\"people\":6}");
        staff.ok("POST /v1/bookingRules:set", "{'confirmations_min':1,'room_question':'What is the meeting for?'}");
        alice.signIn("/");
        alice.showArea("Rooms");
        browser.press(".when");
        StudentFixture.chooseDay(browser, today.plusDays(2));
        browser.press(".finish");
        browser.press(".sheet .main");
        browser.fill("[name=guests]", "S2021003");
        browser.fill(".room-question input", "Statistics");
    }

    /** Uses up Alice's invitations of one guest, from the page's session. */
    private void inviteTenTimes() {
        int room = alice.newSeat("Annex", "G5", 1_000, 1_000, "group_room");
        alice.changeSeat(room, "{\"people\":6}");
        browser.ask("""
                const post = (path, body) => fetch('/v1/reservations' + path, {
                  method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body),
                }).then(response => response.json());
                const [seat_id, start_time, end_time] = arguments;
                const meeting = { seat_id, start_time, end_time, guests: ['S2021003'], room_answer: 'Maths' };
                for (let round = 0; round < 10; round++) {
                  const { id } = await post('', meeting);
                  await post(`/${id}:cancel`, {});
                }""", room, at(3, 14).toString(), at(3, 15).toString());
    }

    private Instant at(int daysAhead, int hour) {
        return today.plusDays(daysAhead)
                .atStartOfDay()
                .toInstant(ZoneOffset.UTC)
                .plus(Duration.ofHours(hour));
    }
}
