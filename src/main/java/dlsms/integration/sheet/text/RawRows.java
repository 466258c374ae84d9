package dlsms.integration.sheet.text;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.ReadBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One candidate interpretation of a file as rows, before the columns are identified. There is one for each sheet of a
 * workbook, or for each possible CSV separator.
 */
public interface RawRows {

    /** Describes the format for the user. */
    String format();

    /**
     * Reads the rows from the top, one at a time, until the visitor returns false. May be called repeatedly.
     *
     * @return the failure that stopped the reading of this candidate, if any
     * @throws IOException if the whole file is damaged
     */
    Optional<Failure> read(Predicate<Row> visitor) throws IOException;

    /** @param isLimitExceeded true for an exceeded limit, false for a syntax error */
    record Failure(String message, boolean isLimitExceeded) {}

    /**
     * @param number the row number as a spreadsheet shows it, starting at 1
     * @param cells the cells up to the last one that is not empty
     * @param formattedCells supplies the displayed text of each cell that its number format changes, by position
     * @param isHidden whether the spreadsheet hides the row, as a filter does
     * @param fieldCount the number of CSV fields, including empty ones. Fields are counted only if the separator is a
     *     comma or semicolon, because these also occur in ordinary text; otherwise the count is 0
     */
    record Row(
            int number,
            List<String> cells,
            Map<Integer, Supplier<String>> formattedCells,
            boolean isHidden,
            int fieldCount) {

        public String cell(int position) {
            return position < cells.size() ? cells.get(position) : "";
        }

        /** Applies the number formats of the cells at these positions, so that 42 with the format 0000 becomes 0042. */
        public Row withFormatsApplied(List<Integer> positions) {
            if (formattedCells.isEmpty()) {
                return this;
            }
            List<String> texts = new ArrayList<>(cells);
            positions.stream()
                    .filter(formattedCells::containsKey)
                    .forEach(position ->
                            texts.set(position, formattedCells.get(position).get()));
            return new Row(number, texts, Map.of(), isHidden, fieldCount);
        }
    }

    /** Collects the cells of one row within the limits. */
    final class RowBuilder {

        private final ReadBudget budget;
        private final List<String> cells = new ArrayList<>();
        private final Map<Integer, Supplier<String>> formattedCells = new HashMap<>();
        private int charCount;
        private int cellCount;

        public RowBuilder(ReadBudget budget) {
            this.budget = budget;
        }

        public void set(int position, String text) {
            budget.consume(FileLimit.CELLS, 1);
            cellCount += 1;
            if (text.isEmpty()) {
                return;
            }
            FileLimit.COLUMNS.check(position + 1L);
            charCount += text.length();
            FileLimit.ROW_CHARS.check(charCount);
            while (cells.size() <= position) {
                cells.add("");
            }
            cells.set(position, text);
        }

        /** Sets the text that a non-empty cell displays with its number format. */
        public void setFormatted(int position, Supplier<String> text) {
            formattedCells.put(position, text);
        }

        public Row build(int number, boolean isHidden, int fields) {
            // Count the empty cells between the filled ones too. A workbook doesn't store them, but they still take
            // time to process.
            budget.consume(FileLimit.CELLS, Math.max(0, cells.size() - cellCount));
            return new Row(number, cells, formattedCells, isHidden, fields);
        }
    }
}
