package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The type check proves only that a text exists in some section, but each page loads only its own sections. */
class PageTextsTest {

    private static final Path PAGES = Path.of("src/main/resources/dlsms/pages");
    private static final Pattern SAID = Pattern.compile("\\b(?:say|sayCount)\\(\\s*'([^']+)'");

    @ParameterizedTest
    @CsvSource({"., 1, student refusals", "student, 2, student refusals", "hall, 1, student refusals hall"})
    void pagesLoadEveryTextThatTheyUse(String folder, int depth, String sections) throws IOException {
        List<String> loaded =
                keys(sections).map(key -> key.replaceFirst("_other$", "")).toList();
        try (Stream<Path> files = Files.walk(PAGES.resolve(folder), depth)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(SAID.matcher(Files.readString(file)).results().map(found -> found.group(1)))
                        .as("%s", file)
                        .allMatch(loaded::contains);
            }
        }
    }

    /** The staff's page merges these sections, so a repeated key would replace another text. */
    @Test
    void noKeyIsDefinedInTwoSections() {
        assertThat(keys("student refusals hall staff"))
                .hasSizeGreaterThan(1_000)
                .doesNotHaveDuplicates();
    }

    private static Stream<String> keys(String sections) {
        Language english = Translations.bundled().choose("en");
        return Stream.of(sections.split(" ")).flatMap(name -> english.section(name).keySet().stream());
    }
}
