package dlsms.feature.imports.table;

import dlsms.core.model.Policy;
import dlsms.core.model.StateRecord;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.integration.sheet.SheetFile;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A table in which each row is one record, such as an account or a seat.
 *
 * @param <W> the type of a parsed row
 * @param <R> the type of the resulting record
 */
public interface RecordTable<W, R extends StateRecord> extends ImportTable {

    @Override
    default ImportPlan plan(ImportJob job, SheetFile.Table file, ImportOptions options) {
        LocalDate today = job.read(
                state -> state.calendars().accountZone().toLocal(job.now()).toLocalDate());
        return new RecordImport<>(job, forFile(file, today), file);
    }

    /** Returns this table with the columns that the library has defined. Must be called on the main loop's thread. */
    default RecordTable<W, R> forLibrary(LibraryState state) {
        return this;
    }

    /**
     * Returns a variant of this table that is configured for the given file and date. For example, the table of people
     * needs today's date to recognize expired accounts.
     */
    default RecordTable<W, R> forFile(SheetFile.Table file, LocalDate today) {
        return this;
    }

    /** Returns whether the line is a remark, such as a total, rather than a data row. */
    boolean isRemarkLine(SheetFile.Line line);

    /**
     * Returns a copy of the line in which values that a spreadsheet has obviously reformatted are restored, such as an
     * ID that became 1234567.0.
     */
    default SheetFile.Line repair(SheetFile.Line line) {
        return line;
    }

    /**
     * Returns the file with any changes that depend on the existing records. For example, the seat table clears
     * exported seat numbers that don't exist in this cluster.
     */
    default SheetFile.Table prepare(SheetFile.Table file, List<R> existing) {
        return file;
    }

    /** Returns why the file's rows can only be imported all together, or empty if some may be skipped. */
    default Optional<String> allOrNothingReason(SheetFile.Table file, List<R> existing) {
        return Optional.empty();
    }

    /** Returns a warning if a value of this {@linkplain #prepare prepared} line is ignored. */
    default Optional<ImportReport.Conflict> findWarning(SheetFile.Line line) {
        return Optional.empty();
    }

    /** Returns a warning if the record's row asks for a change that an import doesn't make. */
    default Optional<String> findIgnoredChange(R record, Supplier<W> row) {
        return Optional.empty();
    }

    /** Reads a row. Problems are reported to {@code reader}. */
    W parseRow(SheetFile.Line line, CellReader reader);

    /** Compares the lines with the existing records and reports any problems found. */
    void checkAgainstExisting(List<SheetFile.Line> lines, List<R> existing, CellReader reader);

    LibraryCommand command(List<W> rows);

    /** Returns the keys of a row. A row refers to a record if they share a key. */
    List<String> rowKeys(W row);

    /** Returns the keys of a record, for matching with {@link #rowKeys}. */
    List<String> recordKeys(R record);

    /** Returns whether the record should be reported if the file does not contain it. */
    boolean isReportedIfMissing(R record);

    /** Returns a predicate that selects the existing records that are in the scope of an import of these lines. */
    default Predicate<R> scopeOf(List<SheetFile.Line> lines) {
        return record -> true;
    }

    /**
     * Returns a function that gives warnings about a new record, for staff to double-check.
     *
     * @param all the existing records
     */
    default Function<R, String> newRecordRemarks(List<R> all) {
        return added -> "";
    }

    /** Returns a warning about a change that the record's cells don't show, or an empty string. */
    default String changeRemark(R before, R after) {
        return "";
    }

    /** Returns all existing records. Must be called on the main loop's thread. */
    List<R> existingRecords(LibraryState state);

    /** Returns whether the record counts towards {@link #recordsMax}. */
    boolean countsTowardsLimit(R record);

    /** Returns the maximum number of records. */
    int recordsMax(Policy policy);

    Class<R> recordType();

    /** Returns the record's display name. */
    String title(R record);

    /**
     * Returns the record's cells for export, each with its column name.
     *
     * @param calendars the source of each place's time zone
     */
    List<Cell> toCells(R record, Calendars calendars);

    /** Returns {@link #toCells}, followed by any cells that an export has but an import's report doesn't compare. */
    default List<Cell> toExportedCells(R record, Calendars calendars) {
        return toCells(record, calendars);
    }

    record Cell(String column, String text) {}

    /** Adds the hash of a one-time code to the row. The rules decide whether the record needs it. */
    default W withCode(W row, ImportCodes codes) {
        return row;
    }

    /** Returns the one-time codes that the import has given to these records. */
    default List<ImportReport.AccountCode> issuedCodes(Stream<R> records, ImportCodes codes) {
        return List.of();
    }
}
