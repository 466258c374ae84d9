package dlsms.pages;

import static dlsms.http.WebNode.post;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how staff edit seats, plans, opening hours, rules and accounts, on a tablet. */
@NeedsBrowser
@PageFixture(width = 768, height = 1024, librarian = true)
class StaffEditingTest {

    private static final String LOGO = "<svg xmlns='http://www.w3.org/2000/svg' width='96' height='48'>"
            + "<rect width='96' height='48' rx='8' fill='#1d4f91'/></svg>";

    private static WebNode node;
    private static Browser browser;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void start() throws Exception {
        browser.set(".menu select.branch", "Main Library");
        browser.find("[data-seat='1']");
    }

    private static void reserve(int user, int seat) {
        Instant now = node.testNode.clock.now();
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(user, seat, now, now.plusSeconds(7_200));
        assertThat(Librarian.ask(node, post(node.byStaff("/v1/reservations"), body))
                        .statusCode())
                .isEqualTo(200);
    }

    private static String seat(int seat) {
        return node.send(node.byStaff("/v1/seats/" + seat)).body();
    }

    /** Opens a staff page in its initial state. */
    private static void open(String page) {
        browser.open(node.uri("/staff"));
        browser.open(node.uri("/staff#" + page));
    }

    private static void checkLayout(String picture) {
        browser.picture(Librarian.PICTURES.resolve("staff-" + picture + ".png"));
        assertThat(browser.barriers()).isEmpty();
        assertThat(browser.ask("return document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo(true);
    }

    @Test
    void closingASeatMovesItsReservationToAnotherSeat() {
        reserve(1, 1);
        open("seats");
        Librarian.expandAreas(browser);
        browser.press(".seat-chip[aria-label^='Seat 1,']");
        browser.pressText("Close seats");
        browser.press("dialog .effects summary");
        browser.await("dialog .hit", "Alice Johnson");
        browser.fill("dialog [name=reason]", "The lamp is broken");
        checkLayout("close");
        Librarian.confirmEffect(browser, "Close seats and move 1 reservation");
        browser.find(".seat-chip.shut[aria-label*='The lamp is broken']");
        String reservations = node.send(node.byStaff("/v1/users/1/reservations?statuses=CONFIRMED"))
                .body();
        assertThat(reservations).contains("\"seat_id\"").doesNotContain("\"seat_id\":1,");

        browser.press(".seat-chip[aria-label^='Seat 1,']");
        browser.pressText("Reopen");
        browser.awaitNo(".seat-chip.shut[aria-label^='Seat 1,']");
    }

    @Test
    void plannedClosuresAreListedReplacedOnlyOnRequestAndKeptByReopening() {
        var day = node.testNode.clock.now().atZone(ZoneOffset.UTC).toLocalDate().plusDays(20);
        String planned = "{'closing':{'start_time':'%1$sT08:00:00Z','end_time':'%1$sT12:00:00Z','reason':'Painting'}}";
        JsonCalls staff = JsonCalls.staff(node);
        staff.ok("PATCH /v1/seats/17", planned.formatted(day));
        open("seats");
        Librarian.expandAreas(browser);
        closeDialogOfTwoSeats();
        browser.await("dialog .closures", "Painting");
        browser.pressText("Close seats");
        browser.awaitNo("dialog");
        browser.find(".seat-chip.shut[aria-label^='Seat 17,']");

        browser.press(".seat-chip[aria-label^='Seat 17']");
        browser.pressText("Reopen");
        browser.await(".said", "Seats reopened.");
        browser.awaitNo(".seat-chip.shut[aria-label^='Seat 17,']");
        assertThat(seat(17)).contains("Painting");

        closeDialogOfTwoSeats();
        browser.set("dialog [name=lastDay]", day.plusDays(1).toString());
        browser.set("dialog [name=day]", day.toString());
        browser.set("dialog [name=from]", "08:00");
        browser.await("dialog .replaces", "This replaces the closure that starts at the same time: 17 ·");
        checkLayout("replace-closure");
        browser.pressText("Replace closure");
        browser.awaitNo("dialog");
        assertThat(seat(17)).doesNotContain("Painting");
        List.of(17, 18).forEach(id -> staff.ok("PATCH /v1/seats/" + id, "{'closing':{}}"));
    }

    @Test
    void closureUntilFurtherNoticeKeepsItsStartAndItsReason() {
        var day = node.testNode.clock.now().atZone(ZoneOffset.UTC).toLocalDate().plusDays(14);
        open("seats");
        Librarian.expandAreas(browser);
        browser.press(".seat-chip[aria-label^='Seat 19']");
        browser.pressText("Close seats");
        browser.set("dialog [name=day]", day.toString());
        browser.press("dialog [type=checkbox]");
        browser.fill("dialog [name=reason]", "Building works");
        browser.pressText("Close seats");
        browser.awaitNo("dialog");

        assertThat(seat(19)).contains("\"FREE\"", day + "T", "Building works");
        browser.press(".seat-chip[aria-label^='Seat 19'][aria-label*='Building works']");
        browser.pressText("Close seats");
        browser.await("dialog .closures", "Until further notice");
        browser.pressText("Remove");
        browser.awaitNo("dialog");
        assertThat(seat(19)).doesNotContain("Building works");
    }

    private static void closeDialogOfTwoSeats() {
        browser.press(".seat-chip[aria-label^='Seat 17']");
        browser.press(".seat-chip[aria-label^='Seat 18']");
        browser.pressText("Close seats");
    }

    @Test
    void seatCanBeEditedAndRetired() {
        open("seats");
        Librarian.expandAreas(browser);
        browser.press(".seat-chip[aria-label^='Seat 25']");
        browser.pressText("Edit");
        browser.fill("dialog [name=label]", "<b>W</b>");
        browser.press("dialog [name=window]");
        checkLayout("edit-seat");
        browser.pressText("Save");
        browser.await(".seat-chip", "<b>W</b>");
        assertThat(seat(25)).contains("window");
        browser.press(".seat-chip[aria-label^='Seat <b>W</b>']");
        browser.pressText("Retire");
        checkLayout("retire");
        browser.press("dialog footer .main");
        browser.awaitNo(".seat-chip[aria-label^='Seat <b>W</b>']");
        assertThat(seat(25)).contains("\"retired\":true");
    }

    @Test
    void planCanBeDrawnWithTheKeyboard() {
        open("seats/Silent%20Study%20Zone");
        browser.find(".canvas svg").sendKeys(Keys.ENTER, Keys.ENTER);
        browser.find(".item.seat[aria-label='Seat 2, column 3, row 2']").sendKeys(Keys.ARROW_DOWN, Keys.ARROW_DOWN);
        browser.find(".item.seat[aria-label='Seat 2, column 3, row 3']").sendKeys(Keys.CONTROL + "z");
        browser.find(".item.seat[aria-label='Seat 2, column 3, row 3']").sendKeys(Keys.CONTROL + "z");
        browser.find(".item.seat[aria-label='Seat 2, column 3, row 2']").sendKeys(Keys.ARROW_RIGHT);
        browser.pressText("Walls");
        browser.pressText("Table");
        browser.pressText("Edit text");
        browser.fill("dialog [name=text]", "<i>Maps</i>");
        checkLayout("plan-text");
        browser.pressText("Change");
        browser.await(".item.table text", "<i>Maps</i>");
        checkLayout("plan-keys");
        browser.pressText("Save");
        browser.await(".said", "Plan saved.");
        assertThat(seat(2)).contains("\"position\":{\"x\":1200,\"y\":600}");
        assertThat(node.send(node.byStaff("/v1/branches/Main%20Library/areas")).body())
                .contains("\"kind\":\"WALL\"", "\"kind\":\"TABLE\"", "Maps");
    }

    @Test
    void planKeepsWhatAColleagueDrawsBeforeAndWhileItIsEdited() {
        String area = "PATCH /v1/branches/Main%20Library/areas/Group%20Study%20Zone";
        String wall = "{'kind':'WALL','x':20,'y':20,'width':900,'height':900}";
        String table = "{'kind':'TABLE','x':100,'y':1000,'width':400,'height':100,'text':'Atlases'}";
        JsonCalls colleague = JsonCalls.staff(node);
        open("seats");
        browser.find(".area-card");
        colleague.ok(area, "{'plan':{'shapes':[%s]}}".formatted(wall));
        browser.press("a[href='#seats/Group%20Study%20Zone']");
        browser.find(".item.wall");
        browser.pressText("Text");
        colleague.ok(area, "{'plan':{'shapes':[%s,%s]}}".formatted(wall, table));
        browser.pressText("Save");
        browser.await(".alert", "a colleague has changed this plan");
        browser.await(".item.table text", "Atlases");
        browser.pressText("Save");
        browser.await(".said", "Plan saved.");
        assertThat(colleague.ok(area, "{}").toString()).contains("WALL", "Atlases", "LABEL");
    }

    @Test
    void planAsksBeforeItUndoesAColleaguesMoveOfTheSameSeat() {
        JsonCalls colleague = JsonCalls.staff(node);
        int id = colleague
                .ok("POST /v1/branches/Main Library/seats", "{'area':'Alcove','label':'N1'}")
                .get("id")
                .getAsInt();
        colleague.ok("PATCH /v1/seats/" + id, "{'position':{'x':400,'y':400}}");
        open("seats");
        browser.press("a[href='#seats/Alcove']");
        browser.find(".item.seat").sendKeys(Keys.ARROW_DOWN);
        colleague.ok("PATCH /v1/seats/" + id, "{'position':{'x':2222,'y':400}}");
        browser.pressText("Save");
        browser.await(".alert", "a colleague has moved or renamed these seats in the meantime: N1");
        assertThat(seat(id)).contains("\"x\":2222");

        browser.pressText("Save");
        browser.await(".said", "Plan saved.");
        assertThat(seat(id)).doesNotContain("\"x\":2222");
        colleague.ok("PATCH /v1/seats/" + id, "{'retired':true}");
    }

    @Test
    void newPersonDoesNotTakeAnotherPersonsCard() {
        JsonCalls diana = JsonCalls.account(node, "D77", "{'name':'Diana Holt','card':'7300518'}");
        open("people");
        browser.pressText("Add a person");
        browser.fill("dialog [name=name]", "Vera Lind");
        browser.fill("dialog [name=student_id]", "V77");
        browser.fill("dialog [name=card]", "7300518");
        browser.pressText("Add");
        browser.await("dialog .alert", "is the card of Diana Holt");
        assertThat(diana.get("/v1/users/me").get("card").getAsString()).isEqualTo("7300518");
        browser.press("dialog .close");
    }

    @Test
    void importedHolidayClosesADayThatStaffCanReopen() throws IOException {
        // Use the day after tomorrow: late in the evening, other tests' reservations last until tomorrow.
        var day = node.testNode.clock.now().atZone(ZoneOffset.UTC).toLocalDate().plusDays(2);
        Path calendar = folder.resolve("holidays.ics");
        Files.writeString(
                calendar,
                String.join(
                        "\r\n",
                        "BEGIN:VCALENDAR",
                        "VERSION:2.0",
                        "PRODID:test",
                        "BEGIN:VEVENT",
                        "UID:1",
                        "DTSTART;VALUE=DATE:" + day.toString().replace("-", ""),
                        "SUMMARY:Founders' Day",
                        "END:VEVENT",
                        "END:VCALENDAR",
                        ""));
        open("hours");
        browser.pressText("Holidays");
        browser.find("#ics").upload(calendar);
        checkLayout("holidays");
        browser.pressText("Import");
        String shut = ".day.shut[data-date='" + day + "']";
        browser.await(shut, "Founders' Day");
        browser.press(shut);
        browser.press("dialog [value=usual]");
        checkLayout("day");
        browser.pressText("Save");
        browser.awaitNo(shut);
    }

    @Test
    void rulesPageShowsWhatNewRulesWouldHaveRefused() {
        reserve(2, 20);
        open("rules");
        browser.pressText("+ Longest reservation");
        browser.fill("[name=minutes_max]", "1");
        browser.await(".effect", "In the last four weeks");
        checkLayout("rules-tried");
        browser.pressText("Save");
        browser.await(".said", "Rules saved.");
        assertThat(node.send(node.byStaff("/v1/branches/Main%20Library/bookingRules"))
                        .body())
                .contains("\"minutes_max\":60");
    }

    @Test
    void staffSetTheLibrarysNameLogoAndLinks() throws IOException {
        open("library");
        browser.fill("[name=name]", "Bibliothek <b>Mitte</b>");
        choose("huge.png", new byte[74_901]);
        browser.await(".alert", "This image is 75 kB.");
        choose("notes.png", "no picture".getBytes(UTF_8));
        browser.await(".alert", "This file isn’t a supported image");
        choose("logo.svg", LOGO.getBytes(UTF_8));
        browser.find(".effect .brand img");
        refused("colour", "red", "Enter a six-digit hex colour");
        refused("colour", "#ffd100", "This colour is hard to see");
        browser.fill("[name=colour]", "#1d4f91");
        refused("imprint_url", "javascript:alert(1)", "Enter the full address for “Legal notice”");
        browser.fill("[name=imprint_url]", "https://library.example.org/imprint");
        browser.resize(390, 844);
        refused("privacy_url", "http://library.example.org", "Enter the full address for “Privacy”");
        checkLayout("library-refused");
        browser.resize(768, 1024);
        browser.fill("[name=privacy_url]", "https://library.example.org/privacy");
        browser.pressText("Save");
        browser.await(".said", "Branding saved.");
        checkLayout("library");
        assertThat(node.send(node.request("/v1/library")).body())
                .contains("Mitte", "data:image/svg+xml;base64,", "#1d4f91", "/imprint", "/privacy");

        browser.pressText("Remove logo");
        browser.awaitNo(".effect .brand img");
        browser.run("""
                const send = window.fetch;
                window.fetch = (...request) => {
                  if (request[1]?.method === 'PATCH') {
                    window.fetch = send;
                    window.shownWhileSaving = document.querySelector('.said').textContent;
                  }
                  return send(...request);
                };""");
        browser.pressText("Save");
        browser.awaitThat("return window.shownWhileSaving === ''");
        browser.await(".said", "Branding saved.");
        assertThat(node.send(node.request("/v1/library")).body()).doesNotContain("data:image");
    }

    private static void choose(String name, byte[] content) throws IOException {
        Path file = Files.write(folder.resolve(name), content);
        browser.find("[name=logo]").upload(file);
    }

    private static void refused(String field, String text, String sentence) {
        browser.fill("[name=" + field + "]", text);
        browser.pressText("Save");
        browser.await(".alert", sentence);
        assertThat(browser.ask("return document.activeElement.name")).isEqualTo(field);
    }

    @Test
    void failedRoleAssignmentKeepsTheSignInCodeAndCanBeRetried() {
        open("people");
        browser.pressText("Add a person");
        browser.fill("dialog [name=name]", "Rita Retry");
        browser.fill("dialog [name=student_id]", "R77");
        browser.set("dialog [name=role]", "DESK");
        browser.run("""
                const send = window.fetch;
                window.isFailing = true;
                window.fetch = async (address, how) =>
                  isFailing && how?.method === 'PATCH' ? new Response('{}', { status: 400 }) : send(address, how);""");
        browser.pressText("Add");
        browser.await(".codes", "Rita Retry");
        browser.awaitResponses();
        browser.find("dialog .alert");
        List<String> codes = browser.texts(".codes strong");

        browser.run("window.isFailing = false");
        browser.pressText("Add");
        browser.awaitNo("dialog form");
        assertThat(browser.texts(".codes strong")).hasSize(1).isEqualTo(codes);
        assertThat(node.send(node.byStaff("/v1/users?query=R77")).body()).contains("\"staff_role\":\"DESK\"");
        browser.pressText("Done");
    }

    @Test
    void staffCreateBlockAndEraseAnAccount() {
        open("people");
        browser.pressText("Add a person");
        browser.fill("dialog [name=name]", "Zoë \"Z\" <i>Zander</i>");
        browser.fill("dialog [name=student_id]", "0042");
        browser.fill("dialog [name=group]", "bachelor, access");
        checkLayout("add-person");
        browser.pressText("Add");
        browser.await(".codes", "Zoë \"Z\" <i>Zander</i>");
        browser.pressText("Done");
        browser.await("td", "bachelor; access");
        browser.pressText("Zoë \"Z\" <i>Zander</i>");
        browser.pressText("Edit");
        browser.press("dialog [name=blocked]");
        checkLayout("edit-person");
        JsonCalls colleague = JsonCalls.staff(node);
        colleague.ok("PATCH /v1/users/student:0042", "{'group':'doctoral'}");
        browser.pressText("Save");
        browser.await("td", "blocked");
        assertThat(colleague.get("/v1/users/student:0042").toString()).contains("doctoral");
        browser.pressText("Zoë \"Z\" <i>Zander</i>");
        browser.pressText("Create sign-in code");
        browser.find("dialog .code");
        checkLayout("code");
        browser.press("dialog .close");
        browser.pressText("Zoë \"Z\" <i>Zander</i>");
        browser.pressText("Edit");
        browser.pressText("Erase");
        browser.pressText("Erase permanently");
        browser.await(".said", "Personal data erased.");
        assertThat(node.send(node.byStaff("/v1/users?query=Zander")).body()).doesNotContain("0042");
    }
}
