package dlsms.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the pages, sections and classes that README, docs/ and the sources refer to exist. */
class DocumentsTest {

    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern MENTION = Pattern.compile("\\b(docs/[a-zA-Z0-9/-]+\\.md)(?:#([a-z0-9-]+))?");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern EXPLICIT_ANCHOR = Pattern.compile("<a id=\"([a-z0-9-]+)\"></a>");

    /** A name such as {@code LibraryRules} or {@code LibraryStore.OUTBOX_BYTES_MAX}. */
    private static final Pattern NAME = Pattern.compile("`([A-Z][a-z]+[A-Z]\\w*|[A-Z][a-z]\\w*\\.\\w+)(\\(.*?\\))?`");

    private static final Pattern SCRIPT_ROW = Pattern.compile("(?m)^\\|[^|]*\\| `(bin/[^`]+)` \\| \\w");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final List<String> SOURCES = List.of("src", "proto", "compose", "bin", "nginx.conf", "pom.xml");

    @Test
    void everyLinkTargetExists() {
        assertThat(brokenLinks(pages())).isEmpty();
    }

    @Test
    void everyLinkTargetExistsInThePackagedManual(@TempDir Path manual) throws IOException, InterruptedException {
        Process packaging = new ProcessBuilder("bin/package-manual", manual.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(packaging.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(packaging.waitFor()).as(output).isZero();

        List<Path> pages =
                files(manual).filter(file -> file.toString().endsWith(".md")).toList();
        assertThat(pages).contains(manual.resolve("CHANGELOG.md"), manual.resolve("docs/runbook.md"));
        assertThat(brokenLinks(pages)).isEmpty();
    }

    private static List<String> brokenLinks(List<Path> pages) {
        var broken = new ArrayList<String>();
        for (Path page : pages) {
            LINK.matcher(read(page))
                    .results()
                    .filter(link -> isBroken(page, link))
                    .forEach(link -> {
                        broken.add(page + ": " + link.group());
                    });
        }
        return broken;
    }

    private static boolean isBroken(Path page, MatchResult link) {
        if (link.group(1).contains("://")) {
            return false;
        }
        Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
        return !Files.exists(target)
                || link.group(2) != null && !anchors(read(target)).contains(link.group(2));
    }

    /** Returns the anchors that GitHub derives from the headings, and the explicit anchors. */
    private static Set<String> anchors(String text) {
        var anchors = new HashSet<String>();
        HEADING.matcher(text)
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", ""))
                .forEach(heading -> anchors.add(heading.replace(' ', '-')));
        EXPLICIT_ANCHOR.matcher(text).results().forEach(anchor -> anchors.add(anchor.group(1)));
        return anchors;
    }

    /** An upgrade doesn't replace the copy of alerts.yml that an operator has given to Prometheus. */
    @Test
    void anchorsUsedByReleasedAlertsStillExist() {
        assertThat(anchors(read(Path.of("docs/runbook.md"))))
                .contains(
                        "a-backup-failed",
                        "a-certificate-ends",
                        "a-clock-is-wrong",
                        "a-disk-is-full",
                        "a-disk-is-slow-or-fails",
                        "a-screen-is-off",
                        "callers-get-busy",
                        "no-majority-runs",
                        "one-or-two-nodes-are-down",
                        "strangers-fill-the-public-port",
                        "the-cluster-is-nearly-full",
                        "the-time-of-the-state-is-ahead");
    }

    @Test
    void pagesAndSectionsReferencedInSourcesExist() {
        assertThat(sources().flatMap(source -> MENTION.matcher(read(source)).results()))
                .isNotEmpty()
                .filteredOn(mention -> !Files.exists(Path.of(mention.group(1)))
                        || mention.group(2) != null
                                && !anchors(read(Path.of(mention.group(1)))).contains(mention.group(2)))
                .extracting(MatchResult::group)
                .isEmpty();
    }

    /** Detects renamed classes, whose old name no longer occurs in any source file. */
    @Test
    void classesMentionedInTheDocumentationExist() {
        var words = new HashSet<String>();
        sources().forEach(source -> WORD.matcher(read(source)).results().forEach(word -> words.add(word.group())));
        var unknown = new ArrayList<String>();
        for (Path page : pages()) {
            NAME.matcher(read(page))
                    .results()
                    .map(name -> name.group(1))
                    .filter(name -> !words.containsAll(List.of(name.split("\\."))))
                    .forEach(name -> unknown.add(page + ": " + name));
        }
        assertThat(unknown).isEmpty();
    }

    @Test
    void contributorsTableListsExactlyTheScripts() {
        Path bin = Path.of("bin");
        assertThat(SCRIPT_ROW.matcher(read(Path.of("CONTRIBUTING.md"))).results())
                .map(row -> Path.of(row.group(1)))
                .containsExactlyInAnyOrderElementsOf(
                        files(bin).filter(file -> file.getParent().equals(bin)).toList());
    }

    private static List<Path> pages() {
        return Stream.concat(Stream.of(Path.of("README.md"), Path.of("CONTRIBUTING.md")), files(Path.of("docs")))
                .filter(page -> page.toString().endsWith(".md"))
                .toList();
    }

    private static Stream<Path> sources() {
        return SOURCES.stream().map(Path::of).flatMap(DocumentsTest::files).filter(DocumentsTest::isText);
    }

    private static boolean isText(Path file) {
        return !file.toString().matches(".*\\.(png|jar|ico|woff2|aot|bin)") && !file.startsWith("compose/secrets");
    }

    private static Stream<Path> files(Path folder) {
        try (Stream<Path> tree = Files.walk(folder)) {
            return tree.filter(Files::isRegularFile).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
