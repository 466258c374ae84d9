package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the pages need no browser features newer than December 2021, as docs/reference/pages.md promises. */
@NeedsBrowser
@PageFixture(width = 1280, height = 820)
@Tier.Release
class OldBrowserTest {

    private static final String REMOVE_NEW_FEATURES = """
            for (const [owner, names] of [
              [AbortSignal, ['any', 'timeout']], [URL, ['canParse', 'parse']], [Promise, ['withResolvers', 'try']],
              [Object, ['groupBy']], [Map, ['groupBy']], [Array, ['fromAsync']], [Intl, ['supportedValuesOf']],
              [Array.prototype, ['at', 'findLast', 'findLastIndex', 'toSorted', 'toReversed', 'toSpliced', 'with']],
              [String.prototype, ['at', 'isWellFormed', 'toWellFormed']],
              [Set.prototype, ['union', 'intersection', 'difference', 'isSubsetOf', 'isSupersetOf', 'isDisjointFrom']],
              [HTMLDialogElement.prototype, ['showModal', 'show', 'close', 'requestClose']],
              [ReadableStream.prototype, ['pipeThrough', 'pipeTo']], [Response.prototype, ['bytes']],
              [window, ['structuredClone', 'TextDecoderStream', 'TextEncoderStream', 'BroadcastChannel', 'Iterator',
                'CompressionStream', 'DecompressionStream', 'BarcodeDetector', 'EyeDropper', 'navigation']],
            ]) {
              for (const name of names) { delete owner[name]; }
            }
            // The browser's driver needs this one; its scripts have no address.
            const { hasOwn } = Object;
            Object.hasOwn = (...given) => {
              if (new Error().stack.includes(location.origin)) { throw new TypeError('there is no Object.hasOwn'); }
              return hasOwn(...given);
            };
            const iterator = Object.getPrototypeOf(Object.getPrototypeOf([][Symbol.iterator]()));
            for (const name of ['map', 'filter', 'take', 'drop', 'flatMap', 'reduce', 'toArray', 'forEach', 'some',
              'every', 'find']) { delete iterator[name]; }
            """;

    private WebNode node;
    private Browser browser;

    @BeforeEach
    void start() throws Exception {
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", REMOVE_NEW_FEATURES));
    }

    @Test
    void studentPageAndHallScreenWorkInAnOldBrowser() {
        browser.open(node.uri("/hall?branch=Science%20Library"));
        browser.press("button.main");
        browser.find(".area.free strong");

        browser.open(node.uri("/"));
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "password123");
        browser.press("button.main");
        browser.find("nav a[aria-current=page]");
        browser.find(".seat");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void staffPagesAndDialogsWorkInAnOldBrowser() {
        Librarian.signIn(node, browser);
        for (String page : Librarian.PAGES) {
            browser.open(node.uri("/staff#" + page));
            browser.find("nav a[aria-current][href='#" + page + "']");
            browser.find("#content h1");
        }
        browser.open(node.uri("/staff#seats"));
        browser.pressText("Add an area");
        browser.find("dialog[open] input");
        assertThat(browser.ask("return document.activeElement.closest('dialog') !== null"))
                .isEqualTo(true);
        browser.picture(Librarian.PICTURES.resolve("old-browser-dialog.png"));
        browser.keys(Keys.ESCAPE);
        browser.awaitNo("dialog");
        assertThat(browser.complaints()).isEmpty();
    }
}
