package dlsms.feature.imports.table;

import com.google.protobuf.ByteString;
import dlsms.integration.sheet.Mapping;
import dlsms.integration.sheet.ProductMapping;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SkippedRowsFile;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an import of any kind: reads the file, checks all of its rows, skips the invalid ones if that is allowed, and
 * writes the changes. After a failure, importing the same file again applies the rest. Not thread-safe.
 */
public final class TableImport {

    private static final Logger LOG = LoggerFactory.getLogger(TableImport.class);

    private final ImportJob job;
    private final ImportTable table;
    private final ImportOptions options;
    private final TableSource source;
    private final Mapping mapping;
    private final SkippedRows skippedRows;
    private ByteString skippedRowsFile = ByteString.EMPTY;

    public TableImport(ImportJob job, ImportTable table, ImportOptions options) {
        this.job = job;
        this.table = table;
        this.options = options;
        this.source = table.source().withLabels(job.columnLabels());
        this.mapping = job.mapping();
        this.skippedRows = job.skippedRows();
    }

    public ImportReport run() {
        source.validateMapping(mapping);
        return switch (job.readFile((bytes, encoding) -> source.readAllRows(bytes, encoding, mapping))) {
            case SheetFile.Unreadable unreadable -> refuse(unreadable);
            case SheetFile.Table file -> importWithoutRemarks(file);
        };
    }

    private ImportReport importWithoutRemarks(SheetFile.Table file) {
        RemarkRows remarks = table.checkRemarks(job, file, source.isRemarkLine());
        SheetFile.Table data = file.withoutRows(
                line -> source.isRemarkLine().test(line) && !remarks.dataRows().contains(line.row()));
        ImportReport report = switch (AmbiguousTitles.resolve(data, job)) {
            case SheetFile.Unreadable unreadable -> refuse(unreadable);
            case SheetFile.Table resolved -> importRows(resolved);
        };
        return report.withLeftOut(remarks.warnings());
    }

    private ImportReport refuse(SheetFile.Unreadable file) {
        String advice = file.titles().isEmpty()
                ? ""
                : table.adviceOnTitles().map(text -> ". " + text).orElse("");
        return ImportReport.ofUnreadableFile(file.message() + advice)
                .with(describeColumns(file.titles(), List.of(), file.titleRow()));
    }

    private ImportReport importRows(SheetFile.Table file) {
        ImportPlan plan = plan(file);
        ImportReport report = plan.report();
        if (report.isValid() && !skippedRows.isEmpty()) {
            report = report.with(
                    new ImportReport.Skipped(skippedRows.listedReasons(), skippedRowsFile), skippedRows.count());
        }
        if (options.validateOnly() || !report.isValid()) {
            return report.withProblemRows(skippedRows.problemRowCount())
                    .with(describeColumns(file.titles(), mapping.wordsIn(file), file.titleRow()));
        }
        List<ImportReport.AccountCode> codes = write(plan);
        logImport(file);
        return report.asImported(codes)
                .with(describeColumns(file.titles(), List.of(), file.titleRow().withoutChoices()));
    }

    /** Plans repeatedly, skipping more invalid rows each time, until the remaining rows are valid. */
    private ImportPlan plan(SheetFile.Table file) {
        if (SkippedRowsFile.isSourceOf(file)) {
            skippedRows.setFileOfSkippedRows();
        }
        var placeCells = new PlaceCells(source.prepare().apply(mapping.applyTo(file), mapping), job);
        SheetFile.Table mappedFile = placeCells.withIds();
        Optional<String> fileProblem = placeCells.problem().or(() -> table.checkTable(mappedFile));
        if (fileProblem.isPresent()) {
            return ImportPlan.refused(ImportReport.ofUnreadableFile(fileProblem.get()));
        }
        skippedRows.recordShiftedRows(mappedFile);
        while (true) {
            ImportPlan plan = table.plan(job, mappedFile, options);
            if (plan.report().isValid() || !skippedRows.canSkipMore()) {
                return plan;
            }
            Optional<String> refusal = skippedRows.endRound().or(() -> copySkippedRows(file));
            if (refusal.isPresent()) {
                return ImportPlan.refused(plan.report().withFileProblem(refusal.get()));
            }
        }
    }

    /** Builds the file of skipped rows. Returns an error message if it would be too large. */
    private Optional<String> copySkippedRows(SheetFile.Table file) {
        Optional<ByteString> copy = job.copySkippedRows(source.readerWith(mapping), file);
        skippedRowsFile = copy.orElse(ByteString.EMPTY);
        return copy.isPresent() ? Optional.empty() : Optional.of(SkippedRowsFile.TOO_LARGE_MESSAGE);
    }

    private List<ImportReport.AccountCode> write(ImportPlan plan) {
        for (var batch = plan.nextBatch(); batch.isPresent(); batch = plan.nextBatch()) {
            job.reportProgress(
                    ImportProgress.Step.WRITING,
                    batch.get().rowsDone(),
                    batch.get().rowsTotal());
            job.write(batch.get().command());
        }
        return plan.finish();
    }

    private void logImport(SheetFile.Table file) {
        if (!skippedRows.isEmpty()) {
            LOG.info("event=import-rows-skipped kind={} rows={}", source.kind(), skippedRows.count());
        }
        if (file.product().isPresent() || !mapping.equals(Mapping.NONE)) {
            LOG.info(
                    "event=import-mapped kind={} product={} columns={} fixed={} words={} title_row={}",
                    source.kind(),
                    file.product().map(ProductMapping::name).orElse(ProductMappings.UNKNOWN_PRODUCT),
                    mapping.columns().size(),
                    mapping.fixedValues().size(),
                    mapping.words().size(),
                    file.titleRow().number());
        }
    }

    private ImportReport.Columns describeColumns(
            SequencedMap<String, String> titles, List<Mapping.Word> words, SheetFile.TitleRow titleRow) {
        return new ImportReport.Columns(
                titles,
                source.reader().columnNames(),
                words,
                titleRow,
                source.readerWith(mapping).proposeColumns(titles));
    }
}
