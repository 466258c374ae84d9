package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.tier.NeedsBrowser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a browser shows one whole version of the pages, or says that it can't. */
@NeedsBrowser
@PageFixture
class PageVersionsTest {

    private StudentAtPage alice;
    private Browser browser;

    private void visitAndStore() {
        alice.node.servePagesUnchanged();
        alice.signIn("/");
        browser.find(".sheet .main");
        browser.awaitThat("return caches.match('/').then(Boolean)");
    }

    @Test
    void returningStudentRequestsOnlyThePageTheOverviewAndTheStream() {
        visitAndStore();
        List<String> requests = alice.node.recordRequests();

        alice.open("/");
        browser.find(".sheet .main");
        browser.press(".to-me");
        browser.find(".second-factor");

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
    @ValueSource(strings = {"/", "/staff", "/hall"})
    void pageWithoutItsFilesSaysSo(String page) {
        alice.node.refuseAsBusy("/static/.*");

        browser.open(alice.node.uri(page));

        browser.await(".not-started", "Reload");
    }
}
