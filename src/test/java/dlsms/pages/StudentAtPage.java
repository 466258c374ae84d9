package dlsms.pages;

import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.http.WebNode;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.openqa.selenium.Keys;

/** Alice with her phone, and a library of one node for her alone. */
public final class StudentAtPage implements AutoCloseable {

    /** The seats of the area that is shown first, and their branch. */
    public static final int FIRST_SEAT = 38;

    public static final String BRANCH = "Engineering%20Library";

    private static final Path PICTURES = Path.of("target/pictures/student");

    public final WebNode node;
    public final Browser browser;

    private boolean isClosed;

    public StudentAtPage(Path folder, int width) throws Exception {
        this(folder, width, 1);
    }

    StudentAtPage(Path folder, int width, double pixelRatio) throws Exception {
        this(folder, new Browser(folder.resolve("profile"), width, width < 700 ? 780 : 900, pixelRatio));
    }

    public StudentAtPage(Path folder, Browser browser) throws Exception {
        this.browser = browser;
        node = WebNode.withSampleData(folder.resolve("node"));
    }

    /** Opens a page, and signs in there. */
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

    /** As on a phone that has never been here. */
    void forgetPages() {
        browser.tell("Network.enable", Map.of());
        browser.tell("Network.clearBrowserCache", Map.of());
        browser.tell("Network.setBypassServiceWorker", Map.of("bypass", true));
    }

    public void open(String path) {
        browser.open(node.uri(path));
    }

    /** What staff do meanwhile. */
    public String staff(String path, String body) {
        var answer = node.send(post(node.byStaff(path), body));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }

    public void changeSeat(int seat, String change) {
        patch("/v1/seats/" + seat, change);
    }

    public void changeArea(String area, String change) {
        patch("/v1/branches/" + BRANCH + "/areas/" + area.replace(" ", "%20"), change);
    }

    /** Alice is called so from now on. */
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

    /** Somebody else has the seat from now on. */
    public void othersTake(int seat, Duration howLong) {
        othersTake(seat, node.one.clock.now(), howLong);
    }

    public void othersTake(int seat, Instant start, Duration howLong) {
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        staff("/v1/reservations", body.formatted(WebNode.BOB, seat, start, start.plus(howLong)));
    }

    /** A seat on the plan of an area of its own. */
    int newSeat(String area, String label, int x, int y, String feature) {
        var position = Map.of("x", x, "y", y);
        var seat = Map.of("area", area, "label", label, "position", position, "features", List.of(feature));
        String body = new Gson().toJson(seat);
        return json(node.send(post(node.byStaff("/v1/branches/" + BRANCH + "/seats"), body)))
                .get("id")
                .getAsInt();
    }

    /** In halls of so many, one after the other. */
    void newHalls(int seats, int inOne) {
        IntStream.range(0, seats).parallel().forEach(seat -> {
            int x = 400 + seat % 25 * 380;
            int y = 400 + seat % inOne / 25 * 450;
            newSeat("Hall " + seat / inOne, "H" + seat, x, y, seat % 2 == 0 ? "power" : "quiet");
        });
    }

    public void showArea(String area) {
        browser.press("select.area option[value='" + area + "']");
        browser.find(".room.plan");
    }

    /** Alice's reservations that are not over, in order of time. */
    public List<JsonObject> reservations() {
        String path = "/v1/users/" + WebNode.ALICE + "/reservations?statuses=CONFIRMED&statuses=CHECKED_IN";
        return json(node.send(node.byStaff(path))).getAsJsonArray("reservations").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    /** Four tables with three seats on each side, A1 to A24. They get the numbers from 51 on. */
    public void furnish(String area) {
        for (int seat = 0; seat < 24; seat++) {
            int table = seat / 6;
            int x = 1_000 + table % 2 * 4_000 + seat % 3 * 1_000;
            int y = 1_000 + table / 2 * 4_000 + seat % 6 / 3 * 1_800;
            newSeat(area, "A" + (seat + 1), x, y, "power");
        }
    }

    /** Moves on with the tab key until this has the focus. */
    public void tabTo(String css) {
        String isThere = "return document.activeElement.matches(arguments[0])";
        for (int steps = 0; !Boolean.TRUE.equals(browser.ask(isThere, css)); steps++) {
            assertThat(steps).as("steps to " + css).isLessThan(40);
            browser.keys(Keys.TAB);
        }
    }

    /** Nothing keeps anybody from using what is shown now; a picture of it is kept. */
    public void check(String picture) {
        browser.picture(PICTURES.resolve(picture + ".png"));
        assertThat(browser.barriers()).as(picture).isEmpty();
        assertThat(browser.ask("return document.documentElement.scrollWidth - innerWidth"))
                .as("what is wider than the page: " + picture)
                .isEqualTo(0L);
    }

    /** From now on nobody answers, as without a network. */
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
