package dlsms.integration.sheet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One possible way to read a file as a table, before its columns are identified: a sheet, or a CSV separator. */
interface RawRows {

    /** Describes the format for the user. */
    String format();

    /**
     * Reads the rows from the top, one at a time, until the visitor returns false. May be called repeatedly.
     *
     * @return the reason why the rest can't be read in this way, if any
     * @throws IOException if the whole file is damaged
     */
    Optional<Failure> read(Predicate<Row> visitor) throws IOException;

    /** @param isLimit true for an exceeded limit, false for a syntax error */
    record Failure(String why, boolean isLimit) {}

    /**
     * @param number the row number as a spreadsheet shows it, starting at 1
     * @param cells the cells up to the last one that is not empty
     * @param shown computes the text of cells whose number format changes it, by position
     * @param isHidden whether the spreadsheet hides the row, as a filter does
     * @param fields the number of cells, including empty ones, if a separator in a text can split a cell; otherwise 0
     */
    record Row(int number, List<String> cells, Map<Integer, Supplier<String>> shown, boolean isHidden, int fields) {

        String cell(int place) {
            return place < cells.size() ? cells.get(place) : "";
        }

        /** Applies the number formats of the cells at these positions, so that 42 with the format 0000 becomes 0042. */
        Row asShown(List<Integer> places) {
            if (shown.isEmpty()) {
                return this;
            }
            List<String> texts = new ArrayList<>(cells);
            places.stream()
                    .filter(shown::containsKey)
                    .forEach(place -> texts.set(place, shown.get(place).get()));
            return new Row(number, texts, Map.of(), isHidden, fields);
        }
    }

    /** Collects the cells of one row within the limits. */
    final class RowBuilder {

        private final ReadBudget budget;
        private final List<String> cells = new ArrayList<>();
        private final Map<Integer, Supplier<String>> shown = new HashMap<>();
        private int chars;
        private int counted;

        RowBuilder(ReadBudget budget) {
            this.budget = budget;
        }

        void set(int place, String text) {
            budget.spend(FileLimit.CELLS, 1);
            counted += 1;
            if (text.isEmpty()) {
                return;
            }
            FileLimit.COLUMNS.check(place + 1L);
            chars += text.length();
            FileLimit.ROW_CHARS.check(chars);
            while (cells.size() <= place) {
                cells.add("");
            }
            cells.set(place, text);
        }

        /** Notes how the number format shows a cell that is not empty. */
        void show(int place, Supplier<String> text) {
            shown.put(place, text);
        }

        Row build(int number, boolean isHidden, int fields) {
            // Gaps take time too, although a workbook has no elements for them.
            budget.spend(FileLimit.CELLS, Math.max(0, cells.size() - counted));
            return new Row(number, cells, shown, isHidden, fields);
        }
    }
}
