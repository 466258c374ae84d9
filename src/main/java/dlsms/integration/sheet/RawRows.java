package dlsms.integration.sheet;

import java.util.List;
import java.util.Optional;

/**
 * One possible way to read a file as a table, before its columns are identified.
 *
 * @param brokenOff the reason why the rest of the file could not be read, if any
 */
record RawRows(String format, List<Row> rows, Optional<String> brokenOff) {

    /** The maximum number of rows to read. */
    static final int MAX = 40_000;

    /** @param number the row number as a spreadsheet shows it, starting at 1 */
    record Row(int number, List<String> cells) {

        boolean isEmpty() {
            return cells.stream().allMatch(String::isEmpty);
        }
    }
}
