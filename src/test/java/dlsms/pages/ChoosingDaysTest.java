package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.core.model.value.Role;
import dlsms.http.JsonCalls;
import dlsms.http.SampleSettings;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The calendar, the series sheet, and what staff see before they override a rule. */
@NeedsBrowser
@PageFixture
class ChoosingDaysTest {

    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

    private StudentFixture alice;
    private WebNode node;
    private Browser browser;
    private JsonCalls staff;

    /** The first Monday of next month, so that the next three weeks are in the same month. */
    private LocalDate today;

    @BeforeEach
    void open() {
        today = LocalDate.now(ZONE).plusMonths(1).with(TemporalAdjusters.firstInMonth(DayOfWeek.MONDAY));
        alice.travelTo(at(0, "09:05"));
        staff = JsonCalls.staff(node);
        staff.ok("POST /v1/openingHours:set", """
                {'time_zone':'Europe/Berlin','week':[{'opens':'08:00','closes':'22:00',
                 'days':['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY']}]}""");
    }

    @Test
    void lastDayThatTheRulesAllowIsReservedAtItsLastStartAndTheNextSaysWhenItIsReleased() {
        setRules("'ahead_days_max':60,'ahead_from':'09:00'");
        close(18, "Easter");
        close(21, "Easter");
        alice.signIn("/");
        browser.press(".when");
        StudentFixture.chooseDay(browser, today.plusDays(16));
        browser.await(".day-reasons", "Closed: Easter");
        alice.check("calendar");
        browser.keys(Keys.ARROW_RIGHT);
        browser.find(".month [value='%s']:focus".formatted(today.plusDays(17)));

        StudentFixture.chooseDay(browser, today.plusDays(61));
        browser.await(".day-reasons", "Can be reserved from");
        browser.goDark();
        alice.check("calendar-dark");
        browser.press(".asks .main");
        browser.await(".day-note", "Can be reserved from");
        alice.check("day-not-released");

        browser.press(".when");
        StudentFixture.chooseDay(browser, today.plusDays(60));
        browser.press("[name=start] option:last-child");
        browser.press(".asks .main");
        browser.awaitNo(".day-note");
        browser.awaitNavigation(() -> browser.ask("location.reload()"));
        browser.press(".any .main");
        browser.find(".mine");
        assertThat(starts()).containsExactly(at(60, "21:45"));
    }

    @Test
    void closedTomorrowCanBeSelectedAndSaysWhy() {
        close(1, "<b>Water damage</b>");
        alice.signIn("/");
        browser.press(".when");
        browser.press(".asks .tomorrow");

        browser.await(".day-note", "Closed: <b>Water damage</b>");
        alice.check("day-closed");
        browser.press(".none .then");
        browser.press(".asks .finish");
        browser.press(".any .main");
        browser.find(".mine");
        assertThat(starts()).containsExactly(at(2, "08:00"));
    }

    @Test
    void chosenTimeOutlastsATapOnAClosedDay() {
        close(3, "Stocktaking");
        alice.signIn("/");
        browser.press(".when");
        StudentFixture.chooseDay(browser, today.plusDays(2));
        browser.press("[name=start] option[value='%d']".formatted(at(2, "15:30").toEpochMilli()));

        for (int daysAhead : List.of(3, 6, 4)) {
            StudentFixture.chooseDay(browser, today.plusDays(daysAhead));
        }

        browser.press(".asks .main");
        browser.press(".any .main");
        browser.find(".mine");
        assertThat(starts()).containsExactly(at(4, "15:30"));
    }

    @Test
    void fullDayIsMarkedForTheChosenFiltersAndLeadsToTheWaitlist() {
        int window = alice.newSeat("Attic", "Z1", 100, 100, "window");
        int monitor = alice.newSeat("Attic", "Z2", 300, 100, "monitor");
        alice.othersTake(window, at(2, "08:00"), Duration.ofHours(14));
        alice.othersTake(monitor, at(2, "08:00"), Duration.ofHours(14));
        alice.othersTake(window, at(3, "08:00"), Duration.ofHours(14));
        alice.othersTake(window, at(4, "08:00"), Duration.ofHours(13));
        List<String> requests = node.recordRequests();
        alice.signIn("/");
        alice.showArea("Attic");
        browser.press(".when");
        assertThat(requests).noneMatch(path -> path.contains("fullDays"));

        browser.press(".asks .later");
        awaitFullDays(2);
        browser.press(".asks .finish");
        browser.pressText("Window");
        browser.press(".when");
        StudentFixture.chooseDay(browser, today.plusDays(3));
        awaitFullDays(2, 3);

        browser.find(".month [aria-pressed=true][aria-label*='Fully booked'][data-mark=Full]");
        browser.await(".chosen-day .day-reasons", "Fully booked. You can join the waitlist.");
        SheetsInViewTest.checkAtEachSize(alice, "full-days", ".chosen-day .day-reasons", ".chosen-day .finish");
        assertThat(requests).filteredOn(path -> path.contains("fullDays")).hasSize(2);
        browser.press(".asks .finish");
        browser.press(".none .wait");
        browser.awaitNo(".none .wait");
    }

    private void awaitFullDays(int... daysAhead) {
        browser.awaitThat(
                "return [...document.querySelectorAll('[data-kind=FULL]')].map(day => day.value).join() === '%s'"
                        .formatted(IntStream.of(daysAhead)
                                .mapToObj(days -> today.plusDays(days).toString())
                                .collect(Collectors.joining(","))));
    }

    @Test
    void calendarLoadsOnDemandAndAsksForNoDaysInTheRush() {
        setRules("'ahead_days_max':14,'ahead_from':'09:00'");
        List<String> requests = node.recordRequests();
        alice.signIn("/");
        browser.press(".when");
        browser.press(".asks .tomorrow");
        assertThat(requests).noneMatch(path -> path.contains("extras") || path.contains("dates"));

        StudentFixture.chooseDay(browser, today.plusDays(14));
        assertThat(requests).noneMatch(path -> path.contains("bookingDays") || path.contains("fullDays"));
        StudentFixture.chooseDay(browser, today.plusDays(19));
        browser.await(".day-reasons", "Can be reserved from");
    }

    @Test
    void dayWhoseDrawCannotBeEnteredYetIsNotAnnouncedAsOneToReserve() {
        setRules("'daily_draw':true,'ahead_days_max':2,'ahead_from':'18:00'");
        alice.signIn("/");
        browser.press(".when");

        StudentFixture.chooseDay(browser, today.plusDays(12));

        browser.await(".day-reasons", "You can enter from");
        assertThat(browser.text()).doesNotContain("Can be reserved from");
    }

    @Test
    @Tier.Release
    void seriesThatStartsAfterMidnightListsTheDaysOfItsStarts() {
        staff.ok(
                "POST /v1/openingHours:set",
                "{'time_zone':'Europe/Berlin','week':[{'opens':'08:00','closes':'04:00','days':['THURSDAY']}]}");
        alice.signIn("/");
        browser.press(".when");
        StudentFixture.chooseDay(browser, today.plusDays(3));
        browser.press("[name=start] option[value='%d']".formatted(at(4, "01:00").toEpochMilli()));
        browser.press(".asks .main");
        browser.press("[data-seat='%d'] button".formatted(StudentFixture.FIRST_SEAT));

        browser.press(".repeat");

        browser.await(".series-dates span", "Fri");
    }

    @Test
    @Tier.Release
    void calendarThatCannotBeLoadedSaysSoAndLeavesTheNearDays() {
        node.refuseAsBusy("/static/.*/extras.js");
        alice.signIn("/");
        browser.press(".when");
        browser.press(".asks .later");

        browser.await(".asks .alert", "Try again");
        browser.press(".asks .tomorrow");
        browser.press(".any .main");
        browser.find(".mine");
    }

    @Test
    @Tier.Release
    void seriesOfARoomWithGuestsIsPreviewedAndReservedWithOneTap() {
        int room = alice.newSeat("Rooms", "G4", 1_000, 1_000, "group_room");
        alice.changeSeat(room, "{\"people\":6}");
        setRules("'ahead_days_max':22,'confirmations_min':1");
        close(21, "Easter");
        alice.othersTake(room, at(9, "14:00"), Duration.ofHours(1));
        alice.signIn("/");
        alice.showArea("Rooms");
        browser.press(".when");
        StudentFixture.chooseDay(browser, today.plusDays(2));
        browser.press("[name=start] option[value='%d']".formatted(at(2, "14:00").toEpochMilli()));
        browser.press(".asks .main");
        browser.press(".sheet .main");
        browser.fill("[name=guests]", "S2021003");
        alice.check("series-before");
        browser.press(".repeat");
        browser.press(".series [value=MONDAY]");
        browser.press("[name=last] [value='%s']".formatted(today.plusDays(23)));

        browser.await(".series .main", "Reserve 4 of 7 dates");
        assertThat(browser.texts(".series .refused small"))
                .satisfiesExactly(
                        taken -> assertThat(taken).isEqualTo("Taken"),
                        closed -> assertThat(closed).isEqualTo("Closed: Easter"),
                        later -> assertThat(later).startsWith("From "));
        alice.check("series-preview");
        browser.goDark();
        alice.check("series-preview-dark");
        browser.press(".series .main");
        browser.await("main", "3 more dates");
        assertThat(starts()).containsExactly(at(2, "14:00"), at(7, "14:00"), at(14, "14:00"), at(16, "14:00"));
    }

    @Test
    void staffSeeAHolidayBeforeSavingAndASeriesLeavesItOut() {
        close(16, "Founders’ Day");
        setRules("'ahead_days_max':20");
        openDeskForm(16);
        browser.await("dialog .overrides", "Closed (Founders’ Day)");
        browser.await("dialog footer .main", "Reserve although closed");
        browser.picture(Librarian.PICTURES.resolve("override-one.png"));

        browser.set("dialog [name=date]", today.plusDays(2).toString());
        browser.fill("dialog [name=weeks]", "3");
        browser.press("dialog [name=interval_weeks] option[value='2']");
        browser.fill("dialog [name=reason]", "Thesis group");
        browser.await("dialog", "2 of 3 dates will be reserved");
        assertThat(browser.texts(".series-dates small")).contains("Closed (Founders’ Day)", "Reserved too far ahead");
        browser.picture(Librarian.PICTURES.resolve("override-series.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.resize(390, 780);
        browser.goDark();
        browser.picture(Librarian.PICTURES.resolve("override-series-dark.png"));
        saveDeskForm();

        assertThat(starts()).containsExactly(at(2, "10:00"), at(30, "10:00"));
        assertThat(node.send(node.by(WebNode.ALICE, "/v1/users/me/notices")).body())
                .contains("Thesis group");
    }

    @Test
    @Tier.Release
    void seriesGivesTheHoursOfADayThatOpensLater() {
        staff.ok(
                "POST /v1/openingHours:setSpecialDays",
                "{'special_days':[{'date':'%s','reason':'Exam weeks','open_times':[%s]}]}"
                        .formatted(today.plusDays(9), "{'opens':'11:00','closes':'23:00'}"));
        openDeskForm(2);
        browser.fill("dialog [name=weeks]", "2");

        browser.await(".series-dates li:last-child", "Outside the opening hours (11:00");
    }

    @Test
    @Tier.Release
    void staffCanChooseAClosedDayButNotBeforeTheyHaveSeenIt() {
        openDeskForm(2);
        browser.fill("dialog [name=weeks]", "2");
        browser.press("dialog [value=FRIDAY]");
        browser.rest();
        browser.awaitResponses();
        close(4, "Strike");

        browser.press("dialog footer .main");
        browser.await(".series-dates", "Closed (Strike)");
        assertThat(starts()).isEmpty();
        browser.press(".series-dates li:last-child input");
        saveDeskForm();
        assertThat(starts()).containsExactly(at(2, "10:00"), at(4, "10:00"));
    }

    @Test
    @Tier.Release
    void minimumOfPeopleSparesDesksAndThePreviewCountsThoseThatApprovalReaches() {
        browser.resize(1_280, 820);
        Librarian.signIn(node, browser);
        browser.open(node.uri("/staff#rules"));
        browser.fill("#rule-search", "approv");
        browser.set("[name=approval_hours]", "4");
        browser.await(".desks-reached", "also applies to 13 desks");
        browser.picture(Librarian.PICTURES.resolve("rule-reaches-desks.png"));
        browser.pressText("Discard");

        setRules("'people_min':3");
        browser.resize(390, 780);
        node.setSessionCookie(browser, WebNode.ALICE, Role.STUDENT);
        alice.open("/");
        browser.press(".any .main");
        browser.find(".mine");
    }

    private void openDeskForm(int daysAhead) {
        browser.resize(1_280, 900);
        Librarian.signIn(node, browser);
        browser.pressText("Reserve for someone");
        browser.fill("dialog input[type=search]", "S2021001");
        browser.press("dialog .people button");
        browser.set("dialog [name=date]", today.plusDays(daysAhead).toString());
        browser.set("dialog [name=from]", "10:00");
        browser.set("dialog [name=until]", "12:00");
    }

    private void saveDeskForm() {
        browser.rest();
        browser.press("dialog footer .main");
        browser.awaitNo("dialog[open]");
    }

    private void setRules(String fields) {
        staff.ok(
                "POST /v1/bookingRules:set",
                SampleSettings.replacing(staff.node(), "/v1/bookingRules:set", "{" + fields + "}"));
    }

    private void close(int daysAhead, String reason) {
        staff.ok(
                "POST /v1/openingHours:setSpecialDays",
                "{'special_days':[{'date':'%s','reason':'%s'}]}".formatted(today.plusDays(daysAhead), reason));
    }

    private Instant at(int daysAhead, String time) {
        return today.plusDays(daysAhead)
                .atTime(LocalTime.parse(time))
                .atZone(ZONE)
                .toInstant();
    }

    private List<Instant> starts() {
        return alice.reservations().stream()
                .map(each -> Instant.parse(each.get("start_time").getAsString()))
                .toList();
    }
}
