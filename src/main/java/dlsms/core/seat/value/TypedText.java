package dlsms.core.seat.value;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Names as people type them: two that look the same are the same, though one has full-width letters, an accent as a
 * character of its own, a blank behind it or an invisible character inside.
 *
 * <p>Unicode never changes this for a character that it has. So nodes with different JDKs agree, except about
 * characters that are newer than the oldest JDK.
 */
public final class TypedText {

    /** No name is longer, however its characters are written: what is, is like nothing else. */
    private static final int CHARS_MAX = 1_000;

    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\p{Cc}\\x{fe00}-\\x{fe0f}\\x{34f}&&[^\\s]]");
    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}]+");

    private TypedText() {}

    /** The usual form of what was typed, in the same letter case. */
    public static String clean(String typed) {
        if (typed.length() > CHARS_MAX || isPlain(typed)) {
            return typed;
        }
        String visible = INVISIBLE.matcher(usual(typed)).replaceAll("");
        return BLANKS.matcher(visible).replaceAll(" ").strip();
    }

    /** Equal for names that are the same to people, in whatever letter case. */
    public static String key(String name) {
        String clean = clean(name);
        if (clean.length() > CHARS_MAX) {
            return clean;
        }
        // Most IDs are their own keys, which then need no memory.
        String upper = clean.toUpperCase(Locale.ROOT);
        return isPlain(upper) ? upper : usual(upper);
    }

    /** Whether it has only visible characters of ASCII. Each call of a signed-in user asks this of their ID. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) <= ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    private static String usual(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC);
    }

    /** Whether people take the two for the same name. */
    public static boolean same(String one, String other) {
        return one.equals(other) || key(one).equals(key(other));
    }
}
