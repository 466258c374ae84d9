package dlsms.feature.imports.table;

import dlsms.core.model.value.TypedText;
import dlsms.integration.sheet.text.ErrorValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects IDs and card numbers that a spreadsheet has corrupted by treating them as numbers or dates. */
public final class MangledNumbers {

    /** Matches an ID that a program stored as a decimal number, such as 1234567.0. */
    private static final Pattern TRAILING_DECIMAL_ZEROS = Pattern.compile("([0-9]{4,})[.,]0+");

    /**
     * Matches digits with a leading apostrophe, such as '00123. In a spreadsheet, the apostrophe marks the cell as
     * text.
     */
    private static final Pattern DIGITS_AFTER_APOSTROPHE = Pattern.compile("'[0-9]+");

    /** Matches scientific notation. No digit is lost if the number of decimals equals the exponent. */
    private static final Pattern SCIENTIFIC_NOTATION =
            Pattern.compile("([1-9])[.,]([0-9]+)E\\+?0*([0-9]{1,2})", Pattern.CASE_INSENSITIVE);

    /** Matches a small whole number, such as 6.0 or 6E+00. */
    private static final Pattern SMALL_WHOLE_NUMBER = Pattern.compile("[0-9]{1,3}(?:[.,]0+)?(?:E\\+?0+)?");

    private static final Pattern GROUPED_NUMBER = Pattern.compile("[1-9][0-9]{0,2}(?:[,'’ ][0-9]{3})+");
    private static final Pattern DOT_GROUPED_NUMBER = Pattern.compile("[1-9][0-9]{0,2}(?:\\.[0-9]{3})+");
    private static final Pattern NON_DIGIT = Pattern.compile("[^0-9]");

    /** Matches a number rounded to scientific notation, but not an ID such as 21E1841. */
    private static final Pattern ROUNDED_NUMBER =
            Pattern.compile("[0-9](?:[.,][0-9]+E\\+?|E\\+)[0-9]{1,3}", Pattern.CASE_INSENSITIVE);

    private static final Pattern DATE = Pattern.compile(
            "[0-9]{4}-[0-9]{2}-[0-9]{2}(?: [0-9]{2}:[0-9]{2})?|[0-9]{1,2}月[0-9]{1,2}日"
                    + "|[0-9]{1,2}[-. ]{1,2}(?:jan|feb|mar|mär|mrz|apr|may|mai|jun|jul|aug|sep|oct|okt|nov|dec|dez)"
                    + "|[0-9]{2}-(?:janv|févr|mars|avr|juin|juil|août|sept|déc|ene|abr|ago|dic|gen|mag|giu|lug|set|ott)"
                    + "|(?:jan|feb|mar|mär|mrz|apr|may|mai|jun|jul|aug|sep|oct|okt|nov|dec|dez)[-. ]{1,2}[0-9]{2}",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    /**
     * Matches labels that no spreadsheet has written: months are never in capitals, and only German ones are followed
     * by a space.
     */
    private static final Pattern TYPED_LABEL = Pattern.compile(".*\\p{Lu}{3}.*|(?i:mar|may|oct|dec) [0-9]+");

    private static final String ROUNDED_ERROR =
            "was rounded by a spreadsheet: format the column as text, and enter the values again";

    /** The number of significant digits that a spreadsheet keeps. Further digits become zeros. */
    private static final int SPREADSHEET_PRECISION_DIGITS = 15;

    private static final Pattern LONG_NUMBER = Pattern.compile("[1-9][0-9]{15,}");

    /** The number of trailing zeros that indicates truncation. Only 1 in 1,000 intact numbers ends in three zeros. */
    private static final int TRAILING_ZEROS_MIN = 3;

    private static final Pattern LEADING_ZEROS = Pattern.compile("^0+(?=.)");

    private final Set<String> existingIds;
    private final Map<String, String> zeroPaddedIds;

    /** @param knownIds the normalized IDs that already exist */
    public MangledNumbers(Stream<String> knownIds) {
        this.existingIds = knownIds.collect(Collectors.toSet());
        this.zeroPaddedIds = this.existingIds.stream()
                .filter(id -> id.startsWith("0"))
                .collect(Collectors.toMap(
                        id -> LEADING_ZEROS.matcher(id).replaceFirst(""), id -> id, (one, other) -> one));
    }

    /** Removes formatting that was clearly added by a spreadsheet or program, such as the ".0" in 1234567.0. */
    public static String repairId(String id) {
        if (id.startsWith("'") && DIGITS_AFTER_APOSTROPHE.matcher(id).matches()) {
            return id.substring(1);
        }
        var fraction = TRAILING_DECIMAL_ZEROS.matcher(id);
        if (fraction.matches()) {
            return fraction.group(1);
        }
        var exponent = SCIENTIFIC_NOTATION.matcher(id);
        if (exponent.matches() && exponent.group(2).length() == Integer.parseInt(exponent.group(3))) {
            return exponent.group(1) + exponent.group(2);
        }
        return GROUPED_NUMBER.matcher(id).matches() ? NON_DIGIT.matcher(id).replaceAll("") : id;
    }

    /**
     * Removes spreadsheet formatting from the number of a locker or key, such as the ".0" in 12.0. Room numbers such as
     * 1.00 and 1.203 stay unchanged.
     */
    public static String repairLabel(String input) {
        String label = TypedText.clean(input);
        return label.endsWith(".0") ? repairNumber(label) : repairId(label);
    }

    /** Removes spreadsheet formatting from an ordinary number, such as a room's capacity. */
    public static String repairNumber(String input) {
        String number = TypedText.clean(input);
        return SMALL_WHOLE_NUMBER.matcher(number).matches() ? number.replaceAll("[.,E].*", "") : repairId(number);
    }

    /**
     * Returns whether every long number in a column looks truncated: all digits beyond a spreadsheet's precision are
     * zero.
     */
    public static boolean areTruncated(Stream<String> ids) {
        List<String> trailingDigits = ids.filter(id -> LONG_NUMBER.matcher(id).matches())
                .map(id -> id.substring(SPREADSHEET_PRECISION_DIGITS))
                .toList();
        return trailingDigits.stream().mapToInt(String::length).sum() >= TRAILING_ZEROS_MIN
                && trailingDigits.stream().allMatch(digits -> digits.chars().allMatch(digit -> digit == '0'));
    }

    public boolean isKnown(String key) {
        return existingIds.contains(key);
    }

    /**
     * Validates a new ID. Returns an error phrase to append to the ID, or empty if the ID is valid.
     *
     * @param areTruncated whether the column's long numbers have lost digits
     */
    public Optional<String> findProblem(String id, boolean areTruncated) {
        if (areTruncated && LONG_NUMBER.matcher(id).matches()) {
            return Optional.of(ROUNDED_ERROR);
        }
        return DOT_GROUPED_NUMBER.matcher(id).matches()
                ? Optional.of("has dots as thousands separators: format the column as text")
                : findProblem(id);
    }

    /** Validates a new label or ID, which may contain dots. Returns an error phrase, or empty if the value is valid. */
    public Optional<String> findProblem(String id) {
        String paddedId = zeroPaddedIds.get(TypedText.comparisonKey(id));
        if (paddedId != null) {
            return Optional.of("seems to have lost its leading zeros, because " + paddedId + " exists");
        }
        if (ROUNDED_NUMBER.matcher(id).matches()) {
            return Optional.of(ROUNDED_ERROR);
        }
        if (DATE.matcher(id).matches() && !TYPED_LABEL.matcher(id).matches()) {
            return Optional.of("was turned into a date by a spreadsheet: format the column as text,"
                    + " and enter the values again");
        }
        return ErrorValues.isError(id) ? Optional.of(ErrorValues.ERROR_MESSAGE) : Optional.empty();
    }
}
