package dlsms.feature.imports.hours;

import static dlsms.feature.imports.table.SeatColumns.AREA;
import static dlsms.feature.imports.table.SeatColumns.BRANCH;

import dlsms.core.hours.OpenSpan;
import dlsms.core.model.Scope;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.value.TextRule;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.PlaceCells;
import dlsms.feature.imports.table.PlaceRowGroups;
import dlsms.feature.imports.table.RemarkRows;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.WeekdayColumns;
import dlsms.integration.sheet.dates.OpeningHoursCells;
import dlsms.integration.sheet.dates.TimeCells;
import java.time.DayOfWeek;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A spreadsheet of weekly opening hours, with a row for each place and one or two columns for each weekday. */
final class HoursGrid {

    private static final int ROWS_MAX = 5_000;

    private HoursGrid() {}

    static boolean isGrid(SheetFile.Table table) {
        return !dayColumns(table.columns()).isEmpty();
    }

    private static List<Column> dayColumns(Collection<String> names) {
        return WeekdayColumns.ALL.stream()
                .filter(column -> names.contains(column.name()))
                .toList();
    }

    /** Returns whether the line is a grid's row without times, such as a heading or a footnote. */
    static boolean isRemarkLine(SheetFile.Line line) {
        List<Column> days = dayColumns(line.cells().keySet());
        return !days.isEmpty() && days.stream().map(line::cell).allMatch(String::isEmpty);
    }

    /**
     * Finds the rows without times that are the only ones of a known branch or area. Skipped as headings, they would
     * leave the place open around the clock.
     */
    static RemarkRows findBlankWeeks(ImportJob job, SheetFile.Table file, Predicate<SheetFile.Line> isBlank) {
        if (!isGrid(file) || file.lines().stream().noneMatch(isBlank)) {
            return new RemarkRows(Set.of(), List.of());
        }
        Set<Scope> unlistedPlaces = job.read(state -> List.copyOf(state.seats())).stream()
                .map(Scope::of)
                .distinct()
                .flatMap(place -> withBranch(PlaceRowGroups.normalize(place)))
                .collect(Collectors.toSet());
        List<SheetFile.Line> mappedLines = new PlaceCells(prepare(job.mapping().applyTo(file)), job)
                .withIds()
                .lines();
        Map<Boolean, List<Integer>> indexesByBlank = IntStream.range(0, mappedLines.size())
                .boxed()
                .collect(Collectors.partitioningBy(
                        index -> isBlank.test(file.lines().get(index))));
        indexesByBlank.get(false).stream()
                .flatMap(index -> withBranch(PlaceRowGroups.placeOf(mappedLines.get(index))))
                .forEach(unlistedPlaces::remove);
        return new RemarkRows(
                indexesByBlank.get(true).stream()
                        .map(mappedLines::get)
                        .filter(line -> unlistedPlaces.contains(PlaceRowGroups.placeOf(line)))
                        .map(SheetFile.Line::row)
                        .collect(Collectors.toSet()),
                List.of());
    }

    private static Stream<Scope> withBranch(Scope place) {
        return Stream.of(place, new Scope(place.branch(), ""));
    }

    /**
     * Treats a first column without a title as the branch column. Ignores the reason column, because weekly hours have
     * no reasons.
     */
    static SheetFile.Table prepare(SheetFile.Table file) {
        return file.withUntitledFirstColumn(BRANCH)
                .withColumnRenamed(HoursColumns.REASON, "")
                .withRemark("read as the hours of every week");
    }

    /** Returns the opening hours of each place in the table. Problems are reported to {@code cells}. */
    static List<PlaceHours> readPlaces(SheetFile.Table table, PlaceDirectory places, CellReader cells) {
        List<Column> days = dayColumns(table.columns());
        Optional<String> refusal = checkLayout(table, days);
        refusal.ifPresent(cells::reportProblem);
        return refusal.isPresent()
                ? List.of()
                : table.lines().stream()
                        .filter(line -> !cells.isSkipped(line))
                        .flatMap(line -> readPlace(table, line, days, places, cells).stream())
                        .toList();
    }

    private static Optional<String> checkLayout(SheetFile.Table table, List<Column> days) {
        if (table.lines().size() > ROWS_MAX) {
            return Optional.of("a grid of opening hours has at most " + ROWS_MAX + " rows");
        }
        List<DayOfWeek> coveredDays = days.stream()
                .flatMap(column -> WeekdayColumns.days(column.name()).stream())
                .toList();
        if (Set.copyOf(coveredDays).size() < coveredDays.size()) {
            return Optional.of("two columns cover the same weekday: ignore one of them");
        }
        List<String> allowedColumns = Stream.concat(Stream.of(BRANCH, AREA, HoursZones.ZONE), days.stream())
                .map(Column::name)
                .toList();
        boolean isComplete = coveredDays.size() == DayOfWeek.values().length
                && table.columns().contains(BRANCH.name());
        return table.columns().stream()
                .filter(name -> !allowedColumns.contains(name))
                .findFirst()
                .map(name -> "a grid of weekdays can't have a column '" + name
                        + "': match it to something else, or ignore it")
                .or(() -> checkUnknownColumns(table, isComplete));
    }

    /**
     * Returns an error message if an unrecognized column contains opening times. If the table lacks a branch or weekday
     * column ({@code isComplete} is false), any unrecognized column is an error, because it may be the missing column.
     */
    private static Optional<String> checkUnknownColumns(SheetFile.Table table, boolean isComplete) {
        boolean hasPairs = dayColumns(table.columns()).stream().anyMatch(day -> hasTwoColumns(table, day));
        return table.lines().stream()
                .flatMap(line -> line.unknownCells().entrySet().stream())
                .filter(unknownCell -> !isComplete
                        || OpeningHoursCells.isOpeningTimes(unknownCell.getValue())
                        || hasPairs && isClockTime(unknownCell.getValue()))
                .findFirst()
                .map(unknownCell ->
                        "'" + unknownCell.getKey() + "' may hold places or opening hours: match it, delete it, or use a"
                                + " column for each weekday");
    }

    private static boolean hasTwoColumns(SheetFile.Table table, Column day) {
        return Collections.frequency(table.titles().values(), day.name()) == 2;
    }

    /** Returns whether the cell is a time of day that can't be a plain number. */
    private static boolean isClockTime(String cell) {
        return !cell.matches("[0-9.]+") && TimeCells.parseMinutes(cell).isPresent();
    }

    private static Optional<PlaceHours> readPlace(
            SheetFile.Table table, SheetFile.Line line, List<Column> days, PlaceDirectory places, CellReader cells) {
        ImportJob.checkCancelled();
        int problemsBefore = cells.problemCount();
        String area = cells.readText(line, AREA, TextRule.AREA).orElse("");
        boolean isLibraryWide = area.isEmpty() && !line.cells().containsKey(BRANCH.name());
        String branch = isLibraryWide ? "" : cells.readRequiredText(line, BRANCH, TextRule.BRANCH);
        cells.requireUnique(PlaceCells.withNames(line, places), area.isEmpty() ? BRANCH : AREA, branch + "/" + area);
        if (isRemarkLine(line)) {
            cells.reportProblem(line, days.getFirst(), "the whole week is empty: write the opening times, or closed");
            return Optional.empty();
        }
        var week = new TreeMap<DayOfWeek, DayRows>();
        for (Column column : days) {
            var rows = new DayRows();
            rows.add(new DayRows.Row(line.row(), 1, readSpans(table, line, column, cells), true, ""));
            WeekdayColumns.days(column.name()).forEach(day -> week.put(day, rows));
        }
        return cells.problemCount() > problemsBefore
                ? Optional.empty()
                : Optional.of(new PlaceHours(line.row(), new Scope(branch, area), week, new TreeMap<>()));
    }

    private static List<OpenSpan> readSpans(
            SheetFile.Table table, SheetFile.Line line, Column column, CellReader cells) {
        List<String> times = OpeningHoursCells.split(line.cell(column));
        OpeningHoursCells.ParseResult parseResult = OpeningHoursCells.parse(times.getFirst(), times.getLast());
        if (parseResult instanceof OpeningHoursCells.Parsed open
                && (open.isExplicit() || hasTwoColumns(table, column))) {
            return open.spans();
        }
        // A single empty cell doesn't close the day, because it may be part of a merged cell.
        cells.reportProblem(
                line,
                column,
                parseResult instanceof OpeningHoursCells.Invalid invalid
                        ? invalid.message()
                        : "the cell is empty: write the opening times, or closed");
        return List.of();
    }
}
