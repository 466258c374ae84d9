package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.BrowserProxy;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Checks that an unattended hall screen recovers from outages, upgrades and expired tokens. */
@NeedsBrowser
@PageFixture(width = 1280, height = 720)
class HallRecoveryTest {

    /** A script that advances the page's clock by two minutes. */
    private static final String TIME_PASSES = """
            const now = Date.now;
            Date.now = () => now() + 120000;
            """;

    /** A script that makes the nodes appear to serve a new version of the page. */
    private static final String NEW_VERSION = """
            document.body.dataset.old = 'yes';
            const usual = fetch;
            globalThis.fetch = (path, what) => (what?.method === 'HEAD'
              ? Promise.resolve(new Response(null, { headers: { ETag: 'another' } })) : usual(path, what));
            """;

    private WebNode node;
    private Browser browser;

    @Test
    void hallScreenRecoversAfterOutages() throws Exception {
        try (var proxy = new BrowserProxy(node.uri("/").getPort())) {
            browser.open(proxy.uri("/hall?branch=Main%20Library"));
            browser.press("button.main");
            browser.await(".area strong", "15");

            browser.run(NEW_VERSION);
            proxy.pull();
            proxy.plug();
            browser.awaitNo("body[data-old]");
            browser.await(".area strong", "15");

            proxy.pull();
            browser.run(TIME_PASSES);
            browser.await("footer", "Offline");
            browser.await(".stale h1", "Free seats at");
            assertThat(browser.barriers()).isEmpty();
            browser.picture(Path.of("target/pictures/hall-no-connection.png"));
            node.testNode.clock.advance(Duration.ofHours(25)); // the screen's token is valid for a day
            close(node, 1);
            proxy.plug();
            browser.await(".area strong", "14");
            browser.awaitNo(".stale");

            // tokens issued in the second of the erasure would stay valid
            node.testNode.clock.advance(Duration.ofSeconds(2));
            erase(node, "screen-");
            proxy.pull();
            proxy.plug();
            browser.press("button.main"); // set up the screen again
            browser.await(".area strong", "14");
        }
    }

    private static void erase(WebNode node, String studentId) {
        var found = WebNode.json(node.send(node.byStaff("/v1/users?query=" + studentId)))
                .getAsJsonArray("users");
        assertThat(found).hasSize(1);
        int user = found.get(0).getAsJsonObject().get("id").getAsInt();
        assertThat(node.send(WebNode.post(node.byStaff("/v1/users/" + user + ":erase"), "{}"))
                        .statusCode())
                .isEqualTo(200);
    }

    private static void close(WebNode node, int seat) {
        var closed = HttpRequest.BodyPublishers.ofString("{\"closed\":true}");
        assertThat(node.send(node.byStaff("/v1/seats/" + seat)
                                .header("Content-Type", "application/json")
                                .method("PATCH", closed))
                        .statusCode())
                .isEqualTo(200);
    }
}
