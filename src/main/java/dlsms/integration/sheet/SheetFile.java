package dlsms.integration.sheet;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The result of reading a spreadsheet or CSV file. */
public sealed interface SheetFile {

    /** The maximum number of skipped rows to list individually. The rest are only counted. */
    int NOTES_NAMED_MAX = 3;

    /**
     * A table that was read successfully.
     *
     * @param format a description of the format and encoding, which helps users diagnose garbled characters
     * @param columns the names of the recognized columns
     * @param ignored the titles of unknown columns
     * @param titles all column titles in order, each mapped to the recognized column's name or to an empty string
     * @param lines the non-empty rows. They are stored compactly and each access builds a new line, so avoid
     *     collecting them.
     */
    record Table(
            String format,
            List<String> columns,
            List<String> ignored,
            SequencedMap<String, String> titles,
            List<Line> lines)
            implements SheetFile {

        /**
         * Returns the table without remark rows such as totals. The skipped rows are listed in the format description.
         */
        public Table without(Predicate<Line> isNote) {
            var notes = new BitSet();
            for (int index = 0; index < lines.size(); index++) {
                ReadBudget.stopIfInterrupted();
                notes.set(index, isNote.test(lines.get(index)));
            }
            if (notes.isEmpty()) {
                return this;
            }
            String named = notes.stream()
                    .limit(NOTES_NAMED_MAX)
                    .mapToObj(lines::get)
                    .map(line -> "row " + line.row()
                            + line.firstText().map(text -> " '" + text + "'").orElse(""))
                    .collect(Collectors.joining(", "));
            int[] kept = IntStream.range(0, lines.size())
                    .filter(index -> !notes.get(index))
                    .toArray();
            int more = notes.cardinality() - NOTES_NAMED_MAX;
            return new Table(
                    format + ", without " + named + (more > 0 ? " and " + more + " more" : ""),
                    columns,
                    ignored,
                    titles,
                    new LineView(kept.length, index -> lines.get(kept[index])));
        }
    }

    /**
     * The file has no usable table.
     *
     * @param why the error message for the user
     * @param titles the probable column titles
     */
    record Unreadable(String why, List<String> titles) implements SheetFile {

        public Unreadable(String why) {
            this(why, List.of());
        }
    }

    /**
     * A data row.
     *
     * @param row the row number as a spreadsheet shows it, starting at 1
     * @param cells the cell values by column name, including empty values
     * @param others the non-empty values in unknown columns, by title. After the first megabytes of such values, a
     *     line has only those that distinguish data from a remark.
     */
    record Line(int row, Map<String, String> cells, Map<String, String> others) {

        /** Returns the text in the given column, or an empty string if the table lacks that column. */
        public String cell(Column column) {
            return cells.getOrDefault(column.name(), "");
        }

        /** Returns a copy of this row with one cell replaced. */
        public Line with(Column column, String text) {
            var changed = new HashMap<>(cells);
            changed.replace(column.name(), text);
            return new Line(row, changed, others);
        }

        /** Returns a cell that identifies this row in messages, preferring text to numbers. */
        private Optional<String> firstText() {
            return Stream.concat(cells.values().stream(), others.values().stream())
                    .filter(text -> !text.isEmpty())
                    .max(Comparator.comparing(text -> text.chars().anyMatch(Character::isLetter)));
        }
    }
}
