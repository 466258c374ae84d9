package dlsms.integration.projection;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Words that must all occur in a text, ignoring case. Both the outbox and PostgreSQL are searched by this definition,
 * because PostgreSQL's own idea of case depends on the database's locale.
 */
public record SearchWords(List<String> words) {

    /** Matches every text. */
    public static final SearchWords NONE = new SearchWords(List.of());

    /** Only the first two planes of Unicode have letters with case. */
    private static final int CASED_CODE_POINT_END = 0x20000;

    /** Maps a folded letter to its other forms. */
    private static final Map<Integer, String> OTHER_CASES = IntStream.range(0, CASED_CODE_POINT_END)
            .filter(letter -> fold(letter) != letter)
            .boxed()
            .collect(Collectors.toUnmodifiableMap(SearchWords::fold, Character::toString, String::concat));

    /** Splits a text at white space. */
    public static SearchWords of(String text) {
        return new SearchWords(Arrays.stream(SqlValues.sanitize(text).strip().split("\\s+"))
                .filter(word -> !word.isEmpty())
                .map(SearchWords::fold)
                .toList());
    }

    boolean isEmpty() {
        return words.isEmpty();
    }

    boolean occurIn(String text) {
        return words.stream().allMatch(fold(SqlValues.sanitize(text))::contains);
    }

    /** Returns a regular expression for each word, in PostgreSQL's syntax, with all cases of each letter. */
    List<String> toSqlPatterns() {
        return words.stream()
                .map(word ->
                        word.codePoints().mapToObj(SearchWords::toSqlPattern).collect(Collectors.joining()))
                .toList();
    }

    private static String toSqlPattern(int character) {
        return "[\\U%08x%s]".formatted(character, OTHER_CASES.getOrDefault(character, ""));
    }

    private static String fold(String text) {
        int[] folded = text.codePoints().map(SearchWords::fold).toArray();
        return new String(folded, 0, folded.length);
    }

    // Upper case comes first, so that the Greek final sigma and the Turkish forms of i match their other forms.
    private static int fold(int character) {
        return Character.toLowerCase(Character.toUpperCase(character));
    }
}
