package dlsms.feature.imports;

import dlsms.core.rules.Decision;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.SeatState;
import dlsms.integration.sheet.SheetFile;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The import of one table of people or seats: first its preview, then its writes. Not thread-safe. */
final class TableImport<W, R extends StateRecord> {

    private final ImportJob job;
    private final ImportTable<W, R> table;
    private final SheetFile.Table file;
    private final Calendars calendars;
    private final CheckedRows<W, R> rows;
    private final List<ImportReport.Change> shown = new ArrayList<>();
    private final RowsByKey changedKeys = new RowsByKey(); // the keys of the records to add or change
    private final BitSet changedRows = new BitSet();
    private int added;
    private int changed;

    TableImport(ImportJob job, ImportTable<W, R> table, SheetFile.Table file) {
        this.job = job;
        this.table = table;
        this.file = file;
        this.calendars = job.read(SeatState::calendars);
        List<R> known = job.read(table::all);
        this.rows = new CheckedRows<>(table, table.prepared(file, known), known, calendars);
    }

    /**
     * Computes what the import would change in the current state. Must be called once, before {@link #write}.
     *
     * @param max the maximum number of records
     */
    ImportReport preview(int max) {
        List<R> known = job.read(table::all);
        Function<R, String> remarks = table.remarks(known);
        int total = rows.lines().size();
        for (int from = 0; from < total; from += ImportJob.BATCH_ROWS) {
            job.at(ImportProgress.Step.CHECKING, from, total);
            previewBatch(from, remarks);
        }
        long count = known.stream().filter(table::counts).count() + added;
        TableRows cells = rows.cells();
        if (count > max) {
            cells.problem("there would be " + count + ", and " + max + " is the limit");
        }
        List<R> missing = known.stream()
                .filter(table.speaksOf(rows.lines()))
                .filter(record -> table.isMissing(record) && rows.rowOf(record) == 0)
                .toList();
        missing.forEach(
                record -> show(() -> new ImportReport.Change(0, ImportReport.Kind.MISSING, table.title(record), "")));
        var counts = new ImportReport.Counts(
                added, changed, total - changedRows.cardinality(), missing.size(), cells.problemCount());
        return ImportReport.checked(file.format(), file.ignored(), List.copyOf(shown), counts, cells.problems());
    }

    private void previewBatch(int from, Function<R, String> remarks) {
        Decision decision = job.decide(table.command(rows.batch(from)));
        if (decision.outcome() instanceof Outcome.Rejected why) {
            int row = why.item()
                    .map(item -> rows.lines().get(from + item - 1).row())
                    .orElse(0);
            rows.cells().problem(row, "", why.text());
        }
        decision.events().stream()
                .flatMap(event -> event.changed().stream())
                .filter(event -> table.type().isInstance(event.record())) // skip side effects on other records
                .forEach(event -> count(
                        event.before().map(table.type()::cast), table.type().cast(event.record()), remarks));
    }

    private void count(Optional<R> before, R after, Function<R, String> remarks) {
        int row = rows.rowOf(after);
        if (before.isEmpty()) {
            added += 1;
        } else if (!changedRows.get(row)) { // users who swap cards change twice
            changed += 1;
        }
        if (row > 0) {
            changedRows.set(row);
            table.keys(after).forEach(key -> changedKeys.putIfAbsent(key, row));
        }
        show(() -> new ImportReport.Change(
                row,
                before.isEmpty() ? ImportReport.Kind.ADDED : ImportReport.Kind.CHANGED,
                table.title(after),
                (before.isEmpty() ? remarks.apply(after) : "") + differences(before, after)));
    }

    private void show(Supplier<ImportReport.Change> change) {
        if (shown.size() < ImportReport.SHOWN_MAX) {
            shown.add(change.get());
        }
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

    /**
     * Writes the rows that change something, in batches. After a failure, importing the same file again applies the
     * rest.
     *
     * @return the one-time codes of new accounts, including those from earlier attempts of this import
     */
    List<ImportReport.Code> write(ImportCodes codes) {
        int total = rows.lines().size();
        for (int from = 0; from < total; from += ImportJob.BATCH_ROWS) {
            job.at(ImportProgress.Step.WRITING, from, total);
            List<W> batch = rows.batch(from).stream()
                    .filter(row -> changedKeys.getAny(table.keysOf(row)) > 0)
                    .map(row -> table.withCode(row, codes))
                    .toList();
            if (!batch.isEmpty()) {
                job.write(table.command(batch), batch.toString());
            }
        }
        return table.codes(job.read(table::all).stream().filter(record -> rows.rowOf(record) > 0), codes);
    }
}
