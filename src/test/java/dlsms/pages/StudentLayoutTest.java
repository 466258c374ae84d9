package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the layout of the student pages at every screen size, in every language, and with unusual names. */
@NeedsBrowser
@Tier.Release
class StudentLayoutTest {

    private static final String HALL = "Reading hall";

    /** Lists the times and periods in controls that wrap or don't fit. */
    private static final String BROKEN_TIMES = """
            const time = '\\\\d+:\\\\d\\\\d(?:\\\\s[AP]M)?';
            const broken = [];
            for (const control of document.querySelectorAll('button, select')) {
              const box = control.getBoundingClientRect();
              if (box.width && control.matches('select') && new RegExp(time).test(control.selectedOptions[0]?.text)) {
                const natural = control.cloneNode();
                natural.append(control.selectedOptions[0].cloneNode(true));
                Object.assign(natural.style, { position: 'absolute', width: 'auto' });
                control.after(natural);
                broken.push(...(natural.offsetWidth > box.width + 1 ? [natural.textContent] : []));
                natural.remove();
              }
              const texts = document.createTreeWalker(control, NodeFilter.SHOW_TEXT);
              while (control.matches('button') && texts.nextNode()) {
                for (const found of texts.currentNode.data.matchAll(new RegExp(`${time}(?: – ${time})?`, 'g'))) {
                  const range = new Range();
                  range.setStart(texts.currentNode, found.index);
                  range.setEnd(texts.currentNode, found.index + found[0].length);
                  const lines = [...range.getClientRects()];
                  const isBroken = lines.some(each => each.top > lines[0].top + 5 || each.right > box.right);
                  broken.push(...(isBroken ? [control.innerText] : []));
                }
              }
            }
            return broken;""";

    @TempDir
    private Path folder;

    private static void furnish(StudentFixture alice) {
        alice.furnish(HALL);
        for (int seat : List.of(51, 55, 56, 60)) {
            alice.othersTake(seat, Duration.ofHours(3));
        }
        alice.changeSeat(58, "{\"closed\":true}");
        alice.staff("/v1/bookingRules:set", "{\"away_minutes\":30,\"minutes_max\":240}");
    }

    private static void checkAllPages(StudentFixture alice, String name) {
        var browser = alice.browser;
        alice.showArea(HALL);
        alice.check(name + "-plan");
        browser.press("li[data-seat='53'] button");
        browser.find(".sheet .day");
        alice.check(name + "-seat");
        browser.press(".when");
        browser.press(".asks .tomorrow");
        alice.check(name + "-when");
        browser.press(".asks .chip");
        browser.press(".when");
        browser.press(".sheet .main");
        browser.press(".mine .next");
        browser.press(".mine .options");
        browser.find(".choices");
        alice.check(name + "-mine");
        browser.press(".dismiss");
        browser.press(".view");
        alice.check(name + "-list");
        for (String tab : List.of("mine", "scan", "me")) {
            browser.ask("location.hash = arguments[0]", tab);
            browser.find(tab.equals("scan") ? ".scan" : ".to-" + tab + "[aria-current=page]");
            alice.check(name + "-" + tab);
        }
        assertThat(browser.complaints()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {360, 768, 1280})
    void pagesFitEveryScreenWidth(int width) throws Exception {
        try (var alice = new StudentFixture(folder, width)) {
            furnish(alice);
            alice.open("/");
            alice.browser.find("input");
            alice.check(width + "-sign-in");
            alice.signIn("/");
            checkAllPages(alice, String.valueOf(width));
            alice.browser.ask("document.documentElement.dir = 'rtl'");
            alice.check(width + "-from-right-to-left");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"de", "zh"})
    void pagesWorkInDarkModeAndInEveryLanguage(String language) throws Exception {
        try (var alice = new StudentFixture(folder, 390)) {
            furnish(alice);
            alice.browser.goDark();
            alice.open("/");
            alice.browser.press(".languages [lang=" + language + "]");
            alice.browser.find("html[lang^=" + language + "] input");
            alice.signIn("S2021001", "password123");
            checkAllPages(alice, language);
        }
    }

    @Test
    void smallPhoneShowsWholeTimesAndTheCalendarsButtonInEveryLanguage() throws Exception {
        try (var alice = new StudentFixture(folder, 320)) {
            var browser = alice.browser;
            browser.resize(320, 568);
            alice.travelTo(Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(34)));
            alice.signIn("/");
            browser.press(".any .main");
            browser.find(".dock .mine");
            for (String language : List.of("en", "de", "es", "fr", "zh")) {
                browser.ask("localStorage['dlsms.language'] = arguments[0]", language);
                alice.open("/?" + language);
                for (String control : List.of(
                        ".options",
                        ".choices .end",
                        ".dismiss",
                        ".when",
                        ".asks .tomorrow",
                        "[name=start] > :nth-child(89)")) {
                    browser.press(control);
                    browser.awaitResponses();
                    assertThat((List<?>) browser.run("await new Promise(requestAnimationFrame);" + BROKEN_TIMES))
                            .as("%s after %s", language, control)
                            .isEmpty();
                }
                browser.press(".asks .later");
                browser.find(".month");
                assertThat((List<?>) browser.ask(BROKEN_TIMES)).as(language).isEmpty();
                browser.awaitThat("const box = (css) => document.querySelector(css).getBoundingClientRect();"
                        + " return box('.finish').bottom <= box('nav').top");
                browser.press(".finish");
                browser.press(".seat.free");
                browser.find(".sheet .day");
                assertThat((List<?>) browser.ask(BROKEN_TIMES)).as(language).isEmpty();
            }
        }
    }

    @Test
    void newSeatWithoutAPositionIsListedBelowThePlan() throws Exception {
        try (var alice = new StudentFixture(folder, 390)) {
            furnish(alice);
            alice.staff(
                    "/v1/branches/" + StudentFixture.BRANCH + "/seats", "{\"area\":\"" + HALL + "\",\"label\":\"N1\"}");
            alice.signIn("/");
            alice.showArea(HALL);
            alice.browser.awaitThat("""
                    const seat = document.querySelector('[data-caption]');
                    const box = seat?.getBoundingClientRect();
                    const fontPixels = seat && parseFloat(getComputedStyle(seat, '::before').fontSize);
                    return seat?.offsetLeft > 0 && Math.round(fontPixels * box.width / seat.offsetWidth) === 14""");
            alice.browser.press(".room.plan [data-caption='Not on the plan'] button");
            alice.browser.await(".sheet h2", "Seat N1");
            alice.check("unplaced");
            alice.browser.run("document.querySelector('select.branch').dispatchEvent(new Event('change'));"
                    + " await new Promise(requestAnimationFrame);");
            assertThat(alice.browser.texts(".sheet h2")).containsExactly("Seat N1");
        }
    }

    @Test
    void legendComesBelowALongListOnAWideScreen() throws Exception {
        try (var alice = new StudentFixture(folder, 1366)) {
            furnish(alice);
            alice.browser.resize(1366, 600);
            alice.signIn("/");
            alice.showArea(HALL);
            alice.browser.press(".view");
            alice.browser.find(".list");
            alice.browser.awaitThat("const box = (css) => document.querySelector(css).getBoundingClientRect();"
                    + " return box('.rows').bottom > innerHeight && box('.rows').bottom <= box('.legend').top");
        }
    }

    @Test
    void markupInNamesIsShownAsText() throws Exception {
        String nasty = "<script>document.title='x'</script> \"'&amp; 👩‍🎓 ";
        String name = nasty + "x".repeat(200 - nasty.codePointCount(0, nasty.length()));
        try (var alice = new StudentFixture(folder, 360)) {
            alice.newSeat("Z <b>\"'👩‍🎓 " + "w".repeat(80), "<i>'\"👩‍🎓 " + "m".repeat(8), 1_000, 1_000, "quiet");
            alice.rename(name);
            alice.changeSeat(38, "{\"label\":\"<i>'\\\"&\"}");
            alice.signIn("/");
            alice.browser.press("li[data-seat='38'] button");
            alice.browser.await(".sheet h2", "<i>'\"&");
            alice.check("names-seats");
            alice.browser.press("select.area option:last-child");
            alice.browser.press("li[data-seat='51'] button");
            alice.browser.await(".sheet h2", "<i>'\"👩‍🎓 mmm");
            alice.check("names-area");
            alice.browser.press(".to-me");
            alice.browser.await(".me h2", nasty.strip());
            alice.check("names-me");
            assertThat(alice.browser.ask("return document.querySelectorAll('#app script, #app i:not([class])').length"))
                    .isEqualTo(0L);
            assertThat(alice.browser.complaints()).isEmpty();
        }
    }

    @Test
    void planShapesDoNotCoverTheSeats() throws Exception {
        String plan = "{\"plan\":{\"shapes\":["
                + "{\"kind\":\"WALL\",\"x\":200,\"y\":100,\"width\":8600,\"height\":7600,\"text\":\"Room <b>\"},"
                + "{\"kind\":\"LABEL\",\"x\":3500,\"y\":1500,\"width\":1000,\"height\":400,\"text\":\"Lift\"},"
                + "{\"kind\":\"TABLE\",\"x\":600,\"y\":1600,\"width\":2800,\"height\":600}]}}";
        try (var alice = new StudentFixture(folder, 390)) {
            furnish(alice);
            alice.changeArea(HALL, plan);
            alice.signIn("/");
            alice.showArea(HALL);
            alice.browser.find(".shapes .table");
            alice.check("drawn");
            alice.browser.press("li[data-seat='53'] button");
            alice.browser.await(".sheet h2", "A3");
            assertThat(alice.browser.complaints()).isEmpty();
        }
    }
}
