package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.docs.GeneratedPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the ranges of the booking rules from {@link BookingRule}, for the pages, the API and the manual. */
class RuleRangesTest {

    private static final Path PAGES = Path.of("src/main/resources/dlsms/pages");

    private static final List<BookingRule> RULES = Stream.of(BookingRule.values())
            .filter(rule -> rule.kind() == BookingRule.Kind.NUMBER)
            .toList();

    private static final String MODULE = """
            /** Don't edit this file. It is generated from BookingRule by: REWRITE_DOCS=1 bin/test RuleRangesTest */

            /** @type {Record<string, {min: number, max: number}>} */
            export const ranges = {
            %s};
            """;

    @Test
    void staffPagesHaveTheRanges() {
        String entries = RULES.stream()
                .map(rule -> "  " + rule.field() + ": { min: " + literal(rule.min()) + ", max: " + literal(rule.max())
                        + " },\n")
                .collect(Collectors.joining());
        assertCurrent(PAGES.resolve("staff/common/rule-ranges.js"), MODULE.formatted(entries));
    }

    /** The students' pages have only the bounds that they need, which keeps them small. */
    @Test
    void studentPagesHaveTheLeastRestrictiveValues() throws IOException {
        Path file = PAGES.resolve("shared/domain/rule-texts.js");
        String text = Files.readString(file);
        for (BookingRule rule : RULES) {
            String bound = literal(rule.field().endsWith("_max") ? rule.max() : rule.min());
            text = text.replaceFirst(
                    "(?<key>const unrestrictedValues = \\{[^}]* " + rule.field() + ": )[\\d_]+", "${key}" + bound);
        }
        assertCurrent(file, text);
    }

    /** A range may be wrapped in the comment above its field. */
    @Test
    void apiCommentsHaveTheRanges() throws IOException {
        fillIn(
                Path.of("proto/dlsms/v1/booking_rules.proto"),
                "(?<= )%1$s(\\s+(?:// )?to\\s+(?:// )?)%1$s(?=.*\n(?: *//.*\n)* *optional int32 %2$s =)");
    }

    @Test
    void referenceHasTheRanges() throws IOException {
        fillIn(Path.of("docs/reference/rules.md"), "(?<= )(?=%1$s–)(?<=`%2$s` \\|.{0,400})%1$s(–)%1$s");
    }

    /**
     * Replaces each rule's range in a text that is otherwise written by hand.
     *
     * @param format makes the range's pattern from that of a number and the rule's name. Its group is the separator
     */
    private static void fillIn(Path file, String format) throws IOException {
        String text = Files.readString(file);
        for (BookingRule rule : RULES) {
            Matcher range = Pattern.compile(format.formatted("\\d+(?:,\\d{3})*", rule.field()))
                    .matcher(text);
            assertThat(range.find())
                    .as("%s has a place for the range of %s, such as 0 to 0 or 0–0", file, rule.field())
                    .isTrue();
            text = text.substring(0, range.start())
                    + grouped(rule.min())
                    + range.group(1)
                    + grouped(rule.max())
                    + text.substring(range.end());
        }
        assertCurrent(file, text);
    }

    private static void assertCurrent(Path file, String text) {
        GeneratedPage.assertContent(file, RuleRangesTest.class, text);
    }

    private static String grouped(int number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static String literal(int number) {
        return grouped(number).replace(',', '_');
    }
}
