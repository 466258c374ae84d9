package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node serves the whole manual without sign-in, and nothing else from its jar. */
@Tier.All
class HelpPagesTest extends SingleNodeTestBase {

    private static final Path DOCS = Path.of("docs");
    private static final Pattern LINK = Pattern.compile("<(?:a|img|link) [^>]*?(?:href|src)=\"([^\"]+)\"");
    private static final Pattern RESULT = Pattern.compile("<li><a href=\"([^\"]+)\"");

    /** Health checks name a section without "docs/". */
    private static final Pattern PRINTED_ADDRESS =
            Pattern.compile("(?:docs/|\"(?=runbook|running/))([a-z/-]+)\\.md(#[a-z0-9-]+)?");

    private final Map<String, HttpResponse<String>> responses = new HashMap<>();

    private HttpResponse<String> get(String path) {
        return responses.computeIfAbsent(path, each -> node.send(node.request(each)));
    }

    private boolean isServed(URI address) {
        HttpResponse<String> response = get(address.getPath());
        return response.statusCode() == 200
                && (address.getFragment() == null || response.body().contains("id=\"" + address.getFragment() + "\""));
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> tree = Files.walk(folder)) {
            return tree.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    @SharedNode
    void linksLeadFromTheContentsToEveryPageAndPicture() throws IOException {
        var broken = new TreeSet<String>();
        var reached = new TreeSet<>(List.of("/help/"));
        var unread = new ArrayDeque<>(reached);
        while (!unread.isEmpty()) {
            String page = unread.remove();
            for (var link : LINK.matcher(get(page).body()).results().toList()) {
                URI target = URI.create(page).resolve(link.group(1));
                if (target.isAbsolute()) {
                    continue;
                }
                if (!isServed(target)) {
                    broken.add(page + ": " + link.group(1));
                } else if (reached.add(target.getPath()) && !target.getPath().contains(".")) {
                    unread.add(target.getPath());
                }
            }
        }

        assertThat(broken).isEmpty();
        assertThat(files(DOCS))
                .map(file -> Manual.addressOf(DOCS.relativize(file).toString()))
                .filteredOn(address -> !reached.contains(address))
                .isEmpty();
    }

    @Test
    @SharedNode
    void everyAddressThatTheProductPrintsIsServed() throws IOException {
        var addresses = new TreeSet<URI>();
        for (String folder : List.of("src/main", "compose/prometheus")) {
            for (Path file : files(Path.of(folder))) {
                if (file.toString().matches(".*\\.(java|js|yml)")) {
                    PRINTED_ADDRESS
                            .matcher(Files.readString(file))
                            .results()
                            .map(found -> "/help/" + found.group(1) + (found.group(2) == null ? "" : found.group(2)))
                            .forEach(address -> addresses.add(URI.create(address)));
                }
            }
        }

        assertThat(addresses).hasSizeGreaterThan(50).allMatch(this::isServed);
    }

    @Test
    @SharedNode
    void pageHasItsTitleTablesAndLanguage() {
        HttpResponse<String> page = get("/help/runbook");

        assertThat(page.headers().firstValue("Content-Type")).contains(Responses.HTML);
        assertThat(page.headers().firstValue("Cache-Control")).contains("no-cache");
        assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                .startsWith("default-src 'none'")
                .doesNotContain("script-src");
        assertThat(page.body()).contains("<title>Runbook</title>", "<table", "<html lang=\"en\">", "in English");
    }

    @ParameterizedTest
    @CsvSource({
        "fire alarm, /help/guide/closing#fire-alarm-wi-fi-failure-or-another-emergency",
        "Can we take payments or fines?, /help/reference/not-included",
        "Can a monthly report be emailed automatically?, /help/reference/not-included#statistics",
        "I imported the wrong file, /help/reference/not-included#undoing-mistakes",
        "The system is down, /help/guide/first-steps",
        "How do I ban a student?, /help/guide/suspensions",
        "LOCKER, /help/guide/lockers",
        "closing days, /help/guide/closing",
        "kubernetes, /help/running/kubernetes"
    })
    @SharedNode
    void searchHasTheSubjectAmongItsFirstResults(String query, String address) {
        assertThat(resultsFor(query)).allMatch(this::isServed).hasSizeLessThanOrEqualTo(HelpSearch.RESULTS_MAX);
        assertThat(resultsFor(query).stream().limit(3))
                .anyMatch(each -> each.toString().startsWith(address));
    }

    @Test
    @SharedNode
    void searchCoversEverySectionOfEveryPage() throws IOException {
        List<HelpSection> sections = HelpSection.readAll();

        assertThat(sections).allMatch(each -> isServed(URI.create(each.address())));
        assertThat(files(DOCS).stream()
                        .map(file -> DOCS.relativize(file).toString())
                        .filter(Manual::isPage))
                .filteredOn(
                        path -> sections.stream().noneMatch(each -> each.path().equals(path)))
                .containsExactly(Manual.CONTENTS_PAGE);
    }

    @Test
    @SharedNode
    void searchedTextStaysTextAndIsLimited() {
        assertThat(search("\"><zzq>%s").body())
                .contains("value=\"&quot;&gt;&lt;zzq&gt;%s\"")
                .doesNotContain("<zzq>");
        assertThat(search("z".repeat(1_000)).body())
                .contains("none of these words", "z".repeat(HelpHtml.QUERY_CHARS_MAX))
                .doesNotContain("z".repeat(HelpHtml.QUERY_CHARS_MAX + 1));
        assertThat(search(" ").body()).isEqualTo(get("/help/").body());
    }

    private HttpResponse<String> search(String query) {
        return get("/help/?q=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
    }

    private List<URI> resultsFor(String query) {
        return RESULT.matcher(search(query).body())
                .results()
                .map(found -> URI.create(found.group(1)))
                .toList();
    }

    @Test
    @SharedNode
    void linkToASourceFileNamesItInstead() {
        assertThat(get("/help/running/kubernetes").body())
                .contains("(<code>package/chart/values.yaml</code> in the source code)")
                .doesNotContain("values.yaml\"");
    }

    @Test
    @SharedNode
    void otherFilesAreUnchanged() throws IOException {
        for (String file : List.of("using/check-draw.py", "using/rules/be-on-time.json")) {
            assertThat(get("/help/" + file).body()).isEqualTo(Files.readString(DOCS.resolve(file)));
        }
    }

    @Test
    @SharedNode
    void addressWithoutTheSlashLeadsToTheContents() {
        assertThat(get("/help").headers().firstValue("Location")).contains("/help/");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/help/nothing",
                "/help/guide",
                "/help/guide/",
                "/help/pictures/nothing.webp",
                "/help/../languages/en.json",
                "/help/%2e%2e/languages/en.json",
                "/helpful"
            })
    @SharedNode
    void otherAddressesAreNotFound(String address) {
        assertThat(get(address).statusCode()).isEqualTo(404);
    }

    @Test
    @SharedNode
    void pagesCanOnlyBeRead() {
        assertThat(node.send(WebNode.post(node.request("/help/runbook"), "{}")).statusCode())
                .isEqualTo(405);
    }
}
