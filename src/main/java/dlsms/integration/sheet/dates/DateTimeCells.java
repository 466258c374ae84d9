package dlsms.integration.sheet.dates;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the dates and times of every kind of table, either as originally exported or as re-saved by a spreadsheet. It
 * owns the table's order of day and month. Seconds are stored separately, because spreadsheets drop them. Not
 * thread-safe.
 */
public final class DateTimeCells {

    /**
     * How many years ahead to search for a booking whose date has a weekday but no year. At most one year can match,
     * because it takes at least five years for a date to fall on the same weekday again.
     */
    private static final int YEARS_AHEAD_MAX = 3;

    private static final int SECONDS_PER_DAY = 86_400;
    private static final int ONE_AM_MINUTES = 60;
    private static final int ONE_PM_MINUTES = 780;

    /** Matches a date with a time. The groups are the date, the time, its seconds, am or pm, and the offset. */
    private static final Pattern DATE_TIME = Pattern.compile(
            "(?:(?<date>.*?[0-9日号])(?:T|,? |,? (?:at|um) |(?<=[日号])))?"
                    + "(?<time>(?:上午|早上|凌晨|下午|晚上)? ?[0-9]{1,2}:[0-9]{2})"
                    + "(?::(?<seconds>[0-5][0-9](?:[.,][0-9]{1,6})?)(?:(?<=[0-9]{6})[0-9]+)?)?"
                    + "(?<half> ?(?:uhr|h|[ap]\\.?m\\.?))? ?(?<offset>Z|UTC|GMT|[+-][0-9]{2}(?::?[0-9]{2})?)?",
            Pattern.CASE_INSENSITIVE);

    /** Matches a time anywhere in a cell, as in "09:00 - Tuesday 03 November 2026" or "… 2026 klo 9.00". */
    private static final Pattern TIME_IN_TEXT = Pattern.compile(
            "(?<before>[上下]午|午[前後]|오[전후])? ?(?<![0-9.:+])(?<hour>[0-9]{1,2})(?:[:.]| ?h ?)(?<minute>[0-9]{2})"
                    + "(?:[:.][0-5][0-9](?:\\.[0-9]{3,9})?)?(?![.:]?[0-9])"
                    + "(?: ?(?<after>[ap])\\.? ?m\\b\\.?)?",
            Pattern.CASE_INSENSITIVE);

    /**
     * Matches a time zone's name after a time. Such names are not interpreted, because abbreviations are ambiguous, and
     * some are also weekday names in other languages.
     */
    private static final Pattern NAMED_ZONE = Pattern.compile("(?:[:.][0-9]{2}|[0-9] ?(?i:[ap]\\.?m\\.?)) ?\\(?"
            + "(?<zone>(?:GMT|UTC)[+-][0-9:]{1,5}|(?!GMT|SAT|O[CK]T|SEPT)[A-Z]{1,3}T|MES?Z|MSK"
            + "|[A-Z][a-z]+/[A-Z][\\w/]+)"
            + "\\)?(?: \\([^()]*\\)| [0-9]{4})?$");

    private static final Set<String> PM_WORDS = Set.of("下午", "午後", "오후");
    private static final Pattern EDGE_PUNCTUATION = Pattern.compile("^[ ,–-]+|[ ,–-]+$");

    /** The length up to which a cell is searched for {@link #TIME_IN_TEXT}. */
    private static final int SEARCHED_CHARS_MAX = 100;

    /** Matches a serial date: the days since {@link DateCells#SERIAL_EPOCH}, with the time as a fraction of a day. */
    private static final Pattern SERIAL_DATE_TIME = Pattern.compile("([3-7][0-9]{4})[.,]([0-9]+)");

    private static final Pattern TIME_PART = Pattern.compile("(?:^|[ T,]+)[0-9]{1,2}:.*");
    private static final Pattern CLOCK_TIME = Pattern.compile("(?:^|[ T,]+)[0-9]{1,2}:[0-9:.]*");
    private static final Pattern WHITESPACE = Pattern.compile("\\s+");

    /** Matches a midnight that is meant as a moment. Programs append other forms of 00:00 to plain dates. */
    private static final Pattern EXACT_MIDNIGHT =
            Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}[ T]00:00[:.0]*|[0-9]{5}\\.0+");

    /** A serial date with fewer decimals is too coarse to have seconds. */
    private static final int SECONDS_DECIMALS_MIN = 5;

    /** The maximum number of distinct dates that are examined or cached. This covers more than fifty years. */
    private static final int DISTINCT_DATES_MAX = 20_000;

    private final DateCells.Order order;
    private final boolean isOrderCertain;
    private final Map<String, Optional<LocalDate>> dateCache = new HashMap<>(); // cache: the same dates recur often

    /** Creates a reader that refuses dates whose order of day and month is unclear. */
    public DateTimeCells() {
        this(DateCells.Order.UNKNOWN, false);
    }

    private DateTimeCells(DateCells.Order order, boolean isOrderCertain) {
        this.order = order;
        this.isOrderCertain = isOrderCertain;
    }

    /**
     * Creates the reader for the cells of a table's date columns. The order of day and month is the one that these
     * cells show, or else {@code fileOrder}, which the file's other columns show.
     */
    public static DateTimeCells of(Stream<String> cells, DateCells.Order fileOrder) {
        List<String> dates = cells.map(cell -> CLOCK_TIME.matcher(cell).replaceAll(" "))
                .distinct()
                .limit(DISTINCT_DATES_MAX)
                .toList();
        DateCells.Order order = DateCells.inferOrder(dates);
        return dates.stream().allMatch(date -> DateCells.inferOrder(List.of(date)) == DateCells.Order.UNKNOWN)
                ? new DateTimeCells(fileOrder, false)
                : new DateTimeCells(order, order != DateCells.Order.UNKNOWN);
    }

    private static String datePart(String cell) {
        return TIME_PART.matcher(cell).replaceFirst("");
    }

    /**
     * Chooses the day/month order if the date columns don't show it. Applies {@code isPlausible} to a day-first and a
     * month-first copy of this parser.
     *
     * @return the copy that passes the test; this parser if both or neither pass, or if the order was already known
     */
    public DateTimeCells withOrderMatching(Predicate<DateTimeCells> isPlausible) {
        List<DateTimeCells> matchingParsers = Stream.of(DateCells.Order.DAY_FIRST, DateCells.Order.MONTH_FIRST)
                .map(each -> new DateTimeCells(each, true))
                .filter(each -> !isOrderCertain && isPlausible.test(each))
                .toList();
        return matchingParsers.size() == 1 ? matchingParsers.getFirst() : this;
    }

    /** Returns whether the cell's date can be read in two ways, like 03/04/2026. */
    public static boolean isAmbiguous(String cell) {
        return DateCells.isAmbiguous(datePart(cell));
    }

    /**
     * Returns an error message if the cell names a time zone or a wrong weekday. The caller puts the cell's text, in
     * quotes, in front of the message.
     */
    public Optional<String> errorMessage(String cell) {
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC);
        return checkNamedZone(text).or(() -> checkWeekday(text));
    }

    /**
     * Returns an error message if the text names a time zone. The caller puts the text, in quotes, in front of the
     * message.
     */
    static Optional<String> checkNamedZone(String text) {
        return NAMED_ZONE
                .matcher(text.length() > SEARCHED_CHARS_MAX ? "" : text)
                .results()
                .map(match -> "names the time zone " + match.group("zone") + ", which can't be read")
                .findFirst();
    }

    private Optional<String> checkWeekday(String text) {
        Stream<String> withoutTime = TIME_IN_TEXT
                .matcher(text.length() > SEARCHED_CHARS_MAX ? "" : text)
                .results()
                .map(time -> text.substring(0, time.start()) + " " + text.substring(time.end()));
        return Stream.concat(Stream.of(datePart(text)), withoutTime)
                .map(day -> EDGE_PUNCTUATION.matcher(day).replaceAll(""))
                .flatMap(day -> DateCells.findWeekdayMismatch(day, order).stream())
                .map(weekday -> "has the wrong weekday, because that date is a " + weekday)
                .findFirst();
    }

    /** Returns whether the cell's date has a weekday but no year, as in "Tue, 11/03 9:00 AM". */
    public static boolean lacksYear(String cell) {
        return DateCells.lacksYear(datePart(cell));
    }

    /**
     * Parses a booking's date and time that {@linkplain #lacksYear has no year}. The year is inferred from the weekday
     * and from when the booking was made. Returns empty unless exactly one date fits.
     *
     * @param createdCell the cell that says when the booking was made
     */
    public Optional<ParsedDateTime> parseWithoutYear(String cell, String createdCell) {
        String dateText = datePart(cell);
        return parse(createdCell)
                .flatMap(ParsedDateTime::date)
                .map(day -> new DateCells.Period(day.minusMonths(1), day.plusYears(YEARS_AHEAD_MAX)))
                .flatMap(period -> DateCells.findDateWithin(dateText, order, period))
                .flatMap(date -> parse(date + cell.substring(dateText.length())));
    }

    /**
     * The parsed content of a cell.
     *
     * @param date the date, or empty if the cell has only a time of day
     * @param minutes the minutes after midnight
     * @param seconds the time after the full minute, which {@link #toInstant} ignores
     * @param offset the UTC offset, or empty for a local time
     * @param hasAmPm whether the text contains am or pm
     */
    public record ParsedDateTime(
            Optional<LocalDate> date, int minutes, Duration seconds, Optional<ZoneOffset> offset, boolean hasAmPm) {

        /** Returns whether the time could be from a 12-hour clock without am or pm. */
        public boolean mayLackAmPm() {
            return !hasAmPm && offset.isEmpty() && minutes >= ONE_AM_MINUTES && minutes < ONE_PM_MINUTES;
        }

        /** @param day the date to use if the cell has none */
        public Instant toInstant(LocalDate day, ZoneId localZone) {
            LocalDateTime time = date.orElse(day).atTime(LocalTime.MIDNIGHT).plusMinutes(minutes);
            return time.atZone(offset.map(ZoneId.class::cast).orElse(localZone)).toInstant();
        }
    }

    /**
     * Parses a date, a time of day, or both. A date without a time means midnight. Returns empty for any other text.
     */
    public Optional<ParsedDateTime> parse(String cell) {
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC);
        return parseCommonFormat(text).or(() -> parseWithTimeAnywhere(text));
    }

    /**
     * Parses a cell that must have a date.
     *
     * @param localZone converts a time that has no offset
     * @param isEnd whether a date without a time means the end of that day instead of its start
     */
    public Optional<Instant> parseInstant(String cell, Function<LocalDateTime, Instant> localZone, boolean isEnd) {
        return parseDate(cell)
                .map(day -> day.plusDays(isEnd && !EXACT_MIDNIGHT.matcher(cell).matches() ? 1 : 0))
                .map(day -> localZone.apply(day.atStartOfDay()))
                .or(() -> parse(cell)
                        .flatMap(parsed -> parsed.date()
                                .map(day -> day.atStartOfDay()
                                        .plusMinutes(parsed.minutes())
                                        .plus(parsed.seconds()))
                                .map(time ->
                                        parsed.offset().map(time::toInstant).orElseGet(() -> localZone.apply(time)))));
    }

    /** Parses a single day or a range of days. Returns empty if the cell is neither, or is ambiguous in this table. */
    public Optional<DateCells.Period> parsePeriod(String cell) {
        return DateCells.parsePeriod(cell, order);
    }

    private Optional<ParsedDateTime> parseCommonFormat(String text) {
        Matcher parts = DATE_TIME.matcher(text);
        if (parts.matches()) {
            return parseDateTime(parts);
        }
        Matcher serial = SERIAL_DATE_TIME.matcher(text);
        if (serial.matches()) {
            double seconds = Double.parseDouble("0." + serial.group(2)) * SECONDS_PER_DAY;
            int minutes = (int)
                    (serial.group(2).length() < SECONDS_DECIMALS_MIN
                            ? Math.round(seconds / 60)
                            : Math.round(seconds) / 60);
            return parseDate(serial.group(1)).map(date -> localDateTime(Optional.of(date), minutes));
        }
        return parseDate(text)
                .map(date -> localDateTime(Optional.of(date), 0))
                .or(() -> parseTimeOfDay(text))
                .or(() -> parseDateThenTime(text));
    }

    /** Parses a date that is followed by any form of a time of day, as in "24.12.2026, 8 Uhr". */
    private Optional<ParsedDateTime> parseDateThenTime(String text) {
        return WHITESPACE
                .matcher(text.length() > SEARCHED_CHARS_MAX ? "" : text)
                .results()
                .flatMap(blank -> parseDate(text.substring(0, blank.start()).replaceAll(",$", ""))
                        .flatMap(date -> TimeCells.parseTime(text.substring(blank.end()))
                                .map(time -> localDateTime(Optional.of(date), time)))
                        .stream())
                .findFirst();
    }

    private Optional<ParsedDateTime> parseDateTime(Matcher parts) {
        Optional<String> dateText = Optional.ofNullable(parts.group("date"));
        Optional<LocalDate> date = dateText.flatMap(this::parseDate);
        Optional<TimeCells.TimeOfDay> timeOfDay = TimeCells.parseTime(
                parts.group("time") + Optional.ofNullable(parts.group("half")).orElse(""));
        if (timeOfDay.isEmpty() || dateText.isPresent() && date.isEmpty()) {
            return Optional.empty();
        }
        try {
            Optional<ZoneOffset> offset = Optional.ofNullable(parts.group("offset"))
                    .map(text -> Character.isLetter(text.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(text));
            Duration seconds = Optional.ofNullable(parts.group("seconds"))
                    .map(text -> Duration.parse("PT" + text + "S"))
                    .orElse(Duration.ZERO);
            return Optional.of(new ParsedDateTime(
                    date,
                    timeOfDay.get().minutes(),
                    seconds,
                    offset,
                    timeOfDay.get().hasAmPm()));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<ParsedDateTime> parseTimeOfDay(String text) {
        return TimeCells.parseTime(text.replace(',', '.')).map(timeOfDay -> localDateTime(Optional.empty(), timeOfDay));
    }

    private Optional<ParsedDateTime> parseWithTimeAnywhere(String text) {
        if (text.length() > SEARCHED_CHARS_MAX || checkNamedZone(text).isPresent()) {
            return Optional.empty();
        }
        return TIME_IN_TEXT
                .matcher(text)
                .results()
                .flatMap(time -> {
                    String before = text.substring(0, time.start());
                    String after = text.substring(time.end());
                    return parse(before + " " + after, time, amPmOf(time))
                            .or(() -> DateTranslator.parseAmPm(after).flatMap(amPm -> parse(before, time, amPm)))
                            .stream();
                })
                .findFirst();
    }

    private Optional<ParsedDateTime> parse(String day, MatchResult time, String amPm) {
        return parseDate(EDGE_PUNCTUATION.matcher(day).replaceAll(""))
                .flatMap(date -> TimeCells.parseTime(time.group("hour") + ":" + time.group("minute") + amPm)
                        .map(timeOfDay -> localDateTime(Optional.of(date), timeOfDay)));
    }

    private static String amPmOf(MatchResult time) {
        return Optional.ofNullable(time.group("before"))
                .map(word -> PM_WORDS.contains(word) ? "pm" : "am")
                .or(() -> Optional.ofNullable(time.group("after")).map(letter -> letter + "m"))
                .orElse("");
    }

    private static ParsedDateTime localDateTime(Optional<LocalDate> date, TimeCells.TimeOfDay timeOfDay) {
        return new ParsedDateTime(date, timeOfDay.minutes(), Duration.ZERO, Optional.empty(), timeOfDay.hasAmPm());
    }

    private static ParsedDateTime localDateTime(Optional<LocalDate> date, int minutes) {
        return new ParsedDateTime(date, minutes, Duration.ZERO, Optional.empty(), false);
    }

    /** Parses a date. Returns empty if the cell is not a date, or if its day/month order is ambiguous in this table. */
    public Optional<LocalDate> parseDate(String cell) {
        if (dateCache.size() > DISTINCT_DATES_MAX) {
            dateCache.clear();
        }
        return dateCache.computeIfAbsent(cell, text -> DateCells.parseDate(text, order));
    }
}
