package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests a new library's first day in a real browser: the setup checklist, the desk and a hall screen. Each test
 * continues from the previous one.
 */
@NeedsBrowser
@PageFixture(width = 1280, height = 820, sampleData = false)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StaffFirstDayTest {

    private static final String LONG_BRANCH = "Bereichsbibliothek Wirtschaftswissenschaften";
    private static final String LONG_NAME = "Maximiliane Schulze-Lüdenscheidt";

    /** Defines a function that returns whether an element's centre is in the viewport and not covered. */
    private static final String IN_SIGHT = """
            const inSight = (each) => {
              const { x, y, width, height } = each.getBoundingClientRect();
              return each.contains(document.elementFromPoint(x + width / 2, y + height / 2));
            };
            """;

    private static WebNode node;
    private static LaneLibrary lane;
    private static Browser browser;

    /** A time zone in which it is early afternoon when the test runs. */
    private static ZoneId zone;

    @BeforeAll
    static void start() throws Exception {
        lane = new LaneLibrary(node);
        int behind = node.testNode.clock.now().atOffset(ZoneOffset.UTC).getHour() - 13;
        zone = ZoneId.of("Etc/GMT%+d".formatted(behind));
        Librarian.signIn(node, browser);
    }

    @Test
    @Order(1)
    void setupChecklistShowsProgressAndLinksToOpenSteps() {
        browser.await(".steps", "0 of 7 done");
        checkLayout("first-steps-empty");
        browser.find("[data-step=seats] a").sendKeys(Keys.ENTER);
        browser.await("h1", "Seats and plans");
        browser.find("dialog [name=branch]");

        addSeats();
        lane.postAsStaff(
                "/v1/openingHours:set",
                ("{'time_zone':'%s','week':[{'days':['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY',"
                                + "'SUNDAY'],'opens':'08:00','closes':'22:00'}],"
                                + "'special_days':[{'date':'%s','reason':'Stocktaking'}]}")
                        .formatted(zone, LocalDate.now(zone).plusDays(1)));
        browser.open(node.uri("/staff"));
        browser.await(".to-steps", "Next: Rules");
        browser.set(".menu select.branch", "Lane");
        browser.press(".to-steps");
        browser.await("[data-step=seats].done", "254 seats · 3 areas");
        browser.find("[data-step=hours].done");
        browser.find("[data-step=codes] input").sendKeys(Keys.SPACE);
        browser.await(".steps", "3 of 7 done");
        checkLayout("first-steps");
        browser.find("[data-step=sign-in] button").sendKeys(Keys.ENTER);
        browser.await("dialog li", "Sign-in with ID and password");
        checkLayout("first-steps-sign-in");
        browser.keys(Keys.ESCAPE);
        browser.awaitNo("dialog");
        browser.pressText("Stop reminding me");
        browser.find(".to-steps:not(.open):focus");
    }

    @Test
    @Order(2)
    void printedCodeSlipsWarnAboutALocalAddress() {
        browser.press("[data-step=people] a");
        browser.pressText("Add a person");
        browser.fill("dialog [name=name]", LONG_NAME);
        browser.fill("dialog [name=student_id]", "M0");
        browser.pressText("Add");
        browser.await("[role=alert]", "it only works on this computer");
        browser.await(".codes li", "Test only");
        checkLayout("slips-local");
        browser.fill("[name=address]", "seats\n");
        browser.await("[role=alert]", "invalid or too long");
        browser.find(".title button.main:disabled");
        browser.fill("[name=address]", "http://192.168.1.20:8080\n");
        browser.await("[role=alert]", "only works inside your network");
        browser.fill("[name=address]", "https://seats.example.org/staff\n");
        browser.await(".codes li", "Go to seats.example.org and");
        browser.awaitNo("[role=alert], .trial");
    }

    @Test
    @Order(3)
    @Tier.Release
    void deskTimelineStartsNearNowAndKeepsItsControlsVisible() {
        addReservations();
        browser.ask("localStorage.removeItem('dlsms.first-steps')"); // as for a colleague who didn't do the setup
        browser.open(node.uri("/staff"));
        browser.await(".todo", LONG_NAME);
        browser.awaitThat("return localStorage.getItem('dlsms.first-steps').includes('away')");
        browser.awaitNo(".to-steps.open");
        browser.awaitThat(IN_SIGHT + "return document.querySelector('.grid').scrollLeft > 200"
                + " && inSight(document.querySelector('.hours .now'))");
        assertThat(cutOff(".todo .name, .block > span, .seat-name")).isEmpty();
        checkLayout("today-near-now");

        browser.ask("document.querySelector('.grid').scrollTo(9999, 9999); scrollTo(0, 9999)");
        assertThat(browser.ask(IN_SIGHT + "return ['#find', '.todo h2'].map((each) => document.querySelector(each))"
                        + ".every(inSight)"))
                .isEqualTo(true);
        browser.ask("document.querySelector('.grid h2 button').focus({ preventScroll: true })");
        for (int press = 0; press < 3; press++) {
            browser.keys(Keys.TAB);
            browser.awaitThat(IN_SIGHT + "return inSight(document.activeElement)");
        }
    }

    @Test
    @Order(4)
    @Tier.Release
    void collapsedAreaStaysCollapsedAndClosedDaysAreMarked() {
        lane.postAsStaff(
                "/v1/openingHours:set",
                ("{'branch':'Lane','area':'Zeitschriften','time_zone':'%s',"
                                + "'special_days':[{'date':'%s','open_times':[{'opens':'10:00','closes':'12:00'}]}]}")
                        .formatted(zone, LocalDate.now(zone).plusDays(1)));
        browser.find(".grid .area:nth-of-type(2) h2 button").sendKeys(Keys.ENTER);
        browser.open(node.uri("/staff"));
        browser.await(".grid h2 [aria-expanded=false]", "Lesesaal");
        assertThat(browser.texts(".grid li")).hasSize(14);
        browser.press(".days button[aria-label='Next day']");
        browser.await(".closed-day", "Stocktaking");
        browser.await(".closed-day", "Reopens");
        assertThat(browser.texts(".grid h2 small")).containsExactly("Closed", "Closed", "8 seats");
        browser.await(".closed-day", "Still open: Zeitschriften");
        checkLayout("today-closed");
        browser.pressText("Now");
        browser.awaitNo(".closed-day");
        browser.resize(390, 844);
        checkLayout("today-phone");
        browser.resize(800, 1100);
        browser.picture(Librarian.PICTURES.resolve("today-tablet.png"));
        browser.resize(1280, 820);
    }

    @Test
    @Order(5)
    @Tier.Release
    void staffCanCheckInAUserWithAScreenReader() {
        browser.find("#find").sendKeys("Maximil");
        browser.awaitThat("return document.querySelector('.finder [role=status]').textContent !== ''");
        assertThat(announced("status")).contains("1 result. Press Enter to open it.");
        assertThat(announced("option")).contains(LONG_NAME + " M0");
        browser.enter();
        browser.find("dialog .seats-of button:focus");
        assertThat(announced("dialog")).singleElement().asString().startsWith(LONG_NAME);
        assertThat(announced("button")).anyMatch(each -> each.matches("Check in Seat G1 .* due by .*"));
        browser.enter();
        browser.awaitNo("dialog");
        browser.await(".said", "is checked in at seat");
        assertThat(announced("status")).contains(LONG_NAME + " is checked in at seat G1.");
        browser.find("#find:focus");

        browser.find(".block.in");
        assertThat(announced("heading")).contains("Today", "Due now 2");
        assertThat(announced("button")).anyMatch(each -> each.matches("Check in: Ada Okafor Seat G2 due by .*"));
        browser.find(".todo li:last-child > button:last-child").sendKeys("");
        browser.enter();
        browser.find("#find:focus");
    }

    @Test
    @Order(6)
    @Tier.Release
    void longGermanNamesAndLargeTextFit() {
        browser.set(".menu select.branch", LONG_BRANCH);
        browser.await(".place", LONG_BRANCH);
        browser.set(".menu footer select", "de");
        browser.await("nav", "Heute");
        browser.await(".seat-name", "Gruppenarbeitsraum 2");
        assertThat(browser.texts(".menu select.branch option")).hasSize(5);
        assertThat(cutOff(".menu, .place, nav a, .grid h2 button, .seat-name")).isEmpty();
        assertThat(browser.find(".place").height()).as("two lines").isLessThan(70);
        checkLayout("today-german");
        browser.set(".menu select.branch", "Lane");
        browser.find(".block");

        browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", 32)));
        browser.awaitThat("return getComputedStyle(document.querySelector('nav a')).fontSize === '30px'");
        browser.ask("document.getElementById('content').scrollIntoView()");
        checkLayout("today-200");
        browser.press(".todo button.name");
        assertThat(cutOff("dialog")).isEmpty();
        checkLayout("today-200-dialog");
        for (String page : List.of("seats", "hours", "rules", "people", "library", "start")) {
            browser.open(node.uri("/staff#" + page));
            browser.find("[aria-current][href='#" + page + "']");
            browser.find("#content :is(.area-card, .calendar .day, .effect, .table, #branding, .steps .done)");
            browser.ask("document.getElementById('content').scrollIntoView()");
            browser.picture(Librarian.PICTURES.resolve("staff-200-" + page + ".png"));
            assertThat(browser.isWiderThanWindow()).as(page).isFalse();
        }
        browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", 16)));
        browser.set(".menu footer select", "zh");
        browser.await("[data-step=people].done", "已创建首批账号");
        browser.set(".menu footer select", "en");
        browser.await("h1", "Getting started");
    }

    @Test
    @Order(7)
    @Tier.Release
    void planOnTheHallScreenFillsTheDisplay() {
        browser.open(node.uri("/hall?branch=Lane&area=Galerie"));
        browser.press("button.main");
        browser.find(".floor .table");
        browser.await(".floor .caption", "Galerie Nord");
        fillsTheScreen("hall-six");
        browser.open(node.uri("/hall?branch=Lane&area=Lesesaal&light"));
        browser.find(".floor .walls");
        fillsTheScreen("hall-hundreds");
        browser.open(node.uri("/hall?branch=Lane&area=Zeitschriften"));
        browser.find(".floor .seat");
        fillsTheScreen("hall-rows");

        browser.open(node.uri("/staff#start"));
        browser.await("[data-step=screen].done", "A screen is set up.");
        assertThat(browser.complaints()).isEmpty();
    }

    private static void fillsTheScreen(String picture) {
        for (boolean isPortrait : List.of(true, false)) {
            browser.resize(isPortrait ? 720 : 1280, isPortrait ? 1280 : 720);
            browser.awaitThat("""
                    const plan = document.querySelector('.floor svg');
                    const [box, scale] = [plan.getBBox(), plan.getScreenCTM().a];
                    const [wide, high] = [box.width * scale / innerWidth, box.height * scale / innerHeight];
                    return Math.max(wide, high) > 0.7 && wide * high > 0.35
                      && document.documentElement.scrollHeight <= innerHeight;
                    """);
            browser.picture(Librarian.PICTURES.resolve(picture + (isPortrait ? "-portrait.png" : ".png")));
        }
        assertThat(browser.barriers()).as(picture).isEmpty();
    }

    private static void checkLayout(String picture) {
        browser.picture(Librarian.PICTURES.resolve(picture + ".png"));
        assertThat(browser.barriers()).as(picture).isEmpty();
        assertThat(browser.isWiderThanWindow()).as(picture).isFalse();
    }

    /** Returns the texts of the elements that are too small for their content. */
    private static List<?> cutOff(String css) {
        return (List<?>) browser.ask(
                "return [...document.querySelectorAll(arguments[0])].filter((each) => each.scrollWidth"
                        + " > each.clientWidth + 1 || (!each.matches('dialog') && each.scrollHeight"
                        + " > each.clientHeight + 2)).map((each) => each.textContent)",
                css);
    }

    /**
     * Returns what a screen reader announces for each element with this role: its name or text, and its description.
     */
    private static List<String> announced(String role) {
        var tree = new Gson()
                .fromJson(new Gson().toJsonTree(browser.tell("Accessibility.getFullAXTree", Map.of())), Tree.class);
        return tree.nodes().stream()
                .filter(each -> !each.ignored() && Value.of(each.role()).equals(role))
                .map(each -> (tree.text(each) + " " + Value.of(each.description())).strip())
                .toList();
    }

    private record Tree(List<Node> nodes) {

        String text(Node of) {
            var children = nodes.stream().filter(each -> of.nodeId().equals(each.parentId()));
            return Value.of(of.name()).isEmpty()
                    ? String.join("", children.map(this::text).toList())
                    : Value.of(of.name());
        }
    }

    private record Node(String nodeId, String parentId, boolean ignored, Value role, Value name, Value description) {}

    private record Value(String value) {

        static String of(Value given) {
            return given == null || given.value() == null ? "" : given.value();
        }
    }

    /** Adds five branches. Lane has six seats at one table, 240 at long tables, and eight without a plan. */
    private static void addSeats() {
        var table = new StringBuilder("branch,area,label,plan_x,plan_y\n");
        var tables = new ArrayList<>(List.of("{'kind':'WALL','x':200,'y':200,'width':8400,'height':5900}"));
        for (int seat = 0; seat < 6; seat++) {
            table.append("Lane,Galerie,G%d,%d,%d\n".formatted(seat + 1, 1000 + seat % 3 * 500, 1000 + seat / 3 * 700));
        }
        for (int seat = 0; seat < 240; seat++) {
            int x = 600 + seat % 20 * 380 + seat % 20 / 10 * 380;
            int y = 600 + seat / 40 * 930 + seat / 20 % 2 * 500;
            table.append("Lane,Lesesaal,L%d,%d,%d\n".formatted(seat + 1, x, y));
            if (seat % 10 == 0 && seat / 20 % 2 == 0) {
                tables.add("{'kind':'TABLE','x':%d,'y':%d,'width':3760,'height':140}".formatted(x - 170, y + 180));
            }
        }
        for (int seat = 1; seat <= 8; seat++) {
            table.append("Lane,Zeitschriften,Z%d,,\n".formatted(seat));
        }
        for (String branch : List.of(LONG_BRANCH, "Medizin", "Musik", "Theologie")) {
            table.append(branch).append(",Zeitschriftenlesesaal im Erdgeschoss,Gruppenarbeitsraum 2,,\n");
        }
        importTable("seats", table.toString());
        drawPlan("Lesesaal", String.join(",", tables));
        drawPlan(
                "Galerie",
                "{'kind':'WALL','x':600,'y':550,'width':1800,'height':1450,'text':'Galerie Nord'},"
                        + "{'kind':'TABLE','x':800,'y':1200,'width':1400,'height':300}");
    }

    private static void importTable(String of, String table) {
        String file = Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
        var report = lane.postAsStaff("/v1/" + of + ":import", "{'file':'%s'}".formatted(file));
        assertThat(report.getAsJsonArray("problems")).isEmpty();
    }

    private static void drawPlan(String area, String shapes) {
        String plan = "{'plan':{'shapes':[%s]}}".formatted(shapes).replace('\'', '"');
        var answer = node.send(WebNode.patch(node.byStaff("/v1/branches/Lane/areas/" + area), plan));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    /** Adds three reservations that start now and two that start later. */
    private static void addReservations() {
        importTable("users", "student_id,name\nM1,Ada Okafor\nM2,Jonas Berg\nM3,Nadia Ali\nM4,Charlie Brown\n");
        var seats = WebNode.json(node.send(node.byStaff("/v1/branches/Lane/seats?area=Galerie")))
                .getAsJsonArray("seats");
        for (int person = 0; person < 5; person++) {
            Instant start = node.testNode.clock.now().plus(Duration.ofHours(Math.max(0, person - 2)));
            lane.postAsStaff(
                    "/v1/reservations",
                    "{'user':'student:M%d','seat_id':%s,'start_time':'%s','end_time':'%s'}"
                            .formatted(
                                    person,
                                    seats.get(person).getAsJsonObject().get("id"),
                                    start,
                                    start.plus(Duration.ofHours(person == 4 ? 1 : 2))));
        }
    }
}
