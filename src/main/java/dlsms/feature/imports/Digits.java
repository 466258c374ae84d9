package dlsms.feature.imports;

import dlsms.core.seat.value.TypedText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds IDs and card numbers that a spreadsheet has taken for numbers or dates, and changed. */
final class Digits {

    /** As a program writes it that keeps IDs as fractions. */
    private static final Pattern FRACTION = Pattern.compile("([0-9]{4,})[.,]0+");

    /** It has all its digits where as many follow the point as the exponent says. */
    private static final Pattern EXPONENT =
            Pattern.compile("([1-9])[.,]([0-9]+)E\\+?0*([0-9]{1,2})", Pattern.CASE_INSENSITIVE);

    /** A small whole number, such as 6.0 or 6E+00. */
    private static final Pattern ZERO_PLACES = Pattern.compile("[0-9]{1,3}(?:[.,]0+)?(?:E\\+?0+)?");

    private static final Pattern GROUPED = Pattern.compile("[1-9][0-9]{0,2}(?:[,'’ ][0-9]{3})+");
    private static final Pattern DOTTED = Pattern.compile("[1-9][0-9]{0,2}(?:\\.[0-9]{3})+");
    private static final Pattern NO_DIGIT = Pattern.compile("[^0-9]");

    /** IDs such as 21E1841 are none of these. */
    private static final Pattern ROUNDED =
            Pattern.compile("[0-9](?:[.,][0-9]+E\\+?|E\\+)[0-9]{1,3}", Pattern.CASE_INSENSITIVE);

    private static final Pattern DATE = Pattern.compile(
            "[0-9]{4}-[0-9]{2}-[0-9]{2}(?: [0-9]{2}:[0-9]{2})?|[0-9]{1,2}月[0-9]{1,2}日"
                    + "|[0-9]{1,2}[-. ]{1,2}(?:jan|feb|mar|mär|mrz|apr|may|mai|jun|jul|aug|sep|oct|okt|nov|dec|dez)"
                    + "|(?:jan|feb|mar|mär|mrz|apr|may|mai|jun|jul|aug|sep|oct|okt|nov|dec|dez)[-. ]{1,2}[0-9]{2}",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    private static final Pattern ERROR = Pattern.compile("#+|#[A-Z/0]+[!?]|#N/A|#NV|#BEZUG!|#ÜBERLAUF!");

    private static final String ROUNDED_TEXT =
            "was rounded by a spreadsheet: make the column a text there, and fill it once more";

    /** A spreadsheet keeps so many digits of a number, and writes zeros for the others. */
    private static final int KEPT = 15;

    private static final Pattern LONG = Pattern.compile("[1-9][0-9]{15,}");

    /** That so many digits of right numbers are all zeros is a chance of one in a thousand. */
    private static final int ZEROS_MIN = 3;

    private static final Pattern ZEROS = Pattern.compile("^0+(?=.)");

    private final Set<String> known;
    private final Map<String, String> withZeros;

    /** @param known keys of those that there are */
    Digits(Stream<String> known) {
        this.known = known.collect(Collectors.toSet());
        this.withZeros = this.known.stream()
                .filter(id -> id.startsWith("0"))
                .collect(Collectors.toMap(id -> ZEROS.matcher(id).replaceFirst(""), id -> id, (one, other) -> one));
    }

    /** Takes off what a spreadsheet or program has added for certain, such as the point in 1234567.0. */
    static String repaired(String id) {
        var fraction = FRACTION.matcher(id);
        if (fraction.matches()) {
            return fraction.group(1);
        }
        var exponent = EXPONENT.matcher(id);
        if (exponent.matches() && exponent.group(2).length() == Integer.parseInt(exponent.group(3))) {
            return exponent.group(1) + exponent.group(2);
        }
        return GROUPED.matcher(id).matches() ? NO_DIGIT.matcher(id).replaceAll("") : id;
    }

    /** The same of a number, such as how many people have room. */
    static String repairedNumber(String typed) {
        String number = TypedText.clean(typed);
        return ZERO_PLACES.matcher(number).matches() ? number.replaceAll("[.,E].*", "") : repaired(number);
    }

    /** Whether all long numbers of a column end in zeros where a spreadsheet loses digits. */
    static boolean areCut(List<String> ids) {
        List<String> lost = ids.stream()
                .filter(id -> LONG.matcher(id).matches())
                .map(id -> id.substring(KEPT))
                .toList();
        return lost.stream().mapToInt(String::length).sum() >= ZEROS_MIN
                && lost.stream().allMatch(digits -> digits.chars().allMatch(digit -> digit == '0'));
    }

    boolean isKnown(String key) {
        return known.contains(key);
    }

    /** The problem of a new ID, as a text that follows the ID. @param areCut long ones have lost digits */
    Optional<String> problem(String id, boolean areCut) {
        if (areCut && LONG.matcher(id).matches()) {
            return Optional.of(ROUNDED_TEXT);
        }
        return DOTTED.matcher(id).matches()
                ? Optional.of("has dots between its thousands: make the column a text in the spreadsheet")
                : problem(id);
    }

    /** The same of a label, which may have dots. */
    Optional<String> problem(String id) {
        String zeros = withZeros.get(TypedText.key(id));
        if (zeros != null) {
            return Optional.of("has lost the zeros before it: there is " + zeros);
        }
        if (ROUNDED.matcher(id).matches()) {
            return Optional.of(ROUNDED_TEXT);
        }
        if (DATE.matcher(id).matches()) {
            return Optional.of(
                    "is a date, which a spreadsheet makes of texts such as 1-2: make the column a text there,"
                            + " and fill it once more");
        }
        return ERROR.matcher(id).matches()
                ? Optional.of(
                        "is what a spreadsheet shows instead of the text: widen the column, or correct its formula")
                : Optional.empty();
    }
}
