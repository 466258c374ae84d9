package dlsms.integration.sheet.text;

import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Normalizes cell text when reading, and escapes it against formula injection when writing. */
public final class CellText {

    private static final Pattern WHITESPACE = Pattern.compile("[\\s\\p{Z}]+");

    /**
     * Matches invisible characters that carry no meaning, such as soft hyphens. Doesn't match the zero-width joiner and
     * non-joiner, which affect how letters and emoji look.
     */
    private static final Pattern INVISIBLE_CHARACTER = Pattern.compile("[\\x{ad}\\x{200b}\\x{2060}\\x{feff}]");

    /** Matches {@code ="..."}, which some programs write so that spreadsheets don't treat an ID as a number. */
    private static final Pattern TEXT_FORMULA = Pattern.compile("=\"(.*)\"");

    /** Matches text that a spreadsheet would treat as a formula, with or without escaping apostrophes in front. */
    private static final Pattern FORMULA = Pattern.compile("'*[=+\\-@].*", Pattern.DOTALL);

    /**
     * Matches a separator that is followed by the start of a formula. A spreadsheet that expects a different separator,
     * as in Germany, would split the text there and evaluate the second part.
     */
    private static final Pattern EMBEDDED_FORMULA = Pattern.compile("([;,\\t|]\\s*)(?=[=+\\-@])");

    /** An invisible character that breaks up a formula. It is removed when reading. */
    private static final String WORD_JOINER = "\u2060";

    /** Matches more combining marks in a row than any language uses (Unicode Standard Annex 15, section 13). */
    private static final Pattern COMBINING_MARK_RUN = Pattern.compile("[\\p{M}\\x{ff9e}\\x{ff9f}]{31}");

    /** Matches the escapes of PHP's {@code htmlspecialchars}, which may have been applied more than once. */
    private static final Pattern HTML_ESCAPE = Pattern.compile("&(?:amp;){0,2}(amp|lt|gt|quot|apos|#0?39|#x27);");

    private CellText() {}

    public static String unescapeHtml(String cell) {
        if (cell.indexOf('&') < 0) {
            return cell;
        }
        return HTML_ESCAPE.matcher(cell).replaceAll(escape -> switch (escape.group(1)) {
            case "amp" -> "&";
            case "lt" -> "<";
            case "gt" -> ">";
            case "quot" -> "\"";
            default -> "'";
        });
    }

    /** Returns a cell's text with whitespace normalized and with invisible characters and formula escapes removed. */
    public static String clean(String cell) {
        if (isCleanAscii(cell)) {
            return cell;
        }
        String visibleText = INVISIBLE_CHARACTER
                .matcher(normalize(cell, Normalizer.Form.NFC))
                .replaceAll("");
        String text = WHITESPACE.matcher(visibleText).replaceAll(" ").strip();
        Matcher textFormula = TEXT_FORMULA.matcher(text);
        if (textFormula.matches()) {
            return textFormula.group(1).strip();
        }
        return text.startsWith("'") && FORMULA.matcher(text).matches() ? text.substring(1) : text;
    }

    /** Returns whether the cell is ASCII text that needs no change, as most of a large table's cells are. */
    private static boolean isCleanAscii(String cell) {
        char previousChar = ' ';
        for (int index = 0; index < cell.length(); index++) {
            char each = cell.charAt(index);
            if (each < ' ' || each > '~' || previousChar == ' ' && (each == ' ' || each == '=' || each == '\'')) {
                return false;
            }
            previousChar = each;
        }
        return cell.isEmpty() || previousChar != ' ';
    }

    /** Returns whether the text has only ASCII digits. This is faster than a regular expression. */
    public static boolean isDigits(String text) {
        for (int index = 0; index < text.length(); index++) {
            if (text.charAt(index) < '0' || text.charAt(index) > '9') {
                return false;
            }
        }
        return true;
    }

    /** Normalizes the text, unless it has a long run of combining marks, which would take quadratic time to sort. */
    public static String normalize(String text, Normalizer.Form form) {
        return COMBINING_MARK_RUN.matcher(text).find() ? text : Normalizer.normalize(text, form);
    }

    /** Escapes a string so that spreadsheets don't evaluate it as a formula. {@link #clean} reverses the escaping. */
    public static String escape(String text) {
        if (!mayHaveFormula(text)) {
            return text;
        }
        String escapedText = EMBEDDED_FORMULA.matcher(text).replaceAll("$1" + WORD_JOINER);
        return FORMULA.matcher(escapedText).matches() ? "'" + escapedText : escapedText;
    }

    /** Returns false for most cells, faster than the regular expressions do. */
    private static boolean mayHaveFormula(String text) {
        return !text.isEmpty() && "'=+-@".indexOf(text.charAt(0)) >= 0
                || text.indexOf(';') >= 0
                || text.indexOf(',') >= 0
                || text.indexOf('\t') >= 0
                || text.indexOf('|') >= 0;
    }
}
