package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that staff get the result of an import whose response was lost. */
@NeedsBrowser
@PageFixture(width = 1280, height = 820, librarian = true)
@Tier.Release
class InterruptedImportTest {

    /** Lets the next write reach the node, and then fails or never answers. */
    private static final String LOSE_RESPONSE = """
            const fails = arguments[0];
            const send = window.fetch;
            window.fetch = async (path, how) => {
              if (how?.method !== 'POST') {
                return send(path, how);
              }
              window.fetch = send;
              await (await send(path, how)).text();
              window.isLost = true;
              return new Promise((resolve, reject) => fails && reject(new TypeError('Failed to fetch')));
            };
            """;

    @TempDir
    private Path folder;

    private WebNode node;
    private Browser browser;

    @Test
    void codesSurviveALostConnectionAndAReload() throws IOException {
        browser.open(node.uri("/staff#people"));
        importLosingTheResponse(browser, "Ann", true);
        browser.await(".codes", "Ann");
        browser.pressText("Done");

        importLosingTheResponse(browser, "Ben", false);
        browser.open(node.uri("/staff?again#people"));
        browser.pressText("Import");
        browser.await(".recent-imports > div:first-of-type", "1 new");
        assertThat(browser.barriers()).isEmpty();
        browser.pressText("Show codes");
        browser.await(".codes li:only-child", "Ben");
    }

    private void importLosingTheResponse(Browser browser, String name, boolean fails) throws IOException {
        Path file = Files.writeString(folder.resolve(name + ".csv"), "id,name\n" + name + "1," + name + "\n");
        browser.pressText("Import");
        browser.find("#table").upload(file);
        browser.await(".preview", name);
        browser.run("window.isLost = false;" + LOSE_RESPONSE, fails);
        browser.pressText("Import");
        browser.awaitThat("return window.isLost");
    }
}
