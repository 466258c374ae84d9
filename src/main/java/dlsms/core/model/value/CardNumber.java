package dlsms.core.model.value;

import java.util.regex.Pattern;

/** Compares the numbers of library cards, which card readers write in different ways. */
public final class CardNumber {

    private static final Pattern IGNORED_CHARACTERS = Pattern.compile("^[0:. -]+(?=.)|[:. -]");

    private CardNumber() {}

    /** Returns the number in lower case, without separators and leading zeros. */
    public static String key(String typed) {
        return IGNORED_CHARACTERS.matcher(TypedText.key(typed)).replaceAll("");
    }
}
