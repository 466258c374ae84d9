package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the layout of the student pages at every screen size, in every language, and with unusual names. */
@NeedsBrowser
class StudentLayoutTest {

    private static final String HALL = "Reading hall";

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
    @Tier.Release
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
    @Tier.Release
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
    @Tier.Release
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
