package dlsms.feature.imports.table;

import dlsms.integration.sheet.Column;
import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes "active" and "inactive" in many languages, as the status of an account or a seat. */
public final class ActiveStatusWords {

    private static final Pattern ACCENTS = Pattern.compile("\\p{M}");

    /** Matches a feminine ending, as in "inscrit(e)" and "inactivo/a", but not the end of "n/a". */
    private static final Pattern FEMININE_ENDING = Pattern.compile("(?<=\\p{L}{3})(?:\\(\\p{L}{1,3}\\)|/[ae])$");

    /** Matches the word for "active" in most European languages: a shared stem, followed by each language's endings. */
    private static final String ACTIVE_WORD_REGEX =
            "(?:a(?:[ck]t|tt?)(?:i[fv]|ie[fv]|iiv|yw|yv)|актив)(?:\\p{L}{0,3}|ad[oa]|at[oa]|ated|iert|eerd|inen)";

    private static final Pattern ACTIVE = Pattern.compile(ACTIVE_WORD_REGEX + "|etkin|ενεργ(?:ος|η|ο)|启用|啟用|有効");

    private static final Pattern INACTIVE =
            Pattern.compile("(?:in|ne|nie|non|not?|nicht|niet|nao|ikke|ej|ei|epa|des?|dis" + "|gede|не)"
                    + ACTIVE_WORD_REGEX + "|pas+i+[fv]\\p{L}{0,4}|(?:αν|μη)ενεργ(?:ος|η|ο)|停用|無効");

    private ActiveStatusWords() {}

    /** Returns true for "active", false for "inactive", and empty for any other text. */
    public static Optional<Boolean> parse(String text) {
        String key = normalize(text);
        if (ACTIVE.matcher(key).matches()) {
            return Optional.of(true);
        }
        return INACTIVE.matcher(key).matches() ? Optional.of(false) : Optional.empty();
    }

    /** Returns a word without case, punctuation, accents and {@link #FEMININE_ENDING}. */
    public static String normalize(String word) {
        String letters = Column.key(FEMININE_ENDING.matcher(word).replaceFirst(""));
        return ACCENTS.matcher(Normalizer.normalize(letters, Normalizer.Form.NFD))
                .replaceAll("");
    }
}
