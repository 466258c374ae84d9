package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Places 80 seats on a picture of four long tables. Each test continues from the previous one. */
@NeedsBrowser
@PageFixture(width = 1366, height = 768, librarian = true)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PlanEditorTest {

    private static final int WIDTH = 1_000;
    private static final int HEIGHT = 600;
    private static final int SEAT_DISTANCE = 42;
    private static final int SEATS_PER_ROW = 10;

    /** The centre of the first chair on each side of each table. */
    private static final int[][] ROWS = {
        {70, 120}, {70, 220}, {550, 120}, {550, 220}, {70, 380}, {70, 480}, {550, 380}, {550, 480}
    };

    /** Its lines turn white in dark mode, as in a file from draw.io. */
    private static final String DRAWING = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1000 600" style="color-scheme: light dark">
              <path d="M0 0h1000v600H0z" fill="none" stroke-width="16" style="stroke: light-dark(#000, #fff)"/>
              <path d="M49 145h420v50H49zM529 145h420v50H529zM49 405h420v50H49zM529 405h420v50H529z" fill="#e6d9c3"/>
            </svg>""";

    private static final String TO_WINDOW = """
            const sheet = document.querySelector('.backdrop rect').getBoundingClientRect();
            const scale = sheet.width / 1000;
            return [sheet.x + arguments[0] * scale, sheet.y + arguments[1] * scale, arguments[2] * scale]
                .map(Math.round);""";

    private static WebNode node;
    private static Browser browser;

    @TempDir
    private static Path folder;

    @Test
    @Order(1)
    void unplacedSeatsStayInTheTrayWhenHalfAPlanIsSaved() throws IOException {
        JsonCalls.staff(node).ok("POST /v1/openingHours:set", "{'time_zone':'UTC'}");
        browser.set(".menu select.branch", "Main Library");
        browser.press("nav [href='#seats']");
        browser.pressText("Add an area");
        browser.fill("dialog [name=area]", "North");
        browser.fill("dialog [name=count]", "80");
        browser.pressText("Add");
        browser.await(".seat-chip", "A80");
        browser.press("[href='#seats/North']");
        upload(DRAWING);

        Stream.of(ROWS).limit(3).forEach(row -> drag(row, SEATS_PER_ROW));
        drag(ROWS[3], 1);
        save();

        assertThat(positions()).hasSize(31);
        browser.await(".tray", "49 seats to place");
        assertThat(browser.texts(".selection")).isEmpty();
        check("half");
        browser.pressText("Back");
        browser.await(".area-note", "49 seats have no place on the plan yet");
        check("areas");
    }

    @Test
    @Order(2)
    void removedSeatReturnsToTheTray() {
        browser.press("[href='#seats/North']");
        drag(ROWS[3], 1);
        browser.pressText("Remove");
        save();

        assertThat(positions()).hasSize(30);
        browser.await(".tray", "50 seats to place");
    }

    @Test
    @Order(3)
    void oneDragForEachSideOfATablePutsEverySeatOnItsChair() {
        Stream.of(ROWS).skip(3).forEach(row -> drag(row, SEATS_PER_ROW));
        save();

        List<JsonObject> positions = positions();
        assertThat(positions).hasSize(80);
        for (int seat = 0; seat < positions.size(); seat++) {
            int[] row = ROWS[seat / SEATS_PER_ROW];
            assertThat(positions.get(seat).get("x").getAsInt() * WIDTH / 10_000)
                    .isCloseTo(row[0] + seat % SEATS_PER_ROW * SEAT_DISTANCE, within(5));
            assertThat(positions.get(seat).get("y").getAsInt() * HEIGHT / 10_000)
                    .isCloseTo(row[1], within(5));
        }
    }

    @Test
    @Order(4)
    void planFitsTheWindowUntilItIsZoomed() {
        String fits = "return document.querySelector('.backdrop rect').getBoundingClientRect().bottom < innerHeight";
        browser.press(".zoom button:last-child");
        browser.press(".zoom button:last-child");
        assertThat(browser.ask(fits)).isEqualTo(false);

        browser.pressText("Fit");

        assertThat(browser.ask(fits)).isEqualTo(true);
    }

    @Test
    @Order(5)
    void planStaysLightInDarkModeAndKeepsItsLinesWhenItIsRasterised() throws IOException {
        String seatColour = "return getComputedStyle(document.querySelector('.item.seat rect')).fill";
        Object lightColour = browser.ask(seatColour);
        browser.goDark();

        upload(DRAWING.replace("</svg>", "<!--" + " ".repeat(700_000) + "--></svg>"));

        assertThat(browser.ask(seatColour)).isEqualTo(lightColour);
        assertThat((Long) browser.run("""
                const src = document.querySelector('.backdrop image').href.baseVal;
                const image = Object.assign(new Image(), { src });
                await image.decode();
                const context = document.createElement('canvas').getContext('2d');
                context.drawImage(image, 0, 0);
                return context.getImageData(2, 2, 1, 1).data[0];""")).as("the brightness of the wall").isLessThan(20);
        drag(new int[] {20, 120}, SEATS_PER_ROW);
        browser.await(".selection", "Space evenly");
        check("dark");
    }

    private static void upload(String drawing) throws IOException {
        browser.press(".edit-picture");
        browser.find("dialog [type=file]").upload(Files.writeString(folder.resolve("plan.svg"), drawing));
        browser.await("dialog [role=status]", "Not saved yet.");
        browser.pressText("Save");
        browser.awaitNo("dialog");
    }

    private static void drag(int[] from, int seats) {
        var pixels = (List<?>) browser.ask(TO_WINDOW, from[0], from[1], (seats - 1) * SEAT_DISTANCE);
        browser.drag((Long) pixels.get(0), (Long) pixels.get(1), (Long) pixels.get(2), 3);
    }

    private static void save() {
        browser.pressText("Save");
        browser.await(".said", "Plan saved.");
    }

    private static List<JsonObject> positions() {
        return JsonCalls.staff(node)
                .get("/v1/branches/Main%20Library/seats?area=North")
                .getAsJsonArray("seats")
                .asList()
                .stream()
                .map(seat -> seat.getAsJsonObject().getAsJsonObject("position"))
                .filter(Objects::nonNull)
                .toList();
    }

    private static void check(String picture) {
        browser.picture(Librarian.PICTURES.resolve("editor-" + picture + ".png"));
        assertThat(browser.barriers()).isEmpty();
    }
}
