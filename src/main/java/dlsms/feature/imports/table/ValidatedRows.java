package dlsms.feature.imports.table;

import dlsms.core.model.StateRecord;
import dlsms.core.model.state.Calendars;
import dlsms.integration.sheet.SheetFile;
import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The valid rows of a table, and the problems of the others. Rows are parsed again whenever they are needed, because
 * keeping a large table as objects would fill the heap. Not thread-safe.
 */
public final class ValidatedRows<W, R extends StateRecord> {

    private final RecordTable<W, R> table;
    private final Calendars calendars;
    private final CellReader cells;
    private final RowsByKey rowNumbers = new RowsByKey();
    private final List<SheetFile.Line> lines;

    /** @param existing the existing records */
    public ValidatedRows(
            RecordTable<W, R> table, SheetFile.Table file, List<R> existing, Calendars calendars, SkippedRows skipped) {
        this.table = table;
        this.calendars = calendars;
        this.cells = new CellReader(calendars, skipped);
        IntFunction<SheetFile.Line> line = index -> {
            ImportJob.checkCancelled();
            return table.repair(file.lines().get(index));
        };
        int[] validIndexes = IntStream.range(0, file.lines().size())
                .filter(index -> validateAndIndex(line.apply(index)))
                .toArray();
        this.lines = new AbstractList<>() {
            @Override
            public SheetFile.Line get(int index) {
                return line.apply(validIndexes[index]);
            }

            @Override
            public int size() {
                return validIndexes.length;
            }
        };
        table.checkAgainstExisting(lines, existing, cells);
    }

    private boolean validateAndIndex(SheetFile.Line line) {
        if (cells.isSkipped(line)) {
            return false;
        }
        int problemCountBefore = cells.problemCount();
        W row = table.parseRow(line, cells);
        boolean isValid = cells.problemCount() == problemCountBefore;
        if (isValid) {
            table.rowKeys(row).forEach(key -> rowNumbers.putIfAbsent(key, line.row()));
        }
        return isValid;
    }

    /** Returns the collector of the table's problems. */
    public CellReader cells() {
        return cells;
    }

    List<SheetFile.Line> lines() {
        return lines;
    }

    /** Parses up to {@link ImportJob#BATCH_ROWS} rows, starting at a position in {@link #lines}. */
    List<W> parseBatch(int from) {
        var scratchReader = new CellReader(calendars);
        return lines.subList(from, Math.min(from + ImportJob.BATCH_ROWS, lines.size())).stream()
                .map(line -> table.parseRow(line, scratchReader))
                .toList();
    }

    /** Parses the valid row with this number. */
    W parseRow(int number) {
        int index = Collections.binarySearch(lines, null, (line, unused) -> Integer.compare(line.row(), number));
        return table.parseRow(lines.get(index), new CellReader(calendars));
    }

    /** Returns the number of the row that refers to a record, or 0 if there is none. */
    public int rowOf(R record) {
        return rowNumbers.getFirstMatch(table.recordKeys(record));
    }
}
