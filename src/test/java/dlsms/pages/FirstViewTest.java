package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

/** Limits the download size and file count of the first view, which determine its load time on a slow phone. */
@NeedsBrowser
@PageFixture
class FirstViewTest {

    private static final int BYTES_MAX = 100_000;

    /** A browser loads six files at a time, and each round trip costs a slow phone 150 ms. */
    private static final int FILES_MAX = 3;

    private static final int SEATS = 200;

    private StudentFixture alice;

    @Test
    void firstViewOfAnAreaStaysWithinTheSizeBudget() throws Exception {
        alice.node.servePagesUnchanged();
        alice.newHalls(SEATS, SEATS);
        alice.signIn("/");
        alice.showArea("Hall 0");
        // Until then, the service worker's downloads can fill the browser's cache again.
        alice.browser.awaitThat("return caches.match('/').then(Boolean)");
        alice.forgetPages();
        alice.open("/");
        alice.browser.awaitThat("return document.querySelectorAll('.seat').length === " + SEATS);
        long pages = (Long) alice.browser.ask("return ['navigation', 'resource']"
                + ".flatMap(kind => performance.getEntriesByType(kind))"
                + ".reduce((sum, each) => sum + each.transferSize, 0)");
        assertThat(pages).isGreaterThan(10_000);
        assertThat((Long) alice.browser.ask("return document.querySelectorAll("
                        + "'[rel=modulepreload], [rel=stylesheet], script[src]').length"))
                .isLessThanOrEqualTo(FILES_MAX);
        assertThat(pages + seatBytes(alice.node)).isLessThan(BYTES_MAX);
    }

    /**
     * Returns the compressed size of the seat list. The page gets this list in a stream, whose size it cannot report.
     */
    private static long seatBytes(WebNode node) throws Exception {
        var request = node.by(WebNode.ALICE, "/v1/branches/" + StudentFixture.BRANCH + "/seats");
        try (InputStream seats =
                node.open(request.header("Accept-Encoding", "gzip")).body()) {
            return seats.readAllBytes().length;
        }
    }
}
