package dlsms.feature.settings;

import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.DoubleTaps;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.SampleSettings;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the opening hours page keeps staff from closing or opening a whole branch by mistake. */
@NeedsBrowser
@PageFixture(width = 768, height = 1024, librarian = true)
class StaffHoursTest {

    private static final LocalDate TODAY = LocalDate.now(ZoneOffset.UTC);

    private static WebNode node;
    private static Browser browser;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void start() throws Exception {
        browser.set(".menu select.branch", "Main Library");
        browser.find("[data-seat='1']");
    }

    @AfterEach
    void restoreTheWindow() {
        browser.resize(768, 1024);
    }

    private static void open() {
        browser.open(node.uri("/staff"));
        browser.open(node.uri("/staff#hours"));
        browser.find(".calendar .day");
    }

    private static LocalDate inDays(int days) {
        return TODAY.plusDays(days);
    }

    private static String day(LocalDate date) {
        String path = "/v1/branches/Main%20Library/openDays?day_count=1&from_date=" + date;
        return node.send(node.byStaff(path)).body();
    }

    private static void set(String method, String body) {
        String path = "/v1/openingHours:" + method;
        assertThat(node.send(post(node.byStaff(path), SampleSettings.replacing(node, path, body)))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void staffMustChooseWhetherAnEmptyWeekIsClosedOrInherited() {
        set(
                "set",
                "{\"branch\":\"Main Library\",\"week\":"
                        + "[{\"days\":[\"MONDAY\"],\"opens\":\"8:00\",\"closes\":\"9:00\"}]}");
        open();
        browser.pressText("Change");
        browser.press("button[aria-label='Monday: Remove these hours']");
        browser.pressText("Save");
        assertThat(browser.ask("return document.querySelector('dialog form').checkValidity()"))
                .isEqualTo(false);
        browser.picture(Librarian.PICTURES.resolve("staff-week-without-times.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.press("dialog [value=closed]");
        browser.pressText("Save");
        browser.awaitNo("dialog");
        browser.await(".week dd", "Closed");
        assertThat(day(inDays(2))).doesNotContain("open_periods\":[{");

        browser.pressText("Change");
        browser.press("dialog [value=wider]");
        browser.pressText("Save");
        browser.await(".week p", "always open");
        assertThat(day(inDays(2))).contains("open_periods\":[{");
    }

    /** The browser's time zone may differ, and must not be saved instead. */
    @Test
    void branchInheritsTheLibrarysTimeZoneWhenHoursAreSaved() {
        set("set", "{\"time_zone\":\"Asia/Tokyo\"}");
        set("set", "{\"branch\":\"Main Library\"}");
        open();
        browser.pressText("Set hours");
        browser.pressText("Save");
        browser.awaitNo("dialog");
        String saved = day(inDays(2));
        set("set", "{}");
        set("set", "{\"branch\":\"Main Library\"}");
        assertThat(saved).contains("Asia/Tokyo");
    }

    @Test
    void closingADayNamesAnAreasOwnHoursAndAColleaguesChange() {
        String hours = "{\"branch\":\"Main Library\",\"area\":\"%s\",\"special_days\":[{\"date\":\"%s\","
                + "\"reason\":\"Exams\",\"open_times\":[{\"opens\":\"10:00\",\"closes\":\"14:00\"}]}]}";
        LocalDate date = TODAY.withDayOfMonth(1);
        set("setSpecialDays", hours.formatted("Group Study Zone", date));
        open();
        browser.press(".day[data-date='" + date + "']");
        browser.press("dialog [value=closed]");
        browser.await("dialog .inner-places", "closed instead of 10:00");
        browser.press("dialog .inner-places button"); // only shows the choices
        browser.fill("dialog [name=reason]", "Flood");
        set("setSpecialDays", hours.formatted("", date));
        browser.pressText("Save");
        browser.await("dialog .alert", "Exams");
        assertThat(browser.barriers()).isEmpty();
        browser.pressText("Save");
        browser.awaitNo("dialog");
        String saved = day(date);
        for (String area : List.of("", "Group Study Zone")) {
            set(
                    "setSpecialDays",
                    "{\"branch\":\"Main Library\",\"area\":\"%s\",\"usual_dates\":[\"%s\"]}".formatted(area, date));
        }
        assertThat(saved).contains("Flood");
    }

    @Test
    void periodKeepsAHolidayAndLetsStaffDecideForEachArea() {
        LocalDate first = TODAY.withDayOfMonth(1).plusYears(1);
        String area = "{\"branch\":\"Main Library\",\"area\":\"Group Study Zone\"%s}";
        set("set", "{\"branch\":\"Main Library\"}");
        set("set", area.formatted(",\"closed_all_week\":true"));
        set(
                "setSpecialDays",
                "{\"special_days\":[{\"date\":\"%s\",\"reason\":\"<b>Founders</b>\"}]}".formatted(first.plusDays(2)));
        open();
        browser.press(".calendar .day");
        browser.press("dialog [value=open]");
        browser.set("dialog [name=first]", first.toString());
        browser.set("dialog [name=last]", first.plusDays(3).toString());
        browser.fill("dialog [name=reason]", "Exam weeks");
        browser.await("dialog .closed-days", "<b>Founders</b>");
        browser.await("dialog .inner-places", "stays closed");
        browser.picture(Librarian.PICTURES.resolve("staff-special-hours.png"));
        browser.press("dialog .inner-places button");
        browser.rest();
        browser.awaitResponses();
        browser.press("dialog .inner-places option[value=FOLLOW]");
        browser.await("dialog .inner-places", "instead of closed");
        assertThat(browser.barriers()).isEmpty();
        browser.pressText("Save");
        browser.awaitNo("dialog");

        String path = "/v1/branches/Main%20Library/openDays?day_count=1&area=Group%20Study%20Zone&from_date=" + first;
        String areasDay = node.send(node.byStaff(path)).body();
        set("set", area.formatted(""));
        assertThat(areasDay).contains("Exam weeks", "open_periods\":[{");
        assertThat(day(first.plusDays(2))).contains("Founders").doesNotContain("open_periods\":[{");
        assertThat(day(first.plusDays(3))).contains("Exam weeks");
    }

    @Test
    void calendarJumpsToADateAndStartsWeeksOnTheFirstWeekday() {
        JsonCalls staff = JsonCalls.staff(node);
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Main Library','week_start':7}");
        LocalDate later = inDays(200);
        open();
        browser.set(".calendar .date-jump", later.toString());
        browser.find(".day[data-date='" + later + "']");

        LocalDate first = LocalDate.parse(browser.find(".calendar .day").getDomAttribute("data-date"));
        List<String> titles = browser.texts(".calendar th");
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Main Library','week_start':1}");
        assertThat(first.getDayOfWeek()).isEqualTo(DayOfWeek.SUNDAY);
        assertThat(titles).startsWith("Sun", "Mon");
    }

    @Test
    void dayFormShowsTheSelectedArea() {
        open();
        browser.set("select[name=area]", "Group Study Zone");
        browser.press(".calendar .day");
        browser.await("dialog h2", "Group Study Zone");
    }

    /** After the first tap, the next period's remove button moves under the finger. */
    @Test
    void doubleTapRemovesOnlyOneOpeningPeriod() {
        set(
                "set",
                "{\"branch\":\"Main Library\",\"week\":["
                        + "{\"days\":[\"MONDAY\"],\"opens\":\"8:00\",\"closes\":\"12:00\"},"
                        + "{\"days\":[\"MONDAY\"],\"opens\":\"14:00\",\"closes\":\"18:00\"},"
                        + "{\"days\":[\"MONDAY\"],\"opens\":\"19:00\",\"closes\":\"22:00\"}]}");
        browser.resize(768, 400); // the dialog fills this height, so it stays put when a row is removed
        open();
        browser.pressText("Change");
        browser.ask("window.tapped = [];"
                + "addEventListener('pointerdown', event => tapped.push(event.target.value), true)");

        DoubleTaps.tap(browser, "button[aria-label='Monday: Remove these hours']", 80);

        assertThat(browser.ask("return tapped")).isEqualTo(List.of("08:00-12:00", "14:00-18:00"));
        assertThat(browser.ask("return document.querySelectorAll('.week-form .span').length"))
                .isEqualTo(2L);
    }

    @Test
    void importAsksStaffToMapUnknownColumns() throws IOException {
        Path table = folder.resolve("hours.csv");
        Files.writeString(table, "branch;day;Auf;Zu\nMain Library;%s;8:00;12:00\n".formatted(inDays(5)));
        open();
        browser.pressText("Import");
        browser.find("#table").upload(table);
        browser.await("dialog .hit", "the columns for the opening times are missing");
        browser.await("dialog .alert b", "Match them above");
        choose("Auf", "opens");
        browser.await("dialog .hit", "has no end");
        browser.await("dialog .alert b", "Match them above");
        choose("Zu", "closes");
        browser.await("dialog .preview", "08:00-12:00");
        browser.picture(Librarian.PICTURES.resolve("staff-columns.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.pressText("Import");
        browser.awaitNo("dialog");
        assertThat(day(inDays(5))).contains("T08:00:00Z", "T12:00:00Z");
    }

    @Test
    void previewShowsThatATableWithoutBranchesAppliesToAll() throws IOException {
        Path table = folder.resolve("all.csv");
        Files.writeString(table, "day,opens,closes\nMonday,8:00,12:00\n");
        open();
        browser.pressText("Import");
        browser.find("#table").upload(table);
        browser.await("dialog .preview b", "All libraries");
        browser.await("dialog .preview", "Mon 08:00-12:00, Tue closed");
    }

    @Test
    void importCanCancelReservationsOnNewlyClosedDays() throws IOException {
        set("set", "{\"branch\":\"Main Library\",\"week\":[]}");
        LocalDate day = inDays(3);
        String reservation = reserve(day);
        Path table = folder.resolve("closed.csv");
        Files.writeString(table, "branch;Wann;opens;closes\nMain Library;%s;closed;\n".formatted(day));
        open();
        browser.pressText("Import");
        browser.find("#table").upload(table);
        choose("Wann", "day");
        browser.await("dialog .preview", day + " closed");
        browser.await("dialog .effects", "1 reservation is affected");
        browser.pressText("Import and shorten or cancel 1 reservation");
        browser.awaitNo("dialog");
        assertThat(day(day)).doesNotContain("open_periods\":[{");
        assertThat(node.send(node.byStaff("/v1/reservations/" + reservation)).body())
                .contains("CANCELLED");
    }

    /** Reserves a seat on the given day, and returns the reservation's id. */
    private static String reserve(LocalDate day) {
        Instant start = day.atTime(10, 0).toInstant(ZoneOffset.UTC);
        String body = "{\"user\":\"1\",\"seat_id\":1,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(start, start.plusSeconds(3_600));
        var made = Librarian.ask(node, post(node.byStaff("/v1/reservations"), body));
        assertThat(made.statusCode()).as(made.body()).isEqualTo(200);
        return WebNode.json(made).get("id").getAsString();
    }

    private static void choose(String title, String name) {
        browser.await(".columns label", title);
        browser.ask(
                "const select = [...document.querySelectorAll('.columns label')]"
                        + ".find((each) => each.innerText.trim().startsWith(arguments[0])).querySelector('select');"
                        + "select.focus(); select.value = arguments[1]; select.dispatchEvent(new Event('change'));",
                title,
                name);
    }

    @Test
    void holidayImportClosesOnlyTheSelectedDays() throws IOException {
        Path calendar = folder.resolve("holidays.ics");
        Files.writeString(calendar, """
                BEGIN:VCALENDAR
                BEGIN:VEVENT
                DTSTART;VALUE=DATE:%s
                SUMMARY:Founders' Day
                END:VEVENT
                BEGIN:VEVENT
                DTSTART;VALUE=DATE:%s
                SUMMARY:Valentine's Day
                DESCRIPTION:Observance
                END:VEVENT
                END:VCALENDAR
                """.formatted(
                inDays(7).toString().replace("-", ""), inDays(8).toString().replace("-", "")));
        open();
        browser.pressText("Holidays");
        browser.find("#ics").upload(calendar);
        browser.await(".holidays li", "Founders' Day");
        browser.await(".holidays li:last-child", "Not a public holiday");
        browser.picture(Librarian.PICTURES.resolve("staff-holidays-ticked.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.pressText("Import");
        browser.awaitNo("dialog");
        assertThat(day(inDays(7))).contains("Founders");
        assertThat(day(inDays(8))).contains("open_periods\":[{");
    }

    @Test
    void boxOfACategorySelectsAllItsDays() throws IOException {
        List<String> events = List.of(
                "Spring Day\nDESCRIPTION:Bank Holiday - The first Monday of spring.",
                "Harbour Day (Coast)\nDESCRIPTION:Local <b>Holiday</b> - Boats are blessed.",
                "Charter Day\nDESCRIPTION:Bank Holiday - The charter was signed.",
                "Herring Day (Coast)\nDESCRIPTION:Local <b>Holiday</b> - The fleet returns.",
                "Valentine's Day",
                "Studiedag");
        var text = new StringBuilder("BEGIN:VCALENDAR\n");
        for (int i = 0; i < events.size(); i++) {
            text.append("BEGIN:VEVENT\nDTSTART;VALUE=DATE:%s\nSUMMARY:%s\nEND:VEVENT\n"
                    .formatted(inDays(70 + i).toString().replace("-", ""), events.get(i)));
        }
        open();
        browser.pressText("Holidays");
        browser.find("#ics").upload(Files.writeString(folder.resolve("groups.ics"), text + "END:VCALENDAR\n"));
        String national = ".holidays > :nth-child(1)";
        String local = ".holidays > :nth-child(2)";
        browser.await(national, "2 of 2 selected");
        assertThat(browser.texts(".holidays .category b"))
                .containsExactly("Bank Holiday", "Local <b>Holiday</b>", "Other days");
        browser.await(local, "0 of 2 selected");

        browser.press(local + " .category input");
        browser.await(local, "2 of 2 selected");
        browser.press(local + " li:last-child input");
        browser.find(local + " .category input:indeterminate");
        browser.await("dialog .warning", "closed on 1 of these days");
        browser.picture(Librarian.PICTURES.resolve("staff-holidays-groups.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.press(national + " .category input");
        browser.await(national, "0 of 2 selected");
        browser.pressText("Import");
        browser.awaitNo("dialog");

        assertThat(day(inDays(71))).contains("Harbour Day");
        assertThat(List.of(70, 72, 73, 74))
                .allSatisfy(ahead -> assertThat(day(inDays(ahead))).contains("open_periods\":[{"));
    }
}
