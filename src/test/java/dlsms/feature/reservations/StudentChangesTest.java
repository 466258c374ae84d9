package dlsms.feature.reservations;

import static dlsms.http.WebNode.ALICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how students change reservations and reserve for groups, and that the page always offers a next step. */
@NeedsBrowser
@PageFixture
class StudentChangesTest {

    private static final String HALL = "Reading hall";
    private static final int A1 = 51;

    private StudentFixture alice;
    private Browser browser;

    /** A day that is still in the future if midnight passes during a test. */
    private LocalDate soon;

    @BeforeEach
    void start() throws Exception {
        alice.furnish(HALL);
        alice.changeArea(HALL, "{\"floor\":\"2\"}");
        soon = LocalDate.ofInstant(alice.node.testNode.clock.now(), ZoneOffset.UTC)
                .plusDays(2);
    }

    private static Instant at(LocalDate day, int hour) {
        return day.atTime(hour, 0).toInstant(ZoneOffset.UTC);
    }

    private static String held(int seat, Instant start, Instant end) {
        return seat + " " + start + " " + end;
    }

    private List<String> held() {
        return alice.reservations().stream()
                .map(each -> held(each.get("seat_id").getAsInt(), time(each, "start_time"), time(each, "end_time")))
                .toList();
    }

    private static Instant time(JsonObject reservation, String field) {
        return Instant.parse(reservation.get(field).getAsString());
    }

    private void choose(String list, Instant time) {
        browser.press("[name=" + list + "] option[value='" + time.toEpochMilli() + "']");
    }

    private void pressSeat(int seat) {
        browser.press("li[data-seat='" + seat + "'] button");
    }

    private void undo() {
        browser.press(".undo .again");
    }

    @Test
    void studentWhoseSeatIsOccupiedGetsTheNearestOne() {
        alice.signIn("/");
        alice.showArea(HALL);
        browser.press(".sheet .main");
        browser.await(".mine h2", "Seat A1");
        alice.othersTake(A1 + 1, Duration.ofHours(1));
        browser.press(".mine .options");
        browser.await(".choices", "My seat is broken");
        alice.check("problem-options");
        browser.pressText("Someone is in my seat");
        browser.await(".undo", "Please take seat A4 instead.");
        browser.await("main", "22 free");
        browser.await(".mine", "Checked in");
        assertThat(alice.reservations())
                .singleElement()
                .satisfies(moved -> assertThat(moved.get("seat_id").getAsInt()).isEqualTo(A1 + 3));
        alice.check("problem-moved");
    }

    @Test
    void seatedStudentChangesSeatAndKeepsTheEndAndTheMaximumLength() {
        alice.staff("/v1/bookingRules:set", "{\"minutes_max\":180}");
        alice.signIn("/");
        alice.showArea(HALL);
        browser.press(".sheet .main");
        browser.pressText("Check in");
        browser.await(".mine", "Checked in");
        Instant end = time(alice.reservations().getFirst(), "end_time");
        Instant start = time(alice.reservations().getFirst(), "start_time");
        browser.press(".mine .options");
        assertThat(browser.texts(".lifted .mine, .lifted .status")).isEmpty();

        browser.pressText("Change seat");
        pressSeat(A1 + 8);
        alice.check("change-seat");
        browser.press(".sheet .move");

        browser.await(".reads .mine h2", "Seat A9");
        browser.await(".mine", "Checked in");
        assertThat(alice.reservations())
                .singleElement()
                .satisfies(moved -> assertThat(time(moved, "end_time")).isEqualTo(end));
        browser.press(".mine .options");
        browser.press(".choices .end");
        assertThat(browser.find(".ends button:last-child").getDomProperty("value"))
                .isEqualTo(String.valueOf(start.plus(Duration.ofHours(3)).toEpochMilli()));
    }

    @Test
    void reportOffersTheOtherSeatsIfNoSimilarOneIsFree() {
        int onlyOfItsKind = alice.newSeat("Attic", "Z1", 500, 500, "accessible");
        for (int seat = StudentFixture.FIRST_SEAT; seat < A1; seat++) {
            alice.changeSeat(seat, "{\"accessible\":false}");
        }
        alice.signIn("/");
        browser.press("select.area option[value='Attic']");
        pressSeat(onlyOfItsKind);
        browser.press(".sheet .main");
        browser.press(".mine .options");
        browser.pressText("Someone is in my seat");
        browser.await(".notice", "No similar seat is free, but others are.");

        browser.pressText("Change seat");
        browser.press(".sheet .move");

        browser.find(".reads .mine");
        assertThat(alice.reservations())
                .singleElement()
                .satisfies(moved -> assertThat(moved.get("seat_id").getAsInt()).isNotEqualTo(onlyOfItsKind));
    }

    @Test
    @Tier.Release
    void myRulesShowsLaterPeriodsAndACardSaysThatNoCheckInIsNeeded() {
        alice.staff("/v1/bookingRules:set", "{\"no_check_in\":true,\"minutes_max\":240,\"no_shows_max\":3}");
        alice.staff(
                "/v1/bookingRules:set",
                ("{\"first_day\":\"%s\",\"last_day\":\"%s\",\"minutes_max\":120,"
                                + "\"pause_days\":14,\"explanation\":\"Exams\"}")
                        .formatted(soon, soon.plusDays(9)));
        alice.staff(
                "/v1/reservations",
                "{\"user\":\"1\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                        .formatted(A1, at(soon, 9), at(soon, 11)));
        alice.signIn("/#me");
        browser.press(".booking-rules summary");
        browser.await("h3 + .rules", "up to 2 h");
        browser.await("h3 + .rules", "14 days");
        browser.await("h3 + .rules", "Exams");
        alice.check("later-rules");
        browser.press(".to-mine");
        browser.await(".mine", "You don’t need to check in.");
    }

    @Test
    void checkOutAndSeatChangeCanBeUndoneUntilTheSeatIsOffered() {
        alice.signIn("/");
        alice.showArea(HALL);
        browser.press(".sheet .main");
        browser.await(".mine", "Seat A1");
        Instant end = time(alice.reservations().getFirst(), "end_time");
        assertThat(end.getEpochSecond() % (15 * 60)).as("the end is round").isZero();
        browser.pressText("Check in");
        browser.await(".mine", "Checked in");
        browser.awaitNo("#app[aria-busy]");

        pressSeat(A1 + 4);
        browser.pressText("Move to this seat");
        browser.await(".undo", "Changed to A5");
        undo();
        browser.await(".mine h2", "Seat A1");

        browser.press(".mine .next");
        browser.await(".undo", "A1 released");
        browser.press(".to-mine");
        browser.await(".plain", "Reading hall · Floor 2");
        alice.check("undo");
        undo();
        browser.await(".mine", "Checked in");
        browser.awaitNo(".undo");
        assertThat(time(alice.reservations().getFirst(), "end_time")).isEqualTo(end);

        alice.staff("/v1/bookingRules:set", "{\"hold_minutes\":10}");
        alice.staff("/v1/waitlist", "{\"user\":\"%d\",\"seat_id\":%d}".formatted(WebNode.BOB, A1));
        browser.press(".mine .next");
        browser.await(".undo", "The seat has been offered to someone on the waitlist.");
        browser.awaitNo(".undo .again");
        assertThat(browser.complaints()).isEmpty();
    }

    /** The reservation is in another branch, and beyond the two weeks that the page usually offers. */
    @Test
    void futureReservationIsShownOnThePlanAndCanBeChanged() {
        LocalDate day = soon.plusDays(30);
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        alice.staff("/v1/reservations", body.formatted(ALICE, A1 + 20, at(day, 10), at(day, 12)));
        alice.signIn("/");
        browser.press("select.branch option[value='Main Library']");
        browser.press(".to-mine");
        browser.await(".mine", "Reading hall · Floor 2 · Engineering Library");
        alice.check("where");
        browser.press(".mine .options");
        browser.pressText("Show on plan");
        browser.await(".room.plan .seat.yours[aria-pressed=true]", "A21");

        browser.press(".to-mine");
        browser.pressText("Change");
        choose("start", at(day, 11));
        browser.await(".when", "11:00");
        choose("end", at(day, 14));
        browser.await(".sheet h2", "Seat A21");
        alice.check("change");
        browser.press(".sheet .main");
        browser.await(".undo", "Changed to A21");
        assertThat(held()).containsExactly(held(A1 + 20, at(day, 11), at(day, 14)));

        undoSeatChangeAndCancellation(day);
    }

    private void undoSeatChangeAndCancellation(LocalDate day) {
        browser.pressText("Change");
        browser.find(".asks");
        browser.press(".when");
        browser.awaitNo(".asks");
        pressSeat(A1 + 1);
        browser.await(".sheet h2", "Seat A2");
        browser.press(".sheet .main");
        browser.await(".undo", "Changed to A2,");
        undo();
        browser.await(".mine h2", "Seat A21");
        browser.press(".mine .options");
        browser.pressText("Cancel reservation");
        browser.await(".undo", "A21 released");
        undo();
        browser.await(".mine h2", "Seat A21");
        assertThat(held()).containsExactly(held(A1 + 20, at(day, 11), at(day, 14)));
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void weeklyGroupReservationCanSkipAFullWeek() {
        alice.othersTake(A1 + 1, at(soon, 0), Duration.ofHours(20));
        for (int seat = A1; seat < A1 + 24; seat++) {
            alice.othersTake(seat, at(soon.plusWeeks(1), 9), Duration.ofHours(2));
        }
        alice.signIn("/");
        alice.showArea(HALL);
        browser.press(".together option[value='3']");
        browser.press(".when");
        StudentFixture.chooseDay(browser, soon);
        browser.press(".when");
        browser.press("li[data-seat='" + A1 + "'] button");
        browser.await(".sheet h2", "Seats A1, A4, A5");
        alice.check("together");
        browser.press(".repeat");
        browser.press("[name=last] option:nth-child(3)");
        browser.await(".series .main", "Reserve 2 of 3 dates");
        browser.await(".series .refused", "Taken");
        assertThat(held()).isEmpty();
        alice.check("week-taken");
        browser.press(".series .main");
        browser.await(".mine h2", "Seats A1, A4, A5");
        assertThat(browser.texts(".mine h2")).hasSize(1);
        browser.await(".dates", "1 more date");
        LocalDate last = soon.plusWeeks(2);
        assertThat(held())
                .hasSize(6)
                .contains(held(A1, at(soon, 8), at(soon, 10)), held(A1 + 4, at(last, 8), at(last, 10)));
        browser.press(".mine .options");
        alice.check("series");
        browser.pressText("Release A5 only");
        browser.await(".undo", "A5 released");
        browser.press(".mine .options");
        browser.pressText("Cancel all 5");
        browser.awaitNo(".mine");
        assertThat(held()).isEmpty();
    }

    @Test
    @Tier.Release
    void pageSuggestsTheNextMorningWhenClosedAndTheListsSetTheTime() {
        LocalDate day = soon.plusDays(2);
        alice.staff(
                "/v1/openingHours:set",
                "{\"week\":[{\"days\":[\"%s\"],\"opens\":\"08:00\",\"closes\":\"20:00\"}]}"
                        .formatted(day.getDayOfWeek()));
        alice.signIn("/");
        alice.showArea(HALL);
        browser.await(".none .then", "from 8:00");
        alice.check("night");
        browser.press(".none .then");
        pressSeat(A1 + 2);
        browser.press(".retime");
        browser.set("[name=start]", Long.toString(at(day, 14).toEpochMilli()));
        browser.set("[name=end]", Long.toString(at(day, 17).toEpochMilli()));
        browser.await(".sheet .main", "5:00");
        alice.check("time-sheet");
        browser.press(".sheet .main");
        browser.find(".mine");
        assertThat(held()).containsExactly(held(A1 + 2, at(day, 14), at(day, 17)));
    }

    /** The time zone is chosen so that it is always around noon in the library. */
    @Test
    @Tier.Release
    void studentReservesChangesAndUndoesWithTheKeyboard() {
        int fromNoon = alice.node.testNode.clock.now().atZone(ZoneOffset.UTC).getHour() - 12;
        String hours = "{\"time_zone\":\"Etc/GMT%+d\",\"week\":[{\"days\":%s,\"opens\":\"08:00\",\"closes\":\"%s\"}]}";
        String days = new Gson().toJson(DayOfWeek.values());
        alice.staff("/v1/openingHours:set", hours.formatted(fromNoon, days, "11:00"));
        alice.signIn("/");
        browser.await(".none .then", "Tomorrow from 8:00");
        alice.staff("/v1/openingHours:set", hours.formatted(fromNoon, days, "20:00"));
        alice.open("/");
        browser.await(".sheet .main", "Reserve any free seat until");
        enter(".when");
        enter(".asks .today");
        browser.find(".asks .today[aria-pressed=true]");
        enter(".asks .tomorrow");
        browser.await(".when", "8:00 AM – 10:00 AM");
        enter(".sheet .main");
        browser.await(".mine .next", "Change");
        List<String> first = held();
        enter(".mine .next");
        browser.find("[name=end] option:nth-child(40)");
        alice.tabTo("[name=end]");
        browser.keys(Keys.ARROW_DOWN);
        browser.await(".sheet .main", "10:15");
        enter(".sheet .main");
        browser.await(".undo", "10:15");
        enter(".undo .again");
        browser.await(".mine", "10:00 AM");
        assertThat(held()).isEqualTo(first);
    }

    private void enter(String css) {
        browser.awaitNo("#app[aria-busy]");
        browser.find(css);
        alice.tabTo(css);
        browser.enter();
    }

    @Test
    @Tier.Release
    void pageSuggestsAlternativesAfterALostRaceOrInAFullArea() {
        alice.signIn("/");
        alice.showArea(HALL);
        pressSeat(A1);
        browser.await(".sheet h2", "Seat A1");
        browser.ask("const ask = fetch; const held = new Promise(resolve => { window.release = resolve; });"
                + "window.fetch = async (path, how) => { await held; return ask(path, how); }");
        browser.press(".sheet .main");
        alice.othersTake(A1, Duration.ofHours(3));
        browser.ask("release()");
        browser.await(".beside", "Reserve A2 next to it");
        alice.check("race-lost");
        browser.press(".beside");
        browser.await(".mine h2", "Seat A2");

        browser.press(".mine .options");
        browser.pressText("Cancel reservation");
        browser.awaitNo(".mine");
        Instant now = alice.node.testNode.clock.now();
        Instant free = Instant.ofEpochSecond((now.getEpochSecond() / 900 + 4) * 900);
        for (int seat = A1 + 1; seat < A1 + 24; seat++) {
            alice.othersTake(seat, now, seat == A1 + 9 ? Duration.between(now, free) : Duration.ofHours(3));
        }
        Object clock = browser.run(
                "return (await import('/modules/shared/base/times.js'))" + ".formatClock(new Date(arguments[0]))",
                free.toString());
        browser.press(".none .other-times");
        browser.awaitThat("return document.querySelector('.none .then')?.textContent.endsWith('" + clock + "')");
        alice.check("full");
        browser.press(".none .then");
        browser.await(".seat.free", "A10");
        browser.press(".together option[value='2']");
        browser.await(".none", "There aren’t 2 free seats together here.");
    }
}
