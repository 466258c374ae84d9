package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.integration.language.Translations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the guide and the students' page name controls as the pages do, and contain no code. */
class GuideTest {

    private static final Pattern BOLD = Pattern.compile("\\*\\*(.+?)\\*\\*");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{\\w+}}");

    /** A code span, a fence, or an indented block. */
    private static final Pattern CODE = Pattern.compile("`|~~~|<code|<pre|\\n\\n(?: {4}|\\t)");

    /** The English texts of the pages, in all plural forms. */
    private static final Set<String> TEXTS = Translations.bundled().choose("en").sections().entrySet().stream()
            .filter(section -> !section.getKey().equals("email"))
            .flatMap(section -> section.getValue().values().stream())
            .collect(Collectors.toSet());

    private static final List<Pattern> TEXTS_WITH_PLACEHOLDERS = TEXTS.stream()
            .filter(PLACEHOLDER.asPredicate())
            .filter(GuideTest::hasOwnWords)
            .map(GuideTest::toPattern)
            .toList();

    @ParameterizedTest
    @MethodSource("pages")
    void everyBoldLabelIsATextOfThePages(Path page) throws IOException {
        String markdown = Files.readString(page);

        assertThat(markdown).containsPattern(BOLD);
        assertThat(unknownLabels(markdown)).as("unknown labels in %s", page).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void noPageContainsCode(Path page) throws IOException {
        assertThat(Files.readString(page)).doesNotContainPattern(CODE);
    }

    /** The page "Rules" lists a rule without a value only after a search, or after "Show all rules". */
    @ParameterizedTest
    @MethodSource("pages")
    void everyTaskThatSetsARuleSaysToSearchForIt(Path page) throws IOException {
        List<String> labels = Translations.bundled().choose("en").sections().get("staff").entrySet().stream()
                .filter(text -> text.getKey().startsWith("rules.label-"))
                .map(text -> "**" + text.getValue() + "**")
                .toList();

        assertThat(Files.readString(page).replaceAll("\\s+", " ").split(" ## "))
                .filteredOn(task -> labels.stream().anyMatch(task::contains))
                .allSatisfy(task -> assertThat(task).containsPattern("[Ss]earch|Show all rules"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Shut seats", "close seats", "Reserve for somebody", "Shut and cancel 1 reservation", "…"})
    void aWrongLabelIsFound(String label) {
        assertThat(unknownLabels("Click **Save**, and then **" + label + "**.")).containsExactly(label);
    }

    @Test
    void aLabelMayFillPlaceholdersAndSpanLines() {
        String markdown = """
                **Close and cancel 1 reservation**, **Close and cancel 80 reservations**, **Sit here
                   until …**""";

        assertThat(unknownLabels(markdown)).isEmpty();
    }

    static List<Path> pages() throws IOException {
        try (Stream<Path> guide = Files.list(Path.of("docs/guide"))) {
            return Stream.concat(guide.sorted(), Stream.of(Path.of("docs/students.md")))
                    .toList();
        }
    }

    private static List<String> unknownLabels(String markdown) {
        return BOLD.matcher(markdown.replaceAll("\\s+", " "))
                .results()
                .map(bold -> bold.group(1))
                .filter(label -> !isShown(label))
                .toList();
    }

    private static boolean isShown(String label) {
        return TEXTS.contains(label) || TEXTS_WITH_PLACEHOLDERS.stream().anyMatch(text -> fills(label, text));
    }

    /**
     * A placeholder can stand for an ellipsis, a number or another text of the pages. If it could stand for any words,
     * "Reserve {{when}}" would accept every wrong label that begins with "Reserve".
     */
    private static boolean fills(String label, Pattern text) {
        var match = text.matcher(label);
        if (!match.matches()) {
            return false;
        }
        for (int group = 1; group <= match.groupCount(); group++) {
            if (!match.group(group).matches("…|\\d+") && !TEXTS.contains(match.group(group))) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasOwnWords(String text) {
        return PLACEHOLDER.matcher(text).replaceAll("").chars().anyMatch(Character::isLetter);
    }

    private static Pattern toPattern(String text) {
        return Pattern.compile(
                Stream.of(PLACEHOLDER.split(text, -1)).map(Pattern::quote).collect(Collectors.joining("(.+)")));
    }
}
