package dlsms.integration.sheet;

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

/**
 * Parses the opening times in a row. They are either a start and an end in two cells, or one cell such as "8-12, 14-18
 * Uhr".
 */
public final class OpenCells {

    private static final Set<String> CLOSED = Set.of(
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

    private static final Set<String> ALL_DAY = Set.of(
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

    private static final Pattern PIECES = Pattern.compile(
            "\\s*(?:[,;/&、，；]|(?<=\\s)(?:and|und|u\\.)(?=\\s)|和)\\s*"
                    + "|(?<=[ap]m)\\s+(?=[0-9])"
                    + "|(?<=[:.][0-9]{2})\\s+(?=[0-9]{1,2}[:.][0-9]{2}\\s*[-–—])", // two lines in one cell
            Pattern.CASE_INSENSITIVE);

    private static final Pattern HALF = Pattern.compile("a\\.?m|上午|早上|凌晨", Pattern.CASE_INSENSITIVE);
    private static final Pattern HOUR = Pattern.compile("[0-9]{1,2}");

    private static final Pattern SPAN = Pattern.compile(
            "(?:from |von |ab )?(.+?)\\s*(?:[-–—~～]|(?<![a-z])(?:to|bis|until|till)(?![a-z])|至|到)\\s*(.+)",
            Pattern.CASE_INSENSITIVE);

    /**
     * A start time earlier than this is probably a p.m. time on a 12-hour clock. {@link #LATE_MORNING} is the
     * equivalent threshold for end times.
     */
    private static final int MORNING = ClockTime.minutes("6:00").orElseThrow();

    private static final int LATE_MORNING = ClockTime.minutes("10:00").orElseThrow();

    private static final int NOON = ClockTime.minutes("12:00").orElseThrow();
    private static final int ONE_PM = ClockTime.minutes("13:00").orElseThrow();

    private OpenCells() {}

    /** The result of reading the cells. */
    public sealed interface Read {}

    /**
     * The parsed opening times.
     *
     * @param spans the opening times, or an empty list if the place is closed
     * @param isSaid false if both cells are empty
     */
    public record Open(List<OpenSpan> spans, boolean isSaid) implements Read {}

    /**
     * The cells are invalid or ambiguous.
     *
     * @param isEnd whether the problem is in the second cell
     * @param why the error message for the user
     */
    public record Unclear(boolean isEnd, String why) implements Read {}

    /**
     * @param opens the cell with the start time, or with the complete opening times
     * @param closes the cell with the end time, which may be empty
     */
    public static Read read(String opens, String closes) {
        String first = word(opens);
        String second = word(closes);
        if (isClosed(first) && isClosed(second)) {
            return new Open(List.of(), !first.isEmpty() || !second.isEmpty());
        }
        if (!second.isEmpty()) {
            return span(opens, closes);
        }
        if (ALL_DAY.contains(first)) {
            return new Open(List.of(OpenSpan.of(0, 0)), true);
        }
        List<OpenSpan> spans = new ArrayList<>();
        for (String piece : PIECES.split(first, -1)) {
            Matcher both = SPAN.matcher(piece);
            Read read = both.matches()
                    ? span(time(both.group(1)), time(both.group(2)))
                    : new Unclear(
                            TimeCells.clock(piece).isPresent(),
                            TimeCells.clock(piece).isPresent()
                                    ? "'" + opens + "' has no end, such as 22:00"
                                    : "'" + opens
                                            + "' is no time of day, such as 08:30, and no time of opening, such as"
                                            + " 08:00-22:00");
            if (!(read instanceof Open open)) {
                return read;
            }
            spans.addAll(open.spans());
        }
        return new Open(List.copyOf(spans), true);
    }

    /** Returns whether hours that are read as ending on the next day, such as 09:00 to 5:00, may lack a "pm". */
    public static boolean mayEndInAfternoon(String opens, String closes) {
        return read(opens, closes) instanceof Open open
                && !HALF.matcher(closes.isEmpty() ? opens : closes).find()
                && open.spans().stream()
                        .anyMatch(span -> span.from() < NOON
                                && span.until() - NOON >= ONE_PM
                                && span.until() - span.from() < 2 * NOON);
    }

    private static String word(String cell) {
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
        // Remove a trailing dot, except in "a.m." and "p.m.".
        return text.endsWith(".") && !text.endsWith("m.") ? text.substring(0, text.length() - 1) : text;
    }

    /** Rewrites "noon" and plain numbers as times. A number could be taken for a spreadsheet's fraction of a day. */
    private static String time(String typed) {
        return typed.equals("noon") ? "12pm" : HOUR.matcher(typed).matches() ? typed + ":00" : typed;
    }

    private static boolean isClosed(String cell) {
        return cell.isEmpty() || CLOSED.contains(cell);
    }

    private static Read span(String from, String until) {
        Optional<TimeCells.Clock> opens = TimeCells.clock(from);
        Optional<TimeCells.Clock> closes = TimeCells.clock(until);
        return opens.isPresent() && closes.isPresent()
                ? span(opens.get(), closes.get(), from + " to " + until)
                : new Unclear(opens.isPresent(), unreadable(opens.isPresent() ? until : from));
    }

    private static String unreadable(String time) {
        return "'" + time + "' "
                + MomentCells.namedZone(time.toUpperCase(Locale.ROOT))
                        .map(why -> why + ": write a local time, such as 08:30")
                        .orElse("is no time of day, such as 08:30");
    }

    private static Read span(TimeCells.Clock opens, TimeCells.Clock closes, String typed) {
        if (opens.minutes() == ClockTime.minutes("24:00").orElseThrow()) {
            return new Unclear(false, "a day begins at 00:00");
        }
        if (opens.minutes() == 0 && closes.minutes() == 0) {
            return new Unclear(true, "'" + typed + "' can be closed or open all day: write closed, or 00:00 to 24:00");
        }
        return isUnclear(opens, closes)
                ? new Unclear(true, "'" + typed + "' can be morning or afternoon: write times such as 08:00 and 17:00")
                : new Open(List.of(OpenSpan.of(opens.minutes(), closes.minutes())), true);
    }

    private static boolean isUnclear(TimeCells.Clock opens, TimeCells.Clock closes) {
        if (closes.hasAmPm()) {
            return opens.canBeLater() && opens.later() < closes.minutes(); // such as 8:00 to 10:00 pm
        }
        boolean endsEarly = closes.minutes() < opens.minutes() && closes.minutes() < LATE_MORNING; // 9:00 to 5:00
        boolean isNoonHour = opens.minutes() >= NOON && opens.minutes() < ONE_PM; // 12:00 to 1:00
        return closes.canBeLater()
                && (opens.hasAmPm() || isNoonHour || opens.canBeLater() && (endsEarly || opens.minutes() < MORNING));
    }
}
