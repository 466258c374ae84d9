package dlsms.pages;

import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.http.SampleSettings;
import dlsms.http.WebNode;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A fixture with a browser for the student Alice, and a single node of its own. */
public final class StudentFixture implements AutoCloseable {

    /** The first seat of the area that the page shows first. */
    public static final int FIRST_SEAT = 38;

    public static final String BRANCH = "Engineering%20Library";

    private static final Path PICTURES = Path.of("target/pictures/student");

    public final WebNode node;
    public final Browser browser;

    private boolean isClosed;

    public StudentFixture(Path folder, int width) throws Exception {
        this(folder, width, 1);
    }

    StudentFixture(Path folder, int width, double pixelRatio) throws Exception {
        this(folder, new Browser(width, width < 700 ? 780 : 900, pixelRatio));
    }

    public StudentFixture(Path folder, Browser browser) throws Exception {
        this(WebNode.withSampleData(folder.resolve("node")), browser);
    }

    public StudentFixture(WebNode node, Browser browser) {
        this.node = node;
        this.browser = browser;
    }

    /** Opens a page, and signs in as Alice. */
    public void signIn(String path) {
        browser.open(node.uri(path));
        signIn("S2021001", "password123");
    }

    public void signIn(String studentId, String password) {
        browser.fill("input[name=student_id]", studentId);
        browser.fill("input[name=password]", password);
        browser.press("button.main");
        browser.find("nav");
    }

    /** Signs out on the account page. */
    public void signOut() {
        browser.find(".sign-out");
        browser.awaitResponses();
        browser.awaitNavigation(() -> browser.press(".sign-out"));
    }

    /** Clears the browser's cache and bypasses the service worker, as on a first visit. */
    void forgetPages() {
        browser.tell("Network.enable", Map.of());
        browser.tell("Network.clearBrowserCache", Map.of());
        browser.tell("Network.setBypassServiceWorker", Map.of("bypass", true));
    }

    /** Advances the clocks of the node and of the pages that are opened from now on. */
    public void travelTo(Instant time) {
        Duration ahead = Duration.between(node.testNode.clock.now(), time);
        node.testNode.clock.advance(ahead);
        advanceBrowserClock(ahead);
    }

    public void advanceBrowserClock(Duration ahead) {
        String script = """
                Date = class extends Date {
                  constructor(...given) { super(...(given.length ? given : [Date.now()])); }
                  static now() { return super.now() + %d; }
                };
                const header = Headers.prototype.get; // pages set their clock by the header Date
                Headers.prototype.get = function (name) {
                  return name.toLowerCase() === 'date' ? new Date().toUTCString() : header.call(this, name);
                };""".formatted(ahead.toMillis());
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", "{" + script + "}"));
    }

    public void open(String path) {
        browser.open(node.uri(path));
    }

    /** Posts a request as staff, checks that it succeeds, and returns the response body. */
    public String staff(String path, String body) {
        var answer = node.send(post(node.byStaff(path), SampleSettings.replacing(node, path, body)));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }

    public void changeSeat(int seat, String change) {
        patch("/v1/seats/" + seat, change);
    }

    public void changeArea(String area, String change) {
        patch("/v1/branches/" + BRANCH + "/areas/" + area.replace(" ", "%20"), change);
    }

    /** Changes Alice's name. */
    void rename(String name) {
        patch("/v1/users/" + WebNode.ALICE, new Gson().toJson(Map.of("name", name)));
    }

    private void patch(String path, String change) {
        var request = node.byStaff(path)
                .header("Content-Type", "application/json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(change));
        var answer = node.send(request);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    /** Reserves the seat for another user, starting now. */
    public void othersTake(int seat, Duration howLong) {
        othersTake(seat, node.testNode.clock.now(), howLong);
    }

    public void othersTake(int seat, Instant start, Duration howLong) {
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        staff("/v1/reservations", body.formatted(WebNode.BOB, seat, start, start.plus(howLong)));
    }

    /** Adds a seat at a position on an area's plan, and returns its id. */
    public int newSeat(String area, String label, int x, int y, String feature) {
        var position = Map.of("x", x, "y", y);
        var seat = Map.of("area", area, "label", label, "position", position, "features", List.of(feature));
        String body = new Gson().toJson(seat);
        return json(node.send(post(node.byStaff("/v1/branches/" + BRANCH + "/seats"), body)))
                .get("id")
                .getAsInt();
    }

    /** Adds seats, filling one hall after another with {@code inOne} seats each. */
    void newHalls(int seats, int inOne) {
        IntStream.range(0, seats).parallel().forEach(seat -> {
            int x = 400 + seat % 25 * 380;
            int y = 400 + seat % inOne / 25 * 450;
            newSeat("Hall " + seat / inOne, "H" + seat, x, y, seat % 2 == 0 ? "power" : "quiet");
        });
    }

    public void showArea(String area) {
        browser.press("select.area option[value='" + area + "']");
        browser.find(".room.plan, .group-room");
    }

    /** Chooses a day in the calendar of the open time picker. */
    public static void chooseDay(Browser browser, LocalDate day) {
        browser.press(".asks .later");
        LocalDate shown = LocalDate.parse(browser.find(".month button").getDomProperty("value"));
        long months = ChronoUnit.MONTHS.between(shown, day.withDayOfMonth(1));
        for (long turned = 0; turned < Math.abs(months); turned++) {
            browser.press(months < 0 ? ".previous-month" : ".next-month");
        }
        browser.press(".month [value='%s']:enabled".formatted(day));
        browser.find(".month [value='%s'][aria-pressed=true]".formatted(day));
    }

    /** Like {@link #chooseDay(Browser, LocalDate)}, if the calendar opens at the current month. */
    public static void chooseDay(Browser browser, int daysAhead) {
        browser.press(".asks .later");
        String today = browser.find(".month [aria-current=date]").getDomProperty("value");
        chooseDay(browser, LocalDate.parse(today).plusDays(daysAhead));
    }

    /** Returns Alice's active reservations in chronological order. */
    public List<JsonObject> reservations() {
        String path = "/v1/users/" + WebNode.ALICE + "/reservations?statuses=CONFIRMED&statuses=CHECKED_IN";
        return json(node.send(node.byStaff(path))).getAsJsonArray("reservations").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    /** Adds seats A1 to A24, at four tables with three seats on each side. Their ids start at 51. */
    public void furnish(String area) {
        for (int seat = 0; seat < 24; seat++) {
            int table = seat / 6;
            int x = 1_000 + table % 2 * 4_000 + seat % 3 * 1_000;
            int y = 1_000 + table / 2 * 4_000 + seat % 6 / 3 * 1_800;
            newSeat(area, "A" + (seat + 1), x, y, "power");
        }
    }

    /** Presses Tab until an element that matches the selector has the focus. */
    public void tabTo(String css) {
        String isThere = "return document.activeElement.matches(arguments[0])";
        for (int steps = 0; !Boolean.TRUE.equals(browser.ask(isThere, css)); steps++) {
            assertThat(steps).as("steps to " + css).isLessThan(40);
            browser.keys(Keys.TAB);
        }
    }

    /** Takes a screenshot, and checks that the page has no accessibility violations or horizontal overflow. */
    public void check(String picture) {
        browser.find("main");
        browser.picture(PICTURES.resolve(picture + ".png"));
        assertThat(browser.barriers()).as(picture).isEmpty();
        assertThat(browser.ask("return Math.max(0, document.documentElement.scrollWidth - innerWidth)"))
                .as("what is wider than the page: " + picture)
                .isEqualTo(0L);
    }

    /** Like {@link #check}, in both colour schemes. Leaves the page light. */
    void checkLightAndDark(String picture) {
        check(picture);
        browser.goDark();
        check(picture + "-dark");
        browser.tell("Emulation.setEmulatedMedia", Map.of("features", List.of()));
    }

    /** Stops the node, which the page sees as a lost network. */
    void closeLibrary() {
        if (!isClosed) {
            isClosed = true;
            node.close();
        }
    }

    @Override
    public void close() {
        browser.close();
        closeLibrary();
    }
}
