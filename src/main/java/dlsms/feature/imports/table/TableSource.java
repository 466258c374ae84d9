package dlsms.feature.imports.table;

import com.google.protobuf.ByteString;
import dlsms.integration.sheet.Mapping;
import dlsms.integration.sheet.ProductMapping;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import dlsms.integration.sheet.SkippedRowsFile;
import dlsms.service.Failure;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns an uploaded file and its mapping into a table with known columns. Every import reads its file in this way.
 *
 * @param kind the name of the kind of records, as used in log messages and in {@link ProductMappings}
 * @param isRemarkLine recognizes lines that aren't data. Runs before the mapping replaces cell values and adds fixed
 *     values
 * @param prepare skips rows or adds remarks. Runs after the mapping has been applied, and before the names of
 *     places are replaced by their ids
 */
public record TableSource(
        String kind,
        SheetReader reader,
        Predicate<SheetFile.Line> isRemarkLine,
        BiFunction<SheetFile.Table, Mapping, SheetFile.Table> prepare) {

    private static final Logger LOG = LoggerFactory.getLogger(TableSource.class);

    public TableSource(String kind, SheetReader reader, Predicate<SheetFile.Line> isRemarkLine) {
        this(kind, reader, isRemarkLine, (table, mapping) -> table);
    }

    /** Reads the job's file, applies its mapping and runs the import. Adds the recognized columns to the report. */
    public ImportReport runImport(ImportJob job, Function<SheetFile.Table, ImportReport> work) {
        return runImport(job, RemarkRows::warnOfKnownNames, work);
    }

    /** Runs the import with its own check of the rows that look like remarks. */
    public ImportReport runImport(
            ImportJob job, RemarkRows.Check remarkCheck, Function<SheetFile.Table, ImportReport> work) {
        Mapping mapping = job.mapping();
        validateMapping(mapping);
        SheetFile file = job.readFile((bytes, encoding) -> readAllRows(bytes, encoding, mapping));
        if (!(file instanceof SheetFile.Table table)) {
            return importFile(job, file, work);
        }
        RemarkRows remarks = remarkCheck.run(job, table, isRemarkLine);
        SheetFile.Table data = table.withoutRows(
                line -> isRemarkLine.test(line) && !remarks.dataRows().contains(line.row()));
        return importFile(job, AmbiguousTitles.resolve(data, job), work).withLeftOut(remarks.warnings());
    }

    private ImportReport importFile(ImportJob job, SheetFile file, Function<SheetFile.Table, ImportReport> work) {
        Mapping mapping = job.mapping();
        return switch (file) {
            case SheetFile.Unreadable unreadable ->
                ImportReport.ofUnreadableFile(unreadable.message())
                        .with(describeColumns(unreadable.titles(), List.of(), unreadable.titleRow(), mapping));
            case SheetFile.Table table -> {
                ImportReport report = importValidRows(job, table, work);
                if (report.done() && (table.product().isPresent() || !mapping.equals(Mapping.NONE))) {
                    LOG.info(
                            "event=import-mapped kind={} product={} columns={} fixed={} words={} title_row={}",
                            kind,
                            table.product().map(ProductMapping::name).orElse(ProductMappings.UNKNOWN_PRODUCT),
                            mapping.columns().size(),
                            mapping.fixedValues().size(),
                            mapping.words().size(),
                            table.titleRow().number());
                }
                yield report.with(
                        report.done()
                                ? describeColumns(
                                        table.titles(),
                                        List.of(),
                                        table.titleRow().withoutChoices(),
                                        mapping)
                                : describeColumns(table.titles(), mapping.wordsIn(table), table.titleRow(), mapping));
            }
        };
    }

    private ImportReport.Columns describeColumns(
            SequencedMap<String, String> titles,
            List<Mapping.Word> words,
            SheetFile.TitleRow titleRow,
            Mapping mapping) {
        return new ImportReport.Columns(
                titles,
                reader.columnNames(),
                words,
                titleRow,
                readerWith(mapping).proposeColumns(titles));
    }

    /**
     * Runs the import repeatedly, skipping more invalid rows each time, until the remaining rows are valid. A run that
     * finds problems changes nothing.
     */
    private ImportReport importValidRows(
            ImportJob job, SheetFile.Table table, Function<SheetFile.Table, ImportReport> work) {
        SkippedRows skippedRows = job.skippedRows();
        if (SkippedRowsFile.isSourceOf(table)) {
            skippedRows.setFileOfSkippedRows();
        }
        var placeCells = new PlaceCells(prepare.apply(job.mapping().applyTo(table), job.mapping()), job);
        if (placeCells.problem().isPresent()) {
            return ImportReport.ofUnreadableFile(placeCells.problem().get());
        }
        SheetFile.Table mappedTable = placeCells.withIds();
        skippedRows.recordShiftedRows(mappedTable);
        ImportReport report = work.apply(mappedTable);
        ByteString file = ByteString.EMPTY;
        while (!report.isValid() && skippedRows.canSkipMore()) {
            Optional<String> refusal = skippedRows.endRound();
            if (refusal.isPresent()) {
                return report.withFileProblem(refusal.get());
            }
            // Build the file of skipped rows now, because the next round may already import the valid rows. If building
            // the file fails, the import must stop before anything has been written.
            Optional<ByteString> copy = job.copySkippedRows(readerWith(job.mapping()), table);
            if (copy.isEmpty()) {
                return report.withFileProblem(SkippedRowsFile.TOO_LARGE_MESSAGE);
            }
            file = copy.get();
            report = work.apply(mappedTable);
        }
        if (skippedRows.isEmpty() || !report.isValid()) {
            return report;
        }
        if (report.done()) {
            LOG.info("event=import-rows-skipped kind={} rows={}", kind, skippedRows.count());
        }
        return report.with(new ImportReport.Skipped(skippedRows.listedReasons(), file), skippedRows.count());
    }

    private SheetReader readerWith(Mapping mapping) {
        return reader.withMappings(mapping, ProductMappings.of(kind));
    }

    /** Finds the columns and skips the remark lines. Cell values are not mapped yet. */
    public SheetFile read(byte[] bytes, Optional<Charset> encoding, Mapping mapping) {
        SheetFile file = readAllRows(bytes, encoding, mapping);
        return file instanceof SheetFile.Table table ? table.withoutRows(isRemarkLine) : file;
    }

    private SheetFile readAllRows(byte[] bytes, Optional<Charset> encoding, Mapping mapping) {
        SheetFile file = readerWith(mapping).read(bytes, encoding);
        return file instanceof SheetFile.Table table && !mapping.columns().isEmpty()
                ? table.withDefaultProduct(ProductMappings.forUnknownProduct(kind))
                : file;
    }

    private void validateMapping(Mapping mapping) {
        mapping.columns().values().stream().filter(name -> !name.isEmpty()).forEach(name -> checkName("columns", name));
        mapping.words().forEach(word -> checkName("words", word.column()));
        for (String name : mapping.fixedValues().keySet()) {
            checkName("fixed_values", name);
            if (mapping.columns().containsValue(name)) {
                throw invalidInput(
                        "fixed_values", "'" + name + "' has both a mapped column and a fixed value: choose one");
            }
        }
    }

    private void checkName(String field, String name) {
        if (!reader.columnNames().contains(name)) {
            throw invalidInput(
                    field, "there is no column '" + name + "'. Names are " + String.join(", ", reader.columnNames()));
        }
    }

    private static ImportJob.Stopped invalidInput(String field, String why) {
        return new ImportJob.Stopped(Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, field, why));
    }
}
