package dlsms.integration.sheet.dates;

import dlsms.core.hours.ClockTime;
import dlsms.core.hours.OpenSpan;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Parses the opening times in a row. They are either a start and an end in two cells, or one cell such as "8-12, 14-18
 * Uhr".
 */
public final class OpeningHoursCells {

    /** The advice for a table that has a whole week in one cell. */
    public static final String EXPECTED_FORM =
            "Give each weekday its own row or column, and write only the times into a cell, such as 09:00-17:00";

    private static final Pattern FIRST_WORD = Pattern.compile("^\\p{L}{1,20}");

    private static final Set<String> CLOSED_WORDS = Set.of(
            "-",
            "–",
            "—",
            "--",
            "/",
            "closed",
            "closed all day",
            "geschlossen",
            "ganztägig geschlossen",
            "zu",
            "ruhetag",
            "关闭",
            "闭馆",
            "休馆",
            "全天闭馆",
            "不开放",
            "休息");

    private static final Set<String> ALL_DAY_WORDS = Set.of(
            "24h",
            "24 h",
            "24/7",
            "24 hours",
            "open 24 hours",
            "24 stunden",
            "rund um die uhr",
            "24小时",
            "24小时开放",
            "全天开放");

    /** Matches the shorter ways to write "open 24 hours". */
    private static final Pattern ALL_DAY_SHORTHAND =
            Pattern.compile("(?:open )?24[ -]?(?:h|hrs?|hours?|std|stunden|/7|h/24)\\.?(?: open| geöffnet)?");

    /** Matches two times that share one "pm", as in "1-5pm". */
    private static final Pattern SHARED_PM =
            Pattern.compile("[1-9][0-9]?(?:[:.][0-9]{2})? - [0-9]{1,2}(?:[:.][0-9]{2})? ?p\\.?m\\.?");

    private static final Pattern SPAN_SEPARATOR = Pattern.compile(
            "\\s*(?:[,;/&、，；]|(?<=\\s)(?:and|und|u\\.)(?=\\s)|和)\\s*"
                    + "|(?<=[ap]m)\\s+(?=[0-9])"
                    + "|(?<=[:.][0-9]{2})\\s+(?=[0-9]{1,2}[:.][0-9]{2}\\s*[-–—])", // two lines in one cell
            Pattern.CASE_INSENSITIVE);

    private static final Pattern AM_MARKER = Pattern.compile("a\\.?m|上午|早上|凌晨", Pattern.CASE_INSENSITIVE);
    private static final Pattern HOUR = Pattern.compile("[0-9]{1,2}");

    private static final Pattern SPAN = Pattern.compile(
            "(?:from |von |ab )?(.+?)\\s*(?:[-–—~～]|(?<![a-z])(?:to|bis|until|till)(?![a-z])|至|到)\\s*(.+)",
            Pattern.CASE_INSENSITIVE);

    /**
     * A start time earlier than this is probably a p.m. time on a 12-hour clock. {@link #LIKELY_CLOSING_MINUTE_MIN} is
     * the equivalent threshold for end times.
     */
    private static final int LIKELY_OPENING_MINUTE_MIN =
            ClockTime.parseMinutes("6:00").orElseThrow();

    private static final int LIKELY_CLOSING_MINUTE_MIN =
            ClockTime.parseMinutes("10:00").orElseThrow();

    /** The length up to which a cell can be two joined times. */
    private static final int JOINED_CHARS_MAX = 60;

    private static final int NOON_MINUTES = ClockTime.parseMinutes("12:00").orElseThrow();
    private static final int ONE_PM_MINUTES = ClockTime.parseMinutes("13:00").orElseThrow();

    private OpeningHoursCells() {}

    /** The result of reading the cells. */
    public sealed interface ParseResult {}

    /**
     * The parsed opening times.
     *
     * @param spans the opening times, or an empty list if the place is closed
     * @param isExplicit false if both cells are empty
     */
    public record Parsed(List<OpenSpan> spans, boolean isExplicit) implements ParseResult {}

    /**
     * The cells are invalid or ambiguous.
     *
     * @param isInEndCell whether the problem is in the second cell
     * @param message the error message for the user
     */
    public record Invalid(boolean isInEndCell, String message) implements ParseResult {}

    /**
     * @param openingTime the cell with the start time, or with the complete opening times
     * @param closingTime the cell with the end time, which may be empty
     */
    public static ParseResult parse(String openingTime, String closingTime) {
        ParseResult result = parse(openingTime, closingTime, true);
        return result instanceof Invalid(boolean isInEndCell, String message)
                ? new Invalid(isInEndCell, withAdviceOnWeekdays(message, openingTime))
                : result;
    }

    /** Adds {@link #EXPECTED_FORM} to an error message if the refused cell begins with a weekday. */
    private static String withAdviceOnWeekdays(String message, String cell) {
        Matcher word = FIRST_WORD.matcher(cell);
        return word.find() && !TimeCells.parseWeekdays(word.group()).isEmpty()
                ? message + ". " + EXPECTED_FORM
                : message;
    }

    /**
     * Returns whether a cell of an unknown column clearly holds opening times. Shorthand such as "24 hrs" doesn't
     * count, because notes use it too.
     */
    public static boolean isOpeningTimes(String cell) {
        return parse(cell, "", false) instanceof Parsed;
    }

    /**
     * Splits a grid's cell into its opening and closing time if it was joined from two columns, as "9:00 AM 5:00 PM"
     * and "closed closed" are. Any other cell is returned with an empty closing time.
     */
    public static List<String> split(String cell) {
        return IntStream.range(0, cell.length() > JOINED_CHARS_MAX ? 0 : cell.length())
                .filter(index -> cell.charAt(index) == ' ')
                .mapToObj(index -> List.of(cell.substring(0, index), cell.substring(index + 1)))
                .filter(halves -> halves.stream()
                        .map(OpeningHoursCells::normalize)
                        .allMatch(half -> isClosed(half)
                                || isAllDay(half)
                                || TimeCells.parseTime(half).isPresent()))
                .findFirst()
                .orElse(List.of(cell, ""));
    }

    private static ParseResult parse(String openingTime, String closingTime, boolean allowsShorthand) {
        String first = normalize(openingTime);
        String second = normalize(closingTime);
        if (isClosed(first) && isClosed(second)) {
            return new Parsed(List.of(), !first.isEmpty() || !second.isEmpty());
        }
        if (ALL_DAY_WORDS.contains(first) && second.isEmpty()
                || allowsShorthand && isAllDay(first) && (second.isEmpty() || isAllDay(second))) {
            return new Parsed(List.of(OpenSpan.of(0, 0)), true);
        }
        if (!second.isEmpty()) {
            return parseSpan(openingTime, closingTime);
        }
        List<OpenSpan> spans = new ArrayList<>();
        for (String part : SPAN_SEPARATOR.split(first, -1)) {
            Matcher range = SPAN.matcher(part);
            ParseResult result = range.matches()
                    ? parseSpan(
                            allowsShorthand && sharesPm(range.group(1), range.group(2), spans)
                                    ? range.group(1) + "pm"
                                    : normalizeTime(range.group(1)),
                            normalizeTime(range.group(2)))
                    : new Invalid(
                            TimeCells.parseTime(part).isPresent(),
                            TimeCells.parseTime(part).isPresent()
                                    ? "'" + openingTime + "' has no end, such as 22:00"
                                    : "'" + openingTime
                                            + "' is neither a time, such as 08:30, nor opening hours, such as"
                                            + " 08:00-22:00");
            if (!(result instanceof Parsed parsedHours)) {
                return result;
            }
            spans.addAll(parsedHours.spans());
        }
        return new Parsed(List.copyOf(spans), true);
    }

    /**
     * Returns whether the end's "pm" also applies to the start. It does if the start is then before the end, and is
     * implausible in the morning: too early to open, or before the end of the cell's earlier opening times.
     */
    private static boolean sharesPm(String from, String until, List<OpenSpan> earlierSpans) {
        if (!SHARED_PM.matcher(from + " - " + until).matches()) {
            return false;
        }
        Optional<TimeCells.TimeOfDay> end = TimeCells.parseTime(until);
        return TimeCells.parseTime(normalizeTime(from))
                .filter(start -> start.mayBePm()
                        && end.isPresent()
                        && start.pmMinutes() < end.get().minutes())
                .filter(start -> start.minutes() < LIKELY_OPENING_MINUTE_MIN
                        || earlierSpans.stream().anyMatch(span -> start.minutes() < span.until()))
                .isPresent();
    }

    /**
     * Returns whether the closing time may be missing a "pm". For example, 09:00 to 5:00 is parsed as ending on the
     * next day, but may mean 5 pm.
     */
    public static boolean mayEndInAfternoon(String openingTime, String closingTime) {
        return parse(openingTime, closingTime) instanceof Parsed parsedHours
                && !AM_MARKER
                        .matcher(closingTime.isEmpty() ? openingTime : closingTime)
                        .find()
                && parsedHours.spans().stream()
                        .anyMatch(span -> span.from() < NOON_MINUTES
                                && span.until() - NOON_MINUTES >= ONE_PM_MINUTES
                                && span.until() - span.from() < 2 * NOON_MINUTES);
    }

    private static String normalize(String cell) {
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
        // Remove a trailing dot, except in "a.m." and "p.m.".
        return text.endsWith(".") && !text.endsWith("m.") ? text.substring(0, text.length() - 1) : text;
    }

    /**
     * Rewrites a plain hour such as "8" as "8:00". A plain number could otherwise be mistaken for a spreadsheet time,
     * which is a fraction of a day.
     */
    private static String normalizeTime(String input) {
        return HOUR.matcher(input).matches() ? input + ":00" : input;
    }

    private static boolean isAllDay(String cell) {
        return ALL_DAY_WORDS.contains(cell) || ALL_DAY_SHORTHAND.matcher(cell).matches();
    }

    private static boolean isClosed(String cell) {
        return cell.isEmpty() || CLOSED_WORDS.contains(cell);
    }

    private static ParseResult parseSpan(String from, String until) {
        Optional<TimeCells.TimeOfDay> openingTime = TimeCells.parseTime(from);
        Optional<TimeCells.TimeOfDay> closingTime = TimeCells.parseTime(until);
        return openingTime.isPresent() && closingTime.isPresent()
                ? parseSpan(openingTime.get(), closingTime.get(), from + " to " + until)
                : new Invalid(openingTime.isPresent(), invalidTimeMessage(openingTime.isPresent() ? until : from));
    }

    private static String invalidTimeMessage(String time) {
        if (time.isEmpty()) {
            return "the time is missing: write one such as 08:30";
        }
        return "'" + time + "' "
                + DateTimeCells.checkNamedZone(time.toUpperCase(Locale.ROOT))
                        .map(cause -> cause + ": write a local time, such as 08:30")
                        .orElse("is not a time of day, such as 08:30");
    }

    private static ParseResult parseSpan(
            TimeCells.TimeOfDay openingTime, TimeCells.TimeOfDay closingTime, String input) {
        if (openingTime.minutes() == ClockTime.parseMinutes("24:00").orElseThrow()) {
            return new Invalid(false, "to open at midnight, write 00:00");
        }
        if (openingTime.minutes() == 0 && closingTime.minutes() == 0) {
            return new Invalid(true, "'" + input + "' can be closed or open all day: write closed, or 00:00 to 24:00");
        }
        return isAmbiguous(openingTime, closingTime)
                ? new Invalid(true, "'" + input + "' can be morning or afternoon: write times such as 08:00 and 17:00")
                : new Parsed(List.of(OpenSpan.of(openingTime.minutes(), closingTime.minutes())), true);
    }

    private static boolean isAmbiguous(TimeCells.TimeOfDay openingTime, TimeCells.TimeOfDay closingTime) {
        if (closingTime.hasAmPm()) {
            return openingTime.mayBePm() && openingTime.pmMinutes() < closingTime.minutes(); // such as 8:00 to 10:00 pm
        }
        boolean endsEarly = closingTime.minutes() < openingTime.minutes()
                && closingTime.minutes() < LIKELY_CLOSING_MINUTE_MIN; // 9:00 to 5:00
        boolean isNoonHour =
                openingTime.minutes() >= NOON_MINUTES && openingTime.minutes() < ONE_PM_MINUTES; // 12:00 to 1:00
        return closingTime.mayBePm()
                && (openingTime.hasAmPm()
                        || isNoonHour
                        || openingTime.mayBePm() && (endsEarly || openingTime.minutes() < LIKELY_OPENING_MINUTE_MIN));
    }
}
