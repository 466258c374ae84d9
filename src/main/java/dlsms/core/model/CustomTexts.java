package dlsms.core.model;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The library's custom texts in one language. They override the bundled texts, or add a language. Record numbers are
 * reused.
 *
 * @param texts the texts by section and key, such as {@code email:paragraph}
 */
public record CustomTexts(int number, String language, SortedMap<String, String> texts) implements StateRecord {

    public static final int LANGUAGES_MAX = 20;

    /** The maximum total length of the keys and texts of one language. */
    public static final int CHARS_MAX = 500_000;

    public CustomTexts {
        texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
    }

    public int totalChars() {
        return texts.entrySet().stream()
                .mapToInt(each -> each.getKey().length() + each.getValue().length())
                .sum();
    }
}
