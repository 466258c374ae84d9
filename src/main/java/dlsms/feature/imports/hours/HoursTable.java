package dlsms.feature.imports.hours;

import static dlsms.feature.imports.hours.HoursColumns.CLOSES;
import static dlsms.feature.imports.hours.HoursColumns.DATE;
import static dlsms.feature.imports.hours.HoursColumns.DAY;
import static dlsms.feature.imports.hours.HoursColumns.LAST_DAY;
import static dlsms.feature.imports.hours.HoursColumns.OPENS;
import static dlsms.feature.imports.hours.HoursColumns.REASON;
import static dlsms.feature.imports.hours.HoursColumns.WEEKDAY;

import dlsms.core.hours.ClockTime;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.value.TextRule;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.PlaceRowGroups;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import dlsms.integration.sheet.WeekdayColumns;
import dlsms.integration.sheet.dates.DateCells;
import dlsms.integration.sheet.dates.DateTimeCells;
import dlsms.integration.sheet.dates.OpeningHoursCells;
import dlsms.integration.sheet.dates.TimeCells;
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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A spreadsheet of opening hours. Each row is an opening period on a weekday or on a date. */
final class HoursTable {

    static final SheetReader READER = new SheetReader(
            Stream.concat(
                            Stream.of(
                                    SeatColumns.BRANCH,
                                    SeatColumns.AREA,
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

    private static final Pattern POSSIBLE_TIME_PATTERN =
            Pattern.compile("[0-9]|\\b(?:open|offen|geöffnet)\\b|开放|开馆", Pattern.CASE_INSENSITIVE);

    /** The maximum number of days that one row may cover. */
    private static final int PERIOD_DAYS_MAX = 366;

    private static final int ROWS_MAX = 40_000;

    /** The maximum number of days in all rows together, because each day of a period takes memory. */
    private static final int DAYS_MAX = 100_000;

    private final SheetFile.Table table;
    private final CellReader cells;
    private final PlaceRowGroups groups;
    private final DateTimeCells dateParser;
    private final SortedMap<Scope, PlaceHours> places = new TreeMap<>();
    private final Map<Integer, PlaceHours> precedingPlaces =
            new HashMap<>(); // preceding place, keyed by first row number
    private Optional<PlaceHours> previousPlace = Optional.empty();
    private int dayCount;

    private HoursTable(SheetFile.Table table, ImportJob job, CellReader cells) {
        this.groups = new PlaceRowGroups(job);
        this.table = table;
        this.cells = cells;
        this.dateParser = table.dateParser(DATE, DAY, WEEKDAY, LAST_DAY)
                .withOrderMatching(parser -> table.lines().stream().allMatch(line -> fitsWeekday(line, parser)));
    }

    /** Returns false if the row has one weekday and one date, and the date doesn't fall on that weekday. */
    private static boolean fitsWeekday(SheetFile.Line line, DateTimeCells parser) {
        Set<DayOfWeek> weekdays = readWeekdays(line);
        return weekdays.size() != 1
                || !line.cell(LAST_DAY).isEmpty()
                || dateCells(line).stream()
                        .flatMap(cell -> parser.parseDate(cell).stream())
                        .allMatch(date -> weekdays.contains(date.getDayOfWeek()));
    }

    /** Returns the opening hours of each place in the table. Problems are reported to {@code cells}. */
    static List<PlaceHours> readPlaces(SheetFile.Table table, ImportJob job, CellReader cells) {
        if (table.lines().size() > ROWS_MAX) {
            cells.reportProblem("a table of opening hours has at most " + ROWS_MAX + " rows");
            return List.of();
        }
        var parser = new HoursTable(table.withoutRows(HoursZones::hasOnlyZone), job, cells);
        Optional<String> columnProblem = parser.checkTimeColumns();
        if (columnProblem.isPresent()) {
            cells.reportProblem(columnProblem.get());
            return List.of();
        }
        for (SheetFile.Line line : parser.table.lines()) {
            ImportJob.checkCancelled();
            if (!cells.isSkipped(line)) {
                parser.readRow(line);
            }
            if (parser.dayCount > DAYS_MAX) {
                cells.reportProblem("the rows cover more than " + DAYS_MAX + " days in total: split the file");
                return List.of();
            }
        }
        parser.findContinuationRows()
                .ifPresent(place -> cells.reportProblem(
                        new SheetFile.Line(place.row(), Map.of(), Map.of()),
                        SeatColumns.BRANCH,
                        "is this the library of the row above? Write it in each row:"
                                + " without one, a row is for all libraries"));
        parser.groups.groupRows();
        return List.copyOf(parser.places.values());
    }

    /**
     * Detects a branch cell that was probably merged across several rows. Only the first of those rows has the branch,
     * so the others seem to apply to the whole library. A merged cell is assumed if the rows without a branch share no
     * weekday with the place above them, for example "Sat" below "Main Library, Mon-Fri".
     */
    private Optional<PlaceHours> findContinuationRows() {
        return Optional.ofNullable(places.get(Scope.ALL))
                .filter(all -> !all.week().isEmpty())
                .filter(all -> precedingPlaces.containsKey(all.row()))
                .filter(all -> !precedingPlaces.get(all.row()).week().isEmpty()
                        && Collections.disjoint(
                                precedingPlaces.get(all.row()).week().keySet(),
                                all.week().keySet()));
    }

    private boolean hasTimeColumns() {
        return table.columns().contains(OPENS.name()) || table.columns().contains(CLOSES.name());
    }

    /**
     * Returns an error message if the time columns are missing. Closure tables (only dates and reasons) need no time
     * columns.
     */
    private Optional<String> checkTimeColumns() {
        if (hasTimeColumns()) {
            return Optional.empty();
        }
        Optional<String> unknownTitle = table.lines().stream()
                .flatMap(line -> line.unknownCells().entrySet().stream())
                .filter(other -> POSSIBLE_TIME_PATTERN.matcher(other.getValue()).find())
                .map(Map.Entry::getKey)
                .findFirst();
        boolean hasWeekdays =
                table.lines().stream().anyMatch(line -> dateCells(line).isEmpty());
        return unknownTitle.isEmpty() && !hasWeekdays
                ? Optional.empty()
                : Optional.of("the columns for the opening times are missing, such as 'opens' and 'closes'"
                        + unknownTitle
                                .map(title -> ". What is '" + title + "'?")
                                .orElse(""));
    }

    /** Returns the row's cells that hold dates rather than weekdays. */
    private static List<String> dateCells(SheetFile.Line line) {
        return Stream.of(DATE, DAY, WEEKDAY)
                .map(line::cell)
                .filter(cell -> !cell.isEmpty() && TimeCells.parseWeekdays(cell).isEmpty())
                .toList();
    }

    /**
     * Reports a problem if an unrecognized column names a branch or area. If that column were ignored, the row's hours
     * would apply to more seats than intended.
     */
    static void reportPlaceInUnknownColumn(SheetFile.Table table, ImportJob job, CellReader cells) {
        PlaceDirectory places = job.places();
        boolean hasAreas = table.columns().contains(SeatColumns.AREA.name());
        table.lines().stream()
                .limit(ROWS_MAX)
                .filter(line -> !line.unknownCells().isEmpty())
                .flatMap(line -> {
                    String branch = line.cell(SeatColumns.BRANCH);
                    Predicate<String> isPlace = branch.isEmpty()
                            ? text -> !places.findByName(new Scope(text, "")).isEmpty()
                            : text -> !hasAreas
                                    && !text.isEmpty()
                                    && !places.findByName(new Scope(branch, text))
                                            .isEmpty();
                    return findPlaceInUnknownColumn(line, isPlace).stream();
                })
                .findFirst()
                .ifPresent(found -> cells.reportProblem(found.row(), found.column(), found.text()));
    }

    private static Optional<ImportReport.Problem> findPlaceInUnknownColumn(
            SheetFile.Line line, Predicate<String> isPlace) {
        return line.unknownCells().entrySet().stream()
                .filter(other -> isPlace.test(other.getValue()))
                .map(other -> new ImportReport.Problem(
                        line.row(),
                        other.getKey(),
                        "'" + other.getValue() + "' is a place, but its column '" + other.getKey()
                                + "' isn't recognised: match it to the library or the area"))
                .findFirst();
    }

    private void readRow(SheetFile.Line line) {
        var scope = new Scope(
                cells.readText(line, SeatColumns.BRANCH, TextRule.BRANCH).orElse(""),
                cells.readText(line, SeatColumns.AREA, TextRule.AREA).orElse(""));
        if (scope.branch().isEmpty() && !scope.area().isEmpty()) {
            cells.reportProblem(line, SeatColumns.BRANCH, "the row has an area, but no library");
        }
        Optional<OpeningHoursCells.Parsed> hours = readOpeningTimes(line);
        Set<DayOfWeek> weekdays = readWeekdays(line);
        Optional<DateCells.Period> period = readPeriod(line);
        String reason = cells.readText(line, REASON, TextRule.REASON).orElse("");
        PlaceHours place = places.computeIfAbsent(
                PlaceRowGroups.normalize(scope),
                any -> new PlaceHours(line.row(), scope, new TreeMap<>(), new TreeMap<>()));
        if (place.row() == line.row()) {
            previousPlace.ifPresent(other -> precedingPlaces.put(line.row(), other));
        }
        previousPlace = Optional.of(place);
        boolean isClosed = hours.isPresent() && hours.get().spans().isEmpty();
        groups.add(
                line,
                () -> period.map(range -> dateGroupKeys(range, weekdays, isClosed))
                        .orElseGet(() -> weekGroupKeys(line)));
        if (hours.isEmpty()) {
            return;
        }
        if (period.isPresent()) {
            List<LocalDate> dates = expandDates(line, period.get(), weekdays, isClosed);
            dates.forEach(date -> add(line, place.special(), date, toDayRow(line, dates.size(), hours.get(), reason)));
        } else {
            weekdays.forEach(day -> add(line, place.week(), day, toDayRow(line, weekdays.size(), hours.get(), "")));
        }
    }

    /**
     * Returns a group key for each date that the row may apply to. Rows with the same key are imported or skipped
     * together, because a date's hours are replaced as a whole.
     */
    private static Stream<String> dateGroupKeys(DateCells.Period period, Set<DayOfWeek> weekdays, boolean isClosed) {
        boolean isEveryDay = weekdays.isEmpty() || hasAmbiguousWeekday(period, weekdays, isClosed);
        return Stream.iterate(period.first(), date -> !date.isAfter(period.last()), date -> date.plusDays(1))
                .limit(PERIOD_DAYS_MAX + 1)
                .filter(date -> isEveryDay || weekdays.contains(date.getDayOfWeek()))
                .map(LocalDate::toString);
    }

    /**
     * Returns the group key that all weekday rows of a place share, or no key for a row with a date. Rows with the same
     * key are imported or skipped together, because weekly hours are replaced as a whole. A day cell that can't be
     * parsed counts as a weekday if it contains no digits.
     */
    private static Stream<String> weekGroupKeys(SheetFile.Line line) {
        boolean isDate = dateCells(line).stream().flatMapToInt(String::chars).anyMatch(Character::isDigit);
        return isDate ? Stream.empty() : Stream.of("week");
    }

    private static DayRows.Row toDayRow(SheetFile.Line line, int days, OpeningHoursCells.Parsed hours, String reason) {
        return new DayRows.Row(line.row(), days, hours.spans(), hours.isExplicit(), reason);
    }

    private <D> void add(SheetFile.Line line, SortedMap<D, DayRows> days, D day, DayRows.Row row) {
        DayRows rows = days.computeIfAbsent(day, any -> new DayRows());
        rows.add(row);
        dayCount += 1;
        rows.findContradiction().ifPresent(text -> cells.reportProblem(line, OPENS, text));
    }

    private static Set<DayOfWeek> readWeekdays(SheetFile.Line line) {
        return Stream.of(DAY, WEEKDAY, DATE)
                .flatMap(column -> TimeCells.parseWeekdays(line.cell(column)).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the row's date range, or empty if the row is for weekdays or is invalid. */
    private Optional<DateCells.Period> readPeriod(SheetFile.Line line) {
        List<String> texts = dateCells(line);
        if (texts.isEmpty()) {
            if (readWeekdays(line).isEmpty() || !line.cell(LAST_DAY).isEmpty()) {
                cells.reportProblem(line, DAY, "the day is missing: write a weekday, or a date such as 2026-12-24");
            }
            return Optional.empty();
        }
        String last = line.cell(LAST_DAY);
        String text = last.isEmpty() ? texts.getFirst() : texts.getFirst() + " - " + last;
        Optional<DateCells.Period> period = texts.size() > 1 ? Optional.empty() : dateParser.parsePeriod(text);
        if (period.isEmpty()) {
            String invalid = texts.stream()
                    .filter(cell -> dateParser.parsePeriod(cell).isEmpty())
                    .findFirst()
                    .orElse(text);
            cells.reportProblem(line, DAY, DateCells.errorMessage(invalid));
        }
        return period;
    }

    private List<LocalDate> expandDates(
            SheetFile.Line line, DateCells.Period period, Set<DayOfWeek> weekdays, boolean isClosed) {
        LocalDate first = period.first();
        if (first.plusDays(PERIOD_DAYS_MAX).isBefore(period.last())) {
            cells.reportProblem(line, DAY, "a period has at most " + PERIOD_DAYS_MAX + " days");
            return List.of();
        }
        if (hasAmbiguousWeekday(period, weekdays, isClosed)) {
            String name = first.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ENGLISH);
            cells.reportProblem(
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

    /**
     * Returns whether a row that has both dates and a weekday is ambiguous. There are two such cases. Either the row
     * has a single date that doesn't fall on the weekday, or the row closes a period that starts on the weekday. In the
     * second case, "Monday" could describe the period's first day, or mean that only Mondays are closed.
     */
    private static boolean hasAmbiguousWeekday(DateCells.Period period, Set<DayOfWeek> weekdays, boolean isClosed) {
        boolean isOneDay = period.first().equals(period.last());
        boolean startsOnWeekday = weekdays.contains(period.first().getDayOfWeek());
        return !weekdays.isEmpty()
                && (isOneDay ? !startsOnWeekday : startsOnWeekday && isClosed && weekdays.size() == 1);
    }

    /** Returns the row's opening times, or reports a problem and returns empty. */
    private Optional<OpeningHoursCells.Parsed> readOpeningTimes(SheetFile.Line line) {
        return switch (OpeningHoursCells.parse(line.cell(OPENS), line.cell(CLOSES))) {
            case OpeningHoursCells.Invalid(boolean isEnd, String why) -> {
                cells.reportProblem(line, isEnd ? CLOSES : OPENS, why);
                yield Optional.empty();
            }
            case OpeningHoursCells.Parsed hours -> {
                Optional<String> problem = hours.isExplicit() ? Optional.empty() : ImpliedOpeningCheck.check(line);
                problem.ifPresent(text -> cells.reportProblem(line, OPENS, text));
                yield problem.isPresent() ? Optional.empty() : Optional.of(hours);
            }
        };
    }

    /** Returns all opening hours as rows that can be imported again. */
    static List<List<String>> toExportRows(
            List<OpeningHours> all, Function<Scope, DayOfWeek> firstWeekday, PlaceDirectory places) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                SeatColumns.BRANCH.name(),
                SeatColumns.AREA.name(),
                DAY.name(),
                OPENS.name(),
                CLOSES.name(),
                REASON.name(),
                HoursZones.ZONE.name()));
        for (OpeningHours stored : all) {
            var names = new Scope(places.branchName(stored.scope().branch()), places.areaName(stored.scope()));
            stored.zone()
                    .ifPresent(zone -> rows.add(List.of(names.branch(), names.area(), "", "", "", "", zone.zone())));
            if (!stored.hours().week().isEmpty()) {
                for (int days = 0; days < DayOfWeek.values().length; days++) {
                    DayOfWeek day = firstWeekday.apply(stored.scope()).plus(days);
                    add(
                            rows,
                            names,
                            day.name(),
                            new SpecialDay(stored.hours().week().getOrDefault(day, List.of()), ""));
                }
            }
            stored.hours().special().forEach((date, day) -> add(rows, names, date.toString(), day));
        }
        return rows;
    }

    private static void add(List<List<String>> rows, Scope scope, String day, SpecialDay hours) {
        if (hours.open().isEmpty()) {
            rows.add(List.of(scope.branch(), scope.area(), day, "closed", "", hours.reason(), ""));
        }
        hours.open()
                .forEach(span -> rows.add(List.of(
                        scope.branch(),
                        scope.area(),
                        day,
                        ClockTime.format(span.from()),
                        ClockTime.format(span.until()),
                        hours.reason(),
                        "")));
    }
}
