package dlsms.feature.imports;

import dlsms.core.seat.Policy;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.SeatState;
import dlsms.integration.sheet.SheetFile;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A kind of table that staff import and export.
 *
 * @param <W> the type of a parsed row
 * @param <R> the type of the resulting record
 */
interface ImportTable<W, R extends StateRecord> {

    TableSource source();

    /** Returns an error message if the table as a whole cannot be imported, or empty otherwise. */
    default Optional<String> refusal(SheetFile.Table table) {
        return Optional.empty();
    }

    /** Returns the table to use for importing this file on this day. */
    default ImportTable<W, R> forFile(SheetFile.Table file, LocalDate today) {
        return this;
    }

    /** Returns whether the line is a remark, such as a total, rather than a data row. */
    boolean isNote(SheetFile.Line line);

    /** Returns the line with obvious spreadsheet reformatting of its values undone. */
    default SheetFile.Line repaired(SheetFile.Line line) {
        return line;
    }

    /** Returns the file with the changes to its cells that depend on the existing records. */
    default SheetFile.Table prepared(SheetFile.Table file, List<R> known) {
        return file;
    }

    /** Returns why the file's rows can only be imported all together, or empty if some may be skipped. */
    default Optional<String> whyIndivisible(SheetFile.Table file, List<R> known) {
        return Optional.empty();
    }

    /** Returns a warning if {@link #repaired} discards a value of this line. */
    default Optional<ImportReport.Conflict> warning(SheetFile.Line line) {
        return Optional.empty();
    }

    /** Reads a row. Problems are reported to {@code rows}. */
    W row(SheetFile.Line line, TableRows rows);

    /** Compares the lines with the existing records and reports any problems found. */
    void compare(List<SheetFile.Line> lines, List<R> known, TableRows rows);

    SeatCommand command(List<W> rows);

    /** Returns the keys of a row. A row refers to a record if they share a key. */
    List<String> keysOf(W row);

    /** Returns the keys of a record, for matching with {@link #keysOf}. */
    List<String> keys(R record);

    /** Returns whether the record should be reported if the file does not contain it. */
    boolean isMissing(R record);

    /** Returns a predicate that selects the existing records that are in the scope of an import of these lines. */
    default Predicate<R> speaksOf(List<SheetFile.Line> lines) {
        return record -> true;
    }

    /**
     * Returns a function that gives warnings about a new record, for staff to double-check.
     *
     * @param all the existing records
     */
    default Function<R, String> remarks(List<R> all) {
        return added -> "";
    }

    /** Returns all existing records. Must be called on the main loop's thread. */
    List<R> all(SeatState state);

    /** Returns whether the record counts towards {@link #max}. */
    boolean counts(R record);

    /** Returns the maximum number of records. */
    int max(Policy policy);

    Class<R> type();

    /** Returns the record's display name. */
    String title(R record);

    /**
     * Returns the record's cells for export, each with its column name.
     *
     * @param calendars the source of each place's time zone
     */
    List<Cell> cells(R record, Calendars calendars);

    record Cell(String column, String text) {}

    /** Returns the row with the hash of the one-time code that its record gets if it is new. */
    default W withCode(W row, ImportCodes codes) {
        return row;
    }

    /** Returns the one-time codes that the import has given to these records. */
    default List<ImportReport.Code> codes(Stream<R> records, ImportCodes codes) {
        return List.of();
    }
}
