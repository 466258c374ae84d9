package dlsms.service;

import dlsms.core.model.value.TypedText;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Normalizes text for searching and sorting, as {@code words.js} does in the pages. Don't use this class to decide
 * whether two names are equal; use {@link TypedText} for that.
 */
public final class SearchText {

    /** Natural sort order: "Floor 2" comes before "Floor 10", and case and accents are ignored. */
    public static final Comparator<String> NATURAL_ORDER =
            Comparator.comparing(SearchText::sortKey).thenComparing(Comparator.naturalOrder());

    private static final Pattern COMBINING_MARKS = Pattern.compile("[\\x{300}-\\x{36f}]+");
    private static final Pattern APOSTROPHES = Pattern.compile("[‘’ʻʼ]");
    private static final Pattern DIGITS = Pattern.compile("0*(\\d+)");

    /** Replacements for letters that have no Unicode decomposition. */
    private static final Map<Integer, String> TRANSLITERATIONS = Map.ofEntries(
            Map.entry((int) 'ß', "ss"),
            Map.entry((int) 'ı', "i"),
            Map.entry((int) 'ø', "o"),
            Map.entry((int) 'đ', "d"),
            Map.entry((int) 'ð', "d"),
            Map.entry((int) 'ł', "l"),
            Map.entry((int) 'ħ', "h"),
            Map.entry((int) 'þ', "th"),
            Map.entry((int) 'æ', "ae"),
            Map.entry((int) 'œ', "oe"));

    private SearchText() {}

    /** Returns the text in lower case, without accents, and with straight apostrophes. */
    public static String normalize(String text) {
        // Clean the text first, to handle full-width letters and invisible characters.
        String lowerCase = TypedText.clean(text).toLowerCase(Locale.ROOT);
        if (lowerCase.chars().allMatch(letter -> letter <= '~')) {
            return lowerCase;
        }
        String withoutAccents = COMBINING_MARKS
                .matcher(Normalizer.normalize(lowerCase, Normalizer.Form.NFKD))
                .replaceAll("");
        return APOSTROPHES
                .matcher(withoutAccents)
                .replaceAll("'")
                .codePoints()
                .mapToObj(letter -> TRANSLITERATIONS.getOrDefault(letter, Character.toString(letter)))
                .collect(Collectors.joining());
    }

    /**
     * Normalizes the text like {@link #normalize}, but transliterates German umlauts, so that Müller matches Mueller.
     */
    public static String normalizeExpandingUmlauts(String text) {
        return normalize(TypedText.clean(text)
                .toLowerCase(Locale.ROOT)
                .replace("ä", "ae")
                .replace("ö", "oe")
                .replace("ü", "ue"));
    }

    /** Returns a sort key in which each number is prefixed with its length, so that numbers sort by value. */
    private static String sortKey(String text) {
        return DIGITS.matcher(normalize(text))
                .replaceAll(match ->
                        Character.toString((char) ('0' + Math.min(match.group(1).length(), 60))) + match.group(1));
    }
}
