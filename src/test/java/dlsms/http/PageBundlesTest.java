package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an address under {@code /static/} always has the same content. */
class PageBundlesTest extends SingleNodeTestBase {

    private static final Pattern LINK = Pattern.compile("(?:href|src)=\"([^\"]+)\"");

    private HttpResponse<String> get(String path) {
        return node.send(node.request(path));
    }

    private String caching(String path) {
        HttpResponse<String> response = get(path);
        return response.statusCode() + " "
                + response.headers().firstValue("Cache-Control").orElseThrow();
    }

    private List<String> links(String page) {
        return LINK.matcher(get(page).body())
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private String link(String end) {
        return links("/").stream()
                .filter(each -> each.endsWith(end))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/s/1",
                "/staff",
                "/hall",
                "/hall/here.html",
                "/hall/codes.html",
                "/draw",
                "/rooms",
                "/link.html"
            })
    @SharedNode
    void onlyTheHtmlIsRevalidated(String page) {
        assertThat(caching(page)).isEqualTo("200 no-cache");
        assertThat(get(page).headers().firstValue("X-Accel-Expires")).contains("1");
        assertThat(links(page))
                .hasSizeBetween(4, 5)
                .allSatisfy(link ->
                        assertThat(caching(link)).as(link).startsWith("200").endsWith("immutable"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/not-started.js", "/staff/main.js", "/student/state/load.js"})
    @SharedNode
    void moduleIsServedOnlyUnderItsPrefix(String path) {
        assertThat(get(path).statusCode()).isEqualTo(404);
        assertThat(caching("/modules" + path)).isEqualTo("200 no-cache");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api-page.js", "/free.js", "/worker.js"})
    @SharedNode
    void scriptWithItsOwnAddressIsServedItself(String path) {
        assertThat(get(path).body()).isEqualTo(get("/modules" + path).body());
    }

    @Test
    @SharedNode
    void fileOfAnotherBuildIsNotFound() {
        assertThat(links("/"))
                .allSatisfy(link -> assertThat(caching(link.replaceFirst("/static/\\w+", "/static/" + "0".repeat(16))))
                        .isEqualTo("404 no-store"));
    }

    @Test
    void newTextsGetANewAddressAndScriptsKeepTheirs() {
        String script = link("/student.js");
        String texts = link("/en.js");

        node.addLanguage("en", "{\"student\":{\"seats.title\":\"Pick a desk\"}}");

        assertThat(link("/student.js")).isEqualTo(script);
        assertThat(link("/en.js")).isNotEqualTo(texts);
        assertThat(get(link("/en.js")).body()).contains("Pick a desk");
        assertThat(caching(texts)).isEqualTo("200 no-cache");
    }
}
