package dlsms.feature.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@NeedsBrowser
@PageFixture(width = 1280, height = 900, librarian = true)
class LogDownloadTest {

    private static WebNode node;
    private static Browser browser;

    @Test
    void downloadHasTheEventsOfAllPagesOnce() {
        List<String> labels =
                IntStream.range(1_000, 2_300).mapToObj(number -> "QZ" + number).toList();
        String table = labels.stream().collect(Collectors.joining("\nLane,Hall,", "branch,area,label\nLane,Hall,", ""));
        String file = Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
        JsonCalls.staff(node).ok("POST /v1/seats:import", "{'file':'" + file + "'}");
        browser.open(node.uri("/staff?download#log"));
        browser.await("#log-summary", "Latest 200 events");
        browser.ask("const make = URL.createObjectURL; URL.createObjectURL = file => make(window.saved = file);"
                + "HTMLAnchorElement.prototype.click = () => {};");

        browser.pressText("Download");

        browser.awaitThat("return Boolean(window.saved)");
        String saved = browser.run("return await saved.text()").toString();
        assertThat(Pattern.compile("QZ\\d+").matcher(saved).results().map(MatchResult::group))
                .containsExactlyElementsOf(labels.reversed());
        browser.await("#log-summary", "Latest 200 events");
    }
}
