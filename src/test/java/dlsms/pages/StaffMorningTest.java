package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a librarian sets up an empty system using only the browser. */
@NeedsBrowser
@PageFixture(width = 1280, height = 820, sampleData = false)
@Tier.Release
class StaffMorningTest {

    private static final int PEOPLE = 500;

    private WebNode node;
    private Browser browser;
    private Path folder;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        this.folder = folder;
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void libraryCanBeSetUpEntirelyInTheBrowser() {
        time("sign in", () -> Librarian.signIn(node, browser));
        time("two areas", this::twoAreas);
        duplicateLibraryIsRefused();
        time("60 seats on a plan", this::sixtySeatsOnAPlan);
        time("opening hours", this::openingHours);
        time(PEOPLE + " people from a file", this::people);
        time("their codes on paper", this::print);
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void everyStaffPageWorksWithoutSeats() {
        Librarian.signIn(node, browser);
        for (String page : Librarian.PAGES) {
            openPage(page);
            browser.find("#content h1");
            browser.picture(Librarian.PICTURES.resolve("empty-" + page + ".png"));
            assertThat(browser.barriers()).as(page).isEmpty();
            browser.awaitNo("[role=alert]");
        }
        browser.open(node.uri("/"));
        browser.await("main", "There are no seats here yet.");
        browser.picture(Librarian.PICTURES.resolve("empty-students.png"));
        assertThat(browser.complaints()).isEmpty();
    }

    /** Opens a page from the menu, and waits until it has replaced the previous page and its buttons. */
    private void openPage(String page) {
        browser.press("nav a[href='#" + page + "']");
        browser.find("nav a[aria-current][href='#" + page + "']");
    }

    @Test
    void menuHighlightsTheCurrentPage() {
        Librarian.signIn(node, browser);
        openPage("seats");
        // The click redraws the page to show a dialog while the next page is still loading.
        Object named = browser.ask("location.hash = 'people'; document.querySelector('#content button').click();"
                + "return document.querySelector('nav [aria-current]').hash;");
        assertThat(named).isEqualTo("#seats");
        browser.find("nav a[aria-current][href='#people']");
        assertThat(browser.find("h1").getText()).isEqualTo("People");
        browser.awaitNo("dialog");
    }

    @Test
    void testBrowserRetriesAClickThatMissedBecauseThePageMoved() {
        Librarian.signIn(node, browser);
        browser.await("h1", "Welcome");
        browser.ask("addEventListener('mousedown', () => { document.querySelector('h1').style.height = '300px'; },"
                + " { once: true })");
        browser.press(".lead a");
        browser.await("h1", "Seats");
    }

    /** Runs a step, and prints how long the browser took. A person would need longer. */
    private static void time(String step, Runnable work) {
        long begin = System.nanoTime();
        work.run();
        System.out.printf("first morning, %s: %.1f s%n", step, (System.nanoTime() - begin) / 1e9);
    }

    private void twoAreas() {
        browser.await("h1", "Welcome");
        assertThat(browser.barriers()).isEmpty();
        browser.press(".lead a");
        browser.pressText("Add a library");
        browser.fill("dialog [name=branch]", "New Library");
        browser.fill("dialog [name=area]", "Reading Room");
        browser.fill("dialog [name=label]", "R1");
        browser.fill("dialog [name=count]", "20");
        assertThat(browser.barriers()).isEmpty();
        browser.pressText("Add");
        browser.await(".area-card h2", "20 seats");
        browser.pressText("Add group rooms");
        browser.fill("dialog [name=area]", "Group Study");
        browser.fill("dialog [name=label]", "G1");
        browser.fill("dialog [name=count]", "4");
        browser.fill("dialog [name=people]", "6");
        browser.pressText("Add");
        browser.await(".area-card h2", "4 rooms");
        browser.await(".seat-chip", "G4"); // the seats load after the heading and push later areas down
    }

    /** The server treats full-width letters as ordinary ones, and would add the seats to the existing library. */
    private void duplicateLibraryIsRefused() {
        browser.pressText("Add a library");
        browser.fill("dialog [name=branch]", "Ｎｅｗ library");
        browser.fill("dialog [name=area]", "Annex");
        browser.pressText("Add");
        browser.await("dialog", "A library with this name already exists");
        browser.press("dialog .close");
        browser.awaitNo("dialog");
    }

    private void sixtySeatsOnAPlan() {
        browser.press(".area-card:last-of-type a.button");
        browser.await(".tray", "20 seats to place");
        browser.pressText("Add seats");
        browser.fill("dialog [name=count]", "40");
        browser.pressText("Add");
        browser.awaitNo("dialog");
        browser.await(".tray", "60 seats to place");
        browser.find(".canvas svg").sendKeys((Keys.SHIFT + Keys.ARROW_RIGHT).repeat(9), Keys.ENTER.repeat(6));
        browser.await(".tray", "All seats are placed");
        browser.pressText("Save");
        browser.await(".said", "Plan saved.");
        browser.picture(Librarian.PICTURES.resolve("staff-plan.png"));
        assertThat(browser.barriers()).isEmpty();
        var seats = WebNode.json(node.send(node.byStaff("/v1/branches/New%20Library/seats?area=Reading%20Room")))
                .getAsJsonArray("seats");
        assertThat(seats).hasSize(60).allMatch(seat -> seat.getAsJsonObject().has("position"));
        assertThat(StreamSupport.stream(seats.spliterator(), false)
                        .map(JsonElement::getAsJsonObject)
                        .map(seat -> seat.get("label").getAsString()))
                .contains("R1", "R60")
                .doesNotHaveDuplicates();
    }

    private void openingHours() {
        openPage("hours");
        browser.find(".calendar .day");
        browser.pressText("Set hours");
        browser.set("input[aria-label='Monday: Opens']", "09:00");
        browser.set("input[aria-label='Monday: Closes']", "20:00");
        browser.pressText("Copy Monday to all weekdays");
        browser.fill("dialog [name=time_zone]", "Europe/Berlin");
        assertThat(browser.barriers()).isEmpty();
        browser.pressText("Save");
        browser.awaitNo("dialog");
        browser.await(".week dd", "9:00");
        browser.await(".calendar .day.shut", "Closed");
    }

    private void people() {
        openPage("people");
        browser.pressText("Import");
        browser.find("#table").upload(table());
        browser.await("dialog", "500 new, 0 changed, 0 unchanged");
        browser.picture(Librarian.PICTURES.resolve("staff-import.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.press("dialog footer .main");
        browser.await("h1", "500 new people with codes");
        browser.picture(Librarian.PICTURES.resolve("staff-codes.png"));
        assertThat(browser.ask("return document.querySelectorAll('.codes strong').length"))
                .isEqualTo((long) PEOPLE);
        assertThat(browser.barriers()).isEmpty();
    }

    private Path table() {
        String rows = IntStream.rangeClosed(1, PEOPLE)
                .mapToObj(number -> "N%04d;Student %d".formatted(number, number))
                .collect(Collectors.joining("\n", "Matrikelnummer;Name\n", "\n"));
        try {
            return Files.writeString(folder.resolve("people.csv"), rows);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void print() {
        Path paper = Librarian.PICTURES.resolve("staff-codes.pdf");
        browser.print(paper);
        assertThat(paper).content(StandardCharsets.ISO_8859_1).containsPattern("/Count [1-9][0-9]");
    }
}
