package dlsms.feature.imports;

import dlsms.core.rules.Decision;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.state.Calendars;
import dlsms.integration.auth.OneTimeCodes;
import dlsms.integration.sheet.SheetFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The changes that importing a table would make. Immutable.
 *
 * @param rows the parsed rows, without the invalid ones
 * @param lines the spreadsheet lines of these rows, in the same order
 * @param known the records that existed when the preview was made
 * @param calendars the source of each place's time zone
 * @param changed the keys of all records that would be added or changed
 */
record ImportPreview<W, R extends StateRecord>(
        ImportTable<W, R> table,
        Calendars calendars,
        List<W> rows,
        List<SheetFile.Line> lines,
        List<ImportReport.Problem> problems,
        List<R> known,
        Set<String> changed,
        ImportReport report) {

    static <W, R extends StateRecord> ImportPreview<W, R> of(
            ImportTable<W, R> table, SheetFile.Table file, Calendars calendars) {
        var cells = new TableRows(calendars);
        List<W> rows = new ArrayList<>();
        List<SheetFile.Line> lines = new ArrayList<>();
        for (SheetFile.Line found : file.lines()) {
            SheetFile.Line line = table.repaired(found);
            int before = cells.problems().size();
            W row = table.row(line, cells);
            if (cells.problems().size() == before) {
                rows.add(row);
                lines.add(line);
            }
        }
        var counts = new ImportReport.Counts(0, 0, 0, 0, 0);
        var report = new ImportReport(
                file.format(),
                file.ignored(),
                List.of(),
                counts,
                List.of(),
                false,
                List.of(),
                ImportReport.Columns.NONE);
        return new ImportPreview<>(table, calendars, rows, lines, cells.problems(), List.of(), Set.of(), report);
    }

    /** Returns whether the import has no problems and can be carried out. */
    boolean isRight() {
        return report.counts().problems() == 0;
    }

    /** Prepares the rows for the log, leaving out those that change nothing. */
    ImportTable.Prepared<W> prepare(OneTimeCodes codes, String request) {
        ImportTable.Prepared<W> prepared = table.prepare(rows, known, codes, request);
        return new ImportTable.Prepared<>(
                prepared.rows().stream()
                        .filter(row -> table.keysOf(row).stream().anyMatch(changed::contains))
                        .toList(),
                prepared.codes());
    }

    /**
     * @param decisions the rules' decisions on each batch of rows, which have not been applied
     * @param max the maximum number of records
     */
    ImportPreview<W, R> with(List<R> all, List<Decision> decisions, int max) {
        var cells = new TableRows(calendars);
        table.compare(lines, all, cells);
        List<SeatEvent.Changed> events = decisions.stream()
                .flatMap(decision -> decision.events().stream())
                .flatMap(event -> event.changed().stream())
                .filter(event -> table.type().isInstance(event.record())) // skip side effects on other records
                .toList();
        List<ImportReport.Change> changes = changes(events, table.remarks(all));
        List<ImportReport.Change> missing = missing(all);
        int added = (int) changes.stream()
                .filter(each -> each.kind() == ImportReport.Kind.ADDED)
                .count();
        List<ImportReport.Problem> wrong = Stream.of(
                        problems, cells.problems(), refused(decisions), tooMany(counted(all) + added, max))
                .flatMap(List::stream)
                .sorted((one, other) -> Integer.compare(one.row(), other.row()))
                .toList();
        var counts = new ImportReport.Counts(
                added, changes.size() - added, rows.size() - changes.size(), missing.size(), wrong.size());
        var next = new ImportReport(
                report.format(),
                report.ignored(),
                Stream.concat(changes.stream(), missing.stream())
                        .limit(ImportReport.SHOWN_MAX)
                        .toList(),
                counts,
                wrong.stream().limit(ImportReport.SHOWN_MAX).toList(),
                false,
                List.of(),
                ImportReport.Columns.NONE);
        Set<String> keys = events.stream()
                .flatMap(each -> table.keys(table.type().cast(each.record())).stream())
                .collect(Collectors.toSet());
        return new ImportPreview<>(table, calendars, rows, lines, problems, all, keys, next);
    }

    private List<ImportReport.Problem> refused(List<Decision> decisions) {
        return IntStream.range(0, decisions.size())
                .boxed()
                .flatMap(piece -> decisions.get(piece).outcome() instanceof Outcome.Rejected why
                        ? Stream.of(new ImportReport.Problem(row(piece, why.item()), "", why.text()))
                        : Stream.empty())
                .toList();
    }

    private int row(int piece, Optional<Integer> item) {
        return item.map(number -> lines.get(piece * Imports.PIECE + number - 1).row())
                .orElse(0);
    }

    private int counted(List<R> all) {
        return (int) all.stream().filter(table::counts).count();
    }

    private static List<ImportReport.Problem> tooMany(int count, int max) {
        return count > max
                ? List.of(new ImportReport.Problem(0, "", "there would be " + count + ", and " + max + " is the limit"))
                : List.of();
    }

    private List<ImportReport.Change> changes(List<SeatEvent.Changed> events, Function<R, String> remarks) {
        Map<String, Integer> numbers = new HashMap<>();
        IntStream.range(0, rows.size())
                .forEach(at -> table.keysOf(rows.get(at))
                        .forEach(key -> numbers.put(key, lines.get(at).row())));
        return events.stream().map(each -> change(each, numbers, remarks)).toList();
    }

    private ImportReport.Change change(
            SeatEvent.Changed event, Map<String, Integer> numbers, Function<R, String> remarks) {
        R after = table.type().cast(event.record());
        int row = table.keys(after).stream()
                .flatMap(key -> Optional.ofNullable(numbers.get(key)).stream())
                .findFirst()
                .orElse(0);
        var kind = event.before().isEmpty() ? ImportReport.Kind.ADDED : ImportReport.Kind.CHANGED;
        return new ImportReport.Change(
                row,
                kind,
                table.title(after),
                (event.before().isEmpty() ? remarks.apply(after) : "")
                        + differences(event.before().map(table.type()::cast), after));
    }

    private String differences(Optional<R> before, R after) {
        List<ImportTable.Cell> cells = table.cells(after, calendars);
        if (before.isEmpty()) {
            return cells.stream()
                    .filter(cell -> !cell.text().isEmpty())
                    .map(cell -> cell.column() + ": " + cell.text())
                    .collect(Collectors.joining(", "));
        }
        List<ImportTable.Cell> old = table.cells(before.get(), calendars);
        return IntStream.range(0, cells.size())
                .filter(at -> !old.get(at).equals(cells.get(at)))
                .mapToObj(at -> cells.get(at).column() + ": " + old.get(at).text() + " → "
                        + cells.get(at).text())
                .collect(Collectors.joining(", "));
    }

    private List<ImportReport.Change> missing(List<R> all) {
        var listed = rows.stream().flatMap(row -> table.keysOf(row).stream()).collect(Collectors.toSet());
        Predicate<R> meant = table.speaksOf(rows);
        return all.stream()
                .filter(record -> table.isMissing(record)
                        && meant.test(record)
                        && table.keys(record).stream().noneMatch(listed::contains))
                .map(record -> new ImportReport.Change(0, ImportReport.Kind.MISSING, table.title(record), ""))
                .toList();
    }
}
