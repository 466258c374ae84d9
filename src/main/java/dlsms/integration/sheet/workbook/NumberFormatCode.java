package dlsms.integration.sheet.workbook;

import dlsms.integration.sheet.text.CellText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shows an ID or label as a workbook's number format does: 1234 as S0001234 with the code {@code "S"0000000}. Thousands
 * separators are left out. Negative numbers, percentages, fractions and exponents keep their plain value.
 */
final class NumberFormatCode {

    private static final Pattern TOKEN =
            Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[[^]]*]|General|E[-+]|.", Pattern.CASE_INSENSITIVE);

    private static final Pattern CONDITION = Pattern.compile("\\[([<>=]{1,2})(-?[0-9]+(?:\\.[0-9]+)?)]");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,20}(?:\\.[0-9]{1,20})?");
    private static final Pattern UNSUPPORTED_TOKEN = Pattern.compile("%|[Ee][-+]");
    private static final List<String> DIGIT_PLACEHOLDERS = List.of("0", "#", "?");

    /**
     * The index of the section that formats the value zero. Unless a format code has conditions, its sections begin
     * with "positive;negative;zero".
     */
    private static final int ZERO_SECTION_INDEX = 2;

    private NumberFormatCode() {}

    static String formatText(String code, String text) {
        return parseSections(code).stream()
                .filter(section -> Collections.frequency(section, "@") == 1)
                .findFirst()
                .map(section -> CellText.clean(formatLiterals(section, text)))
                .orElse(text);
    }

    static String formatNumber(String code, String plainValue) {
        if (!NUMBER.matcher(plainValue).matches()) {
            return plainValue;
        }
        var number = new BigDecimal(plainValue);
        return selectSection(parseSections(code), number)
                .filter(section -> section.stream().noneMatch(UNSUPPORTED_TOKEN.asMatchPredicate()))
                .filter(section -> !(section.contains("/") && section.contains("?")))
                .map(section -> CellText.clean(formatSection(section, number)))
                .orElse(plainValue);
    }

    /** Splits a code into its sections, and those into tokens. */
    private static List<List<String>> parseSections(String code) {
        List<List<String>> sections = new ArrayList<>(List.of(new ArrayList<>()));
        TOKEN.matcher(code).results().map(MatchResult::group).forEach(token -> {
            if (token.equals(";")) {
                sections.add(new ArrayList<>());
            } else {
                sections.getLast().add(token);
            }
        });
        return sections;
    }

    private static Optional<List<String>> selectSection(List<List<String>> sections, BigDecimal number) {
        if (number.signum() == 0
                && sections.size() > ZERO_SECTION_INDEX
                && sections.getFirst().stream().noneMatch(CONDITION.asMatchPredicate())) {
            return Optional.of(sections.get(ZERO_SECTION_INDEX));
        }
        return sections.stream()
                .filter(section -> section.stream()
                        .map(CONDITION::matcher)
                        .filter(Matcher::matches)
                        .allMatch(condition -> matchesCondition(condition, number)))
                .findFirst();
    }

    private static boolean matchesCondition(Matcher condition, BigDecimal number) {
        int comparison = number.compareTo(new BigDecimal(condition.group(2)));
        return condition.group(1).contains(comparison < 0 ? "<" : comparison > 0 ? ">" : "=");
    }

    private static String formatSection(List<String> section, BigDecimal number) {
        if (section.stream().noneMatch(DIGIT_PLACEHOLDERS::contains)) {
            return formatLiterals(section, number.toPlainString());
        }
        int decimalPointIndex = section.contains(".") ? section.indexOf(".") : section.size();
        List<String> decimals = section.subList(decimalPointIndex, section.size());
        String[] digits = number.setScale(
                        (int) decimals.stream()
                                .filter(DIGIT_PLACEHOLDERS::contains)
                                .count(),
                        RoundingMode.HALF_UP)
                .toPlainString()
                .split("\\.");
        String integerPart = fillPlaceholders(
                section.subList(0, decimalPointIndex).reversed(), reverse(digits[0].replaceFirst("^0$", "")), true);
        return reverse(integerPart)
                + fillPlaceholders(decimals, digits.length == 1 ? "" : digits[1].replaceFirst("0+$", ""), false);
    }

    /**
     * Replaces the digit placeholders of a number format, such as 0 and #, with digits. It starts at the decimal point
     * and works outwards. If there are more digits than placeholders, the outermost placeholder takes the rest.
     */
    private static String fillPlaceholders(List<String> tokens, String digits, boolean isReversed) {
        var result = new StringBuilder();
        long placeholderCount =
                tokens.stream().filter(DIGIT_PLACEHOLDERS::contains).count();
        int filledCount = 0;
        for (String token : tokens) {
            if (DIGIT_PLACEHOLDERS.contains(token)) {
                if (filledCount < digits.length()) {
                    result.append(
                            digits,
                            filledCount,
                            filledCount + 1 == placeholderCount ? digits.length() : filledCount + 1);
                } else if (token.equals("0")) {
                    result.append('0');
                }
                filledCount += 1;
            } else {
                result.append(isReversed ? reverse(literalText(token)) : literalText(token));
            }
        }
        return placeholderCount == 0 ? digits + result : result.toString();
    }

    private static String reverse(String text) {
        return new StringBuilder(text).reverse().toString();
    }

    /** Formats a value with a section that has no digit placeholders. */
    private static String formatLiterals(List<String> section, String value) {
        var result = new StringBuilder();
        section.forEach(token ->
                result.append(token.equals("@") || token.equalsIgnoreCase("General") ? value : literalText(token)));
        return result.toString();
    }

    private static String literalText(String token) {
        return switch (token.charAt(0)) {
            case '"' -> token.replace("\"", "");
            case '\\' -> token.substring(1);
            case '_', '*', '[', ',' -> ""; // padding, colours, conditions and thousands separators
            default -> token;
        };
    }
}
