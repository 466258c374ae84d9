package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds back slow kinds of requests, and checks that the page says that the work is under way. */
@NeedsBrowser
@PageFixture(width = 1366, height = 768, librarian = true)
class ProgressNoticeTest {

    private static final String NOTICE = ".progress-notice[role=status]";

    /** Holds back the requests that match, until {@code release()}. A downloaded list has one row in each page. */
    private static final String HOLD = """
            const pattern = new RegExp(arguments[0]);
            const { fetch: send, setTimeout: later } = window;
            const released = new Promise(resolve => { window.release = resolve; });
            let lastDelay;
            window.setTimeout = (work, millis) => later(work, lastDelay = millis);
            window.fetch = async (path, how) => {
              if (pattern.test(path)) {
                window.timeoutMillis = lastDelay;
                await released;
              }
              return send(path.replace('page_size=5000', 'page_size=1'), { ...how, signal: null });
            };
            window.saved = [];
            const make = URL.createObjectURL;
            URL.createObjectURL = blob => { blob.text().then(text => saved.push(text)); return make(blob); };
            """;

    private static WebNode node;
    private static Browser browser;

    @BeforeAll
    static void saveNoFiles() {
        browser.tell("Browser.setDownloadBehavior", Map.of("behavior", "deny"));
    }

    @Test
    void exportShowsTheNoticeUntilItsFileIsSaved() {
        open("seats", "seats:export");

        browser.pressText("Export");

        checkNotice("export", "body");
        release();
        browser.awaitThat("return saved.length === 1 && saved[0].startsWith('PK')");
    }

    @Test
    @Tier.Release
    void reportShowsTheNoticeOnlyOnItsOwnPage() {
        open("seats", "/report\\?");

        browser.press("nav a[href='#reports']");

        checkNotice("report", "body");
        browser.press("nav a[href='#seats']");
        browser.awaitNo(NOTICE);
    }

    @Test
    @Tier.Release
    void previewOfAClosureShowsTheNoticeInItsDialog() {
        open("hours", ":previewSpecialDays");

        browser.pressText("Close areas");
        browser.press("dialog button[aria-pressed=false]");
        Stream.of("first", "last")
                .forEach(name ->
                        browser.set("dialog [name=" + name + "]", tomorrow().toString()));
        browser.fill("dialog [name=reason]", "Water damage");

        checkNotice("closure", "dialog");
        release();
    }

    @Test
    @Tier.Release
    void importShowsItsStep(@TempDir Path folder) throws IOException {
        open("seats", "seats:import");

        browser.pressText("Import");
        browser.find("#table").upload(Files.writeString(folder.resolve("seats.csv"), "library,area,label\nA,B,1\n"));

        browser.await(NOTICE, "Uploading the file");
        checkNotice("import", "dialog");
        release();
    }

    @Test
    @Tier.Release
    void downloadOfTheListCountsItsRowsAndOutwaitsTheNode() {
        Instant noon = tomorrow().atTime(12, 0).toInstant(ZoneOffset.UTC);
        for (int number = 1; number <= 2; number++) {
            String body = "{'user':'%d','seat_id':%1$d,'start_time':'%s','end_time':'%s'}";
            JsonCalls.staff(node).ok("POST /v1/reservations", body.formatted(number, noon, noon.plusSeconds(3_600)));
        }
        open("today", "page_size=5000&page_token=.");
        browser.pressText("List");
        browser.set(".list-filter [name=until]", tomorrow().toString());
        browser.find(".list-rows");

        browser.pressText("Download");

        browser.await(NOTICE, "Loaded 1 of ");
        checkNotice("list", "body");
        assertThat(((Number) browser.ask("return timeoutMillis")).longValue())
                .isGreaterThan(Duration.ofSeconds(10).toMillis());
        release();
        browser.awaitThat("return saved.length === 1");
    }

    @Test
    @Tier.Release
    void myDataShowsTheNotice() {
        browser.open(node.uri("/#me"));
        browser.find(".my-data");
        browser.run(HOLD, "/personalData");

        browser.press(".my-data summary");

        checkNotice("my-data", "body");
        release();
        browser.await(".stored dl", "Lena Librarian");
    }

    private static LocalDate tomorrow() {
        return LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(1);
    }

    private static void open(String page, String heldRequests) {
        browser.ask("localStorage.setItem('dlsms.branch', 'Main Library')");
        browser.open(node.uri("/staff?" + UUID.randomUUID() + "#" + page));
        browser.find("nav a[aria-current][href='#" + page + "']");
        browser.run(HOLD, heldRequests);
    }

    private static void checkNotice(String picture, String parent) {
        browser.await(parent + " > " + NOTICE, "Please wait.");
        assertThat(browser.barriers()).isEmpty();
        for (int[] size : new int[][] {{390, 720}, {1366, 768}}) {
            browser.resize(size[0], size[1]);
            browser.awaitThat("""
                    const box = document.querySelector('.progress-notice').getBoundingClientRect();
                    return box.top >= 0 && box.left >= 0 && box.bottom <= innerHeight && box.right <= innerWidth""");
            browser.picture(Librarian.PICTURES.resolve("progress-" + picture + "-" + size[0] + ".png"));
        }
    }

    private static void release() {
        browser.run("release()");
        browser.awaitNo(NOTICE);
    }
}
