package dlsms.pages;

import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the student pages offer only what works, and claim nothing that the server hasn't said. */
@NeedsBrowser
@PageFixture(height = 844)
@Tier.Release
class StudentPageAccuracyTest {

    /** Holds back or fails the reads that {@link #setReads} selects, also after a reload. */
    private static final String NETWORK = """
            {
              const send = window.fetch;
              window.fetch = async (path, how) => {
                const isRead = how.method !== 'POST' && new RegExp(localStorage.paths).test(path);
                while (isRead && localStorage.reads === 'held') {
                  window.isHeld = true;
                  await new Promise(resolve => setTimeout(resolve, 20));
                }
                if (isRead && localStorage.reads === 'failing') {
                  throw new TypeError();
                }
                return send(path, { ...how, signal: null });
              };
            }
            """;

    private static final String CLAIMS =
            "(?is).*\\b(no reservations|no seats|no other|not found|none|nothing|no one)\\b.*";

    private StudentFixture alice;
    private Browser browser;

    @BeforeEach
    void start() {
        long fromNoon = alice.node.testNode.clock.now().getEpochSecond() / 3_600 % 24 - 12;
        alice.staff("/v1/openingHours:set", "{\"time_zone\":\"Etc/GMT%+d\"}".formatted(fromNoon));
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", NETWORK));
    }

    @Test
    void slowFirstReadDoesNotSendTheStudentBackToTheForm() {
        alice.open("/");
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "password123");
        setReads("failing", "overview");

        browser.press("button.main");

        browser.await("[role=status]", "taking longer than usual");
        setReads("working", "");
        browser.find(".any .main");
    }

    @Test
    void viewsSayThatTheyAreLoadingOrHaveFailedAndRecover() {
        alice.signIn("/");
        checkStates("desk", "/s/" + FIRST_SEAT, "/v1/seats", () -> {});
        checkStates("loans", "/#loans", "/v1/allocations", () -> {});
        checkStates("messages", "/?#me", "/messageSettings", () -> {});
        checkStates("calendar", "/#me", "/calendarAddress", () -> browser.press(".subscription summary"));
        checkStates("past", "/?#mine", "/me/reservations", () -> {});
        checkStates("terms", "/?#me", "/v1/terms", () -> {});
        checkStates("later-rules", "/#me", "/v1/bookingRules", () -> {});
        checkStates("my-data", "/#me", "/me.*[dD]ata", () -> browser.press(".my-data summary"));
    }

    @Test
    void drawSaysThatItIsLoadingOrHasFailed() {
        alice.signIn("/");
        alice.staff("/v1/bookingRules:set", "{\"daily_draw\":true,\"ahead_days_max\":1,\"ahead_from\":\"18:00\"}");

        checkStates("draw", "/?", "/draws/", () -> {
            browser.press(".when");
            browser.press(".asks .tomorrow");
        });
    }

    @Test
    void stayThatEndedMeanwhileIsAmongThePastOnes() {
        alice.signIn("/#mine");
        browser.await("main", "You have no reservations.");
        browser.press(".to-seats");
        browser.press(".any .main");
        browser.pressText("Check in");
        browser.pressText("Check out");
        browser.await(".undo", "released");

        browser.press(".to-mine");

        browser.await("main", "Past reservations");
    }

    @Test
    void firstViewClaimsNothingWhileReadsFail() {
        alice.signIn("/");
        setReads("failing", "/v1/");
        browser.ask("localStorage.removeItem('dlsms.kept')");
        alice.open("/");
        browser.await("[role=status]", "taking longer than usual");
        assertThat(browser.text()).doesNotMatch(CLAIMS);
    }

    @Test
    void studentWithASeatMovesWaitsAndChecksOutFromTheBar() {
        alice.staff("/v1/bookingRules:set", "{\"seats_at_a_time_max\":1,\"away_minutes\":30}");
        alice.othersTake(FIRST_SEAT + 3, Duration.ofHours(4));
        alice.signIn("/");
        browser.press(".any .main");
        browser.pressText("Check in");
        browser.await(".dock .next", "30 min break");
        alice.check("checked-in-bar");

        browser.press("[data-seat='%d'] button".formatted(FIRST_SEAT + 3));
        browser.press(".sheet .wait");
        browser.await(".outcome", "You are on the waitlist");
        browser.press("[data-seat='%d'] button".formatted(FIRST_SEAT + 3));
        browser.await(".sheet .waits", "You are number 1");
        browser.await(".sheet .move", "Move to");
        alice.check("waiting-beside");
        String seat = browser.texts(".sheet .move").getFirst().replaceAll("\\D", "");
        browser.press(".sheet .move");
        browser.await(".mine", "Seat " + seat);
        assertThat(alice.reservations()).hasSize(1);

        browser.press(".dock .check-out");
        browser.await(".undo", "released");
        assertThat(alice.reservations()).isEmpty();
    }

    @Test
    void laterReservationShortensAWalkInAndKeepsItsTimesWhenItMoves() {
        alice.staff("/v1/bookingRules:set", "{\"seats_at_a_time_max\":1}");
        Instant start = alice.node.testNode.clock.now().plus(Duration.ofMinutes(90));
        reserveForAlice(start, Duration.ofHours(8));
        alice.signIn("/s/" + (FIRST_SEAT + 1));

        browser.await(".desk .main", "Sit here until");
        browser.await(".desk .lengths [aria-pressed=true]", "to "); // instead of the usual two hours
        browser.press(".desk .main");

        browser.await(".desk .mine", "Checked in");
        assertThat(alice.reservations()).hasSize(2);
        browser.press(".to-seats");
        browser.press(".when");
        browser.press(".asks .today");
        browser.press("[name=start] option:nth-child(14)");
        browser.press("[data-seat='%d'] button".formatted(FIRST_SEAT + 2));
        browser.await(".has-other", "You have reserved " + FIRST_SEAT);
        browser.press(".sheet .move");
        browser.find(".undo");
        assertThat(lengths().getLast()).isEqualTo(Duration.ofHours(8));
    }

    @Test
    void roomThatIsTooSmallForTheUsersPartySaysSo() {
        alice.staff("/v1/bookingRules:set", "{\"seats_at_a_time_max\":1}");
        alice.changeSeat(FIRST_SEAT, "{\"group_room\":true,\"people\":6}");
        alice.changeSeat(FIRST_SEAT + 1, "{\"group_room\":true,\"people\":2}");
        Instant now = alice.node.testNode.clock.now();
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"people\":4,\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        alice.staff("/v1/reservations", body.formatted(WebNode.ALICE, FIRST_SEAT, now, now.plusSeconds(3_600)));

        alice.signIn("/s/" + (FIRST_SEAT + 1));

        browser.await(".desk", "There is only space for 2 here.");
    }

    @Test
    void seatInAnotherAreaNamesTheQuotaOfTheChosenOne() {
        alice.staff(
                "/v1/bookingRules:set",
                "{\"branch\":\"Engineering Library\",\"area\":\"Computer Lab\",\"day_minutes_max\":120}");
        reserveForAlice(alice.node.testNode.clock.now().plus(Duration.ofDays(1)), Duration.ofHours(2));
        alice.signIn("/");
        browser.press(".when");
        browser.press(".asks .tomorrow");
        browser.press(".asks .finish");

        browser.press(".any .main");

        browser.await(".outcome", "Computer Lab: You can reserve up to 2 h a day here.");
        alice.check("any-quota");
    }

    @Test
    void refusalAppearsBesideTheButtonAndOffersWhatIsLeft() {
        alice.staff("/v1/bookingRules:set", "{\"day_minutes_max\":180}");
        reserveForAlice(alice.node.testNode.clock.now().plus(Duration.ofDays(1)), Duration.ofHours(2));
        alice.signIn("/");
        browser.press(".when");
        browser.press(".asks .tomorrow");
        alice.check("when");
        assertThat(browser.texts(".days-near .chip")).containsExactly("Now", "Today", "Tomorrow", "Later");
        browser.press(".asks .finish");

        browser.press(".any .main");

        browser.await(".dock .notice", "You can reserve up to 3 h a day");
        browser.await(".dock .notice button", " instead");
        alice.check("refusal-beside-button");
        browser.press(".notice button");
        browser.find(".mine");
        assertThat(lengths()).containsExactly(Duration.ofHours(1), Duration.ofHours(2));
    }

    @Test
    void reservationsThatStaffMovedTogetherAreNotShownAsASeries() {
        reserveForAlice(tomorrow().minus(Duration.ofHours(4)), Duration.ofHours(1));
        reserveForAlice(tomorrow(), Duration.ofHours(1));
        int seat = alice.reservations().getFirst().get("seat_id").getAsInt();
        alice.changeSeat(seat, "{\"closed\":true,\"move_reservations\":true}");

        alice.signIn("/#mine");

        browser.find(".entry");
        assertThat(browser.texts(".dates")).isEmpty();
    }

    @Test
    void usedUpQuotaIsNamedInsteadOfTheReserveButton() {
        alice.staff("/v1/bookingRules:set", "{\"day_reservations_max\":1}");
        reserveForAlice(tomorrow(), Duration.ofHours(1));
        alice.signIn("/");
        browser.press(".when");
        browser.press(".chip.tomorrow");
        browser.press(".asks .finish");

        browser.await(".barred", "limit");
        browser.press(".seat.free");
        browser.await(".sheet p.barred", "limit");
        assertThat(browser.texts(".sheet .main")).isEmpty();
        alice.check("quota-used-up");

        browser.press(".barred button");
        browser.await(".sheet .main", "Reserve");
    }

    @Test
    void partlyUsedQuotaWarnsUntilTheEndFits() {
        alice.staff("/v1/bookingRules:set", "{\"day_minutes_max\":120}");
        reserveForAlice(tomorrow(), Duration.ofHours(1));
        alice.signIn("/");
        browser.press(".when");
        browser.press(".chip.tomorrow");
        browser.await(".limit", "more time than you have left");
        alice.check("quota-partly-used");

        browser.press(".limit button");

        browser.awaitNo(".limit");
    }

    @Test
    void reportOfABrokenSeatAsksWhatIsBroken() {
        reserveForAlice(alice.node.testNode.clock.now(), Duration.ofHours(1));
        int seat = alice.reservations().getFirst().get("seat_id").getAsInt();
        reserveForAlice(tomorrow(), Duration.ofHours(1));
        alice.signIn("/#mine");
        browser.find(".entry");
        alice.check("mine-rows");
        browser.press(".mine .options");
        browser.pressText("My seat is broken");
        browser.fill(".lifted [name=description]", "The lamp flickers");
        alice.check("mine-broken");

        browser.pressText("Report");

        browser.awaitNo(".lifted");
        assertThat(alice.node
                        .send(alice.node.byStaff("/v1/seats/" + seat + "/report"))
                        .body())
                .contains("The lamp flickers");
    }

    @Test
    void refusedChangeOffersWhatIsLeft() {
        alice.staff("/v1/bookingRules:set", "{\"day_minutes_max\":240}");
        Instant start = tomorrow();
        reserveForAlice(start.minus(Duration.ofHours(4)), Duration.ofHours(2));
        reserveForAlice(start, Duration.ofHours(1));
        alice.signIn("/#mine");
        browser.press(".entry");
        alice.check("mine-sheet");
        browser.press(".choices button");
        browser.set("[name=end]", Long.toString(start.plus(Duration.ofHours(3)).toEpochMilli()));

        browser.press(".sheet .main");

        browser.await(".dock .notice button", "Change to");
        assertThat(browser.text()).doesNotContain("Available from");
        alice.check("refused-change");
        browser.press(".notice button");
        browser.find(".undo");
        assertThat(lengths()).containsExactly(Duration.ofHours(2), Duration.ofHours(2));
    }

    @Test
    void stayingLongerOffersThePossibleEndsAndThenAnotherSeat() {
        alice.staff("/v1/bookingRules:set", "{\"day_minutes_max\":210}");
        Instant start = tomorrow();
        reserveForAlice(start.minus(Duration.ofHours(4)), Duration.ofHours(2));
        reserveForAlice(start, Duration.ofHours(1));
        alice.othersTake(FIRST_SEAT, start.plus(Duration.ofHours(2)), Duration.ofHours(1));
        alice.signIn("/#mine");
        browser.press(".entry");
        browser.await(".choices .end", "until 1:30 PM");
        assertThat(browser.texts(".choices .end small")).containsExactly("until 1:30 PM");
        browser.press(".choices .end");
        browser.find(".ends");
        assertThat(browser.texts(".ends button")).containsExactly("1:15 PM", "1:30 PM");

        alice.staff("/v1/bookingRules:set", "{\"day_minutes_max\":200}");
        browser.press(".ends button:last-child");

        browser.await(".lifted .notice button", "Extend by 20 min"); // the rest of the quota
        alice.check("refused-extension");
        browser.press(".notice button");
        browser.awaitNo(".lifted");
        assertThat(lengths()).containsExactly(Duration.ofHours(2), Duration.ofMinutes(80));
        alice.staff("/v1/bookingRules:set", "{}");
        alice.othersTake(FIRST_SEAT, start.plus(Duration.ofMinutes(80)), Duration.ofMinutes(30));
        alice.open("/?#mine");
        browser.press(".entry");
        browser.press(".choices .end");
        browser.pressText("Find a seat");
        browser.find(".find .sheet");
    }

    @Test
    void stayingLongerTodayOffersNoEndBeyondTheQuotaOrTheNextOwnSeat() {
        alice.staff("/v1/bookingRules:set", "{\"day_minutes_max\":165}");
        Instant start = tomorrow();
        alice.travelTo(start.minus(Duration.ofHours(1)));
        reserveForAlice(start, Duration.ofHours(1));
        alice.staff(
                "/v1/reservations",
                "{\"user\":\"1\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                        .formatted(
                                FIRST_SEAT + 1,
                                start.plus(Duration.ofMinutes(90)),
                                start.plus(Duration.ofMinutes(150))));
        alice.signIn("/#mine");
        assertThat(offeredEnds()).containsExactly("1:15 PM", "1:30 PM", "1:45 PM");

        alice.staff("/v1/bookingRules:set", "{\"seats_at_a_time_max\":1}");
        alice.open("/?#mine");

        assertThat(offeredEnds()).containsExactly("1:15 PM", "1:30 PM");
    }

    private List<String> offeredEnds() {
        browser.press(".mine .options");
        browser.press(".choices .end");
        browser.find(".ends");
        return browser.texts(".ends button");
    }

    @Test
    void accountListsSettingsWithTheirValuesAndTheHoursLeft() {
        alice.staff("/v1/bookingRules:set", "{\"week_minutes_max\":1200}");
        reserveForAlice(alice.node.testNode.clock.now(), Duration.ofHours(7));

        alice.signIn("/#me");

        browser.await(".hours-left", "13 h left this week");
        browser.await(".second-factor summary", "Off");
        assertThat(browser.text()).doesNotContain("You can reserve");
        alice.check("account");
    }

    @Test
    void areaThatClosesIsNotCalledTheLibrary() {
        Instant now = alice.node.testNode.clock.now();
        var local =
                now.atOffset(ZoneOffset.ofHours(12 - now.atZone(ZoneOffset.UTC).getHour()));
        alice.newSeat("Attic", "Z1", 500, 500, "power");
        String hours = "{'branch':'Engineering Library','area':'Attic',"
                + "'week':[{'days':['%s'],'opens':'08:00','closes':'%tR'}]}";
        alice.staff(
                "/v1/openingHours:set",
                hours.formatted(local.getDayOfWeek(), local.plusMinutes(10)).replace('\'', '"'));
        alice.signIn("/");

        browser.press("select.area option[value='Attic']");

        browser.await(".legend", "This area closes at");
    }

    @Test
    void closedIsNeverGreen() {
        Instant now = alice.node.testNode.clock.now();
        String closed = "{\"time_zone\":\"UTC\",\"special_days\":[{\"date\":\"%s\"},{\"date\":\"%s\"}]}";
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        alice.staff("/v1/openingHours:set", closed.formatted(today, today.plusDays(1)));
        alice.open("/");
        browser.await(".free-now", "closed");
        assertThat(browser.find(".free-now span").getCssValue("color"))
                .isNotEqualTo(browser.find(".free-now").getCssValue("color"));
        alice.signIn("S2021001", "password123");
        browser.press(".seat.closed");
        browser.await(".sheet", "closed");
        assertThat(browser.texts(".sheet .day")).as("the bar, which is green").isEmpty();
    }

    @Test
    void refusedRoomOffersWhatIsLeftUntilTheGuestsChange() {
        alice.staff("/v1/bookingRules:set", "{\"day_minutes_max\":180}");
        alice.changeSeat(FIRST_SEAT + 1, "{\"people\":4,\"group_room\":true}");
        reserveForAlice(tomorrow(), Duration.ofHours(2));
        alice.signIn("/");
        browser.press(".when");
        browser.press(".asks .tomorrow");
        browser.press("[data-seat='%d'] button".formatted(FIRST_SEAT + 1));
        browser.press(".people .main");
        browser.await(".dock .notice button", " instead");

        browser.fill("[name=guests]", "S2021002");

        browser.awaitNo(".notice");
        browser.press(".people .main");
        browser.await(".dock .notice button", " instead");
        alice.check("refused-room");
        browser.press(".notice button");
        browser.await(".mine .party", "S2021002");
        assertThat(lengths()).containsExactly(Duration.ofHours(1), Duration.ofHours(2));
    }

    @Test
    void backClosesASheetAndAReloadKeepsTheDay() {
        alice.signIn("/");
        browser.press(".when");
        StudentFixture.chooseDay(browser, 3);
        String chosen = browser.texts(".when").getFirst();

        browser.back();

        browser.awaitNo(".asks");
        browser.ask("window.isOld = true; location.reload()");
        browser.awaitThat("return !window.isOld");
        browser.await(".when", chosen);
        assertThat(browser.texts(".to-scan"))
                .hasSize(Boolean.TRUE.equals(browser.ask("return 'BarcodeDetector' in window")) ? 1 : 0);
    }

    @Test
    void backClosesAReservationsSheetAndOnlyThenLeavesTheView() {
        alice.signIn("/");
        browser.press(".any .main");
        browser.press(".dock .options");
        browser.find(".lifted");
        browser.back();
        browser.awaitNo(".lifted");
        browser.find(".dock .mine");

        browser.press(".to-mine");
        browser.press(".reads .options");
        browser.find(".lifted");
        browser.back();
        browser.awaitNo(".lifted");
        browser.find(".reads .options:focus");

        browser.press(".reads .options");
        browser.press(".dismiss");
        browser.awaitNo(".lifted");
        browser.back();
        browser.find(".dock .mine");
    }

    @Test
    void reloadKeepsTheAreaOfAChosenDay() {
        alice.signIn("/");
        browser.press(".any .main");
        browser.find(".dock .mine");
        browser.press("select.area option[value='Study Desks']");
        browser.press(".when");
        StudentFixture.chooseDay(browser, 3);

        browser.ask("window.isOld = true; location.reload()");

        browser.awaitThat("return !window.isOld");
        browser.find(".any .main");
        assertThat(browser.ask("return document.querySelector('select.area').value"))
                .isEqualTo("Study Desks");
    }

    @Test
    void studentOfAnotherGroupGetsTheReasonInsteadOfAButton() {
        alice.staff("/v1/bookingRules:set", "{\"groups_only\":\"doctoral\"}");

        alice.signIn("/");

        browser.await(".barred", "Only these groups can reserve here: doctoral.");
        assertThat(browser.texts(".dock .main")).isEmpty();

        alice.staff("/v1/bookingRules:set", "{\"groups_excluded\":\"guest\"}");
        alice.open("/?admitted");
        browser.find(".dock .main");

        JsonCalls.staff(alice.node).ok("PATCH /v1/users/" + WebNode.ALICE, "{'group':'guest'}");
        alice.open("/?excluded");
        browser.await(".barred", "Your group (guest) can’t reserve here.");
    }

    @Test
    void deskFindsAReservationByItsNumber() throws Exception {
        alice.othersTake(FIRST_SEAT, alice.node.testNode.clock.now().plus(Duration.ofDays(2)), Duration.ofHours(1));
        browser.resize(1280, 820);
        Librarian.signIn(alice.node, browser);

        browser.fill("#find", "1");
        browser.enter();

        browser.await("dialog", "Bob Smith");
        browser.await("dialog", "Reservation 1");
    }

    private void checkStates(String view, String address, String paths, Runnable open) {
        setReads("held", paths);
        alice.open(address);
        open.run();
        browser.awaitThat("return window.isHeld === true");
        browser.await("main .loading", "Loading");
        // The overview has answered whether there are reservations.
        assertThat(browser.text().replace("You have no reservations.", ""))
                .as(view)
                .doesNotMatch(CLAIMS);

        setReads("failing", paths);
        browser.await("main .not-loaded", "Try again");
        assertThat(browser.text().replace("You have no reservations.", ""))
                .as(view)
                .doesNotMatch(CLAIMS);
        browser.ask("document.querySelector('.not-loaded').scrollIntoView({ block: 'center' })");
        alice.check("failed-" + view);

        setReads("working", "");
        browser.ask("document.querySelector('.not-loaded button')?.click()");
        browser.awaitNo(".loading, .not-loaded");
    }

    private void setReads(String state, String paths) {
        browser.ask("Object.assign(localStorage, { reads: arguments[0], paths: arguments[1] })", state, paths);
    }

    /** Returns tomorrow's noon in the library's time zone. */
    private Instant tomorrow() {
        return alice.node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(1));
    }

    private void reserveForAlice(Instant start, Duration length) {
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        alice.staff("/v1/reservations", body.formatted(WebNode.ALICE, FIRST_SEAT, start, start.plus(length)));
    }

    private List<Duration> lengths() {
        return alice.reservations().stream()
                .map(each -> Duration.between(
                        Instant.parse(each.get("start_time").getAsString()),
                        Instant.parse(each.get("end_time").getAsString())))
                .toList();
    }
}
