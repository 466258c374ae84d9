package dlsms.integration.sheet;

import dlsms.integration.sheet.dates.DayNames;
import dlsms.integration.sheet.dates.TimeCells;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The columns of a grid whose titles are weekdays, such as "Mon", "Mo-Fr" or "周六". A weekday can also have two
 * columns, such as "Mon open" and "Mon close", whose cells are then joined.
 */
public final class WeekdayColumns {

    public static final List<Column> ALL = Stream.concat(
                    Stream.of(DayOfWeek.values()).map(day -> day.name().toLowerCase(Locale.ROOT)),
                    Stream.of("monday_to_thursday", "monday_to_friday", "saturday_to_sunday"))
            .map(name -> Column.withTitlesOnly(name).asDisplayedText())
            .toList();

    private static final Map<Set<DayOfWeek>, String> NAMES_BY_WEEKDAYS =
            ALL.stream().collect(Collectors.toMap(column -> days(column.name()), Column::name));

    /** Matches the date in the titles of LibCal's weekly view, such as "Nov 05 Sunday". */
    private static final Pattern DATE_PREFIX =
            Pattern.compile("^" + DayNames.MONTH_REGEX + " [0-9]{1,2}", Pattern.CASE_INSENSITIVE);

    private static final int TITLE_CHARS_MAX = 40;

    private WeekdayColumns() {}

    /** @param isPair whether the positions are those of the opening and the closing time */
    record Positions(List<Integer> all, boolean isPair) {}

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
     * Returns the positions of a grid's columns by name. Titles that include a date, such as "Nov 05 Sunday", are
     * recognized only if there are exactly seven of them.
     */
    static Map<String, Positions> detect(List<String> titles, List<Column> knownColumns) {
        boolean isDatedWeek = titles.stream().filter(DATE_PREFIX.asPredicate()).count() == DayOfWeek.values().length;
        Map<String, Positions> columns = new TreeMap<>();
        for (int position = 0; position < titles.size(); position++) {
            String title = titles.get(position);
            String name = NAMES_BY_WEEKDAYS.get(
                    days(isDatedWeek ? DATE_PREFIX.matcher(title).replaceFirst("") : title));
            if (name != null) {
                columns.computeIfAbsent(name, any -> new Positions(new ArrayList<>(), false))
                        .all()
                        .add(position);
            }
        }
        detectPairs(titles, knownColumns).forEach((name, pair) -> columns.putIfAbsent(name, new Positions(pair, true)));
        return isGrid(columns.keySet()) ? columns : Map.of();
    }

    /**
     * Returns the positions of each weekday's opening and closing time, by the name of its column. Their titles combine
     * the weekday with a title of the known column {@code opens} or {@code closes}.
     */
    private static Map<String, List<Integer>> detectPairs(List<String> titles, List<Column> knownColumns) {
        Map<String, List<Integer>> pairs = findWeekdaysWith("opens", titles, knownColumns);
        Map<String, List<Integer>> closing =
                pairs.isEmpty() ? Map.of() : findWeekdaysWith("closes", titles, knownColumns);
        pairs.entrySet().removeIf(opening -> {
            List<Integer> ends = closing.getOrDefault(opening.getKey(), List.of());
            return opening.getValue().size() != 1
                    || ends.size() != 1
                    || ends.getFirst() <= opening.getValue().getFirst();
        });
        pairs.forEach((name, positions) -> positions.addAll(closing.get(name)));
        return pairs;
    }

    private static Map<String, List<Integer>> findWeekdaysWith(
            String columnName, List<String> titles, List<Column> knownColumns) {
        List<String> words = knownColumns.stream()
                .filter(column -> column.name().equals(columnName))
                .flatMap(column -> column.titles().stream())
                .toList();
        Map<String, List<Integer>> positionsByName = new TreeMap<>();
        for (int position = 0; position < titles.size(); position++) {
            String title = titles.get(position);
            String key = title.length() > TITLE_CHARS_MAX ? "" : Column.key(title);
            Optional<String> name = words.stream()
                    .flatMap(word -> withoutWord(title, key, word).stream())
                    .map(rest -> NAMES_BY_WEEKDAYS.get(days(rest)))
                    .filter(Objects::nonNull)
                    .findFirst();
            if (name.isPresent()) {
                positionsByName
                        .computeIfAbsent(name.get(), any -> new ArrayList<>())
                        .add(position);
            }
        }
        return positionsByName;
    }

    /** Removes a word from the end or the start of a title. The word is normalized by {@link Column#key}. */
    private static Optional<String> withoutWord(String title, String key, String word) {
        if (!key.endsWith(word) && !key.startsWith(word)) {
            return Optional.empty();
        }
        String letters = "(?:[^\\p{L}]*+\\p{L}){" + word.length() + "}[^\\p{L}]*+";
        return Optional.of(title.replaceFirst(key.endsWith(word) ? letters + "$" : "^" + letters, "")
                .replaceAll("[()]", ""));
    }
}
