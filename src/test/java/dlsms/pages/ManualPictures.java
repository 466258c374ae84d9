package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.sample.SampleLibrary;
import dlsms.sample.SampleLibraryRunner;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.Base64;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generates the screenshots for the README and the manual. A full check skips this class, so run it by name
 * after changing the pages.
 */
@NeedsBrowser
class ManualPictures {

    private static final Path PICTURES = Path.of("docs/pictures");
    private static final int BYTES_MAX = 60_000;

    @TempDir
    private Path folder;

    @Test
    void captureStudentPages() throws Exception {
        try (var alice = new StudentFixture(folder, 390, 2);
                var library = onATuesday(alice, 1)) {
            library.liveFor(Duration.ofSeconds(10));
            alice.signIn("/");
            alice.browser.find(".seat.taken");
            saveWindow(alice.browser, "student");
            alice.browser.press(".seat.free");
            alice.browser.press(".sheet button.main");
            alice.browser.await(".mine", "Check in by");
            saveWindow(alice.browser, "reserved");
        }
    }

    @Test
    void captureStaffPagesAndHallScreen() throws Exception {
        try (var alice = new StudentFixture(folder, desktop());
                var library = onATuesday(alice, SampleLibrary.HISTORY_DAYS)) {
            library.liveFor(Duration.ofMinutes(2));
            Browser browser = alice.browser;
            library.signInAsLibrarian(browser);
            captureToday(browser);
            captureClosing(browser);
            captureRules(browser);
            captureReport(browser);
            alice.open("/hall?branch=City%20Campus&area=Great%20Reading%20Room&light");
            browser.press("button.main");
            browser.find(".floor .seat.taken");
            saveWindow(browser, "hall");
        }
    }

    private static void captureToday(Browser browser) throws IOException {
        browser.find(".live-plan .seat.taken");
        browser.press("[data-list=due]");
        saveWindow(browser, "staff");
        browser.press(".views [value=week]");
        browser.find(".room-week .stay");
        savePart(browser, "main", "room-week");
    }

    private static void captureClosing(Browser browser) throws IOException {
        browser.press("nav [href='#hours']");
        LocalDate today =
                LocalDate.parse(browser.find(".day[aria-current=date]").getDomAttribute("data-date"));
        browser.press(".day[data-date='%s']".formatted(today.plusDays(1)));
        browser.press("[name=kind][value=closed]");
        browser.fill("dialog [name=reason]", "Staff training");
        browser.await("dialog footer", "Close and cancel");
        savePart(browser, "dialog", "closing");
        browser.keys(Keys.ESCAPE);
        browser.awaitNo("dialog");
    }

    private static void captureRules(Browser browser) throws IOException {
        browser.press("nav [href='#rules']");
        browser.fill("#rule-search", "per week");
        browser.fill("#rule-week_minutes_max", "20");
        browser.await("main", "In the last four weeks");
        savePart(browser, "main", "rules");
        browser.pressText("Discard");
    }

    private static void captureReport(Browser browser) throws IOException {
        browser.press("nav [href='#reports']");
        browser.await("[data-question=when]", "The busiest hour");
        browser.run("document.querySelector('[data-question=when]').scrollIntoView()");
        savePart(browser, "[data-question=when]", "reports");
    }

    @Test
    void captureTutorial() throws Exception {
        try (var browser = desktop()) {
            new Tutorial(browser, name -> saveWindow(browser, name)).follow(folder);
        }
    }

    private static Browser desktop() {
        return new Browser(1_280, 800, 1.125);
    }

    /** Sets the node's and the browser's clocks to a busy Tuesday morning, regardless of the actual time. */
    private static SampleLibraryRunner onATuesday(StudentFixture alice, int historyDays) {
        ZonedDateTime now = alice.node.testNode.clock.now().atZone(ZoneId.of("Europe/Berlin"));
        Duration ahead = Duration.between(
                now, now.with(TemporalAdjusters.next(DayOfWeek.TUESDAY)).with(LocalTime.of(10, 2)));
        alice.advanceBrowserClock(ahead.plusSeconds(10));
        return new SampleLibraryRunner(alice.node, historyDays, ahead);
    }

    private static void saveWindow(Browser browser, String name) throws IOException {
        savePart(browser, "html", name);
    }

    /** Saves the visible part of an element. */
    private static void savePart(Browser browser, String css, String name) throws IOException {
        browser.tell("Emulation.setScrollbarsHidden", Map.of("hidden", true));
        browser.rest();
        assertThat(browser.barriers()).as(name).isEmpty();
        Object clip = browser.ask("""
                const box = document.querySelector(arguments[0]).getBoundingClientRect();
                const top = Math.max(box.top, 0);
                const bottom = arguments[0] === 'html' ? innerHeight : Math.min(box.bottom, innerHeight);
                return { x: box.left, y: top + scrollY, width: box.width, height: bottom - top, scale: 1 };
                """, css);
        Files.createDirectories(PICTURES);
        Files.write(PICTURES.resolve(name + ".webp"), capture(browser, clip));
    }

    /** Returns the picture in the best quality that is small enough. */
    private static byte[] capture(Browser browser, Object clip) {
        return IntStream.of(70, 60, 50, 40)
                .mapToObj(quality -> Map.of("format", "webp", "quality", quality, "clip", clip))
                .map(options -> browser.tell("Page.captureScreenshot", options).get("data"))
                .map(data -> Base64.getDecoder().decode(data.toString()))
                .filter(bytes -> bytes.length < BYTES_MAX)
                .findFirst()
                .orElseThrow(() -> new AssertionError("the picture is too large: " + clip));
    }
}
