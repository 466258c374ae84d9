package dlsms.integration.sheet.dates;

import dlsms.core.hours.ClockTime;
import java.text.Normalizer;
import java.time.DayOfWeek;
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

/** Parses weekdays and times of day in the formats that people and spreadsheets use. */
public final class TimeCells {

    private static final int MINUTES_PER_DAY = 1_440;
    private static final int MINUTES_PER_HOUR = 60;
    private static final int HALF_DAY_HOURS = 12;

    private static final Pattern RANGE =
            Pattern.compile("(.+?)\\s*(?:[-–—~～]|\\b(?:bis|to|through|until|thru)\\b|至|到)\\s*(.+)");
    private static final Pattern LIST_SEPARATOR =
            Pattern.compile("\\s*(?:[,;/+&、，]|(?<=\\s)(?:and|und|u\\.)(?=\\s)|和|及)\\s*", Pattern.CASE_INSENSITIVE);

    private static final Set<String> DAILY_WORDS = Set.of("daily", "every day", "all days", "täglich", "每天", "每日");
    private static final Set<String> WORKING_DAY_WORDS = Set.of("weekdays", "工作日");
    private static final Set<String> WEEKEND_WORDS = Set.of("weekend", "weekends", "wochenende", "周末");

    /**
     * Matches a time written as a fraction of a day. Excludes values with trailing zeros such as 0.30, which must have
     * been typed by hand to mean 00:30.
     */
    private static final Pattern DAY_FRACTION = Pattern.compile("[01]|0\\.[0-9]*[1-9]|[01]\\.0+");

    private static final Pattern TIME_OF_DAY = Pattern.compile(
            "(上午|早上|凌晨|下午|晚上)?\\s*([0-9]{1,2})(?:[:.h点點时時]\\s*([0-9]{2})?分?)?(?::00(?:\\.0+)?)?"
                    + "\\s*(uhr|h|a\\.?m\\.?|p\\.?m\\.?)?",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern FOUR_DIGITS =
            Pattern.compile("([012][0-9])([0-5][0-9])\\s*(?:h|hrs|uhr)?", Pattern.CASE_INSENSITIVE);

    private static final Set<String> MIDNIGHT_WORDS = Set.of("midnight", "12 midnight", "mitternacht", "午夜", "零点");
    private static final Set<String> NOON_WORDS = Set.of("noon", "12 noon");

    private TimeCells() {}

    /**
     * Parses one or more weekdays, such as "Mo-Fr" or "Tue, Thu". Returns an empty list if the cell contains anything
     * else.
     */
    public static List<DayOfWeek> parseWeekdays(String cell) {
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
        if (DAILY_WORDS.contains(text)) {
            return List.of(DayOfWeek.values());
        }
        if (WORKING_DAY_WORDS.contains(text)) {
            return List.copyOf(EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY));
        }
        if (WEEKEND_WORDS.contains(text)) {
            return List.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY);
        }
        List<List<DayOfWeek>> parts = Arrays.stream(LIST_SEPARATOR.split(text, -1))
                .map(TimeCells::parseWeekdayRange)
                .toList();
        return parts.stream().anyMatch(List::isEmpty)
                ? List.of()
                : parts.stream().flatMap(List::stream).distinct().toList();
    }

    private static List<DayOfWeek> parseWeekdayRange(String text) {
        Optional<DayOfWeek> singleDay = DayNames.parseWeekday(text);
        Matcher range = RANGE.matcher(text);
        if (singleDay.isPresent() || !range.matches()) {
            return singleDay.stream().toList();
        }
        Optional<DayOfWeek> first = DayNames.parseWeekday(range.group(1));
        Optional<DayOfWeek> last = DayNames.parseWeekday(range.group(2));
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
     * @param mayBePm whether the time could also mean the afternoon, as 5:00 does on a 12-hour clock
     */
    record TimeOfDay(int minutes, boolean hasAmPm, boolean mayBePm) {

        int pmMinutes() {
            return minutes + HALF_DAY_HOURS * MINUTES_PER_HOUR;
        }
    }

    /** Parses a time of day as minutes after midnight. Returns empty if the cell is not a time. */
    public static OptionalInt parseMinutes(String cell) {
        return parseTime(cell).map(clock -> OptionalInt.of(clock.minutes())).orElseGet(OptionalInt::empty);
    }

    static Optional<TimeOfDay> parseTime(String cell) {
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
        if (MIDNIGHT_WORDS.contains(text)) {
            return Optional.of(new TimeOfDay(0, false, false));
        }
        if (NOON_WORDS.contains(text)) {
            return parseTime("12pm");
        }
        if (DAY_FRACTION.matcher(text).matches()) {
            return Optional.of(
                    new TimeOfDay((int) Math.round(Double.parseDouble(text) * MINUTES_PER_DAY), false, false));
        }
        Matcher digits = FOUR_DIGITS.matcher(text);
        if (digits.matches()) {
            return parseTime(digits.group(1), digits.group(2), "");
        }
        Matcher clock = TIME_OF_DAY.matcher(text);
        if (!clock.matches()) {
            return Optional.empty();
        }
        String amPm = Optional.ofNullable(clock.group(1))
                .map(word -> word.matches("下午|晚上") ? "pm" : "am")
                .or(() -> Optional.ofNullable(clock.group(4)).filter(word -> word.matches("[ap].*")))
                .orElse("");
        return parseTime(clock.group(2), Optional.ofNullable(clock.group(3)).orElse("00"), amPm);
    }

    private static Optional<TimeOfDay> parseTime(String hours, String minutes, String amPm) {
        int hour = Integer.parseInt(hours);
        if (!amPm.isEmpty()) {
            if (hour < 1 || hour > HALF_DAY_HOURS) {
                return Optional.empty();
            }
            hour = hour % HALF_DAY_HOURS + (amPm.startsWith("p") ? HALF_DAY_HOURS : 0);
        }
        boolean mayBePm = amPm.isEmpty() && hour > 0 && hour < HALF_DAY_HOURS && !hours.startsWith("0");
        return ClockTime.parseMinutes(hour + ":" + minutes).stream()
                .mapToObj(totalMinutes -> new TimeOfDay(totalMinutes, !amPm.isEmpty(), mayBePm))
                .findFirst();
    }
}
