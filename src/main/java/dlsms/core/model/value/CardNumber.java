package dlsms.core.model.value;

import java.util.regex.Pattern;

/** Normalizes library card numbers, because card readers format them differently. */
public final class CardNumber {

    private static final Pattern IGNORED_CHARACTERS = Pattern.compile("^[0:. -]+(?=.)|[:. -]");

    private CardNumber() {}

    /** Returns the number in lower case, without separators and leading zeros. */
    public static String key(String input) {
        return IGNORED_CHARACTERS.matcher(TypedText.comparisonKey(input)).replaceAll("");
    }
}
