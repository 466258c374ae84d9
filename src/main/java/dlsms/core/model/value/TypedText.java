package dlsms.core.model.value;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Normalizes typed names, so that names that look alike compare as equal despite full-width letters, combining accents,
 * trailing spaces or invisible characters.
 *
 * <p>Unicode never changes the normalization of an assigned character. So nodes with different JDKs agree, except on
 * characters that are newer than the oldest JDK.
 */
public final class TypedText {

    /** Longer strings cannot be valid names, so they are not normalized. */
    private static final int CHARS_MAX = 1_000;

    private static final Pattern INVISIBLE_CHARACTERS =
            Pattern.compile("[\\p{Cf}\\p{Cc}\\x{fe00}-\\x{fe0f}\\x{34f}&&[^\\s]]");

    /**
     * Spares the characters that change how their neighbours look: joiners, variation selectors and the tags of flags.
     */
    private static final Pattern MEANINGLESS_CHARACTERS =
            Pattern.compile("[\\p{Cf}\\p{Cc}\\x{34f}&&[^\\s\\x{200c}\\x{200d}\\x{e0020}-\\x{e007f}]]");

    private static final Pattern WHITESPACE = Pattern.compile("[\\s\\p{Z}]+");

    private TypedText() {}

    /** Returns the normalized text, preserving letter case. */
    public static String clean(String input) {
        return clean(input, Normalizer.Form.NFKC, INVISIBLE_CHARACTERS);
    }

    /**
     * Like {@link #clean}, but keeps signs such as "²" and "ª", and the joiners that Persian and emoji need. The result
     * is for display, not for comparison.
     */
    public static String cleanForDisplay(String input) {
        return clean(input, Normalizer.Form.NFC, MEANINGLESS_CHARACTERS);
    }

    /** What {@link #cleanForDisplay} returned before {@link Behaviour#JOINERS_IN_TEXTS}. */
    public static String cleanForDisplayWithoutJoiners(String input) {
        return clean(input, Normalizer.Form.NFC, INVISIBLE_CHARACTERS);
    }

    private static String clean(String input, Normalizer.Form form, Pattern removed) {
        if (input.length() > CHARS_MAX || isVisibleAscii(input)) {
            return input;
        }
        String visibleText = removed.matcher(Normalizer.normalize(input, form)).replaceAll("");
        return WHITESPACE.matcher(visibleText).replaceAll(" ").strip();
    }

    /** Returns a key for case-insensitive comparison. Names that look alike have equal keys. */
    public static String comparisonKey(String name) {
        String cleanedName = clean(name);
        if (cleanedName.length() > CHARS_MAX) {
            return cleanedName;
        }
        // Most IDs are already in key form, so the key reuses the same string instance and needs no extra memory.
        String upperCaseName = cleanedName.toUpperCase(Locale.ROOT);
        return isVisibleAscii(upperCaseName) ? upperCaseName : normalize(upperCaseName);
    }

    /**
     * Returns whether the text has only visible ASCII characters. This fast path runs on every authenticated request.
     */
    private static boolean isVisibleAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) <= ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    private static String normalize(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC);
    }

    /** Returns whether two names are equal after normalization, ignoring case. */
    public static boolean areEquivalent(String one, String other) {
        return one.equals(other) || comparisonKey(one).equals(comparisonKey(other));
    }
}
