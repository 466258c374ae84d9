package dlsms.integration.sheet;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of reading a file with a table. */
public sealed interface SheetFile {

    /** The most removed rows that are named; further ones are only counted. */
    int NOTES_NAMED_MAX = 3;

    /**
     * A table.
     *
     * @param format description of format and encoding, for people who wonder why a letter is wrong
     * @param columns names of the recognized columns
     * @param ignored titles of unknown columns
     * @param titles titles of all columns in order, each with the name of the recognized column or an empty text
     * @param lines the rows, without empty ones
     */
    record Table(
            String format,
            List<String> columns,
            List<String> ignored,
            SequencedMap<String, String> titles,
            List<Line> lines)
            implements SheetFile {

        /** Returns the table without remarks such as totals, which the format then lists. */
        public Table without(Predicate<Line> isNote) {
            List<Line> notes = lines.stream().filter(isNote).toList();
            if (notes.isEmpty()) {
                return this;
            }
            String named = notes.stream()
                    .limit(NOTES_NAMED_MAX)
                    .map(line -> "row " + line.row()
                            + line.firstText().map(text -> " '" + text + "'").orElse(""))
                    .collect(Collectors.joining(", "));
            int more = notes.size() - NOTES_NAMED_MAX;
            return new Table(
                    format + ", without " + named + (more > 0 ? " and " + more + " more" : ""),
                    columns,
                    ignored,
                    titles,
                    lines.stream().filter(isNote.negate()).toList());
        }
    }

    /**
     * The file has no usable table.
     *
     * @param why explanation for the owner of the file
     * @param titles probable titles of its columns
     */
    record Unreadable(String why, List<String> titles) implements SheetFile {

        public Unreadable(String why) {
            this(why, List.of());
        }
    }

    /**
     * A row.
     *
     * @param row number of the row as in a spreadsheet, from 1
     * @param cells texts by column name, including empty ones
     * @param others non-empty texts of unknown columns, by title
     */
    record Line(int row, Map<String, String> cells, Map<String, String> others) {

        /** Empty if the column is missing. */
        public String cell(Column column) {
            return cells.getOrDefault(column.name(), "");
        }

        /** Returns a copy with another text in one cell. */
        public Line with(Column column, String text) {
            var changed = new HashMap<>(cells);
            changed.replace(column.name(), text);
            return new Line(row, changed, others);
        }

        /** Prefers a text with letters to a number. */
        private Optional<String> firstText() {
            return Stream.concat(cells.values().stream(), others.values().stream())
                    .filter(text -> !text.isEmpty())
                    .max(Comparator.comparing(text -> text.chars().anyMatch(Character::isLetter)));
        }
    }
}
