package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.sample.SampleLibraryRunner;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generates the screenshots for the README and the manual. A full check skips this class, so run it by name
 * after changing the pages.
 */
@NeedsBrowser
class ManualPictures {

    private static final Path PICTURES = Path.of("docs/pictures");
    private static final int BYTES_MAX = 150_000;

    @TempDir
    private Path folder;

    @Test
    void captureStudentPages() throws Exception {
        try (var alice = new StudentFixture(folder, 390, 2);
                var library = onATuesday(alice)) {
            library.liveFor(Duration.ofSeconds(10));
            alice.signIn("/");
            alice.browser.find(".seat.taken");
            saveScreenshot(alice.browser, "student");
            alice.browser.press(".seat.free");
            alice.browser.press(".sheet button.main");
            alice.browser.await(".mine", "Check in by");
            saveScreenshot(alice.browser, "reserved");
            alice.browser.resize(1_060, 820);
            saveScreenshot(alice.browser, "seats");
        }
    }

    @Test
    void captureStaffPageAndHallScreen() throws Exception {
        try (var alice = new StudentFixture(folder, 1_200, 2);
                var library = onATuesday(alice)) {
            library.liveFor(Duration.ofSeconds(10));
            library.signInAsLibrarian(alice.browser);
            alice.browser.find(".live-plan .seat.taken");
            saveScreenshot(alice.browser, "staff");
            alice.open("/hall?branch=City%20Campus&area=Great%20Reading%20Room&light");
            alice.browser.press("button.main");
            alice.browser.find(".floor .seat.taken");
            saveScreenshot(alice.browser, "hall");
        }
    }

    @Test
    void captureTutorial() throws Exception {
        try (var browser = new Browser(1_060, 720, 1.5)) {
            new Tutorial(browser, name -> saveScreenshot(browser, name)).follow(folder);
        }
    }

    /** Sets the node's and the browser's clocks to a busy Tuesday morning, regardless of the actual time. */
    private static SampleLibraryRunner onATuesday(StudentFixture alice) {
        ZonedDateTime now = alice.node.testNode.clock.now().atZone(ZoneId.of("Europe/Berlin"));
        Duration ahead = Duration.between(
                now, now.with(TemporalAdjusters.next(DayOfWeek.TUESDAY)).with(LocalTime.of(10, 2)));
        alice.advanceBrowserClock(ahead.plusSeconds(10));
        return new SampleLibraryRunner(alice.node, 1, ahead);
    }

    private static void saveScreenshot(Browser browser, String name) throws IOException {
        browser.rest();
        assertThat(browser.barriers()).as(name).isEmpty();
        var picture = browser.tell("Page.captureScreenshot", Map.of("format", "webp", "quality", 60));
        byte[] bytes = Base64.getDecoder().decode(picture.get("data").toString());
        assertThat(bytes).hasSizeLessThan(BYTES_MAX);
        Files.createDirectories(PICTURES);
        Files.write(PICTURES.resolve(name + ".webp"), bytes);
    }
}
