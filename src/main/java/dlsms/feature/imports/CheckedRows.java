package dlsms.feature.imports;

import dlsms.core.seat.StateRecord;
import dlsms.core.seat.state.Calendars;
import dlsms.integration.sheet.SheetFile;
import java.util.AbstractList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The valid rows of a table, and the problems of the others. Rows are parsed again whenever they are needed, because
 * keeping a large table as objects would fill the heap. Not thread-safe.
 */
final class CheckedRows<W, R extends StateRecord> {

    private final ImportTable<W, R> table;
    private final Calendars calendars;
    private final TableRows cells;
    private final RowsByKey numbers = new RowsByKey();
    private final List<SheetFile.Line> lines;

    /** @param known the existing records */
    CheckedRows(
            ImportTable<W, R> table, SheetFile.Table file, List<R> known, Calendars calendars, SkippedRows skipped) {
        this.table = table;
        this.calendars = calendars;
        this.cells = new TableRows(calendars, skipped);
        IntFunction<SheetFile.Line> line = at -> {
            ImportJob.checkCancelled();
            return table.repaired(file.lines().get(at));
        };
        int[] valid = IntStream.range(0, file.lines().size())
                .filter(at -> check(line.apply(at)))
                .toArray();
        this.lines = new AbstractList<>() {
            @Override
            public SheetFile.Line get(int at) {
                return line.apply(valid[at]);
            }

            @Override
            public int size() {
                return valid.length;
            }
        };
        table.compare(lines, known, cells);
    }

    private boolean check(SheetFile.Line line) {
        if (cells.isSkipped(line)) {
            return false;
        }
        int before = cells.problemCount();
        W row = table.row(line, cells);
        boolean isValid = cells.problemCount() == before;
        if (isValid) {
            table.keysOf(row).forEach(key -> numbers.putIfAbsent(key, line.row()));
        }
        return isValid;
    }

    /** Returns the collector of the table's problems. */
    TableRows cells() {
        return cells;
    }

    List<SheetFile.Line> lines() {
        return lines;
    }

    /** Parses up to {@link ImportJob#BATCH_ROWS} rows, starting at a position in {@link #lines}. */
    List<W> batch(int from) {
        var unused = new TableRows(calendars);
        return lines.subList(from, Math.min(from + ImportJob.BATCH_ROWS, lines.size())).stream()
                .map(line -> table.row(line, unused))
                .toList();
    }

    /** Returns the number of the row that refers to a record, or 0 if there is none. */
    int rowOf(R record) {
        return numbers.getAny(table.keys(record));
    }
}
