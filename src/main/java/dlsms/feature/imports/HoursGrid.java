package dlsms.feature.imports;

import static dlsms.feature.imports.SeatTable.AREA;
import static dlsms.feature.imports.SeatTable.BRANCH;

import dlsms.core.hours.OpenSpan;
import dlsms.core.seat.Scope;
import dlsms.core.seat.value.TextRule;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.OpenCells;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.WeekdayColumns;
import java.time.DayOfWeek;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A spreadsheet of weekly opening hours, with a row for each place and a column for each weekday. */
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

    /** Returns whether the line is a heading or footnote in a grid. */
    static boolean isNote(SheetFile.Line line) {
        List<Column> days = dayColumns(line.cells().keySet());
        return !days.isEmpty() && days.stream().map(line::cell).allMatch(String::isEmpty);
    }

    /** Reads an untitled first column as the branch, and ignores reasons, which weekly hours don't have. */
    static SheetFile.Table prepared(SheetFile.Table file) {
        return file.withUntitledFirst(BRANCH)
                .renamed(HoursColumns.REASON, "")
                .remarked("read as the hours of every week");
    }

    /** Returns the opening hours of each place in the table. Problems are reported to {@code cells}. */
    static List<PlaceHours> places(SheetFile.Table table, TableRows cells) {
        List<Column> days = dayColumns(table.columns());
        Optional<String> refusal = refusal(table, days);
        refusal.ifPresent(cells::problem);
        return refusal.isPresent()
                ? List.of()
                : table.lines().stream()
                        .filter(line -> !cells.isSkipped(line))
                        .flatMap(line -> place(line, days, cells).stream())
                        .toList();
    }

    private static Optional<String> refusal(SheetFile.Table table, List<Column> days) {
        if (table.lines().size() > ROWS_MAX) {
            return Optional.of("a grid of opening hours has at most " + ROWS_MAX + " rows");
        }
        List<DayOfWeek> covered = days.stream()
                .flatMap(column -> WeekdayColumns.days(column.name()).stream())
                .toList();
        if (Set.copyOf(covered).size() < covered.size()) {
            return Optional.of("two columns cover the same weekday: ignore one of them");
        }
        List<String> allowed = Stream.concat(Stream.of(BRANCH, AREA, HoursZones.ZONE), days.stream())
                .map(Column::name)
                .toList();
        boolean isComplete =
                covered.size() == DayOfWeek.values().length && table.columns().contains(BRANCH.name());
        return table.columns().stream()
                .filter(name -> !allowed.contains(name))
                .findFirst()
                .map(name ->
                        "a grid of weekdays can't have a column '" + name + "': map it to something else, or ignore it")
                .or(() -> unclearColumn(table, isComplete));
    }

    /** Refuses an unknown column that has opening times, or that could be the missing branch or weekday. */
    private static Optional<String> unclearColumn(SheetFile.Table table, boolean isComplete) {
        return table.lines().stream()
                .flatMap(line -> line.others().entrySet().stream())
                .filter(other -> !isComplete || OpenCells.read(other.getValue(), "") instanceof OpenCells.Open)
                .findFirst()
                .map(other -> "'" + other.getKey() + "' may hold places or opening hours: map it, delete it, or use a"
                        + " column for each weekday");
    }

    private static Optional<PlaceHours> place(SheetFile.Line line, List<Column> days, TableRows cells) {
        ImportJob.checkCancelled();
        int problemsBefore = cells.problemCount();
        String area = cells.text(line, AREA, TextRule.AREA).orElse("");
        boolean isForAll = area.isEmpty() && !line.cells().containsKey(BRANCH.name());
        String branch = isForAll ? "" : cells.required(line, BRANCH, TextRule.BRANCH);
        cells.once(line, area.isEmpty() ? BRANCH : AREA, branch + "/" + area);
        var week = new TreeMap<DayOfWeek, DayRows>();
        for (Column column : days) {
            var rows = new DayRows();
            rows.add(new DayRows.Row(line.row(), 1, spans(line, column, cells), true, ""));
            WeekdayColumns.days(column.name()).forEach(day -> week.put(day, rows));
        }
        return cells.problemCount() > problemsBefore
                ? Optional.empty()
                : Optional.of(new PlaceHours(line.row(), new Scope(branch, area), week, new TreeMap<>()));
    }

    private static List<OpenSpan> spans(SheetFile.Line line, Column column, TableRows cells) {
        OpenCells.Read read = OpenCells.read(line.cell(column), "");
        if (read instanceof OpenCells.Open open && open.isSaid()) {
            return open.spans();
        }
        // An empty cell doesn't close the day, because it may be part of a merged cell.
        cells.problem(
                line,
                column,
                read instanceof OpenCells.Unclear unclear
                        ? unclear.why()
                        : "the cell is empty: write the opening times, or closed");
        return List.of();
    }
}
