package dlsms.integration.sheet;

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
    static final LocalDate DAY_ZERO = LocalDate.of(1899, 12, 30);

    private static final int MONTHS = 12;
    private static final int CENTURY = 2_000;

    private static final Pattern SERIAL = Pattern.compile("[3-7][0-9]{4}(?:\\.0+)?");

    /** Matches the time 00:00 that programs append to a plain date. */
    private static final Pattern MIDNIGHT = Pattern.compile("(?<=[0-9])[ T]00?:00(?::00(?:\\.0+)?)?Z?$");

    private static final Pattern SLASHES =
            Pattern.compile("(?<![0-9/.-])([0-9]{1,2})([/-])([0-9]{1,2})\\2([0-9]{4}|[0-9]{2})(?![0-9/.-]*[0-9])");

    private static final String YEAR = "(?<year>[0-9]{4}|[0-9]{2})";
    private static final String DAY = "(?<day>[0-9]{1,2})(?:st|nd|rd|th|\\.)?";
    private static final String NAME = "(?<name>" + DayNames.MONTH + ")\\.?";

    private static final List<Pattern> WHOLE = patterns(
            "(?<year>[0-9]{4})([-/.])(?<month>[0-9]{1,2})\\2(?<day>[0-9]{1,2})",
            "(?<year>[0-9]{4})\\.\\s*(?<month>[0-9]{1,2})\\.\\s*(?<day>[0-9]{1,2})\\.?",
            YEAR + "年\\s*(?<month>[0-9]{1,2})月\\s*(?<day>[0-9]{1,2})[日号]?",
            "(?<year>(?:19|20)[0-9]{2})(?<month>[0-9]{2})(?<day>[0-9]{2})",
            "(?<day>[0-9]{1,2})\\.\\s*(?<month>[0-9]{1,2})\\.\\s*" + YEAR,
            DAY + "[-/ ]?\\s*(?:of )?" + NAME + "[-/, ]*" + YEAR,
            NAME + "[-/ ]?\\s*" + DAY + "[-/, ]+" + YEAR,
            "(?<year>[0-9]{4})[-/ ]" + NAME + "[-/ ](?<day>[0-9]{1,2})");

    /** The patterns for a partial date. One end of a range may omit parts given at the other end. */
    private static final List<Pattern> PARTS = patterns(
            "(?<day>[0-9]{1,2})(?:st|nd|rd|th|\\.|日|号)?",
            "(?<day>[0-9]{1,2})\\.\\s*(?<month>[0-9]{1,2})\\.?",
            "(?<month>[0-9]{1,2})月\\s*(?<day>[0-9]{1,2})[日号]?",
            DAY + "[- ]?\\s*(?:of )?" + NAME,
            NAME + "[- ]?\\s*" + DAY);

    private static final Pattern TWO_NUMBERS = Pattern.compile("([0-9]{1,2})[-/.]([0-9]{1,2})\\.?");
    private static final Pattern YEAR_FIRST = Pattern.compile("[0-9]{4}[^0-9].*");

    private static final Pattern FROM = Pattern.compile("^(?:from|vom|von|自|从)\\s*", Pattern.CASE_INSENSITIVE);
    /** Matches a range such as "December 24-26, 2026". */
    private static final Pattern MONTH_BEFORE = Pattern.compile(
            "^(" + DayNames.MONTH + ")\\.?\\s*([0-9]{1,2}[^0-9a-z]+[0-9]{1,2}),?\\s+([0-9]{4})$",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    private static final Pattern UNTIL = Pattern.compile(
            "\\s*(?:[-–—‒−~～〜/]+|(?<![a-z])(?:bis(?: zum)?|to|until|till|through|thru)(?![a-z])|至|到)\\s*",
            Pattern.CASE_INSENSITIVE);

    private DateCells() {}

    private static List<Pattern> patterns(String... texts) {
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
    private record Typed(int year, int month, int day, Optional<DayOfWeek> weekday) {

        Optional<LocalDate> date(int yearElse, int monthElse) {
            try {
                LocalDate date = LocalDate.of(year == 0 ? yearElse : year, month == 0 ? monthElse : month, day);
                return weekday.isEmpty() || weekday.get() == date.getDayOfWeek() ? Optional.of(date) : Optional.empty();
            } catch (DateTimeException e) {
                return Optional.empty();
            }
        }
    }

    /** Infers the day/month order for a whole column. A single date with a number above 12 is enough to decide it. */
    public static Order order(List<String> cells) {
        List<Order> orders = cells.stream()
                .flatMap(cell -> SLASHES.matcher(clean(cell)).results())
                .map(found -> order(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(3))))
                .filter(each -> each != Order.UNKNOWN)
                .distinct()
                .toList();
        return orders.size() == 1 ? orders.getFirst() : Order.UNKNOWN;
    }

    private static Order order(int first, int second) {
        if (first > MONTHS == second > MONTHS) {
            return Order.UNKNOWN;
        }
        return first > MONTHS ? Order.DAY_FIRST : Order.MONTH_FIRST;
    }

    private static String clean(String cell) {
        return MIDNIGHT.matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC).strip())
                .replaceAll("");
    }

    /** Parses a date whose day/month order is unknown. */
    public static Optional<LocalDate> date(String cell) {
        return date(cell, Order.UNKNOWN);
    }

    /**
     * Parses a date. Returns empty if the cell is not a date or is {@linkplain #isAmbiguous ambiguous}.
     *
     * @param order the order to assume for ambiguous dates
     */
    public static Optional<LocalDate> date(String cell, Order order) {
        return whole(clean(cell), order).flatMap(typed -> typed.date(0, 0));
    }

    /** Parses a valid date with its year. A month's name that differs between languages needs a fitting weekday. */
    private static Optional<Typed> whole(String text, Order order) {
        return valid(text, order).or(() -> {
            List<Typed> readings = translated(text, order);
            return readings.size() == 1 ? Optional.of(readings.getFirst()) : Optional.empty();
        });
    }

    private static List<Typed> translated(String text, Order order) {
        return ForeignDates.translations(text).stream()
                .flatMap(english -> valid(english, order).stream())
                .map(typed -> new Typed(typed.year(), typed.month(), typed.day(), Optional.empty()))
                .distinct()
                .toList();
    }

    private static Optional<Typed> valid(String text, Order order) {
        return commonForm(text, order).filter(typed -> typed.date(0, 0).isPresent());
    }

    private static Optional<Typed> commonForm(String text, Order order) {
        if (SERIAL.matcher(text).matches()) {
            LocalDate date = DAY_ZERO.plusDays(Long.parseLong(text.replaceAll("\\..*", "")));
            return Optional.of(new Typed(date.getYear(), date.getMonthValue(), date.getDayOfMonth(), Optional.empty()));
        }
        DayNames.Split split = DayNames.split(text);
        Matcher slashes = SLASHES.matcher(split.date());
        if (slashes.matches()) {
            return slashes(slashes, order, split.weekday());
        }
        return typed(WHOLE, split);
    }

    private static Optional<Typed> slashes(Matcher found, Order column, Optional<DayOfWeek> weekday) {
        int first = Integer.parseInt(found.group(1));
        int second = Integer.parseInt(found.group(3));
        Order own = order(first, second);
        Order order = own == Order.UNKNOWN ? column : own;
        // A date such as 26-12-24 is refused, because it has three possible meanings.
        boolean isYearLast = found.group(2).equals("/") || found.group(4).length() > 2;
        return isYearLast && (order != Order.UNKNOWN || first == second)
                ? Optional.of(
                        order == Order.MONTH_FIRST
                                ? new Typed(year(found.group(4)), first, second, weekday)
                                : new Typed(year(found.group(4)), second, first, weekday))
                : Optional.empty();
    }

    private static int year(String digits) {
        return Integer.parseInt(digits) + (digits.length() == 2 ? CENTURY : 0);
    }

    private static Optional<Typed> typed(List<Pattern> patterns, DayNames.Split split) {
        return patterns.stream()
                .map(pattern -> pattern.matcher(split.date()))
                .filter(Matcher::matches)
                .map(found -> new Typed(
                        group(found, "year").map(DateCells::year).orElse(0),
                        group(found, "month")
                                .map(Integer::valueOf)
                                .or(() -> group(found, "name")
                                        .flatMap(DayNames::month)
                                        .map(Month::getValue))
                                .orElse(0),
                        Integer.parseInt(found.group("day")),
                        split.weekday()))
                .findFirst();
    }

    private static Optional<String> group(Matcher found, String name) {
        return found.namedGroups().containsKey(name) ? Optional.ofNullable(found.group(name)) : Optional.empty();
    }

    /** Parses a single day or a range of days. Returns empty if the cell is neither, or is ambiguous. */
    public static Optional<Period> period(String cell, Order column) {
        Optional<LocalDate> one = date(cell, column);
        if (one.isPresent()) {
            return one.map(date -> new Period(date, date));
        }
        String text =
                MONTH_BEFORE.matcher(FROM.matcher(clean(cell)).replaceFirst("")).replaceFirst("$2 $1 $3");
        Order own = order(List.of(text));
        Order order = own == Order.UNKNOWN ? column : own;
        List<Period> found = UNTIL.matcher(text)
                .results()
                .flatMap(until ->
                        period(clean(text.substring(0, until.start())), clean(text.substring(until.end())), order)
                                .stream())
                .distinct()
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private static Optional<Period> period(String from, String until, Order order) {
        Optional<Typed> first = whole(from, order);
        Optional<Typed> last = whole(until, order);
        if (last.isPresent()) {
            return last.flatMap(typed -> typed.date(0, 0))
                    .flatMap(end -> first.or(() -> part(from, order, false))
                            .flatMap(begin -> near(begin, end, -1, date -> !date.isAfter(end)))
                            .map(begin -> new Period(begin, end)));
        }
        return first.flatMap(typed -> typed.date(0, 0))
                .flatMap(begin -> part(until, order, YEAR_FIRST.matcher(from).matches())
                        .flatMap(end -> near(end, begin, 1, date -> !date.isBefore(begin)))
                        .map(end -> new Period(begin, end)));
    }

    /**
     * Completes a range's partial start or end date using the other date.
     *
     * @param years the number of years to add if the date doesn't fit otherwise
     */
    private static Optional<LocalDate> near(Typed typed, LocalDate other, int years, Predicate<LocalDate> fits) {
        return Stream.of(0, typed.month() == 0 ? 0 : years)
                .flatMap(add -> typed.date(other.getYear() + add, other.getMonthValue()).stream())
                .filter(fits)
                .findFirst();
    }

    /** @param isMonthFirst true if the range starts with a year, as in "2026-12-24 to 12-31" */
    private static Optional<Typed> part(String text, Order order, boolean isMonthFirst) {
        DayNames.Split split = DayNames.split(text);
        Matcher numbers = TWO_NUMBERS.matcher(split.date());
        if (numbers.matches() && (isMonthFirst || !split.date().contains("."))) {
            int first = Integer.parseInt(numbers.group(1));
            int second = Integer.parseInt(numbers.group(2));
            Order own = isMonthFirst ? Order.MONTH_FIRST : order(first, second);
            return switch (own == Order.UNKNOWN ? order : own) {
                case MONTH_FIRST -> Optional.of(new Typed(0, first, second, split.weekday()));
                case DAY_FIRST -> Optional.of(new Typed(0, second, first, split.weekday()));
                case UNKNOWN -> Optional.empty();
            };
        }
        return typed(PARTS, split);
    }

    /** Returns whether the cell has a weekday, a day and a month, but no year, as in "Tue, 11/03". */
    static boolean lacksYear(String cell) {
        return withWeekday(cell, Order.MONTH_FIRST).isPresent();
    }

    private static Optional<Typed> withWeekday(String cell, Order order) {
        return part(clean(cell), order, false).filter(typed -> typed.weekday().isPresent() && typed.month() > 0);
    }

    /** Completes a date that {@linkplain #lacksYear lacks its year}, if exactly one day of the period fits. */
    static Optional<LocalDate> dateWithin(String cell, Order order, Period period) {
        Order own = order(List.of(DayNames.split(clean(cell)).date() + "/" + CENTURY));
        List<LocalDate> fitting = Stream.of(Order.DAY_FIRST, Order.MONTH_FIRST)
                .filter(each -> order.allows(each) && own.allows(each))
                .flatMap(each -> withWeekday(cell, each).stream())
                .flatMap(typed -> IntStream.rangeClosed(
                                period.first().getYear(), period.last().getYear())
                        .boxed()
                        .flatMap(year -> typed.date(year, 0).stream()))
                .filter(date -> !date.isBefore(period.first()) && !date.isAfter(period.last()))
                .distinct()
                .toList();
        return fitting.size() == 1 ? Optional.of(fitting.getFirst()) : Optional.empty();
    }

    /** Returns whether the cell contains a date that could be month-day or day-month, or in two languages' months. */
    public static boolean isAmbiguous(String cell) {
        String text = clean(cell);
        return translated(text, Order.UNKNOWN).size() > 1
                || order(List.of(text)) == Order.UNKNOWN
                        && SLASHES.matcher(text)
                                .results()
                                .anyMatch(found -> !found.group(1).equals(found.group(3))
                                        && Integer.parseInt(found.group(1)) <= MONTHS
                                        && Integer.parseInt(found.group(3)) <= MONTHS);
    }

    /**
     * Returns an error message for the user that explains why the cell is not a valid date or range, and what to write
     * instead.
     */
    public static String problem(String cell) {
        if (isAmbiguous(cell)) {
            return "'" + cell + "' can be two dates: write it like 2026-12-24";
        }
        String period = DayNames.split(clean(cell)).weekday().isEmpty()
                ? ", and no period, such as 2026-12-24 - 2027-01-01"
                : "";
        return "'" + cell + "' "
                + actualWeekday(cell, Order.UNKNOWN)
                        .map(day -> "is a " + day)
                        .orElse("is no date, such as 2026-12-24" + period);
    }

    /** Returns the English name of a date's weekday, if the cell names another one. */
    static Optional<String> actualWeekday(String cell, Order order) {
        String text = clean(cell);
        return Stream.concat(Stream.of(text), ForeignDates.translations(text).stream())
                .flatMap(english -> commonForm(english, order).stream())
                .filter(typed -> typed.date(0, 0).isEmpty())
                .flatMap(typed ->
                        new Typed(typed.year(), typed.month(), typed.day(), Optional.empty()).date(0, 0).stream())
                .map(date -> date.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ENGLISH))
                .findFirst();
    }
}
