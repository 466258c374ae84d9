package dlsms.feature.imports;

import static dlsms.feature.imports.HoursColumns.CLOSES;
import static dlsms.feature.imports.HoursColumns.DATE;
import static dlsms.feature.imports.HoursColumns.DAY;
import static dlsms.feature.imports.HoursColumns.LAST_DAY;
import static dlsms.feature.imports.HoursColumns.OPENS;
import static dlsms.feature.imports.HoursColumns.REASON;
import static dlsms.feature.imports.HoursColumns.WEEKDAY;

import dlsms.core.hours.ClockTime;
import dlsms.core.hours.SpecialDay;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.Scope;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.TypedText;
import dlsms.integration.sheet.DateCells;
import dlsms.integration.sheet.OpenCells;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import dlsms.integration.sheet.TimeCells;
import dlsms.integration.sheet.WeekdayColumns;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A spreadsheet of opening hours. Each row is an opening period on a weekday or on a date. */
final class HoursTable {

    static final SheetReader READER = new SheetReader(
            Stream.concat(
                            Stream.of(
                                    SeatTable.BRANCH,
                                    SeatTable.AREA,
                                    DATE,
                                    LAST_DAY,
                                    DAY,
                                    WEEKDAY,
                                    OPENS,
                                    CLOSES,
                                    REASON,
                                    HoursZones.ZONE),
                            WeekdayColumns.ALL.stream())
                    .toList(),
            DAY,
            DATE,
            WEEKDAY);

    private static final Pattern MAYBE_TIME =
            Pattern.compile("[0-9]|\\b(?:open|offen|geöffnet)\\b|开放|开馆", Pattern.CASE_INSENSITIVE);

    /** The maximum number of days that one row may cover. */
    private static final int PERIOD_DAYS_MAX = 366;

    private static final int ROWS_MAX = 40_000;

    /** The maximum number of days in all rows together, because each day of a period takes memory. */
    private static final int DAYS_MAX = 100_000;

    private final SheetFile.Table table;
    private final TableRows cells;
    private final PlaceTies ties;
    private final DateCells.Order order;
    private final SortedMap<Scope, PlaceHours> places = new TreeMap<>();
    private final Map<Integer, PlaceHours> before = new HashMap<>(); // preceding place, keyed by first row number
    private Optional<PlaceHours> above = Optional.empty();
    private int dayCount;

    private HoursTable(SheetFile.Table table, ImportJob job, TableRows cells) {
        this.ties = new PlaceTies(job);
        this.table = table;
        this.cells = cells;
        this.order = DateCells.order(table.lines().stream()
                .flatMap(line -> Stream.of(DATE, DAY, WEEKDAY, LAST_DAY).map(line::cell))
                .toList());
    }

    /** Returns the opening hours of each place in the table. Problems are reported to {@code cells}. */
    static List<PlaceHours> places(SheetFile.Table table, ImportJob job, TableRows cells) {
        if (table.lines().size() > ROWS_MAX) {
            cells.problem("a table of opening hours has at most " + ROWS_MAX + " rows");
            return List.of();
        }
        var read = new HoursTable(table.without(HoursZones::isOnlyZone), job, cells);
        Optional<String> noTimes = read.noTimes();
        if (noTimes.isPresent()) {
            cells.problem(noTimes.get());
            return List.of();
        }
        for (SheetFile.Line line : read.table.lines()) {
            ImportJob.checkCancelled();
            if (!cells.isSkipped(line)) {
                read.take(line);
            }
            if (read.dayCount > DAYS_MAX) {
                cells.problem("the rows cover more than " + DAYS_MAX + " days together, which is the limit");
                return List.of();
            }
        }
        read.continuedRows()
                .ifPresent(place -> cells.problem(
                        new SheetFile.Line(place.row(), Map.of(), Map.of()),
                        SeatTable.BRANCH,
                        "is this the library of the row above? Write it in each row:"
                                + " without one, a row is for all libraries"));
        read.ties.tie();
        return List.copyOf(read.places.values());
    }

    /** Detects rows without a branch that seem to continue the week of the row above, as happens with merged cells. */
    private Optional<PlaceHours> continuedRows() {
        return Optional.ofNullable(places.get(Scope.ALL))
                .filter(all -> !all.week().isEmpty())
                .filter(all -> before.containsKey(all.row()))
                .filter(all -> !before.get(all.row()).week().isEmpty()
                        && Collections.disjoint(
                                before.get(all.row()).week().keySet(),
                                all.week().keySet()));
    }

    private boolean hasTimes() {
        return table.columns().contains(OPENS.name()) || table.columns().contains(CLOSES.name());
    }

    /**
     * Returns an error message if the time columns are missing. Closure tables (only dates and reasons) need no time
     * columns.
     */
    private Optional<String> noTimes() {
        if (hasTimes()) {
            return Optional.empty();
        }
        Optional<String> unknown = table.lines().stream()
                .flatMap(line -> line.others().entrySet().stream())
                .filter(other -> MAYBE_TIME.matcher(other.getValue()).find())
                .map(Map.Entry::getKey)
                .findFirst();
        boolean hasWeekdays = table.lines().stream().anyMatch(line -> days(line).isEmpty());
        return unknown.isEmpty() && !hasWeekdays
                ? Optional.empty()
                : Optional.of("no column has a title for times of opening, such as opens and closes"
                        + unknown.map(title -> ". What is '" + title + "'?").orElse(""));
    }

    /** Returns the row's cells that hold dates rather than weekdays. */
    private static List<String> days(SheetFile.Line line) {
        return Stream.of(DATE, DAY, WEEKDAY)
                .map(line::cell)
                .filter(cell -> !cell.isEmpty() && TimeCells.weekdays(cell).isEmpty())
                .toList();
    }

    /** Reports a branch or area in an unrecognized column, because the row would then apply to too many seats. */
    static void reportUntitledPlace(SheetFile.Table table, ImportJob job, TableRows cells) {
        Set<String> areas = table.columns().contains(SeatTable.AREA.name())
                ? Set.of()
                : job.read(state -> List.copyOf(state.seats())).stream()
                        .map(seat -> TypedText.key(seat.area()))
                        .collect(Collectors.toSet());
        table.lines().stream()
                .limit(ROWS_MAX)
                .filter(line -> !line.others().isEmpty())
                .flatMap(line -> (line.cell(SeatTable.BRANCH).isEmpty()
                                ? job.read(state -> untitledPlace(line, state.places()::hasBranch))
                                : untitledPlace(line, text -> areas.contains(TypedText.key(text))))
                        .stream())
                .findFirst()
                .ifPresent(found -> cells.problem(found.row(), found.column(), found.text()));
    }

    private static Optional<ImportReport.Problem> untitledPlace(SheetFile.Line line, Predicate<String> isPlace) {
        return line.others().entrySet().stream()
                .filter(other -> isPlace.test(other.getValue()))
                .map(other -> new ImportReport.Problem(
                        line.row(),
                        other.getKey(),
                        "'" + other.getValue() + "' is a place, but nobody knows the column '" + other.getKey()
                                + "': is it branch or area?"))
                .findFirst();
    }

    private void take(SheetFile.Line line) {
        var scope = new Scope(
                cells.text(line, SeatTable.BRANCH, TextRule.BRANCH).orElse(""),
                cells.text(line, SeatTable.AREA, TextRule.AREA).orElse(""));
        if (scope.branch().isEmpty() && !scope.area().isEmpty()) {
            cells.problem(line, SeatTable.BRANCH, "an area needs its branch");
        }
        Optional<OpenCells.Open> open = open(line);
        Set<DayOfWeek> weekdays = weekdays(line);
        Optional<DateCells.Period> period = period(line);
        String reason = cells.text(line, REASON, TextRule.REASON).orElse("");
        PlaceHours place = places.computeIfAbsent(
                PlaceTies.key(scope), any -> new PlaceHours(line.row(), scope, new TreeMap<>(), new TreeMap<>()));
        if (place.row() == line.row()) {
            above.ifPresent(other -> before.put(line.row(), other));
        }
        above = Optional.of(place);
        boolean isClosed = open.isPresent() && open.get().spans().isEmpty();
        ties.add(
                line,
                () -> period.map(range -> dateUnits(range, weekdays, isClosed)).orElseGet(() -> weekUnits(line)));
        if (open.isEmpty()) {
            return;
        }
        if (period.isPresent()) {
            List<LocalDate> dates = dates(line, period.get(), weekdays, isClosed);
            dates.forEach(date -> add(line, place.special(), date, row(line, dates.size(), open.get(), reason)));
        } else {
            weekdays.forEach(day -> add(line, place.week(), day, row(line, weekdays.size(), open.get(), "")));
        }
    }

    /** Returns the dates that the row may be for. Each date is replaced as a whole. */
    private static Stream<String> dateUnits(DateCells.Period period, Set<DayOfWeek> weekdays, boolean isClosed) {
        boolean isEveryDay = weekdays.isEmpty() || hasUnclearWeekday(period, weekdays, isClosed);
        return Stream.iterate(period.first(), date -> !date.isAfter(period.last()), date -> date.plusDays(1))
                .limit(PERIOD_DAYS_MAX + 1)
                .filter(date -> isEveryDay || weekdays.contains(date.getDayOfWeek()))
                .map(LocalDate::toString);
    }

    /** A week is replaced as a whole. An unreadable day without digits may be a weekday. */
    private static Stream<String> weekUnits(SheetFile.Line line) {
        boolean isDate = days(line).stream().flatMapToInt(String::chars).anyMatch(Character::isDigit);
        return isDate ? Stream.empty() : Stream.of("week");
    }

    private static DayRows.Row row(SheetFile.Line line, int days, OpenCells.Open open, String reason) {
        return new DayRows.Row(line.row(), days, open.spans(), open.isSaid(), reason);
    }

    private <D> void add(SheetFile.Line line, SortedMap<D, DayRows> days, D day, DayRows.Row row) {
        DayRows rows = days.computeIfAbsent(day, any -> new DayRows());
        rows.add(row);
        dayCount += 1;
        rows.contradiction().ifPresent(text -> cells.problem(line, OPENS, text));
    }

    private static Set<DayOfWeek> weekdays(SheetFile.Line line) {
        return Stream.of(DAY, WEEKDAY, DATE)
                .flatMap(column -> TimeCells.weekdays(line.cell(column)).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the row's date range, or empty if the row is for weekdays or is invalid. */
    private Optional<DateCells.Period> period(SheetFile.Line line) {
        List<String> typed = days(line);
        if (typed.isEmpty()) {
            if (weekdays(line).isEmpty() || !line.cell(LAST_DAY).isEmpty()) {
                cells.problem(line, DAY, "there is no weekday and no date, such as 2026-12-24");
            }
            return Optional.empty();
        }
        String last = line.cell(LAST_DAY);
        String text = last.isEmpty() ? typed.getFirst() : typed.getFirst() + " - " + last;
        Optional<DateCells.Period> period = typed.size() > 1 ? Optional.empty() : DateCells.period(text, order);
        if (period.isEmpty()) {
            String wrong = typed.stream()
                    .filter(cell -> DateCells.period(cell, order).isEmpty())
                    .findFirst()
                    .orElse(text);
            cells.problem(line, DAY, DateCells.problem(wrong));
        }
        return period;
    }

    private List<LocalDate> dates(
            SheetFile.Line line, DateCells.Period period, Set<DayOfWeek> weekdays, boolean isClosed) {
        LocalDate first = period.first();
        if (first.plusDays(PERIOD_DAYS_MAX).isBefore(period.last())) {
            cells.problem(line, DAY, "a period has at most " + PERIOD_DAYS_MAX + " days");
            return List.of();
        }
        if (hasUnclearWeekday(period, weekdays, isClosed)) {
            String name = first.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ENGLISH);
            cells.problem(
                    line,
                    DAY,
                    first.equals(period.last())
                            ? first + " is a " + name
                            : "is it closed on each day, or on each " + name
                                    + "? Leave the weekday out, or write the dates");
            return List.of();
        }
        return first.datesUntil(period.last().plusDays(1))
                .filter(date -> weekdays.isEmpty() || weekdays.contains(date.getDayOfWeek()))
                .toList();
    }

    /** Returns whether the weekday contradicts a single date, or may only name the first day of a closure. */
    private static boolean hasUnclearWeekday(DateCells.Period period, Set<DayOfWeek> weekdays, boolean isClosed) {
        boolean isOneDay = period.first().equals(period.last());
        boolean beginsThen = weekdays.contains(period.first().getDayOfWeek());
        return !weekdays.isEmpty() && (isOneDay ? !beginsThen : beginsThen && isClosed && weekdays.size() == 1);
    }

    /** Returns the row's opening times, or reports a problem and returns empty. */
    private Optional<OpenCells.Open> open(SheetFile.Line line) {
        return switch (OpenCells.read(line.cell(OPENS), line.cell(CLOSES))) {
            case OpenCells.Unclear(boolean isEnd, String why) -> {
                cells.problem(line, isEnd ? CLOSES : OPENS, why);
                yield Optional.empty();
            }
            case OpenCells.Open open -> {
                Optional<String> problem = open.isSaid() ? Optional.empty() : OpenAllTheSame.problem(line);
                problem.ifPresent(text -> cells.problem(line, OPENS, text));
                yield problem.isPresent() ? Optional.empty() : Optional.of(open);
            }
        };
    }

    /** Returns all opening hours as rows that can be imported again. */
    static List<List<String>> rows(List<OpeningHours> all) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                SeatTable.BRANCH.name(),
                SeatTable.AREA.name(),
                DAY.name(),
                OPENS.name(),
                CLOSES.name(),
                REASON.name(),
                HoursZones.ZONE.name()));
        for (OpeningHours set : all) {
            set.zone()
                    .ifPresent(zone ->
                            rows.add(List.of(set.scope().branch(), set.scope().area(), "", "", "", "", zone.zone())));
            if (!set.hours().week().isEmpty()) {
                for (DayOfWeek day : DayOfWeek.values()) {
                    add(
                            rows,
                            set.scope(),
                            day.name(),
                            new SpecialDay(set.hours().week().getOrDefault(day, List.of()), ""));
                }
            }
            set.hours().special().forEach((date, day) -> add(rows, set.scope(), date.toString(), day));
        }
        return rows;
    }

    private static void add(List<List<String>> rows, Scope scope, String day, SpecialDay open) {
        if (open.open().isEmpty()) {
            rows.add(List.of(scope.branch(), scope.area(), day, "closed", "", open.reason(), ""));
        }
        open.open()
                .forEach(span -> rows.add(List.of(
                        scope.branch(),
                        scope.area(),
                        day,
                        ClockTime.text(span.from()),
                        ClockTime.text(span.until()),
                        open.reason(),
                        "")));
    }
}
