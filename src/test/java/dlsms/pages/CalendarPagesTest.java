package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that open pages follow changes of the hours, and that all pages share the library's calendar. */
@NeedsBrowser
@PageFixture(width = 1366, height = 768)
class CalendarPagesTest {

    private static final String SCIENCE = "/hall?branch=Science%20Library";
    private static final String QUIET_ZONE = "[aria-label='Quiet Zone']";

    private StudentFixture alice;
    private WebNode node;
    private Browser browser;
    private JsonCalls staff;
    private LocalDate sunday;

    @BeforeEach
    void startOnASundayAtNoon() {
        sunday = LocalDate.now(ZoneOffset.UTC).with(TemporalAdjusters.next(DayOfWeek.SUNDAY));
        alice.travelTo(sunday.atTime(12, 0).toInstant(ZoneOffset.UTC));
        staff = JsonCalls.staff(node);
        setHours("'time_zone':'UTC'", "08:00", "02:00");
    }

    private void setHours(String fields, String opens, String closes) {
        String days = "'MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY','SUNDAY'";
        staff.ok(
                "POST /v1/openingHours:set",
                "{%s,'week':[{'opens':'%s','closes':'%s','days':[%s]}]}".formatted(fields, opens, closes, days));
    }

    private void closeAtEleven(String branch, String area) {
        setHours("'branch':'%s','area':'%s'".formatted(branch, area), "08:00", "11:00");
    }

    private void closeSeats(int first, int last) {
        for (int seat = first; seat <= last; seat++) {
            alice.changeSeat(seat, "{\"closed\":true}");
        }
    }

    private void openWall(String address) {
        alice.open(address);
        browser.press("button.main");
        browser.find("header time");
    }

    private void openToday() {
        Librarian.signIn(node, browser);
        browser.press("option[value='Main Library']");
        browser.await(".grid h2", "Silent Study Zone");
    }

    @Test
    void wallFollowsHoursClosuresAndNames() {
        openWall(SCIENCE);
        browser.await(QUIET_ZONE + " strong", "2");

        closeAtEleven("Science Library", "Reading Room");
        browser.await("[aria-label='Reading Room'] strong", "closed");
        closeSeats(36, 37);
        browser.await(QUIET_ZONE + " strong", "closed");
        staff.ok("PATCH /v1/branches/Science%20Library/areas/Research%20Zone", "{'name':'Great Hall'}");
        browser.await(".area.free h2", "Great Hall");
        assertThat(browser.text()).doesNotContain("full");
        alice.check("wall-closed");

        browser.press(QUIET_ZONE + " a");
        browser.await(".floor strong", "closed");
        assertThat(browser.text()).doesNotContain("Open until", "Pick a free desk");
        alice.check("wall-closed-plan");
    }

    @Test
    void wallThatStartsAfterMidnightKnowsLastNightsHours() {
        alice.travelTo(sunday.plusDays(1).atTime(0, 30).toInstant(ZoneOffset.UTC));

        openWall(SCIENCE);

        browser.await(QUIET_ZONE + " strong", "2");
        browser.await("footer", "Open until");
    }

    @Test
    void studentsPageFollowsHoursAndSuggestsOnlyOpenAreas() {
        browser.resize(390, 844);
        alice.signIn("/");
        browser.press("option[value='Main Library']");
        browser.press("option[value='Silent Study Zone']");
        browser.await(".legend", "15 free");
        browser.run("Math.random = () => 0"); // the page would wait up to 20 seconds

        closeSeats(1, 15);
        browser.await(".legend", "Closed");
        assertThat(browser.texts(".none button")).isEmpty();
        alice.check("seats-closed");

        browser.press(".filters select option[value='2']");
        browser.await(".none", "Group Study Zone");
        closeAtEleven("Main Library", "Group Study Zone");
        browser.awaitThat("return !document.querySelector('.none').textContent.includes('Group Study Zone')");

        browser.press("option[value='Group Study Zone']");
        browser.await(".legend", "Closed. Opens on Monday");
        setHours("'branch':'Main Library','area':'Group Study Zone'", "08:00", "20:00");
        browser.await(".legend", "10 free");
    }

    @Test
    void todayFollowsHoursAndJumpsToADate() {
        openToday();
        browser.await(".grid h2", "0 of 10");

        closeAtEleven("Main Library", "Group Study Zone");
        browser.find(".grid .shut");

        LocalDate holiday = sunday.plusDays(40);
        staff.ok(
                "POST /v1/openingHours:setSpecialDays",
                "{'branch':'Main Library','special_days':[{'date':'%s','reason':'Easter'}]}".formatted(holiday));
        browser.set("[name=shown-date]", holiday.toString());
        browser.await(".closed-day", "Easter");
        alice.check("today-jump");
        browser.set("[name=shown-date]", "0002-01-01"); // on the way to a year of four digits
        browser.press(".days [aria-label='Previous day']");
        assertThat(browser.ask("return document.querySelector('[name=shown-date]').value"))
                .isEqualTo(holiday.minusDays(1).toString());
    }

    @Test
    void weeksStartOnTheFirstWeekdayAndANightHasItsRealDate() {
        staff.ok("PATCH /v1/seats/3", "{'group_room':true,'people':6,'label':'G1'}");
        LocalDate thursday = sunday.plusDays(11);
        alice.othersTake(3, thursday.atTime(0, 30).toInstant(ZoneOffset.UTC), Duration.ofHours(1));
        openToday();
        browser.press(".views [value=week]");
        browser.await(".room-week h2:first-of-type", "Mon");

        alice.staff("/v1/bookingRules:set", "{\"branch\":\"Main Library\",\"week_start\":7}");
        browser.await(".room-week h2:first-of-type", "Sun");
        browser.set("[name=shown-date]", thursday.toString());
        browser.find(".room-week [data-date='%s'] .stay[aria-label*=Thu]".formatted(thursday.minusDays(1)));
        alice.check("week-from-sunday");

        browser.press(".top > .main");
        browser.fill("dialog [name=weeks]", "4");
        browser.find(".series-weekdays [value=SUNDAY]:first-child");
        browser.press("dialog .close");

        browser.resize(390, 844);
        alice.open("/");
        browser.press(".chip.when");
        browser.press(".days-near .later");
        browser.await(".month small:first-of-type", "Sun");
    }
}
