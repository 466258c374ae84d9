package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.core.hours.OpenSpan;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.service.Call;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Follows a librarian in Tokyo who sets up an empty installation. Each test continues from the previous one. */
@NeedsBrowser
@PageFixture(width = 1280, height = 820, sampleData = false)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StaffSetupTest {

    private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");

    @TempDir
    private static Path folder;

    private static WebNode node;
    private static JsonCalls staff;
    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        staff = JsonCalls.staff(node);
        browser.tell("Emulation.setTimezoneOverride", Map.of("timezoneId", TOKYO.getId()));
        Librarian.signIn(node, browser);
    }

    @Test
    @Order(1)
    void newLibraryGetsTheBrowsersTimeZone() {
        browser.press("[data-step=seats] a");
        browser.fill("dialog [name=branch]", "Lane");
        browser.fill("dialog [name=area]", "Hall");
        checkLayout("library");
        confirm();
        browser.await(".seat-chip", "A10");
        assertThat(zoneOf("Lane")).isEqualTo("Asia/Tokyo");
        browser.awaitNo(".no-zone");
    }

    @Test
    @Order(2)
    void proposedValuesAreEnoughForARoomMoreSeatsAndOpeningHours() {
        browser.pressText("Add group rooms");
        checkLayout("rooms");
        confirm();
        browser.find(".seat-chip[aria-label^='Room G1,']");
        browser.await(".area-card h2", "1 room");
        Librarian.expandAreas(browser);
        browser.press(".area-card[aria-label=Hall] .row + .row button:last-child");
        confirm();
        browser.await(".seat-chip", "A20");
        checkLayout("seats");

        open("hours");
        browser.press(".week button.main");
        checkLayout("hours");
        confirm();
        browser.await(".week dd", "8:00");
        browser.await(".week", "Asia/Tokyo");
        browser.await(".to-steps", "2 of 7");
    }

    @Test
    @Order(3)
    void addingAPersonNeverOverwritesAnAccount() {
        open("people");
        browser.press(".title button.main");
        browser.fill("dialog [name=name]", "Ada Okafor");
        browser.fill("dialog [name=student_id]", "L1");
        browser.fill("dialog [name=email]", "ada@uni.example");
        browser.press("dialog button.main");
        browser.await("dialog .alert", "L1");
        checkLayout("person");
        assertThat(staff.get("/v1/users/student:L1").get("name").getAsString()).isEqualTo("Lena Librarian");
        browser.fill("dialog [name=student_id]", "M1");
        confirm();
        browser.await(".codes", "Ada Okafor");
        assertThat(staff.get("/v1/users/student:M1").get("email").getAsString()).isEqualTo("ada@uni.example");
    }

    @Test
    @Order(4)
    void approvalsAppearOnTodayAlsoUnderTheirOldAddress() {
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Lane','area':'Group rooms','approval_hours':24}");
        Instant start = LocalDate.ofInstant(node.testNode.clock.now(), TOKYO)
                .with(TemporalAdjusters.next(DayOfWeek.MONDAY))
                .atTime(10, 0)
                .atZone(TOKYO)
                .toInstant();
        JsonCalls.student(node, "M2")
                .ok(
                        "POST /v1/reservations",
                        "{'seat_id':11,'start_time':'%s','end_time':'%s','people':3,'guests':['M1']}"
                                .formatted(start, start.plusSeconds(3_600)));
        browser.open(node.uri("/staff#approvals"));
        browser.await("nav [href='#today'][aria-current]", "1");
        browser.await(".approvals", "Room G1, Group rooms");
        checkLayout("approvals");
        browser.pressText("Approve");
        confirm();
        browser.awaitNo(".approvals");
    }

    @Test
    @Order(5)
    void editorWarnsAboutOverlappingSeatsAndMovesThemApart() {
        browser.open(node.uri("/staff#seats/Hall"));
        browser.find(".canvas svg").sendKeys(Keys.ENTER.repeat(20));
        browser.find(".item.seat[aria-label^='Seat A2,']").sendKeys(Keys.ARROW_RIGHT);
        browser.await(".overlaps", "A2 overlaps another seat");
        checkLayout("overlap");
        browser.pressText("Move apart");
        browser.awaitNo(".overlapping, .overlaps button");
        browser.find(".item.seat[aria-label='Seat A2, column 3, row 2']:focus");
        browser.pressText("Save");
        browser.find(".title button.main:disabled");
    }

    @Test
    @Order(6)
    void screensPageGivesTheAddressesOfDevices() {
        open("screens");
        browser.set("[name=displayed]", "Group rooms");
        browser.await(".copyable", "/hall?branch=Lane&area=Group%20rooms");
        browser.await(".presence", "127.0.0.1");
        checkLayout("screens");
        browser.press(".presence button.main");
        browser.fill("dialog [name=name]", "Door");
        browser.press("dialog button.main");
        browser.await("dialog .copyable", "/hall/here.html#key=");
        browser.keys(Keys.ESCAPE);
    }

    @Test
    @Order(7)
    @Tier.Release
    void importSetsTheTimeZoneOfNewLibrariesOnly() throws IOException {
        Path table = Files.writeString(folder.resolve("seats.csv"), "branch,area,label\nLane,Loft,B1\nQuay,Hall,C1\n");
        open("seats");
        browser.pressText("Import");
        browser.find("#table").upload(table);
        browser.set("dialog [name=time_zone]", "Atlantis");
        browser.find("dialog [name=time_zone]:invalid");
        browser.set("dialog [name=time_zone]", "europe/lisbon");
        confirm();
        browser.await(".seat-chip", "C1");
        assertThat(List.of(zoneOf("Lane"), zoneOf("Quay"))).containsExactly("Asia/Tokyo", "Europe/Lisbon");
    }

    @Test
    @Order(8)
    @Tier.Release
    void missingTimeZoneIsPointedOutAndSettingItKeepsTheHours() {
        // Only an earlier release accepted hours without a zone.
        var week = new LibraryCommand.UsualHours(
                Optional.empty(), new TreeMap<>(Map.of(DayOfWeek.MONDAY, List.of(OpenSpan.of(435, 720)))));
        var hours = new LibraryCommand.SetOpeningHours(
                new Scope("Quay", ""), Optional.of(week), new TreeMap<>(), new TreeSet<>(), false);
        node.testNode.gateway.change(Call.bySystem("", Duration.ofMinutes(1)), hours, OpeningHours.class);
        browser.open(node.uri("/staff"));
        browser.press(".no-zone button");
        checkLayout("zone");
        confirm();
        browser.awaitNo(".no-zone");
        assertThat(zoneOf("Quay")).isEqualTo("Asia/Tokyo");
        assertThat(staff.get("/v1/openingHours").toString()).contains("07:15");
    }

    @Test
    @Order(9)
    @Tier.Release
    void menuIsGroupedAndCollapsesOnAPhone() {
        browser.resize(390, 844);
        browser.find("#menu-button[aria-expanded=false]");
        checkLayout("phone");
        browser.press("#menu-button");
        assertThat(browser.texts(".menu nav p")).containsExactly("Desk", "Insights", "Setup");
        checkLayout("menu");
        open("hours");
        browser.find("#menu-button[aria-expanded=false]:focus");
        browser.find(".calendar .dated");
        checkLayout("phone-hours");
    }

    @Test
    @Order(10)
    @Tier.Release
    void deadlinesAndCsvFilesFollowTheRegion() {
        browser.ask("localStorage.setItem('dlsms.language', 'en-GB')");
        browser.open(node.uri("/staff"));
        browser.find(".seat-name");
        assertThat((List<?>) browser.run("""
                const midnight = '2027-01-09T15:00:00Z';
                return [(await import('/modules/staff/loans/loan-parts.js')).formatLoanDeadline(midnight),
                  (await import('/modules/staff/reservations/reservation.js')).dayAndDeadline(midnight)];
                """)).allMatch(text -> text.toString().matches(".*9 Jan.*23:59"));
        browser.ask("localStorage.setItem('dlsms.language', 'de-CH')"); // Swiss German has a decimal point
        browser.open(node.uri("/staff"));
        assertThat(browser.run("""
                let file;
                const make = URL.createObjectURL;
                URL.createObjectURL = (blob) => make(file = blob);
                (await import('/modules/staff/common/components.js')).saveTable('a.csv', [['a', 'b']]);
                return file.text();
                """)).asString().contains("\"a\",\"b\"");
        assertThat(browser.complaints()).isEmpty();
    }

    private static void open(String page) {
        browser.press("nav a[href='#" + page + "']");
        browser.find("nav a[aria-current][href='#" + page + "']");
    }

    private static void confirm() {
        browser.press("dialog footer button.main");
        browser.awaitNo("dialog");
    }

    private static String zoneOf(String branch) {
        return staff.get("/v1/branches/" + branch + "/openDays")
                .get("time_zone")
                .getAsString();
    }

    private static void checkLayout(String picture) {
        browser.picture(Librarian.PICTURES.resolve("setup-" + picture + ".png"));
        assertThat(browser.barriers()).as(picture).isEmpty();
        assertThat(browser.isWiderThanWindow()).as(picture).isFalse();
    }
}
