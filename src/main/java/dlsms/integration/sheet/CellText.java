package dlsms.integration.sheet;

import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Normalizes the text of a cell when reading, and protects it when writing. */
final class CellText {

    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}]+");

    /** Invisible characters without meaning. Those that join letters or emojis are kept. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\x{ad}\\x{200b}\\x{2060}\\x{feff}]");

    /** Some programs write ids like this, so that spreadsheets don't treat them as numbers. */
    private static final Pattern AS_TEXT = Pattern.compile("=\"(.*)\"");

    /** A text that a spreadsheet would treat as a formula, possibly with apostrophes that prevent that. */
    private static final Pattern FORMULA = Pattern.compile("'*[=+\\-@].*", Pattern.DOTALL);

    /**
     * If a spreadsheet expects another separator than the file has, as in Germany, it splits a text here. The second
     * part could then be a formula.
     */
    private static final Pattern FORMULA_INSIDE = Pattern.compile("([;,\\t|]\\s*)(?=[=+\\-@])");

    /** Invisible, and removed when reading. */
    private static final String WORD_JOINER = "\u2060";

    /** Replaces bytes that are invalid in the encoding. */
    static final char BROKEN = '\ufffd';

    private CellText() {}

    /** Returns the intended text. */
    static String read(String cell) {
        String visible = INVISIBLE
                .matcher(Normalizer.normalize(cell, Normalizer.Form.NFC))
                .replaceAll("");
        String text = BLANKS.matcher(visible).replaceAll(" ").strip();
        Matcher quoted = AS_TEXT.matcher(text);
        if (quoted.matches()) {
            return quoted.group(1).strip();
        }
        return text.startsWith("'") && FORMULA.matcher(text).matches() ? text.substring(1) : text;
    }

    /** Protects a text from being executed as a formula. {@link #read} returns the original text. */
    static String written(String text) {
        String safe = FORMULA_INSIDE.matcher(text).replaceAll("$1" + WORD_JOINER);
        return FORMULA.matcher(safe).matches() ? "'" + safe : safe;
    }
}
