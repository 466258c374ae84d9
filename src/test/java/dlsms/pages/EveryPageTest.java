package dlsms.pages;

import static dlsms.pages.GreekLibrary.BRANCH;
import static dlsms.pages.GreekLibrary.HALL;
import static dlsms.pages.GreekLibrary.ROOMS;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageCrawler;
import dlsms.browser.PageCrawler.View;
import dlsms.browser.PageFixture;
import dlsms.browser.PseudoLocale;
import dlsms.core.model.value.Role;
import dlsms.feature.loans.AllocationFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.auth.ActionLink;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Adds a right-to-left language with long words by uploading one file. On every page, no English may remain, nothing
 * may be cut off even with 200 % text, the keyboard must reach every control, and axe must find nothing.
 *
 * <p>It finds new dialogs and staff pages by pressing buttons three steps deep. Their data belongs in
 * {@code GreekLibrary}.
 */
@NeedsBrowser
@PageFixture(height = 844, sampleData = false)
class EveryPageTest {

    private static final View PHONE = new View(390, 844, 100);
    private static final View PHONE_LARGE_TEXT = new View(390, 844, 200);
    private static final View DESK = new View(1_280, 820, 100);
    private static final View DESK_LARGE_TEXT = new View(1_280, 820, 200);

    private StudentFixture fixture;
    private WebNode node;
    private Browser browser;
    private GreekLibrary library;

    @BeforeEach
    void start() throws Exception {
        Instant tuesday = LocalDate.now(GreekLibrary.ZONE)
                .with(TemporalAdjusters.next(DayOfWeek.TUESDAY))
                .atTime(11, 0)
                .atZone(GreekLibrary.ZONE)
                .toInstant();
        fixture.travelTo(tuesday);
        library = new GreekLibrary(node, tuesday);
        node.addLanguage(PseudoLocale.TAG, PseudoLocale.file());
    }

    @Test
    @Tier.Release
    void studentPagesAreTranslatedAndAccessible() {
        var crawler = new PageCrawler(browser, PHONE, PHONE_LARGE_TEXT, DESK);
        crawler.crawl("sign-in", node.uri("/"), ".sign-in");
        library.librarian.ok("PATCH /v1/branches/" + GreekLibrary.BRANCH, "{'public_room_times':true}");
        crawler.crawl("room-times", node.uri("/rooms"), "a.free");
        crawler.crawl("draw", node.uri("/draw/1"), "main h2");
        String link = node.actionLink(library.host.id(), ActionLink.Action.GIVE_BACK, 1, library.hours(0));
        crawler.crawl("link", node.uri(link), () -> browser.await(".state", "11:00")); // the library's time
        for (JsonCalls student : List.of(library.newcomer, library.host, library.guest)) {
            node.setSessionCookie(browser, student.id(), Role.STUDENT);
            crawler.crawl("seats", node.uri("/"), () -> fixture.showArea(HALL));
            crawler.crawl("rooms", node.uri("/"), () -> fixture.showArea(ROOMS));
            for (String tab : List.of("mine", "scan", "here", "loans", "me")) {
                crawler.crawl(tab, node.uri("/#" + tab), "main h1");
            }
            crawler.crawl("desk", node.uri("/s/" + student.id()), ".desk");
        }
        library.librarian.ok("POST /v1/terms:set", "{'text':'Ησυχία.'}");
        crawler.crawl("terms", node.uri("/#me"), "main h1");
        int host = library.host.id();
        drawTwoDaysLater();
        node.setSessionCookie(browser, host, Role.STUDENT);
        crawler.crawl("drawn", node.uri("/draw/1"), "main h2");
        crawler.crawl("offer", node.uri("/#loans"), "main h1");
        crawler.crawl("history", node.uri("/#mine"), "main h1");
        assertNoFaults(crawler, 40);
    }

    @Test
    @Tier.Release
    void staffPagesAreTranslatedAndAccessible() {
        var crawler = new PageCrawler(browser, DESK, DESK_LARGE_TEXT, PHONE);
        crawler.crawl("staff-sign-in", node.uri("/staff"), ".sign-in");
        int librarian = library.librarian.id();
        node.setSessionCookie(browser, librarian, Role.STAFF);
        browser.ask("localStorage['dlsms.signed-in'] = 'yes'");
        fixture.open("/staff");
        browser.find("nav");
        for (Object page :
                (List<?>) browser.ask("return testWaits.all('.menu a[href^=\"#\"]').map(a => a.hash.slice(1))")) {
            crawler.crawl("staff-" + page, node.uri("/staff#" + page), "#content h1");
        }
        for (String page : List.of("accounts", "terms", "texts", "emails")) {
            crawler.crawl("staff-" + page, node.uri("/staff#" + page), "#content h1");
        }
        Librarian.unfoldToday(browser);
        crawler.crawl("staff-timeline", node.uri("/staff#today"), ".day-sheet");
        crawler.crawl("staff-codes", node.uri("/hall/codes.html?branch=" + BRANCH), "li");
        crawler.crawl("staff-plan", node.uri("/staff#seats/" + HALL), ".canvas");
        drawTwoDaysLater();
        node.setSessionCookie(browser, librarian, Role.STAFF);
        crawler.crawl("staff-charts", node.uri("/staff#reports"), "#content svg");
        for (String tab : List.of("demand", "no-shows", "annual", "figures")) {
            crawler.crawl("staff-reports-" + tab, node.uri("/staff#reports/" + tab), ".report section");
        }
        assertNoFaults(crawler, 100);
    }

    @Test
    void hallPagesAreTranslatedAndAccessible() {
        var crawler = new PageCrawler(browser, DESK, DESK_LARGE_TEXT);
        crawler.crawl("hall", node.uri("/hall?branch=" + BRANCH), "main");
        crawler.crawl("hall-branch", node.uri("/hall?branch=" + BRANCH), () -> {
            browser.press("button.main");
            browser.find(".area");
        });
        crawler.crawl("hall-area", node.uri("/hall?branch=" + BRANCH + "&area=" + HALL), () -> {
            browser.press("button.main");
            browser.find(".floor");
        });
        crawler.crawl("hall-code", node.uri("/hall/here.html#key=" + library.addScreenKey()), ".six");
        assertThat(browser.ask("return getComputedStyle(document.querySelector('.six')).direction"))
                .as("the order of the code's two halves")
                .isEqualTo("ltr");
        URI kiosk = node.uri("/hall?kiosk&branch=" + BRANCH);
        crawler.crawl("kiosk", kiosk, "input");
        for (String id : List.of("S1", "S2", "S3")) {
            crawler.crawl("kiosk-" + id, kiosk, () -> {
                browser.fill("[name=student_id]", id);
                browser.fill("[name=password]", "password123\n");
                browser.awaitNo("[name=password]");
            });
        }
        assertNoFaults(crawler, 7);
    }

    @Test
    @Tier.Release
    void crawlerFindsPlantedFaults() {
        var crawler = new PageCrawler(browser, PHONE);
        crawler.crawl("planted", node.uri("/draw/1"), () -> {
            browser.find("main h2");
            browser.ask("""
                    document.body.innerHTML = '<main><p>Untranslated</p><input><input></main>';
                    document.querySelector('p').style = 'width: 2em; overflow: hidden; white-space: nowrap';
                    document.querySelector('p').addEventListener('click', () => {});
                    document.querySelector('input').style.outline = 'none';""");
        });
        assertThat(crawler.faults().toString())
                .contains("English in main > p", "p cuts off", "cannot reach main > p", "no focus indicator", "label:");
    }

    private void drawTwoDaysLater() {
        new AllocationFixture(node).draw("/v1/allocations/1", AllocationFixture.NUMBER);
        fixture.advanceBrowserClock(Duration.ofDays(2));
    }

    private static void assertNoFaults(PageCrawler crawler, int screensMin) {
        System.out.printf("%d screens checked%n", crawler.screens());
        assertThat(crawler.faults()).isEmpty();
        assertThat(crawler.screens()).isGreaterThanOrEqualTo(screensMin);
    }
}
