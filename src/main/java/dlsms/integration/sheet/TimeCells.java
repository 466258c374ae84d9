package dlsms.integration.sheet;

import dlsms.core.hours.ClockTime;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses weekdays, times of day and date-times in the formats that people and spreadsheets use. */
public final class TimeCells {

    private static final int DAY_MINUTES = 1_440;
    private static final int HOUR_MINUTES = 60;
    private static final int HALF_DAY_HOURS = 12;

    private static final Pattern RANGE =
            Pattern.compile("(.+?)\\s*(?:[-–—~～]|\\b(?:bis|to|through|until|thru)\\b|至|到)\\s*(.+)");
    private static final Pattern LIST =
            Pattern.compile("\\s*(?:[,;/+&、，]|(?<=\\s)(?:and|und|u\\.)(?=\\s)|和|及)\\s*", Pattern.CASE_INSENSITIVE);

    private static final Set<String> DAILY = Set.of("daily", "every day", "all days", "täglich", "每天", "每日");
    private static final Set<String> WORKING_DAYS = Set.of("weekdays", "工作日");
    private static final Set<String> WEEKEND = Set.of("weekend", "weekends", "wochenende", "周末");

    private static final Pattern BLANK = Pattern.compile("\\s+");

    /** Matches a serial date: the days since {@link DateCells#DAY_ZERO}, with the time as a fraction of a day. */
    private static final Pattern SERIAL_TIME = Pattern.compile("([3-7][0-9]{4})(\\.[0-9]+)");

    /**
     * Matches a time written as a fraction of a day. Excludes values with trailing zeros such as 0.30, which must have
     * been typed by hand to mean 00:30.
     */
    private static final Pattern PART_OF_DAY = Pattern.compile("[01]|0\\.[0-9]*[1-9]|[01]\\.0+");

    private static final Pattern CLOCK = Pattern.compile(
            "(上午|早上|凌晨|下午|晚上)?\\s*([0-9]{1,2})(?:[:.h点點时時]\\s*([0-9]{2})?分?)?(?::00(?:\\.0+)?)?"
                    + "\\s*(uhr|h|a\\.?m\\.?|p\\.?m\\.?)?",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern FOUR_DIGITS =
            Pattern.compile("([012][0-9])([0-5][0-9])\\s*(?:h|hrs|uhr)?", Pattern.CASE_INSENSITIVE);

    private static final Set<String> MIDNIGHT = Set.of("midnight", "12 midnight", "mitternacht", "午夜", "零点");

    private TimeCells() {}

    /**
     * Parses a local date-time such as 2026-12-24 08:00.
     *
     * @param isEnd whether a date without a time means the end of that day instead of its start
     */
    public static Optional<LocalDateTime> dateTime(String cell, boolean isEnd) {
        try {
            return Optional.of(LocalDateTime.parse(cell.replace(' ', 'T')));
        } catch (DateTimeException e) {
            Matcher serial = SERIAL_TIME.matcher(cell);
            if (serial.matches()) {
                long minutes = Math.round(Double.parseDouble(serial.group(2)) * DAY_MINUTES);
                return DateCells.date(serial.group(1))
                        .map(date -> date.atStartOfDay().plusMinutes(minutes));
            }
            return DateCells.date(cell)
                    .map(date -> date.plusDays(isEnd ? 1 : 0).atStartOfDay())
                    .or(() -> BLANK.matcher(cell)
                            .results()
                            .flatMap(blank -> dateTime(cell.substring(0, blank.start()), cell.substring(blank.end())))
                            .findFirst());
        }
    }

    private static Stream<LocalDateTime> dateTime(String day, String time) {
        return DateCells.date(day.replaceAll(",$", "")).stream()
                .flatMap(date -> minutes(time).stream()
                        .mapToObj(minutes -> date.atStartOfDay().plusMinutes(minutes)));
    }

    /**
     * Parses one or more weekdays, such as "Mo-Fr" or "Tue, Thu". Returns an empty list if the cell contains anything
     * else.
     */
    public static List<DayOfWeek> weekdays(String cell) {
        String typed = Normalizer.normalize(cell, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
        if (DAILY.contains(typed)) {
            return List.of(DayOfWeek.values());
        }
        if (WORKING_DAYS.contains(typed)) {
            return List.copyOf(EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY));
        }
        if (WEEKEND.contains(typed)) {
            return List.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY);
        }
        List<List<DayOfWeek>> pieces =
                Arrays.stream(LIST.split(typed, -1)).map(TimeCells::inARow).toList();
        return pieces.stream().anyMatch(List::isEmpty)
                ? List.of()
                : pieces.stream().flatMap(List::stream).distinct().toList();
    }

    private static List<DayOfWeek> inARow(String typed) {
        Optional<DayOfWeek> one = DayNames.weekday(typed);
        Matcher range = RANGE.matcher(typed);
        if (one.isPresent() || !range.matches()) {
            return one.stream().toList();
        }
        Optional<DayOfWeek> first = DayNames.weekday(range.group(1));
        Optional<DayOfWeek> last = DayNames.weekday(range.group(2));
        if (first.isEmpty() || last.isEmpty()) {
            return List.of();
        }
        return Stream.iterate(first.get(), day -> day.plus(1))
                .limit(Math.floorMod(last.get().getValue() - first.get().getValue(), 7) + 1L)
                .toList();
    }

    /**
     * A time of day.
     *
     * @param minutes the minutes after midnight
     * @param hasAmPm whether the text contains am or pm
     * @param canBeLater whether the time could also mean the afternoon, as 5:00 does on a 12-hour clock
     */
    record Clock(int minutes, boolean hasAmPm, boolean canBeLater) {

        int later() {
            return minutes + HALF_DAY_HOURS * HOUR_MINUTES;
        }
    }

    /** Parses a time of day as minutes after midnight. Returns empty if the cell is not a time. */
    public static OptionalInt minutes(String cell) {
        return clock(cell).map(clock -> OptionalInt.of(clock.minutes())).orElseGet(OptionalInt::empty);
    }

    static Optional<Clock> clock(String cell) {
        String typed = Normalizer.normalize(cell, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
        if (MIDNIGHT.contains(typed)) {
            return Optional.of(new Clock(0, false, false));
        }
        if (PART_OF_DAY.matcher(typed).matches()) {
            return Optional.of(new Clock((int) Math.round(Double.parseDouble(typed) * DAY_MINUTES), false, false));
        }
        Matcher digits = FOUR_DIGITS.matcher(typed);
        if (digits.matches()) {
            return clock(digits.group(1), digits.group(2), "");
        }
        Matcher clock = CLOCK.matcher(typed);
        if (!clock.matches()) {
            return Optional.empty();
        }
        String half = Optional.ofNullable(clock.group(1))
                .map(word -> word.matches("下午|晚上") ? "pm" : "am")
                .or(() -> Optional.ofNullable(clock.group(4)).filter(word -> word.matches("[ap].*")))
                .orElse("");
        return clock(clock.group(2), Optional.ofNullable(clock.group(3)).orElse("00"), half);
    }

    private static Optional<Clock> clock(String hours, String minutes, String half) {
        int hour = Integer.parseInt(hours);
        if (!half.isEmpty()) {
            if (hour < 1 || hour > HALF_DAY_HOURS) {
                return Optional.empty();
            }
            hour = hour % HALF_DAY_HOURS + (half.startsWith("p") ? HALF_DAY_HOURS : 0);
        }
        boolean canBeLater = half.isEmpty() && hour > 0 && hour < HALF_DAY_HOURS && !hours.startsWith("0");
        return ClockTime.minutes(hour + ":" + minutes).stream()
                .mapToObj(all -> new Clock(all, !half.isEmpty(), canBeLater))
                .findFirst();
    }
}
