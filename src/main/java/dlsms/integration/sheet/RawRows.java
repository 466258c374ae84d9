package dlsms.integration.sheet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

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
     */
    record Row(int number, List<String> cells) {

        String cell(int place) {
            return place < cells.size() ? cells.get(place) : "";
        }
    }

    /** Collects the cells of one row within the limits. */
    final class RowBuilder {

        private final ReadBudget budget;
        private final List<String> cells = new ArrayList<>();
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

        Row build(int number) {
            // Gaps take time too, although a workbook has no elements for them.
            budget.spend(FileLimit.CELLS, Math.max(0, cells.size() - counted));
            return new Row(number, cells);
        }
    }
}
