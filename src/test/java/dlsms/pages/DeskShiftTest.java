package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.core.model.ProfileField;
import dlsms.core.model.value.Role;
import dlsms.core.storage.StoppedFolder;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.service.TestNode;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the staff pages offer each role what it needs, and nothing else. */
@NeedsBrowser
class DeskShiftTest {

    private static WebNode node;
    private static JsonCalls staff;
    private static Browser browser;
    private static int accounts;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Path data = folder.resolve("node");
        try (var before = new WebNode(TestNode.withSampleData(data))) {
            List.of("Ida", "Jon", "Kim", "Lea").forEach(id -> JsonCalls.student(before, id));
        }
        // In old data, accounts can share a card.
        storeCard(data, "Ida", "4711");
        storeCard(data, "Jon", "c815");
        storeCard(data, "Kim", "4711");
        storeCard(data, "Lea", "C815");
        node = new WebNode(TestNode.withSampleData(data));
        staff = JsonCalls.staff(node);
        browser = new Browser(1280, 820);
    }

    private static void storeCard(Path data, String studentId, String card) {
        StoppedFolder.changeUser(
                data,
                studentId,
                user -> user.with(user.details().with(user.details().profile().with(Map.of(ProfileField.CARD, card)))));
    }

    @AfterAll
    static void stop() {
        browser.close();
        node.close();
    }

    /** Opens the staff pages as a new user with this role in the main library, and returns the menu. */
    private static List<String> signIn(String role) {
        return signIn(role, "'branches':['Main Library']");
    }

    private static List<String> signIn(String role, String branches) {
        accounts += 1;
        int user = JsonCalls.account(node, role + accounts, "{'staff_of':{'role':'" + role + "'," + branches + "}}")
                .id();
        browser.open(URI.create("about:blank"));
        node.setSessionCookie(browser, user, Role.STUDENT);
        browser.open(node.uri("/"));
        browser.run("localStorage.setItem('dlsms.signed-in', 'yes')");
        Librarian.unfoldToday(browser);
        browser.open(node.uri("/staff"));
        browser.find(".menu nav a");
        return ((List<?>) browser.ask("return [...document.querySelectorAll('.menu nav a')].map((each) => each.hash)"))
                .stream().map(String::valueOf).toList();
    }

    @Test
    void deskAssistantChecksInReservesAndHandsOutAKey() {
        Instant now = node.testNode.clock.now().truncatedTo(ChronoUnit.MINUTES);
        LocalDate today = LocalDate.ofInstant(now, ZoneId.of("Europe/Berlin"));
        staff.ok("PATCH /v1/users/1", "{'card':'04A21B'}");
        // Not seat 1, because another test assigns the first free seat to somebody on the waitlist.
        staff.ok(
                "POST /v1/reservations",
                "{'user':'1','seat_id':3,'start_time':'%s','end_time':'%s'}".formatted(now, now.plusSeconds(7_200)));
        staff.ok("POST /v1/branches/Main Library/loanPlaces", "{'kind':'LOCKER','area':'Cellar','labels':'L1'}");
        staff.ok(
                "POST /v1/loans",
                "{'place_id':1,'user':'2','first_day':'%s','last_day':'%s'}".formatted(today, today.plusDays(9)));
        assertThat(signIn("DESK")).containsExactly("#today", "#waiting", "#loans");
        browser.find("[data-seat='3'] .block");

        browser.press("#find");
        browser.keys("04:a2:1b", Keys.ENTER);
        browser.await("dialog", "Alice Johnson");
        browser.find("dialog .seats-of button:focus");
        assertThat(browser.texts("dialog footer button")).hasSize(1);
        browser.picture(Librarian.PICTURES.resolve("desk-person.png"));
        browser.enter();
        browser.find("[data-seat='3'] .block.in");

        browser.press(".top button.main");
        browser.fill("dialog input[name=who]", "S2021003");
        browser.press("dialog .people button");
        Librarian.chooseSeat(browser, "4");
        browser.press("dialog button.main");
        browser.find("[data-seat='4'] .block");

        browser.press("nav a[href='#loans']");
        browser.press("[data-does=hand-over]");
        browser.fill("dialog input[name=key]", "K1");
        browser.press("dialog button.main");
        browser.find("[data-key=OUT]");
        browser.awaitNo(".tabs, #save");
        browser.picture(Librarian.PICTURES.resolve("desk-loans.png"));
        assertThat(browser.barriers()).isEmpty();

        browser.run("location.hash = '#rules'");
        browser.find("nav a[href='#today'][aria-current]");
        browser.awaitResponses();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void closedDayLinksToTheOpeningHoursOnlyForThoseWhoMayOpenThem() {
        LocalDate closed =
                LocalDate.ofInstant(node.testNode.clock.now(), ZoneId.of("UTC")).plusDays(200);
        staff.ok("POST /v1/openingHours:set", "{'branch':'Main Library','special_days':[{'date':'" + closed + "'}]}");
        for (String role : List.of("DESK", "MANAGER")) {
            signIn(role);
            browser.set("[name=shown-date]", closed.toString());
            browser.find(".closed-day");
            assertThat(browser.texts(".closed-day a")).hasSize(role.equals("DESK") ? 0 : 1);
        }
    }

    @Test
    void reportMarksItsSeatAndItsTextIsShownWithItsAuthorAndInHerData() {
        Instant now = node.testNode.clock.now();
        JsonElement seat = staff.ok("POST /v1/branches/Main Library/seats", "{'area':'Attic'}")
                .get("id");
        staff.ok("PATCH /v1/seats/" + seat, "{'position':{'x':3000,'y':2000}}");
        JsonCalls alma = JsonCalls.account(node, "Alma", "{'name':'Alma First'}");
        JsonCalls bruno = JsonCalls.account(node, "Bruno", "{'name':'Bruno Second'}");
        for (JsonCalls reporter : List.of(alma, bruno)) {
            String stay = "POST /v1/reservations/"
                    + reporter.ok(
                                    "POST /v1/reservations",
                                    "{'seat_id':%s,'start_time':'%s','end_time':'%s'}"
                                            .formatted(seat, now, now.plusSeconds(3_600)))
                            .get("id");
            String text = reporter.equals(alma) ? "Loose socket" : "";
            JsonElement latest = reporter.ok(
                            stay + ":reportProblem", "{'kind':'BROKEN','description':'%s'}".formatted(text))
                    .get("id");
            staff.ok("POST /v1/reservations/" + latest + ":end", "{}");
        }

        signIn("MANAGER");
        browser.await(".seat-name.reported", "Broken");
        browser.ask("document.querySelector('.seat-name.reported').scrollIntoView({ block: 'center' })");
        browser.picture(Path.of("target/pictures/reported-timeline.png"));
        browser.run("location.hash = '#seats'");
        browser.await(".area-card[aria-label=Attic] .area-note", "Reported");
        browser.press(".area-card[aria-label=Attic] [aria-expanded]");
        browser.await(".seat-chip.reported", "Broken");
        assertThat(browser.barriers()).isEmpty();
        browser.picture(Path.of("target/pictures/reported-list.png"));
        browser.press(".area-card[aria-label=Attic] a.button");
        browser.find(".item.seat.reported[aria-label*=Broken] .report-badge");
        browser.picture(Path.of("target/pictures/reported-plan.png"));

        signIn("DESK");
        browser.await("li.report .author", "Written by Alma First");
        assertThat(browser.find("li.report").getText()).containsSubsequence("Loose socket", "Alma First");
        assertThat(browser.barriers()).isEmpty();

        browser.open(URI.create("about:blank"));
        node.setSessionCookie(browser, alma.id(), Role.STUDENT);
        browser.open(node.uri("/#me"));
        browser.press(".my-data summary");
        browser.press("[data-list=report-texts] summary");
        browser.await("[data-list=report-texts]", "Loose socket");
        staff.ok("POST /v1/seats/" + seat + ":endReport", "{}");
    }

    /** Replaces the response to every search for people with the result of this script. */
    private static void answerSearchesWith(String script) {
        browser.run("""
                const send = window.fetch;
                window.fetch = (path, how) => String(path).includes('query=') ? %s : send(path, how);
                """.formatted(script));
    }

    @Test
    void searchesDropTheMatchesOfThePreviousText() {
        signIn("MANAGER", "'all_branches':true");
        browser.fill("#find", "Alice");
        browser.await("#found", "Alice Johnson");
        browser.press(".top button.main");
        browser.fill("dialog input[name=who]", "Alice");
        browser.await("dialog .people", "Alice Johnson");
        answerSearchesWith("new Promise(() => {})");

        browser.fill("dialog input[name=who]", "Bob");
        browser.press("dialog button.main");
        browser.await("dialog", "Search for a person and select them first.");

        browser.press("dialog header button");
        browser.fill("#find", "Bob");
        browser.await(".finder", "Loading…");
        browser.awaitNo("#found li");
    }

    @Test
    void searchesSayWhenTheyAreCutOffEmptyOrFailed() {
        signIn("MANAGER", "'all_branches':true");
        browser.fill("#find", "S2021");
        browser.await(".finder", "Showing the first 8 matches.");
        browser.fill("#find", "987654");
        browser.await(".finder", "Press Enter to look up reservation 987654.");
        browser.press(".top button.main");
        browser.fill("dialog input[name=who]", "Nobody");
        browser.await("dialog", "No results.");
        answerSearchesWith("Promise.resolve(Response.json({ reason: 'INTERNAL' }, { status: 500 }))");
        browser.fill("dialog input[name=who]", "Bob");
        browser.await("dialog", "Something went wrong");
    }

    @Test
    void takenSeatsAreMarkedForAMoveAndNotProposedToThoseWhoWait() {
        // A later start could be after midnight, and so not on the timeline.
        Instant start = node.testNode.clock.now().truncatedTo(ChronoUnit.MINUTES);
        Instant end = start.plusSeconds(3_600);
        for (int id : List.of(6, 7)) {
            staff.ok(
                    "POST /v1/reservations",
                    "{'user':'%d','seat_id':%d,'start_time':'%s','end_time':'%s'}".formatted(id, id, start, end));
        }
        staff.ok(
                "POST /v1/waitlist",
                "{'user':'8','seat_id':7,'desired_time':'%s','desired_end_time':'%s'}".formatted(start, end));
        signIn("MANAGER");
        browser.press("[data-seat='6'] .block");
        browser.fill("dialog .seat-picker [role=combobox]", "7");
        browser.await("dialog #seat-picker-7", "taken at this time");
        browser.press("dialog header button");

        browser.press("nav a[href='#waiting']");
        browser.pressText("Assign seat");
        browser.press("dialog button.main");
        browser.await("body", "is reserved for Henry Ford");
    }

    @Test
    void analystGetsOnlyReports() {
        assertThat(signIn("ANALYST")).containsExactly("#reports");
        browser.pressText("All figures by area");
        browser.find("a[href*='report:export']");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void administratorSeesWhoSharesACardAndGivesOneOfThemAnother() {
        signIn("ADMINISTRATOR");
        browser.press("nav a[href='#people']");
        browser.await("#content > .sheets", "Lea");
        browser.press(".shared-cards summary");
        browser.await(".shared-cards tbody", "Lea");
        browser.picture(Librarian.PICTURES.resolve("shared-cards.png"));
        assertThat(browser.texts(".shared-cards button")).containsExactly("Ida", "Kim", "Jon", "Lea");
        assertThat(browser.barriers()).isEmpty();

        browser.press(".shared-cards button");
        browser.press("dialog footer button:nth-child(2)");
        browser.set("dialog input[name=card]", "4712");
        browser.press("dialog button.main");
        browser.awaitNo(".shared-cards tr:nth-child(3)");
        assertThat(browser.texts(".shared-cards button")).containsExactly("Jon", "Lea");
        browser.awaitResponses();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void administratorGivesAUserTheDeskRole() {
        assertThat(signIn("ADMINISTRATOR"))
                .contains("#people", "#library", "#messages", "#log")
                .doesNotContain("#cluster", "#retention");
        browser.press("nav a[href='#people']");
        browser.find(".shared-cards"); // it moves the table down when it appears
        browser.pressText("Bob Smith");
        browser.press("dialog footer button:nth-child(2)");
        assertThat(browser.texts("dialog select[name=role] option")).doesNotContain("Full access", "Server operator");
        browser.set("dialog select[name=role]", "DESK");
        browser.find("dialog input[name=all-branches]");
        browser.picture(Librarian.PICTURES.resolve("staff-role.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.press("dialog button.main");
        browser.awaitThat("""
                return [...document.querySelectorAll('#content > .sheets tr')]
                  .some((row) => row.innerText.includes('Bob Smith') && row.innerText.includes('Desk assistant'))""");

        assertThat(staff.get("/v1/users/2").getAsJsonArray("staff_branches")).hasSize(1);
        assertThat(browser.complaints()).isEmpty();
    }
}
