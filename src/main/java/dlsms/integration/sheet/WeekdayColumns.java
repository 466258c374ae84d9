package dlsms.integration.sheet;

import java.time.DayOfWeek;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns of a grid whose titles are weekdays, such as "Mon", "Mo-Fr" or "周六". */
public final class WeekdayColumns {

    public static final List<Column> ALL = Stream.concat(
                    Stream.of(DayOfWeek.values()).map(day -> day.name().toLowerCase(Locale.ROOT)),
                    Stream.of("monday_to_thursday", "monday_to_friday", "saturday_to_sunday"))
            .map(name -> Column.withTitlesOnly(name))
            .toList();

    private static final Map<Set<DayOfWeek>, String> NAMES_BY_WEEKDAYS =
            ALL.stream().collect(Collectors.toMap(column -> days(column.name()), Column::name));

    /** Matches the date in the titles of LibCal's weekly view, such as "Nov 05 Sunday". */
    private static final Pattern DATE_PREFIX =
            Pattern.compile("^" + DayNames.MONTH_REGEX + " [0-9]{1,2}", Pattern.CASE_INSENSITIVE);

    private static final int TITLE_CHARS_MAX = 40;

    private WeekdayColumns() {}

    /** Returns the weekdays that a title or a column's name stands for. */
    public static Set<DayOfWeek> days(String title) {
        return title.length() > TITLE_CHARS_MAX
                ? Set.of()
                : Set.copyOf(TimeCells.parseWeekdays(title.replace('_', ' ')));
    }

    /**
     * Returns whether several of the names are weekdays, as in the header of a grid. A row with just one weekday is a
     * data row of an ordinary table.
     */
    static boolean isGrid(Collection<String> names) {
        return NAMES_BY_WEEKDAYS.values().stream().filter(names::contains).count() > 1;
    }

    /**
     * Returns the names of a grid's columns by position. Titles that include a date, such as "Nov 05 Sunday", are
     * recognized only if there are exactly seven of them.
     */
    static Map<Integer, String> detect(List<String> titles) {
        boolean isDatedWeek = titles.stream().filter(DATE_PREFIX.asPredicate()).count() == DayOfWeek.values().length;
        Map<Integer, String> namesByPosition = new HashMap<>();
        for (int position = 0; position < titles.size(); position++) {
            String title = titles.get(position);
            String name = NAMES_BY_WEEKDAYS.get(
                    days(isDatedWeek ? DATE_PREFIX.matcher(title).replaceFirst("") : title));
            if (name != null) {
                namesByPosition.put(position, name);
            }
        }
        return isGrid(namesByPosition.values()) ? namesByPosition : Map.of();
    }
}
