package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The type check proves only that a text exists in some file, but the students' pages load only their own text files.
 */
class PageTextsTest {

    private static final Path PAGES = Path.of("src/main/resources/dlsms/pages");
    private static final Pattern KEY = Pattern.compile("(?m)^ +'([\\w-]+\\.[\\w.-]+)':");
    private static final Pattern SAID = Pattern.compile("\\b(?:say|count)\\(\\s*'([^']+)'(?:, '([^']+)')?");

    @Test
    void studentTranslationFilesContainEveryKeyTheirPagesUse() throws IOException {
        String texts = Files.readString(PAGES.resolve("texts/en-student.js"))
                + Files.readString(PAGES.resolve("texts/en-booking.js"))
                + Files.readString(PAGES.resolve("texts/en-refusals.js"));
        List<String> said = said();
        assertThat(said)
                .hasSizeGreaterThan(100)
                .allSatisfy(text -> assertThat(texts).contains("'" + text + "':"));
    }

    /** A page merges several text files, so a repeated key would replace another text. */
    @Test
    void noKeyIsDefinedInTwoTranslationFiles() throws IOException {
        List<String> keys = new ArrayList<>();
        try (Stream<Path> files = Files.list(PAGES.resolve("texts"))) {
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("en"))
                    .toList()) {
                KEY.matcher(Files.readString(file)).results().forEach(found -> keys.add(found.group(1)));
            }
        }
        assertThat(keys).hasSizeGreaterThan(1_000).doesNotHaveDuplicates();
    }

    private static List<String> said() throws IOException {
        List<String> said = new ArrayList<>();
        try (Stream<Path> shared = Files.list(PAGES);
                Stream<Path> own = Files.walk(PAGES.resolve("student"))) {
            for (Path file : Stream.concat(shared, own)
                    .filter(each -> each.toString().endsWith(".js"))
                    .toList()) {
                SAID.matcher(Files.readString(file))
                        .results()
                        .flatMap(found -> Stream.of(found.group(1), found.group(2)))
                        .filter(text -> text != null)
                        .forEach(said::add);
            }
        }
        return said;
    }
}
