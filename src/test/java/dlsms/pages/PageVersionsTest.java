package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.tier.NeedsBrowser;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a browser shows one whole version of the pages, or says that it can't. */
@NeedsBrowser
@PageFixture
class PageVersionsTest {

    private StudentFixture alice;
    private Browser browser;

    private void visitAndStore() {
        alice.node.servePagesUnchanged();
        alice.signIn("/");
        browser.find(".sheet .main");
        browser.awaitThat("return caches.match('/').then(Boolean)");
    }

    /** Waits also for the views that are loaded on demand, whose style sheet comes last. */
    private void openAccount() {
        browser.press(".to-me");
        browser.find(".second-factor");
        browser.awaitThat("return Boolean(document.querySelector('link[href$=\"extras.css\"]')?.sheet)");
    }

    @Test
    void returningStudentRequestsOnlyThePageTheOverviewAndTheStream() {
        visitAndStore();
        openAccount();
        List<String> requests = alice.node.recordRequests();

        alice.open("/");
        browser.find(".sheet .main");
        openAccount();

        assertThat(requests).filteredOn(path -> !path.startsWith("/v1/")).containsExactly("/");
    }

    @Test
    void storedVersionStaysWholeWhileTheNextOneCannotBeLoaded() {
        visitAndStore();
        alice.node.addLanguage("en", "{\"student\":{\"nav.seats\":\"Desks\"}}");
        alice.node.refuseAsBusy("/static/.*");

        alice.open("/");

        browser.await(".to-seats", "Seats");
        assertThat(browser.text()).doesNotContain("Reload");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/staff", "/hall", "/hall/here.html", "/hall/codes.html", "/api"})
    void pageWithoutItsFilesSaysSo(String page) {
        alice.node.refuseAsBusy("/(static|lib)/.*js");
        skipWaiting();

        browser.open(alice.node.uri(page));

        browser.await(".not-started", "Reload");
        assertThat(browser.ask(
                        "return document.querySelector('.not-started').getBoundingClientRect().bottom < innerHeight"))
                .isEqualTo(true);
    }

    @Test
    void pageIsNotBlankWhileItsStyleSheetIsOnItsWay() {
        alice.node.neverAnswer("/static/.*css");
        skipWaiting();

        browser.tell("Page.navigate", Map.of("url", alice.node.uri("/staff").toString()));

        awaitWhileLoading("performance.getEntriesByName('first-contentful-paint').length > 0");
        awaitWhileLoading("testWaits.all('.not-started').some(each => testWaits.textOf(each).includes('Reload'))");
    }

    /** The browser's own waits begin when the page has loaded, which a missing style sheet prevents. */
    private void awaitWhileLoading(String condition) {
        Awaitility.await(condition).until(() -> {
            Map<?, ?> answer = browser.tell("Runtime.evaluate", Map.of("expression", condition));
            return Boolean.TRUE.equals(((Map<?, ?>) answer.get("result")).get("value"));
        });
    }

    @Test
    void languageThatCannotBeLoadedDoesNotLockTheStudentOut() {
        visitAndStore();
        alice.node.refuseAsBusy("/static/.*");
        browser.ask("localStorage.setItem('dlsms.language', 'de')");

        alice.open("/");

        browser.await(".to-seats", "Seats");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void screenWithoutItsFilesReloadsItself(boolean hangs) {
        if (hangs) {
            alice.node.neverAnswer("/static/.*/hall.js");
        } else {
            alice.node.refuseAsBusy("/static/.*");
        }
        skipWaiting();
        List<String> requests = alice.node.recordRequests();

        browser.tell("Page.navigate", Map.of("url", alice.node.uri("/hall").toString()));

        Awaitility.await()
                .until(() -> requests.stream()
                                .filter(path -> path.endsWith("/hall.js"))
                                .count()
                        > 1);
    }

    @Test
    void nextVersionWaitsForItsTextsInTheChosenLanguage() {
        visitAndStore();
        browser.ask("localStorage.setItem('dlsms.language', 'de')");
        alice.open("/");
        browser.awaitThat("return caches.open('dlsms-pages').then((all) => all.keys())"
                + ".then((all) => all.some((each) => each.url.includes('de,')))");
        alice.node.addLanguage("de", "{\"student\":{\"nav.seats\":\"Tische\"}}");
        alice.node.refuseAsBusy("/static/.*/de,.*");

        alice.open("/");

        browser.await(".to-seats", "Plätze");
    }

    private void skipWaiting() {
        String script = """
                {
                  const later = setTimeout;
                  window.setTimeout = window.setInterval = (work) => later(work, 100);
                }""";
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
    }
}
