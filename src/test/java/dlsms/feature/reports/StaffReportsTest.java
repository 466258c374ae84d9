package dlsms.feature.reports;

import static dlsms.feature.reports.ReportScenario.ATTIC;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the staff's report page on a {@link ReportScenario}. The expected figures were derived from that scenario
 * independently of the report code.
 */
@NeedsBrowser
@PageFixture(width = 1280, height = 820)
class StaffReportsTest {

    private static final String LOGO = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 10 10'>"
            + "<circle cx='5' cy='5' r='5' fill='#0b7a5b'/></svg>";

    private static WebNode node;
    private static Browser browser;
    private static ReportScenario history;

    @BeforeAll
    static void start() throws Exception {
        history = new ReportScenario(node);
        String logo = Base64.getEncoder().encodeToString(LOGO.getBytes(StandardCharsets.UTF_8));
        history.change("/v1/library", "{'name':'Arts & <Letters>','logo':'data:image/svg+xml;base64," + logo + "'}");
        Librarian.signIn(node, browser);
        browser.open(node.uri("/staff#reports/figures"));
        browser.find(".all-figures");
        browser.set(".menu select.branch", "Lane");
        browser.await(".all-figures", ATTIC);
    }

    @BeforeEach
    void showTheSecondWeek() {
        openTab("");
        choose(history.monday, history.monday.plusDays(6));
        browser.find("[data-question=where] h3");
    }

    private static void openTab(String path) {
        browser.press(".tabs a[href='#reports" + path + "']");
        browser.find(".tabs a[aria-current][href='#reports" + path + "']");
    }

    private static void choose(LocalDate first, LocalDate last) {
        browser.set("input[name=first]", "");
        browser.set("input[name=last]", last.toString());
        browser.set("input[name=first]", first.toString());
    }

    private static List<String> texts(String question, String css) {
        Object found = browser.ask(
                "return [...document.querySelectorAll(arguments[0])].map(each => each.innerText)",
                "[data-question=" + question + "] " + css);
        return ((List<?>) found)
                .stream()
                        .map(text -> text.toString().replaceAll("(?U)\\s+", " ").strip())
                        .toList();
    }

    private static String answer(String question) {
        return texts(question, ".answer").getFirst();
    }

    /**
     * Six seats were open for 48 hours each, and were used for 67.7 hours in total. The previous week had 24 hours of
     * use.
     */
    @Test
    void reportShowsOverallOccupancy() {
        assertThat(answer("full")).isEqualTo("Seats were in use for 24% of opening hours.");
        assertThat(texts("full", "dd")).containsExactly("24%", "68", "15", "6");
        assertThat(texts("full", "tbody td")).containsExactly("24%", "68", "288", "5", "8%", "24", "288", "3");
        assertThat(String.join(" ", texts("full", "p")))
                .containsPattern("on Wednesday.* at (13:00|1:00 PM), 5 of 6 seats were in use")
                .contains("on only 1 of 6 opening days");
        checkLayout("answers");
        browser.resize(640, 410); // The size of the viewport at 200% zoom.
        assertThat(browser.isWiderThanWindow()).isFalse();
        browser.resize(1280, 820);
    }

    /** Only past opening hours count, so adding a future week changes nothing. */
    @Test
    void futureHoursDoNotLowerOccupancy() {
        choose(history.monday, history.monday.plusDays(13));
        browser.await("[data-question=full] tbody", "576");
        assertThat(answer("full")).contains("24% of opening hours");
        choose(history.monday.plusDays(1), history.monday.plusDays(1));
        browser.await("[data-question=full] .answer", "38% of opening hours, up from 33%");
        choose(history.monday.minusDays(7), history.monday.minusDays(1));
        browser.await("[data-question=full] .small", "no figures for the previous period");
        assertThat(texts("away", ".answer")).isEmpty();
        openTab("/no-shows");
        assertThat(answer("away")).isEqualTo("No one missed a reservation.");
        assertThat(answer("change")).isEqualTo("A shorter check-in window would not have freed any seats.");
    }

    @Test
    void reportShowsTheBusiestTimesAndAreas() {
        assertThat(answer("when"))
                .containsPattern("was Wednesday at (13:00|1:00 PM) \\(83% in use\\), .* was Tuesday.* \\(38%\\)");
        assertThat(texts("when", ".heat tbody tr:nth-child(3) td"))
                .map(text -> text.replace(" ", ""))
                .containsExactly("0%", "0%", "0%", "0%", "83%", "83%", "17%", "17%");
        browser.find("[data-question=when] summary").sendKeys(Keys.ENTER);
        assertThat(texts("when", "details td:nth-child(2)")).containsExactly("33%", "38%", "25%", "25%", "10%", "10%");
        assertThat(answer("where"))
                .isEqualTo("The busiest area was Hall (31%), and the quietest was " + ATTIC + " (8%).");
        assertThat(texts("where", "tbody tr")).contains("Hall 31% 4 60", "Lane 24% 6 68");
        assertThat(texts("where", "h3 + p").getFirst()).startsWith("The busiest library was Lane (24%)");
    }

    /** Each of the four no-shows blocked its seat for 15 minutes. The only group is too small to list. */
    @Test
    void reportShowsNoShowsByArea() {
        openTab("/no-shows");
        assertThat(answer("away"))
                .isEqualTo("No-shows accounted for 21% of reservations (4 of 19), wasting 1 seat hour.");
        assertThat(texts("away", "dd")).containsExactly("2", "1", "1", "3");
        assertThat(texts("away", "tbody tr")).containsExactly(ATTIC + " 67% 4 6 1", "Hall 0% 0 13 0");
    }

    /** In the hall, one seat was reserved for 18 hours, two seats for 8 hours, three for 6, and all four for 2. */
    @Test
    void reportEstimatesTheEffectOfRuleAndSeatChanges() {
        openTab("/no-shows");
        assertThat(answer("change")).contains("Allowing 10 min", "freed 0.3 seat hours", "1 of 15 check-ins");
        assertThat(texts("change", "tbody tr"))
                .containsExactly("5 min 0.7 2 13%", "10 min 0.3 1 7%", "Hall 4 / 4 0 2", ATTIC + " 2 / 2 0 0.3");
        browser.await("#seats-effect", "would have been 2 seat hours, or 3% of");
        browser.find("input[name=seats]").sendKeys(Keys.ARROW_DOWN);
        browser.await("#seats-effect", "would have been 10 seat hours, or 17% of");
        browser.fill("input[name=seats]", "7");
        browser.await("#seats-effect", "for 2 h. In that time, 3 more seats would have added at most 6 seat hours.");
        browser.fill("input[name=seats]", "-1");
        browser.await("#seats-effect", "Enter a whole number from 0 to 20,000.");
        browser.set("select[name=area]", ATTIC);
        browser.await("#seats-effect", "shortfall would have been 0.3 seat hours");
    }

    @Test
    void summaryChartCanBeSavedAsSvgAndPng() throws IOException {
        openTab("/annual");
        browser.ask("const make = URL.createObjectURL; URL.createObjectURL = file => make(window.saved = file);"
                + "HTMLAnchorElement.prototype.click = function () { window.savedAs = this.download; };");
        String svg = new String(save("SVG", 1), StandardCharsets.UTF_8);
        Object said = browser.ask("""
                const picture = new DOMParser().parseFromString(arguments[0], 'image/svg+xml');
                return [...picture.querySelectorAll('text')].map(each => each.textContent).join('|');""", svg);
        assertThat(said.toString())
                .startsWith("Arts & <Letters> · Lane|Seat usage · ")
                .contains("|24%|Occupancy|68|Seat hours used|15|Check-ins|6|", "|" + ATTIC + "|8%|");
        assertThat(svg).contains("href=\"data:image/svg+xml").doesNotContainPattern("href=\"(?!data:)");
        var png = ImageIO.read(new ByteArrayInputStream(save("PNG", 2)));
        assertThat(List.of(png.getWidth(), png.getHeight())).containsExactly(3508, 2480);
        assertThat(png.getRGB(1_000, 10)).as("the line at the top").isEqualTo(0xff1d4f91);
        assertThat(png.getRGB(3_160, 236)).as("the logo").isEqualTo(0xff0b7a5b);
    }

    private static byte[] save(String format, int button) throws IOException {
        String ending = "." + format.toLowerCase(Locale.ROOT);
        browser.ask("document.querySelector('[data-question=picture] button:nth-of-type(" + button + ")').focus()");
        browser.enter();
        browser.awaitThat("return window.savedAs === 'Lane %s %s%s'"
                .formatted(history.monday, history.monday.plusDays(6), ending));
        Object file = browser.run("return (await import('/modules/staff/common/components.js')).toBase64(saved)");
        byte[] bytes = Base64.getDecoder().decode(file.toString());
        Files.write(Files.createDirectories(Librarian.PICTURES).resolve("annual-report" + ending), bytes);
        return bytes;
    }

    @Test
    void periodIsLimitedToAYearAndAnEmptyPeriodIsExplained() {
        LocalDate last = history.monday.plusDays(6);
        choose(last.minusDays(365), last);
        browser.await("[data-question=full] dd", "92");
        browser.await("[data-question=full] .small", "Use was recorded on only 7 of ");
        choose(last.minusDays(366), last);
        browser.await(".report .alert", "up to 366 days");
        assertThat(browser.barriers()).isEmpty();
        browser.find(".report .chip:last-of-type").sendKeys(Keys.ENTER);
        browser.await("[data-question=none]", "No seats were used in this period");
        checkLayout("none");
    }

    @Test
    void lastMonthCanBeChosenAndDownloadedInThePagesLanguage() {
        openTab("/figures");
        browser.pressText("This year");
        browser.await(".chip[aria-pressed=true]", "This year");
        Object today = browser.ask("return document.querySelector('input[name=last]').value");
        YearMonth lastMonth = YearMonth.from(LocalDate.parse(today.toString())).minusMonths(1);

        browser.pressText("Last month");

        browser.find("a[href*='first_day=%s&last_day=%s&format=XLSX&table=AREAS&language=en']"
                .formatted(lastMonth.atDay(1), lastMonth.atEndOfMonth()));
    }

    @Test
    void reportWarnsIfThePeriodExceedsRetention() {
        history.change("/v1/settings", "{'retention_days':800}");
        choose(history.monday.minusDays(830), history.monday.minusDays(790));
        browser.await(".incomplete", "These figures may be too low");
        assertThat(browser.barriers()).isEmpty();
        showTheSecondWeek();
        assertThat(browser.texts(".incomplete")).isEmpty();
    }

    @Test
    @Tier.Release
    void reportIsReadableInEachLanguageAndOnAPhone() {
        switchLanguage("de", "Berichte");
        assertThat(answer("away")).startsWith("Versäumt: 4 von 19 Reservierungen (21 %)");
        browser.resize(390, 820);
        assertThat(browser.isWiderThanWindow()).isFalse();
        checkLayout("de-phone");
        switchLanguage("zh", "报表");
        assertThat(answer("away")).startsWith("19 次预约中有 4 次违约");
        browser.goDark();
        checkLayout("zh-dark");
        browser.tell("Emulation.setEmulatedMedia", Map.of("features", List.of()));
        switchLanguage("en", "Reports");
    }

    private void switchLanguage(String language, String title) {
        browser.resize(1280, 820);
        browser.set(".menu footer select", language);
        browser.await("h1", title);
        showTheSecondWeek();
        openTab("/no-shows");
    }

    /** Checks accessibility and console errors, and takes a screenshot of the whole page. */
    private static void checkLayout(String name) {
        assertThat(browser.barriers()).isEmpty();
        assertThat(browser.complaints()).isEmpty();
        int width = ((Number) browser.ask("return innerWidth")).intValue();
        browser.resize(width, ((Number) browser.ask("return document.documentElement.scrollHeight")).intValue());
        browser.picture(Librarian.PICTURES.resolve("staff-reports-" + name + ".png"));
        browser.resize(width, 820);
    }
}
