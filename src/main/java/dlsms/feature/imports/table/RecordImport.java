package dlsms.feature.imports.table;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.StateRecord;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.context.Decision;
import dlsms.integration.sheet.SheetFile;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The plan for a {@link RecordTable}, which dry runs of its commands determine. Not thread-safe. */
final class RecordImport<W, R extends StateRecord> implements ImportPlan {

    /** What a new account or seat needs, with its indexes. */
    private static final int HEAP_BYTES_PER_RECORD = 700;

    private final ImportJob job;
    private final RecordTable<W, R> table;
    private final SheetFile.Table file;
    private final SheetFile.Table prepared;
    private final Calendars calendars;
    private final ValidatedRows<W, R> rows;
    private final List<ImportReport.Change> listedChanges = new ArrayList<>();
    private final RowsByKey changedKeys = new RowsByKey(); // the keys of the records to add or change
    private final BitSet changedRows = new BitSet();
    private DisplacedCounter displacedCounter = new DisplacedCounter();
    private int addedCount;
    private int changedCount;
    private final ImportReport report;
    private int nextLineIndex;

    RecordImport(ImportJob job, RecordTable<W, R> table, SheetFile.Table file) {
        this.job = job;
        this.table = table;
        this.file = file;
        this.calendars = job.read(LibraryState::calendars);
        List<R> existing = job.read(table::existingRecords);
        this.prepared = table.prepare(file, existing);
        this.rows = new ValidatedRows<>(table, prepared, existing, calendars, job.skippedRows());
        this.report = preview(prepared.format());
    }

    @Override
    public ImportReport report() {
        return report;
    }

    private ImportReport preview(String format) {
        List<R> existing = job.read(table::existingRecords);
        Function<R, String> remarks = table.newRecordRemarks(existing);
        int total = rows.lines().size();
        for (int from = 0; from < total; ) {
            job.reportProgress(ImportProgress.Step.CHECKING, from, total);
            from += previewBatch(from, remarks);
        }
        if (displacedCounter.hasMoves() && rows.cells().problemCount() == 0) {
            previewAsOneCommand();
        }
        long count = existing.stream().filter(table::countsTowardsLimit).count() + addedCount;
        CellReader cells = rows.cells();
        int recordsMax = table.recordsMax(job.policy());
        if (count > recordsMax) {
            cells.reportProblem(
                    "after this import there would be " + count + " entries, but the limit is " + recordsMax);
        } else {
            job.requireRoomFor(addedCount, HEAP_BYTES_PER_RECORD);
        }
        if (job.skippedRows().canSkipMore()) {
            table.allOrNothingReason(file, existing).ifPresent(cells::reportProblem);
        }
        List<R> missingRecords = !job.skippedRows().canFindMissing()
                ? List.of()
                : existing.stream()
                        .filter(table.scopeOf(rows.lines()))
                        .filter(record -> table.isReportedIfMissing(record) && rows.rowOf(record) == 0)
                        .toList();
        missingRecords.forEach(record ->
                listChange(() -> new ImportReport.Change(0, ImportReport.Kind.MISSING, table.title(record), "")));
        var counts = new ImportReport.Counts(
                addedCount,
                changedCount,
                total - changedRows.cardinality(),
                missingRecords.size(),
                cells.problemCount());
        return ImportReport.ofPreview(
                        format, file.ignoredTitles(), List.copyOf(listedChanges), counts, cells.problems())
                .with(collectWarnings(existing))
                .with(displacedCounter.counts());
    }

    private ImportReport.Review collectWarnings(List<R> existing) {
        List<ImportReport.Conflict> listedWarnings = new ArrayList<>();
        int count = 0;
        for (SheetFile.Line line : prepared.lines()) {
            Optional<ImportReport.Conflict> warning =
                    rows.cells().isSkipped(line) ? Optional.empty() : table.findWarning(line);
            if (warning.isPresent() && ++count <= ImportReport.LISTED_MAX) {
                listedWarnings.add(warning.get());
            }
        }
        for (R record : existing) {
            int row = rows.rowOf(record);
            Optional<String> warning =
                    row == 0 ? Optional.empty() : table.findIgnoredChange(record, () -> rows.parseRow(row));
            if (warning.isPresent() && ++count <= ImportReport.LISTED_MAX) {
                listedWarnings.add(new ImportReport.Conflict(row, table.title(record), warning.get(), false));
            }
        }
        return new ImportReport.Review(listedWarnings, count, 0, 0);
    }

    /** Previews one batch, and returns the number of rows checked. */
    private int previewBatch(int from, Function<R, String> remarks) {
        Decision decision = job.dryRun(table.command(rows.parseBatch(from)));
        if (decision.outcome() instanceof Outcome.Rejected rejection) {
            reportRefusal(rejection, index -> rows.lines().get(from + index).row());
            // A dry run stops at the first refused row. If refused rows are to be skipped, all of them must be found,
            // so the next batch starts right after this row.
            return job.skippedRows().needsAllProblems() ? rejection.item().orElseThrow() : ImportJob.BATCH_ROWS;
        }
        displacedCounter.add(job, decision);
        decision.events().stream()
                .flatMap(event -> event.recordChange().stream())
                .filter(event -> table.recordType().isInstance(event.record())) // skip side effects on other records
                .forEach(event -> recordChange(
                        event.before().map(table.recordType()::cast),
                        table.recordType().cast(event.record()),
                        remarks));
        return ImportJob.BATCH_ROWS;
    }

    private void previewAsOneCommand() {
        List<Integer> rowNumbers = changedRows.stream().boxed().toList();
        Decision decision =
                job.dryRun(table.command(rowNumbers.stream().map(rows::parseRow).toList()));
        if (decision.outcome() instanceof Outcome.Rejected rejection) {
            reportRefusal(rejection, rowNumbers::get);
        } else {
            displacedCounter = new DisplacedCounter();
            displacedCounter.add(job, decision);
        }
    }

    /** @param rowNumbers returns the file's row for an index in the refused command */
    private void reportRefusal(Outcome.Rejected rejection, IntUnaryOperator rowNumbers) {
        int row = rejection.item().map(item -> rowNumbers.applyAsInt(item - 1)).orElse(0);
        rows.cells().reportProblem(row, "", RefusalSentences.of(rejection));
        if (rejection.refusal() == Refusal.LIMIT_REACHED) {
            job.skippedRows().recordFileProblem();
        }
    }

    private void recordChange(Optional<R> before, R after, Function<R, String> remarks) {
        int row = rows.rowOf(after);
        if (before.isEmpty()) {
            addedCount += 1;
        } else if (!changedRows.get(row)) { // users who swap cards change twice
            changedCount += 1;
        }
        if (row > 0) {
            changedRows.set(row);
            table.recordKeys(after).forEach(key -> changedKeys.putIfAbsent(key, row));
        }
        listChange(() -> toReportChange(
                row, before, after, before.isEmpty() ? remarks.apply(after) : table.changeRemark(before.get(), after)));
    }

    private void listChange(Supplier<ImportReport.Change> change) {
        if (listedChanges.size() < ImportReport.LISTED_MAX) {
            listedChanges.add(change.get());
        }
    }

    private ImportReport.Change toReportChange(int row, Optional<R> before, R after, String remark) {
        List<RecordTable.Cell> cells = table.toCells(after, calendars);
        Optional<List<RecordTable.Cell>> oldCells = before.map(record -> table.toCells(record, calendars));
        List<ImportReport.Field> fields = IntStream.range(0, cells.size())
                .mapToObj(index -> new ImportReport.Field(
                        cells.get(index).column(),
                        oldCells.map(all -> all.get(index).text()).orElse(""),
                        cells.get(index).text()))
                .filter(field -> !field.before().equals(field.after()))
                .toList();
        String differences = fields.stream()
                .map(field -> field.name() + ": " + (before.isEmpty() ? "" : field.before() + " → ") + field.after())
                .collect(Collectors.joining(", "));
        var kind = before.isEmpty() ? ImportReport.Kind.ADDED : ImportReport.Kind.CHANGED;
        return new ImportReport.Change(row, kind, table.title(after), remark + differences, remark, fields);
    }

    /** Returns the next rows that change something. If reservations move, these are all rows. */
    @Override
    public Optional<Batch> nextBatch() {
        int total = rows.lines().size();
        int from = nextLineIndex;
        List<W> batch = new ArrayList<>();
        while (nextLineIndex < total && (batch.isEmpty() || displacedCounter.hasMoves())) {
            ImportCodes codes = job.codes();
            rows.parseBatch(nextLineIndex).stream()
                    .filter(row -> changedKeys.getFirstMatch(table.rowKeys(row)) > 0)
                    .forEach(row -> batch.add(table.withCode(row, codes)));
            nextLineIndex += ImportJob.BATCH_ROWS;
        }
        return batch.isEmpty() ? Optional.empty() : Optional.of(new Batch(table.command(batch), from, total));
    }

    /** Includes the codes from earlier attempts of this import. */
    @Override
    public List<ImportReport.AccountCode> finish() {
        return table.issuedCodes(
                job.read(table::existingRecords).stream().filter(record -> rows.rowOf(record) > 0), job.codes());
    }
}
