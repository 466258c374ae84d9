package dlsms.integration.sheet;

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
    private static final Pattern UNSUPPORTED = Pattern.compile("%|[Ee][-+]");
    private static final List<String> DIGIT_PLACEHOLDERS = List.of("0", "#", "?");

    /** The position of the section for zero in a code without conditions. */
    private static final int ZERO_SECTION = 2;

    private NumberFormatCode() {}

    static String formatText(String code, String text) {
        return sections(code).stream()
                .filter(section -> Collections.frequency(section, "@") == 1)
                .findFirst()
                .map(section -> CellText.clean(formatLiterals(section, text)))
                .orElse(text);
    }

    static String formatNumber(String code, String plain) {
        if (!NUMBER.matcher(plain).matches()) {
            return plain;
        }
        var number = new BigDecimal(plain);
        return selectSection(sections(code), number)
                .filter(section -> section.stream().noneMatch(UNSUPPORTED.asMatchPredicate()))
                .filter(section -> !(section.contains("/") && section.contains("?")))
                .map(section -> CellText.clean(formatSection(section, number)))
                .orElse(plain);
    }

    /** Splits a code into its sections, and those into tokens. */
    private static List<List<String>> sections(String code) {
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
                && sections.size() > ZERO_SECTION
                && sections.getFirst().stream().noneMatch(CONDITION.asMatchPredicate())) {
            return Optional.of(sections.get(ZERO_SECTION));
        }
        return sections.stream()
                .filter(section -> section.stream()
                        .map(CONDITION::matcher)
                        .filter(Matcher::matches)
                        .allMatch(condition -> matchesCondition(condition, number)))
                .findFirst();
    }

    private static boolean matchesCondition(Matcher condition, BigDecimal number) {
        int order = number.compareTo(new BigDecimal(condition.group(2)));
        return condition.group(1).contains(order < 0 ? "<" : order > 0 ? ">" : "=");
    }

    private static String formatSection(List<String> section, BigDecimal number) {
        if (section.stream().noneMatch(DIGIT_PLACEHOLDERS::contains)) {
            return formatLiterals(section, number.toPlainString());
        }
        int point = section.contains(".") ? section.indexOf(".") : section.size();
        List<String> decimals = section.subList(point, section.size());
        String[] digits = number.setScale(
                        (int) decimals.stream()
                                .filter(DIGIT_PLACEHOLDERS::contains)
                                .count(),
                        RoundingMode.HALF_UP)
                .toPlainString()
                .split("\\.");
        String whole = fillPlaceholders(
                section.subList(0, point).reversed(), reversed(digits[0].replaceFirst("^0$", "")), true);
        return reversed(whole)
                + fillPlaceholders(decimals, digits.length == 1 ? "" : digits[1].replaceFirst("0+$", ""), false);
    }

    /**
     * Puts digits into their placeholders, moving away from the decimal point. The last placeholder takes all remaining
     * digits.
     */
    private static String fillPlaceholders(List<String> tokens, String digits, boolean isReversed) {
        var result = new StringBuilder();
        long placeholders = tokens.stream().filter(DIGIT_PLACEHOLDERS::contains).count();
        int used = 0;
        for (String token : tokens) {
            if (DIGIT_PLACEHOLDERS.contains(token)) {
                if (used < digits.length()) {
                    result.append(digits, used, used + 1 == placeholders ? digits.length() : used + 1);
                } else if (token.equals("0")) {
                    result.append('0');
                }
                used += 1;
            } else {
                result.append(isReversed ? reversed(literal(token)) : literal(token));
            }
        }
        return placeholders == 0 ? digits + result : result.toString();
    }

    private static String reversed(String text) {
        return new StringBuilder(text).reverse().toString();
    }

    /** Formats a value with a section that has no digit placeholders. */
    private static String formatLiterals(List<String> section, String value) {
        var result = new StringBuilder();
        section.forEach(token ->
                result.append(token.equals("@") || token.equalsIgnoreCase("General") ? value : literal(token)));
        return result.toString();
    }

    private static String literal(String token) {
        return switch (token.charAt(0)) {
            case '"' -> token.replace("\"", "");
            case '\\' -> token.substring(1);
            case '_', '*', '[', ',' -> ""; // padding, colours, conditions and thousands separators
            default -> token;
        };
    }
}
