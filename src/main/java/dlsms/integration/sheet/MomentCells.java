package dlsms.integration.sheet;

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
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses a table's date-time cells, either as originally exported or as re-saved by a spreadsheet. Seconds are
 * kept apart, because spreadsheets drop them. Not thread-safe.
 */
public final class MomentCells {

    /** How far ahead a booking without a year can be. A date's weekday repeats after five years at the earliest. */
    private static final int YEARS_AHEAD_MAX = 3;

    private static final int DAY_SECONDS = 86_400;
    private static final int ONE_AM_MINUTES = 60;
    private static final int ONE_PM_MINUTES = 780;

    /** Matches a date with a time. The groups are the date, the time, its seconds, am or pm, and the offset. */
    private static final Pattern WITH_TIME = Pattern.compile(
            "(?:(?<date>.*?[0-9日号])(?:T|,? |,? (?:at|um) |(?<=[日号])))?"
                    + "(?<time>(?:上午|早上|凌晨|下午|晚上)? ?[0-9]{1,2}:[0-9]{2})"
                    + "(?::(?<seconds>[0-5][0-9](?:[.,][0-9]{1,6})?)(?:(?<=[0-9]{6})[0-9]+)?)?"
                    + "(?<half> ?(?:uhr|h|[ap]\\.?m\\.?))? ?(?<offset>Z|UTC|GMT|[+-][0-9]{2}(?::?[0-9]{2})?)?",
            Pattern.CASE_INSENSITIVE);

    /** Matches a time anywhere in a cell, as in "09:00 - Tuesday 03 November 2026" or "… 2026 klo 9.00". */
    private static final Pattern ANY_TIME = Pattern.compile(
            "(?<before>[上下]午|午[前後]|오[전후])? ?(?<![0-9.:+])(?<hour>[0-9]{1,2})(?:[:.]| ?h ?)(?<minute>[0-9]{2})"
                    + "(?:[:.][0-5][0-9](?:\\.[0-9]{3,9})?)?(?![.:]?[0-9])"
                    + "(?: ?(?<after>[ap])\\.? ?m\\b\\.?)?",
            Pattern.CASE_INSENSITIVE);

    /** Matches a time zone's name after a time. Abbreviations are ambiguous, and some are also foreign weekdays. */
    private static final Pattern NAMED_ZONE = Pattern.compile("(?:[:.][0-9]{2}|[0-9] ?(?i:[ap]\\.?m\\.?)) ?\\(?"
            + "(?<zone>(?:GMT|UTC)[+-][0-9:]{1,5}|(?!GMT|SAT|O[CK]T|SEPT)[A-Z]{1,3}T|MES?Z|MSK"
            + "|[A-Z][a-z]+/[A-Z][\\w/]+)"
            + "\\)?(?: \\([^()]*\\)| [0-9]{4})?$");

    private static final Set<String> AFTERNOON = Set.of("下午", "午後", "오후");
    private static final Pattern LOOSE_ENDS = Pattern.compile("^[ ,–-]+|[ ,–-]+$");

    /** The length up to which a cell is searched for {@link #ANY_TIME}. */
    private static final int CELL_CHARS_MAX = 100;

    /** Matches a serial date: the days since {@link DateCells#DAY_ZERO}, with the time as a fraction of a day. */
    private static final Pattern SERIAL = Pattern.compile("([3-7][0-9]{4})[.,]([0-9]+)");

    private static final Pattern TIME_PART = Pattern.compile("(?:^|[ T,]+)[0-9]{1,2}:.*");

    /** The maximum number of distinct dates that are examined or cached: more than fifty years. */
    private static final int DATES_MAX = 20_000;

    private final DateCells.Order order;
    private final Map<String, Optional<LocalDate>> dates = new HashMap<>(); // cache: the same dates recur often

    /** @param cells all date cells, used to infer the day/month order */
    public MomentCells(Stream<String> cells) {
        this(DateCells.order(
                cells.map(MomentCells::datePart).distinct().limit(DATES_MAX).toList()));
    }

    private MomentCells(DateCells.Order order) {
        this.order = order;
    }

    private static String datePart(String cell) {
        return TIME_PART.matcher(cell).replaceFirst("");
    }

    /** Returns a parser with the only day/month order that passes a test, or this one if it knows its order. */
    public MomentCells withOrderThat(Predicate<MomentCells> fits) {
        List<MomentCells> fitting = Stream.of(DateCells.Order.DAY_FIRST, DateCells.Order.MONTH_FIRST)
                .map(MomentCells::new)
                .filter(each -> order == DateCells.Order.UNKNOWN && fits.test(each))
                .toList();
        return fitting.size() == 1 ? fitting.getFirst() : this;
    }

    /** Returns whether the cell's date could be two dates. */
    public static boolean isAmbiguous(String cell) {
        return DateCells.isAmbiguous(datePart(cell));
    }

    /** Returns the cause, as a phrase after the quoted cell, if it names a time zone or a wrong weekday. */
    public Optional<String> problem(String cell) {
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC);
        return namedZone(text).or(() -> wrongWeekday(text));
    }

    /** Returns the cause, as a phrase after the quoted text, if it names a time zone. */
    static Optional<String> namedZone(String text) {
        return NAMED_ZONE
                .matcher(text.length() > CELL_CHARS_MAX ? "" : text)
                .results()
                .map(found -> "names the time zone " + found.group("zone") + ", which can't be read")
                .findFirst();
    }

    private Optional<String> wrongWeekday(String text) {
        Stream<String> withoutTime = ANY_TIME.matcher(text.length() > CELL_CHARS_MAX ? "" : text)
                .results()
                .map(time -> text.substring(0, time.start()) + " " + text.substring(time.end()));
        return Stream.concat(Stream.of(datePart(text)), withoutTime)
                .map(day -> LOOSE_ENDS.matcher(day).replaceAll(""))
                .flatMap(day -> DateCells.actualWeekday(day, order).stream())
                .map(weekday -> "has the wrong weekday, because that date is a " + weekday)
                .findFirst();
    }

    /** Returns whether the cell's date has a weekday but no year, as in "Tue, 11/03 9:00 AM". */
    public static boolean lacksYear(String cell) {
        return DateCells.lacksYear(datePart(cell));
    }

    /**
     * Parses a booked time that {@linkplain #lacksYear lacks its year}. Returns empty unless exactly one date fits.
     *
     * @param created the cell that says when the booking was made
     */
    public Optional<Moment> bookedMoment(String cell, String created) {
        String typed = datePart(cell);
        return moment(created)
                .flatMap(Moment::date)
                .map(day -> new DateCells.Period(day.minusMonths(1), day.plusYears(YEARS_AHEAD_MAX)))
                .flatMap(period -> DateCells.dateWithin(typed, order, period))
                .flatMap(date -> moment(date + cell.substring(typed.length())));
    }

    /**
     * The parsed content of a cell.
     *
     * @param date the date, or empty if the cell has only a time of day
     * @param minutes the minutes after midnight
     * @param seconds the part of a minute, which {@link #at} ignores
     * @param offset the UTC offset, or empty for a local time
     * @param hasAmPm whether the text contains am or pm
     */
    public record Moment(
            Optional<LocalDate> date, int minutes, Duration seconds, Optional<ZoneOffset> offset, boolean hasAmPm) {

        /** Returns whether the time could be from a 12-hour clock without am or pm. */
        public boolean mayLackAmPm() {
            return !hasAmPm && offset.isEmpty() && minutes >= ONE_AM_MINUTES && minutes < ONE_PM_MINUTES;
        }

        /** @param day the date to use if the cell has none */
        public Instant at(LocalDate day, ZoneId local) {
            LocalDateTime time = date.orElse(day).atTime(LocalTime.MIDNIGHT).plusMinutes(minutes);
            return time.atZone(offset.map(ZoneId.class::cast).orElse(local)).toInstant();
        }
    }

    /**
     * Parses a date, a time of day, or both. A date without a time means midnight. Returns empty for any other text.
     */
    public Optional<Moment> moment(String cell) {
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC);
        return commonForm(text).or(() -> withTimeAnywhere(text));
    }

    private Optional<Moment> commonForm(String text) {
        Matcher parts = WITH_TIME.matcher(text);
        if (parts.matches()) {
            return withTime(parts);
        }
        Matcher serial = SERIAL.matcher(text);
        if (serial.matches()) {
            int minutes = (int) Math.round(Double.parseDouble("0." + serial.group(2)) * DAY_SECONDS) / 60;
            return date(serial.group(1)).map(date -> local(Optional.of(date), minutes));
        }
        return date(text)
                .map(date -> local(Optional.of(date), 0))
                .or(() -> timeOfDay(text))
                .or(() -> TimeCells.dateTime(text, false)
                        .map(time -> local(
                                Optional.of(time.toLocalDate()),
                                time.toLocalTime().toSecondOfDay() / 60)));
    }

    private Optional<Moment> withTime(Matcher parts) {
        Optional<String> typed = Optional.ofNullable(parts.group("date"));
        Optional<LocalDate> date = typed.flatMap(this::date);
        Optional<TimeCells.Clock> clock = TimeCells.clock(
                parts.group("time") + Optional.ofNullable(parts.group("half")).orElse(""));
        if (clock.isEmpty() || typed.isPresent() && date.isEmpty()) {
            return Optional.empty();
        }
        try {
            Optional<ZoneOffset> offset = Optional.ofNullable(parts.group("offset"))
                    .map(text -> Character.isLetter(text.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(text));
            Duration seconds = Optional.ofNullable(parts.group("seconds"))
                    .map(text -> Duration.parse("PT" + text + "S"))
                    .orElse(Duration.ZERO);
            return Optional.of(new Moment(
                    date, clock.get().minutes(), seconds, offset, clock.get().hasAmPm()));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<Moment> timeOfDay(String text) {
        return TimeCells.clock(text.replace(',', '.')).map(clock -> local(Optional.empty(), clock));
    }

    private Optional<Moment> withTimeAnywhere(String text) {
        if (text.length() > CELL_CHARS_MAX || namedZone(text).isPresent()) {
            return Optional.empty();
        }
        return ANY_TIME.matcher(text)
                .results()
                .flatMap(time -> {
                    String before = text.substring(0, time.start());
                    String after = text.substring(time.end());
                    return moment(before + " " + after, time, half(time))
                            .or(() -> ForeignDates.half(after).flatMap(half -> moment(before, time, half)))
                            .stream();
                })
                .findFirst();
    }

    private Optional<Moment> moment(String day, MatchResult time, String half) {
        return date(LOOSE_ENDS.matcher(day).replaceAll(""))
                .flatMap(date -> TimeCells.clock(time.group("hour") + ":" + time.group("minute") + half)
                        .map(clock -> local(Optional.of(date), clock)));
    }

    private static String half(MatchResult time) {
        return Optional.ofNullable(time.group("before"))
                .map(word -> AFTERNOON.contains(word) ? "pm" : "am")
                .or(() -> Optional.ofNullable(time.group("after")).map(letter -> letter + "m"))
                .orElse("");
    }

    private static Moment local(Optional<LocalDate> date, TimeCells.Clock clock) {
        return new Moment(date, clock.minutes(), Duration.ZERO, Optional.empty(), clock.hasAmPm());
    }

    private static Moment local(Optional<LocalDate> date, int minutes) {
        return new Moment(date, minutes, Duration.ZERO, Optional.empty(), false);
    }

    /** Parses a date. Returns empty if the cell is not a date, or if its day/month order is ambiguous in this table. */
    public Optional<LocalDate> date(String cell) {
        if (dates.size() > DATES_MAX) {
            dates.clear();
        }
        return dates.computeIfAbsent(cell, text -> DateCells.date(text, order));
    }
}
