package dlsms.integration.sheet;

import java.util.List;
import java.util.Optional;

/**
 * A table with one possible interpretation of the file, before its columns are identified.
 *
 * @param brokenOff why the rest after the last row can't be read
 */
record RawRows(String format, List<Row> rows, Optional<String> brokenOff) {

    /** The most rows that are read. */
    static final int MAX = 40_000;

    /** @param number number of the row as in a spreadsheet, from 1 */
    record Row(int number, List<String> cells) {

        boolean isEmpty() {
            return cells.stream().allMatch(String::isEmpty);
        }
    }
}
