package dlsms.integration.sheet.dates;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Parses dates and date ranges in the formats that people and spreadsheets use. A cell that contains any other text is
 * not a date.
 */
public final class DateCells {

    /** The epoch of serial dates in spreadsheets. */
    static final LocalDate SERIAL_EPOCH = LocalDate.of(1899, 12, 30);

    private static final int MONTHS_PER_YEAR = 12;
    private static final int TWO_DIGIT_YEAR_BASE = 2_000;

    private static final Pattern SERIAL_DATE = Pattern.compile("[3-7][0-9]{4}(?:\\.0+)?");

    /** Matches the time 00:00 that programs append to a plain date. */
    private static final Pattern MIDNIGHT_SUFFIX = Pattern.compile("(?<=[0-9])[ T]00?:00(?::00(?:\\.0+)?)?Z?$");

    private static final Pattern NUMERIC_DATE =
            Pattern.compile("(?<![0-9/.-])([0-9]{1,2})([/-])([0-9]{1,2})\\2([0-9]{4}|[0-9]{2})(?![0-9/.-]*[0-9])");

    private static final String YEAR = "(?<year>[0-9]{4}|[0-9]{2})";
    private static final String DAY = "(?<day>[0-9]{1,2})(?:st|nd|rd|th|\\.)?";
    private static final String MONTH_NAME = "(?<name>" + DayNames.MONTH_REGEX + ")\\.?";

    private static final List<Pattern> FULL_DATES = compileAll(
            "(?<year>[0-9]{4})([-/.])(?<month>[0-9]{1,2})\\2(?<day>[0-9]{1,2})",
            "(?<year>[0-9]{4})\\.\\s*(?<month>[0-9]{1,2})\\.\\s*(?<day>[0-9]{1,2})\\.?",
            YEAR + "年\\s*(?<month>[0-9]{1,2})月\\s*(?<day>[0-9]{1,2})[日号]?",
            "(?<year>(?:19|20)[0-9]{2})(?<month>[0-9]{2})(?<day>[0-9]{2})",
            "(?<day>[0-9]{1,2})\\.\\s*(?<month>[0-9]{1,2})\\.\\s*" + YEAR,
            DAY + "[-/ ]?\\s*(?:of )?" + MONTH_NAME + "[-/, ]*" + YEAR,
            MONTH_NAME + "[-/ ]?\\s*" + DAY + "[-/, ]+" + YEAR,
            "(?<year>[0-9]{4})[-/ ]" + MONTH_NAME + "[-/ ](?<day>[0-9]{1,2})");

    /**
     * The patterns for incomplete dates in a range. For example, the start of "24.-26.12.2026" takes its month and year
     * from the end.
     */
    private static final List<Pattern> PARTIAL_DATES = compileAll(
            "(?<day>[0-9]{1,2})(?:st|nd|rd|th|\\.|日|号)?",
            "(?<day>[0-9]{1,2})\\.\\s*(?<month>[0-9]{1,2})\\.?",
            "(?<month>[0-9]{1,2})月\\s*(?<day>[0-9]{1,2})[日号]?",
            DAY + "[- ]?\\s*(?:of )?" + MONTH_NAME,
            MONTH_NAME + "[- ]?\\s*" + DAY);

    private static final Pattern TWO_NUMBERS = Pattern.compile("([0-9]{1,2})[-/.]([0-9]{1,2})\\.?");
    private static final Pattern YEAR_FIRST = Pattern.compile("[0-9]{4}[^0-9].*");

    private static final Pattern RANGE_PREFIX = Pattern.compile("^(?:from|vom|von|自|从)\\s*", Pattern.CASE_INSENSITIVE);
    /** Matches a range such as "December 24-26, 2026". */
    private static final Pattern MONTH_FIRST_RANGE = Pattern.compile(
            "^(" + DayNames.MONTH_REGEX + ")\\.?\\s*([0-9]{1,2}[^0-9a-z]+[0-9]{1,2}),?\\s+([0-9]{4})$",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    private static final Pattern RANGE_SEPARATOR = Pattern.compile(
            "\\s*(?:[-–—‒−~～〜/]+|(?<![a-z])(?:bis(?: zum)?|to|until|till|through|thru)(?![a-z])|至|到)\\s*",
            Pattern.CASE_INSENSITIVE);

    private DateCells() {}

    private static List<Pattern> compileAll(String... texts) {
        return Stream.of(texts)
                .map(text -> Pattern.compile(text, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE))
                .toList();
    }

    /** The order of day and month in dates such as 03/04/2026. */
    public enum Order {
        DAY_FIRST,
        MONTH_FIRST,
        UNKNOWN;

        private boolean allows(Order other) {
            return this == UNKNOWN || this == other;
        }
    }

    /** A range of days, including the first and the last. */
    public record Period(LocalDate first, LocalDate last) {}

    /**
     * The parsed parts of a date. A missing part is 0.
     *
     * @param weekday the weekday written next to the date, if any
     */
    private record DateParts(int year, int month, int day, Optional<DayOfWeek> weekday) {

        Optional<LocalDate> toDate(int defaultYear, int defaultMonth) {
            try {
                LocalDate date = LocalDate.of(year == 0 ? defaultYear : year, month == 0 ? defaultMonth : month, day);
                return weekday.isEmpty() || weekday.get() == date.getDayOfWeek() ? Optional.of(date) : Optional.empty();
            } catch (DateTimeException e) {
                return Optional.empty();
            }
        }
    }

    /** Infers the day/month order for a whole column. A single date with a number above 12 is enough to decide it. */
    public static Order inferOrder(List<String> cells) {
        List<Order> orders = cells.stream()
                .flatMap(cell -> NUMERIC_DATE.matcher(normalize(cell)).results())
                .map(match -> inferOrder(Integer.parseInt(match.group(1)), Integer.parseInt(match.group(3))))
                .filter(each -> each != Order.UNKNOWN)
                .distinct()
                .toList();
        return orders.size() == 1 ? orders.getFirst() : Order.UNKNOWN;
    }

    private static Order inferOrder(int first, int second) {
        if (first > MONTHS_PER_YEAR == second > MONTHS_PER_YEAR) {
            return Order.UNKNOWN;
        }
        return first > MONTHS_PER_YEAR ? Order.DAY_FIRST : Order.MONTH_FIRST;
    }

    private static String normalize(String cell) {
        return MIDNIGHT_SUFFIX
                .matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC).strip())
                .replaceAll("");
    }

    /** Parses a date whose day/month order is unknown. */
    public static Optional<LocalDate> parseDate(String cell) {
        return parseDate(cell, Order.UNKNOWN);
    }

    /**
     * Parses a date. Returns empty if the cell is not a date or is {@linkplain #isAmbiguous ambiguous}.
     *
     * @param order the order to assume for ambiguous dates
     */
    public static Optional<LocalDate> parseDate(String cell, Order order) {
        return parseFullDate(normalize(cell), order).flatMap(parts -> parts.toDate(0, 0));
    }

    /**
     * Parses a valid date with its year. A month name that means different months in different languages is accepted
     * only if the weekday resolves it.
     */
    private static Optional<DateParts> parseFullDate(String text, Order order) {
        return parseValidDate(text, order).or(() -> {
            List<DateParts> candidates = parseTranslated(text, order);
            return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
        });
    }

    private static List<DateParts> parseTranslated(String text, Order order) {
        return DateTranslator.translateToEnglish(text).stream()
                .flatMap(english -> parseValidDate(english, order).stream())
                .map(parts -> new DateParts(parts.year(), parts.month(), parts.day(), Optional.empty()))
                .distinct()
                .toList();
    }

    private static Optional<DateParts> parseValidDate(String text, Order order) {
        return parseCommonFormat(text, order).filter(parts -> parts.toDate(0, 0).isPresent());
    }

    private static Optional<DateParts> parseCommonFormat(String text, Order order) {
        if (SERIAL_DATE.matcher(text).matches()) {
            LocalDate date = SERIAL_EPOCH.plusDays(Long.parseLong(text.replaceAll("\\..*", "")));
            return Optional.of(
                    new DateParts(date.getYear(), date.getMonthValue(), date.getDayOfMonth(), Optional.empty()));
        }
        DayNames.DateAndWeekday dateAndWeekday = DayNames.splitWeekday(text);
        Matcher numericDate = NUMERIC_DATE.matcher(dateAndWeekday.date());
        if (numericDate.matches()) {
            return parseNumeric(numericDate, order, dateAndWeekday.weekday());
        }
        return matchFirst(FULL_DATES, dateAndWeekday);
    }

    private static Optional<DateParts> parseNumeric(Matcher match, Order columnOrder, Optional<DayOfWeek> weekday) {
        int first = Integer.parseInt(match.group(1));
        int second = Integer.parseInt(match.group(3));
        Order cellOrder = inferOrder(first, second);
        Order order = cellOrder == Order.UNKNOWN ? columnOrder : cellOrder;
        // A date such as 26-12-24 is refused, because it has three possible meanings.
        boolean isYearLast = match.group(2).equals("/") || match.group(4).length() > 2;
        return isYearLast && (order != Order.UNKNOWN || first == second)
                ? Optional.of(
                        order == Order.MONTH_FIRST
                                ? new DateParts(parseYear(match.group(4)), first, second, weekday)
                                : new DateParts(parseYear(match.group(4)), second, first, weekday))
                : Optional.empty();
    }

    private static int parseYear(String digits) {
        return Integer.parseInt(digits) + (digits.length() == 2 ? TWO_DIGIT_YEAR_BASE : 0);
    }

    private static Optional<DateParts> matchFirst(List<Pattern> patterns, DayNames.DateAndWeekday dateAndWeekday) {
        return patterns.stream()
                .map(pattern -> pattern.matcher(dateAndWeekday.date()))
                .filter(Matcher::matches)
                .map(match -> new DateParts(
                        optionalGroup(match, "year").map(DateCells::parseYear).orElse(0),
                        optionalGroup(match, "month")
                                .map(Integer::valueOf)
                                .or(() -> optionalGroup(match, "name")
                                        .flatMap(DayNames::parseMonth)
                                        .map(Month::getValue))
                                .orElse(0),
                        Integer.parseInt(match.group("day")),
                        dateAndWeekday.weekday()))
                .findFirst();
    }

    private static Optional<String> optionalGroup(Matcher match, String name) {
        return match.namedGroups().containsKey(name) ? Optional.ofNullable(match.group(name)) : Optional.empty();
    }

    /** Parses a single day or a range of days. Returns empty if the cell is neither, or is ambiguous. */
    public static Optional<Period> parsePeriod(String cell, Order columnOrder) {
        Optional<LocalDate> singleDate = parseDate(cell, columnOrder);
        if (singleDate.isPresent()) {
            return singleDate.map(date -> new Period(date, date));
        }
        String text = MONTH_FIRST_RANGE
                .matcher(RANGE_PREFIX.matcher(normalize(cell)).replaceFirst(""))
                .replaceFirst("$2 $1 $3");
        Order cellOrder = inferOrder(List.of(text));
        Order order = cellOrder == Order.UNKNOWN ? columnOrder : cellOrder;
        List<Period> match = RANGE_SEPARATOR
                .matcher(text)
                .results()
                .flatMap(until ->
                        parsePeriod(
                                normalize(text.substring(0, until.start())),
                                normalize(text.substring(until.end())),
                                order)
                                .stream())
                .distinct()
                .toList();
        return match.size() == 1 ? Optional.of(match.getFirst()) : Optional.empty();
    }

    private static Optional<Period> parsePeriod(String from, String until, Order order) {
        Optional<DateParts> first = parseFullDate(from, order);
        Optional<DateParts> last = parseFullDate(until, order);
        if (last.isPresent()) {
            return last.flatMap(parts -> parts.toDate(0, 0))
                    .flatMap(end -> first.or(() -> parsePartialDate(from, order, false))
                            .flatMap(begin -> completePartialDate(begin, end, -1, date -> !date.isAfter(end)))
                            .map(begin -> new Period(begin, end)));
        }
        return first.flatMap(parts -> parts.toDate(0, 0))
                .flatMap(begin -> parsePartialDate(
                                until, order, YEAR_FIRST.matcher(from).matches())
                        .flatMap(end -> completePartialDate(end, begin, 1, date -> !date.isBefore(begin)))
                        .map(end -> new Period(begin, end)));
    }

    /**
     * Completes a range's partial start or end date using the other date.
     *
     * @param yearShift the number of years to add if the range would otherwise end before it starts, as when it spans
     *     New Year
     */
    private static Optional<LocalDate> completePartialDate(
            DateParts parts, LocalDate other, int yearShift, Predicate<LocalDate> isInOrder) {
        return Stream.of(0, parts.month() == 0 ? 0 : yearShift)
                .flatMap(addedYears -> parts.toDate(other.getYear() + addedYears, other.getMonthValue()).stream())
                .filter(isInOrder)
                .findFirst();
    }

    /** @param isMonthFirst true if the range starts with a year, as in "2026-12-24 to 12-31" */
    private static Optional<DateParts> parsePartialDate(String text, Order order, boolean isMonthFirst) {
        DayNames.DateAndWeekday dateAndWeekday = DayNames.splitWeekday(text);
        Matcher numbers = TWO_NUMBERS.matcher(dateAndWeekday.date());
        if (numbers.matches() && (isMonthFirst || !dateAndWeekday.date().contains("."))) {
            int first = Integer.parseInt(numbers.group(1));
            int second = Integer.parseInt(numbers.group(2));
            Order cellOrder = isMonthFirst ? Order.MONTH_FIRST : inferOrder(first, second);
            return switch (cellOrder == Order.UNKNOWN ? order : cellOrder) {
                case MONTH_FIRST -> Optional.of(new DateParts(0, first, second, dateAndWeekday.weekday()));
                case DAY_FIRST -> Optional.of(new DateParts(0, second, first, dateAndWeekday.weekday()));
                case UNKNOWN -> Optional.empty();
            };
        }
        return matchFirst(PARTIAL_DATES, dateAndWeekday);
    }

    /** Returns whether the cell has a weekday, a day and a month, but no year, as in "Tue, 11/03". */
    static boolean lacksYear(String cell) {
        return parseWithWeekday(cell, Order.MONTH_FIRST).isPresent();
    }

    private static Optional<DateParts> parseWithWeekday(String cell, Order order) {
        return parsePartialDate(normalize(cell), order, false)
                .filter(parts -> parts.weekday().isPresent() && parts.month() > 0);
    }

    /** Completes a date that {@linkplain #lacksYear lacks its year}, if exactly one day of the period fits. */
    static Optional<LocalDate> findDateWithin(String cell, Order order, Period period) {
        Order cellOrder =
                inferOrder(List.of(DayNames.splitWeekday(normalize(cell)).date() + "/" + TWO_DIGIT_YEAR_BASE));
        List<LocalDate> matchingDates = Stream.of(Order.DAY_FIRST, Order.MONTH_FIRST)
                .filter(each -> order.allows(each) && cellOrder.allows(each))
                .flatMap(each -> parseWithWeekday(cell, each).stream())
                .flatMap(parts -> IntStream.rangeClosed(
                                period.first().getYear(), period.last().getYear())
                        .boxed()
                        .flatMap(year -> parts.toDate(year, 0).stream()))
                .filter(date -> !date.isBefore(period.first()) && !date.isAfter(period.last()))
                .distinct()
                .toList();
        return matchingDates.size() == 1 ? Optional.of(matchingDates.getFirst()) : Optional.empty();
    }

    /** Returns whether a date's day/month order is unclear, or its month name depends on the language. */
    public static boolean isAmbiguous(String cell) {
        String text = normalize(cell);
        return parseTranslated(text, Order.UNKNOWN).size() > 1
                || inferOrder(List.of(text)) == Order.UNKNOWN
                        && NUMERIC_DATE
                                .matcher(text)
                                .results()
                                .anyMatch(match -> !match.group(1).equals(match.group(3))
                                        && Integer.parseInt(match.group(1)) <= MONTHS_PER_YEAR
                                        && Integer.parseInt(match.group(3)) <= MONTHS_PER_YEAR);
    }

    /**
     * Returns an error message for the user that explains why the cell is not a valid date or range, and what to write
     * instead.
     */
    public static String errorMessage(String cell) {
        if (isAmbiguous(cell)) {
            return "'" + cell + "' could mean two different dates: write it like 2026-12-24";
        }
        String period = DayNames.splitWeekday(normalize(cell)).weekday().isEmpty()
                ? ", or a period, such as 2026-12-24 - 2027-01-01"
                : "";
        return "'" + cell + "' "
                + findWeekdayMismatch(cell, Order.UNKNOWN)
                        .map(day -> "is a " + day)
                        .orElse("is not a date, such as 2026-12-24" + period);
    }

    /** If the cell names the wrong weekday for its date, returns the English name of the correct one. */
    static Optional<String> findWeekdayMismatch(String cell, Order order) {
        String text = normalize(cell);
        return Stream.concat(Stream.of(text), DateTranslator.translateToEnglish(text).stream())
                .flatMap(english -> parseCommonFormat(english, order).stream())
                .filter(parts -> parts.toDate(0, 0).isEmpty())
                .flatMap(parts ->
                        new DateParts(parts.year(), parts.month(), parts.day(), Optional.empty()).toDate(0, 0).stream())
                .map(date -> date.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ENGLISH))
                .findFirst();
    }
}
