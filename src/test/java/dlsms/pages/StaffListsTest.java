package dlsms.pages;

import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import dlsms.tier.NeedsBrowser;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the staff's waitlist, report and activity log pages, their downloads and their translations. */
@NeedsBrowser
@PageFixture(width = 1280, height = 820)
class StaffListsTest {

    private static WebNode node;
    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        Instant now = node.testNode.clock.now();
        String body = "{\"user\":\"1\",\"end_time\":\"" + now.plusSeconds(7_200) + "\"}";
        assertThat(Librarian.ask(node, post(node.byStaff("/v1/seats/1:sitDown"), body))
                        .statusCode())
                .isEqualTo(200);
        String waits = "{\"user\":\"2\",\"seat_id\":1}";
        assertThat(Librarian.ask(node, post(node.byStaff("/v1/waitlist"), waits))
                        .statusCode())
                .isEqualTo(200);
        Librarian.signIn(node, browser);
        browser.set(".menu select.branch", "Main Library");
        browser.find("[data-seat='1']");
    }

    @Test
    void staffCanRemoveAUserFromTheWaitlist() {
        browser.open(node.uri("/staff#waiting"));
        browser.await("tbody tr", "Bob Smith");
        assertThat(browser.barriers()).isEmpty();
        browser.picture(Librarian.PICTURES.resolve("staff-waits.png"));
        browser.pressText("Remove from waitlist");
        browser.await(".said", "Bob Smith was removed from the waitlist.");
        browser.awaitNo("tbody tr");
    }

    @Test
    void activityLogCanBeSearched() {
        browser.open(node.uri("/staff#log"));
        browser.fill("#content input[name=reason]", "librarian" + Keys.ENTER);
        browser.await("#log-summary", "No activity");
        browser.pressText("Show all");
        browser.await(".happened li", "Lena Librarian");
    }

    @Test
    void savedListKeepsCellsAsText() {
        String file = (String) browser.run("""
                const { saveTable } = await import('/modules/staff/common/components.js');
                const make = URL.createObjectURL;
                let file;
                URL.createObjectURL = (blob) => make(file = blob);
                saveTable('list.csv', [['student_id', 'name'], ['0042', '=1+1 <Zoë> & "Z"']]);
                URL.createObjectURL = make;
                return btoa(String.fromCharCode(...new Uint8Array(await file.arrayBuffer())));""");
        assertThat(Base64.getDecoder().decode(file))
                .asString(StandardCharsets.UTF_8)
                .contains("\u20600042", "'=1+1");
        Column id = Column.of("student_id");
        Column name = Column.of("name");
        var table = (SheetFile.Table)
                new SheetReader(List.of(id, name), id).read(Base64.getDecoder().decode(file), Optional.empty());
        assertThat(table.lines().getFirst().cell(id)).isEqualTo("0042");
        assertThat(table.lines().getFirst().cell(name)).isEqualTo("=1+1 <Zoë> & \"Z\"");
    }

    /** The file contains only the search results, and no cell is treated as a formula. */
    @Test
    void activityLogCanBeDownloaded() {
        String change = "{\"card\":\"4711\",\"reason\":\"New card\"}";
        assertThat(Librarian.ask(node, WebNode.patch(node.byStaff("/v1/users/3"), change))
                        .statusCode())
                .isEqualTo(200);
        browser.open(node.uri("/staff#log"));
        browser.fill("#content input[name=reason]", "new CARD" + Keys.ENTER);
        browser.await("#log-summary", "1 event ·");
        browser.await(".happened li:only-child", "Charlie");
        browser.ask("window.saved = []; const make = URL.createObjectURL;"
                + "URL.createObjectURL = blob => { blob.text().then(text => saved.push(text)); return make(blob); }");
        browser.pressText("Download");
        browser.awaitThat("return saved.length === 1");
        assertThat(browser.ask("return saved[0]").toString().lines())
                .hasSize(2)
                .last()
                .asString()
                .contains("Charlie", "New card");
    }

    @Test
    void clusterPageDescribesTheStatusInSentences() {
        browser.open(node.uri("/staff#cluster"));
        browser.await(".states li", "The server is online.");
    }

    /** A seat that is already free is offered immediately. */
    @Test
    void immediateOfferIsReportedAsAOneMinuteWait() {
        Instant start = node.testNode.clock.now().plusSeconds(3_600);
        String wish = "{\"user\":\"3\",\"seat_id\":5,\"desired_time\":\"%s\",\"desired_end_time\":\"%s\"}";
        var told = Librarian.ask(
                node, post(node.byStaff("/v1/waitlist"), wish.formatted(start, start.plusSeconds(3_600))));
        browser.open(node.uri("/staff#reports/figures"));
        browser.await(".chart p", "1 person waited for 1 min.");
        assertThat(browser.texts("#content thead th")).contains("No-shows");
        node.send(node.byStaff("/v1/waitlist/" + WebNode.json(told).get("id")).DELETE());
    }

    /** Every download link must work and have a unique file name. */
    @ParameterizedTest
    @CsvSource({"seats, 1", "hours, 1", "people, 1", "reports/figures, 4", "cluster, 1"})
    void downloadLinksWorkOnEachPage(String page, long count) {
        browser.open(node.uri("/staff#" + page));
        browser.find("nav a[aria-current][href='#" + page + "']");
        browser.find("#content a[download]");
        assertThat(browser.ask("return document.querySelectorAll('#content a[download]').length"))
                .isEqualTo(count);
        assertThat(browser.ask("return new Set([...document.querySelectorAll('#content a[download]')]"
                        + ".map(each => each.download)).size"))
                .as("files with a name of their own")
                .isEqualTo(count);
        assertThat(browser.ask("return Promise.all([...document.querySelectorAll('#content a[download]')]"
                        + ".map(each => fetch(each.href).then(answer => answer.status)))"
                        + ".then(all => all.every(each => each === 200))"))
                .isEqualTo(true);
    }

    @ParameterizedTest
    @CsvSource({"de, Heute, Öffnungszeiten", "zh, 今天, 开放时间", "en, Today, Opening hours"})
    void staffPagesUseTheSelectedLanguage(String language, String today, String hours) {
        browser.set(".menu footer select", language);
        browser.await("nav a[href='#today']", today);
        browser.open(node.uri("/staff#hours"));
        browser.await("h1", hours);
        browser.find(".calendar .day");
        assertThat(browser.barriers()).isEmpty();
        browser.picture(Librarian.PICTURES.resolve("staff-hours-" + language + ".png"));
        browser.open(node.uri("/staff#today"));
        browser.find("[data-seat='1']");
        assertThat(browser.ask("return document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo(true);
    }
}
