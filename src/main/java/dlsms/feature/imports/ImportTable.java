package dlsms.feature.imports;

import dlsms.core.seat.Policy;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.SeatState;
import dlsms.integration.auth.OneTimeCodes;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A kind of table that staff import and export.
 *
 * @param <W> what a row wants to be so
 * @param <R> the record that comes of it
 */
interface ImportTable<W, R extends StateRecord> {

    SheetReader reader();

    /** Why nobody should import the table before it is clear what a column means. Empty: it is clear. */
    default Optional<String> unclear(SheetFile.Table table) {
        return Optional.empty();
    }

    /** Whether the line is about the table, such as a total, and none of its rows. */
    boolean isNote(SheetFile.Line line);

    /** Without what spreadsheets have surely changed. */
    default SheetFile.Line repaired(SheetFile.Line line) {
        return line;
    }

    /** Reads a row. Problems are reported to {@code rows}. */
    W row(SheetFile.Line line, TableRows rows);

    /** Reports problems that show only in comparison with the existing records. */
    void compare(List<SheetFile.Line> lines, List<R> known, TableRows rows);

    SeatCommand command(List<W> rows);

    /** One is equal where a row speaks of a record. */
    List<String> keysOf(W row);

    /** The same of a record. */
    List<String> keys(R record);

    /** Whether people should know that the table lacks it. */
    boolean isMissing(R record);

    /** Of which records the rows would speak, if they were complete. */
    default Predicate<R> speaksOf(List<W> rows) {
        return record -> true;
    }

    /** What people should look at twice where a record is new. @param all that there are */
    default Function<R, String> remarks(List<R> all) {
        return added -> "";
    }

    /** To be called on the loop's thread. */
    List<R> all(SeatState state);

    /** Whether the record counts towards {@link #max}. */
    boolean counts(R record);

    /** How many there can be. */
    int max(Policy policy);

    Class<R> type();

    /** As people call it. */
    String title(R record);

    /** Name and text of each column, as they are exported. @param calendars say which time zone a place has */
    List<Cell> cells(R record, Calendars calendars);

    record Cell(String column, String text) {}

    /** What goes to the log, and what only the caller is told. */
    record Prepared<W>(List<W> rows, List<ImportReport.Code> codes) {}

    /** @param known and new ones @param request for which codes are made, the same ones again if it is repeated */
    default Prepared<W> prepare(List<W> rows, List<R> known, OneTimeCodes codes, String request) {
        return new Prepared<>(rows, List.of());
    }
}
