package dlsms.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;

/** Checks that browser tests are independent of each other, although their windows reuse contexts. */
@NeedsBrowser
class BrowserContextTest {

    /** A document of the node that runs no scripts. */
    private static final String DOCUMENT = "/look.css";

    private static final String STORE = """
            document.cookie = 'left=behind; max-age=600';
            localStorage.left = sessionStorage.left = 'behind';
            await caches.open('left');
            await new Promise(resolve => { indexedDB.open('left').onsuccess = resolve; });
            await navigator.serviceWorker.register('/worker.js');
            await navigator.serviceWorker.ready;
            """;

    private static final String STORED = """
            const stores = {
              cookies: document.cookie,
              local: localStorage,
              session: sessionStorage,
              caches: await caches.keys(),
              databases: await indexedDB.databases(),
              workers: await navigator.serviceWorker.getRegistrations(),
            };
            return Object.keys(stores).filter(name => stores[name].length > 0);
            """;

    /** Repeated, because a context that has had its last window is discarded instead of cleared. */
    @RepeatedTest(2)
    void windowSeesNothingThatAnOpenOrClosedWindowHasStored(@TempDir Path folder) throws IOException {
        try (var node = WebNode.empty(folder)) {
            try (var first = new Browser(400, 400)) {
                first.open(node.uri(DOCUMENT));
                first.ask(STORE);
                assertThat(first.ask(STORED))
                        .isEqualTo(List.of("cookies", "local", "session", "caches", "databases", "workers"));
                assertNewWindowIsEmpty(node);
            }
            assertNewWindowIsEmpty(node);
        }
    }

    private static void assertNewWindowIsEmpty(WebNode node) {
        try (var browser = new Browser(400, 400)) {
            browser.open(node.uri(DOCUMENT));
            assertThat(browser.ask(STORED)).isEqualTo(List.of());
        }
    }
}
