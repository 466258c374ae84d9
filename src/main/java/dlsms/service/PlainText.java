package dlsms.service;

import dlsms.core.seat.value.TypedText;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Texts as people look for them, and in the order in which they expect them. The pages do the same in {@code words.js}.
 * Never use it to decide whether two names are the same: {@link TypedText} does that.
 */
public final class PlainText {

    /** Floor 2 comes before floor 10, whatever the case of letters and their accents. */
    public static final Comparator<String> ORDER =
            Comparator.comparing(PlainText::sortKey).thenComparing(Comparator.naturalOrder());

    private static final Pattern MARKS = Pattern.compile("[\\x{300}-\\x{36f}]+");
    private static final Pattern DIGITS = Pattern.compile("0*(\\d+)");

    /** Letters that Unicode does not take apart. */
    private static final Map<Integer, String> LETTERS = Map.ofEntries(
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

    private PlainText() {}

    /** In small letters without accents, as on a keyboard that lacks them. */
    public static String of(String text) {
        // First the usual form: it knows full-width letters and invisible characters.
        String small = TypedText.clean(text).toLowerCase(Locale.ROOT);
        String bare =
                MARKS.matcher(Normalizer.normalize(small, Normalizer.Form.NFKD)).replaceAll("");
        return bare.codePoints()
                .mapToObj(letter -> LETTERS.getOrDefault(letter, Character.toString(letter)))
                .collect(Collectors.joining());
    }

    /** The same as Germans write it without umlauts: Müller is Mueller. */
    public static String withoutUmlauts(String text) {
        return of(TypedText.clean(text)
                .toLowerCase(Locale.ROOT)
                .replace("ä", "ae")
                .replace("ö", "oe")
                .replace("ü", "ue"));
    }

    /** Each number has its length before it, so that texts are in the order of their numbers. */
    private static String sortKey(String text) {
        return DIGITS.matcher(of(text))
                .replaceAll(found ->
                        Character.toString((char) ('0' + Math.min(found.group(1).length(), 60))) + found.group(1));
    }
}
