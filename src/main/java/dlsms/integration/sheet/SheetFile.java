package dlsms.integration.sheet;

import dlsms.integration.language.AbbreviatedList;
import dlsms.integration.sheet.dates.DateCells;
import dlsms.integration.sheet.dates.DateTimeCells;
import dlsms.integration.sheet.limits.ReadBudget;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The result of reading a spreadsheet or CSV file. */
public sealed interface SheetFile {

    /**
     * The maximum number of rows, sheets or words that a message to the user lists individually. The rest are only
     * counted.
     */
    int LISTED_ITEMS_MAX = 3;

    /** Formats a list for a message to the user: the first few items, followed by the number of remaining items. */
    static String formatList(Collection<?> items) {
        return AbbreviatedList.of(items, LISTED_ITEMS_MAX);
    }

    /** Formats row numbers for a message to the user, such as "rows 2, 3". */
    static String formatRows(List<Integer> rows) {
        return (rows.size() == 1 ? "row " : "rows ") + formatList(rows);
    }

    /**
     * Where a file's titles are, and where else they could be.
     *
     * @param number the number of the row that was read as the titles, or 0 if there is none
     * @param choices the beginning of each row near the top, by row number
     * @param isInDoubt whether the row may be the first entry of a list without titles, and the user hasn't said
     */
    record TitleRow(int number, SortedMap<Integer, String> choices, boolean isInDoubt) {

        public static final TitleRow NONE = new TitleRow(0, Collections.emptySortedMap(), false);

        public TitleRow withoutChoices() {
            return new TitleRow(number, NONE.choices(), isInDoubt);
        }
    }

    /**
     * A table that was read successfully.
     *
     * @param format a description of the format and encoding, which helps users diagnose garbled characters
     * @param columns the names of the recognized columns
     * @param titles all column titles in order, each mapped to the recognized column's name or to an empty string
     * @param product the stored mapping that applies, if any
     * @param lines the non-empty rows. They are stored compactly and each access builds a new line, so avoid
     *     collecting them.
     * @param shiftedRows the numbers of the rows whose cells are not below their titles; see {@link ExtraCellDetector}
     * @param dateOrder the order of day and month that the dates in all of the file's columns show
     */
    record Table(
            String format,
            List<String> columns,
            SequencedMap<String, String> titles,
            Optional<ProductMapping> product,
            List<Line> lines,
            Set<Integer> shiftedRows,
            TitleRow titleRow,
            DateCells.Order dateOrder)
            implements SheetFile {

        /** Returns the titles of the columns that are not used. */
        public List<String> ignoredTitles() {
            return titles.keySet().stream()
                    .filter(title -> titles.get(title).isEmpty())
                    .toList();
        }

        /** Creates the parser for these date columns. Columns that the table lacks are ignored. */
        public DateTimeCells dateParser(Column... dateColumns) {
            List<Column> present = Stream.of(dateColumns)
                    .filter(column -> columns.contains(column.name()))
                    .toList();
            Stream<String> cells = lines.stream()
                    .limit(present.isEmpty() ? 0 : Long.MAX_VALUE)
                    .flatMap(line -> present.stream().map(line::cell));
            return DateTimeCells.of(cells, dateOrder);
        }

        /** Returns the table with a remark added to the description of its format. */
        public Table withRemark(String remark) {
            return new Table(format + ", " + remark, columns, titles, product, lines, shiftedRows, titleRow, dateOrder);
        }

        /** Returns the table with this product mapping, unless a product was already recognized from the titles. */
        public Table withDefaultProduct(ProductMapping fallback) {
            return new Table(
                    format,
                    columns,
                    titles,
                    product.or(() -> Optional.of(fallback)),
                    lines,
                    shiftedRows,
                    titleRow,
                    dateOrder);
        }

        /** Returns the table with a function applied to each line whenever it is read. */
        public Table map(UnaryOperator<Line> change) {
            return new Table(
                    format,
                    columns,
                    titles,
                    product,
                    new LineView(lines.size(), index -> change.apply(lines.get(index))),
                    shiftedRows,
                    titleRow,
                    dateOrder);
        }

        /** Returns the table with the column renamed. If {@code name} is empty, the column is ignored instead. */
        public Table withColumnRenamed(Column column, String name) {
            UnaryOperator<String> rename = old -> old.equals(column.name()) ? name : old;
            var names = new LinkedHashMap<>(titles);
            names.replaceAll((title, old) -> rename.apply(old));
            return withEditedCells(
                    columns.stream().map(rename).filter(each -> !each.isEmpty()).toList(), names, cells -> {
                        cells.put(name, cells.remove(column.name()));
                        cells.remove("");
                    });
        }

        /** Reads an untitled first column as the given column, unless the table already has that column. */
        public Table withUntitledFirstColumn(Column column) {
            String first = PackedLines.placeholderTitle(0);
            if (columns.contains(column.name())
                    || lines.stream().noneMatch(line -> line.unknownCells().containsKey(first))) {
                return this;
            }
            List<String> names =
                    Stream.concat(Stream.of(column.name()), columns.stream()).toList();
            return new Table(
                    format,
                    names,
                    titles,
                    product,
                    new LineView(lines.size(), index -> {
                        Line line = lines.get(index);
                        var cells = new HashMap<>(line.cells());
                        var others = new LinkedHashMap<>(line.unknownCells());
                        cells.put(column.name(), others.getOrDefault(first, ""));
                        others.remove(first);
                        return new Line(line.row(), cells, others);
                    }),
                    shiftedRows,
                    titleRow,
                    dateOrder);
        }

        /** Returns the table with a further column, whose cells derive from the other cells of their row. */
        public Table withDerivedColumn(Column column, Function<Map<String, String>, String> cell) {
            return withEditedCells(
                    Stream.concat(columns.stream(), Stream.of(column.name()))
                            .distinct()
                            .toList(),
                    titles,
                    cells -> cells.put(column.name(), cell.apply(cells)));
        }

        /** @param edit changes a copy of a line's cells whenever the line is read */
        Table withEditedCells(
                List<String> newColumns, SequencedMap<String, String> newTitles, Consumer<Map<String, String>> edit) {
            return new Table(
                    format,
                    newColumns,
                    newTitles,
                    product,
                    new LineView(lines.size(), index -> {
                        Line line = lines.get(index);
                        var cells = new HashMap<>(line.cells());
                        edit.accept(cells);
                        return new Line(line.row(), cells, line.unknownCells());
                    }),
                    shiftedRows,
                    titleRow,
                    dateOrder);
        }

        /**
         * Returns the table without remark rows such as totals. The skipped rows are listed in the format description.
         */
        public Table withoutRows(Predicate<Line> isRemark) {
            return withoutRows(
                    isRemark,
                    line -> line.identifyingText()
                            .map(text -> " '" + text + "'")
                            .orElse(""));
        }

        /** @param description returns the text that is shown after "row N" in the list of skipped rows */
        public Table withoutRows(Predicate<Line> isRemark, Function<Line, String> description) {
            var remarkIndexes = new BitSet();
            for (int index = 0; index < lines.size(); index++) {
                ReadBudget.throwIfInterrupted();
                remarkIndexes.set(index, isRemark.test(lines.get(index)));
            }
            if (remarkIndexes.isEmpty()) {
                return this;
            }
            Stream<String> skippedRows = remarkIndexes.stream()
                    .mapToObj(lines::get)
                    .map(line -> "row " + line.row() + description.apply(line));
            int[] keptIndexes = IntStream.range(0, lines.size())
                    .filter(index -> !remarkIndexes.get(index))
                    .toArray();
            return new Table(
                    format + ", without "
                            + AbbreviatedList.of(skippedRows, remarkIndexes.cardinality(), LISTED_ITEMS_MAX),
                    columns,
                    titles,
                    product,
                    new LineView(keptIndexes.length, index -> lines.get(keptIndexes[index])),
                    shiftedRows,
                    titleRow,
                    dateOrder);
        }
    }

    /**
     * The file has no usable table.
     *
     * @param message the error message for the user
     * @param titles the probable column titles, each with the recognized column's name or an empty string
     * @param needsEncoding whether the caller has to name another encoding
     */
    record Unreadable(String message, SequencedMap<String, String> titles, TitleRow titleRow, boolean needsEncoding)
            implements SheetFile {

        public Unreadable(String message, SequencedMap<String, String> titles, TitleRow titleRow) {
            this(message, titles, titleRow, false);
        }

        public Unreadable(String message) {
            this(message, new LinkedHashMap<>(), TitleRow.NONE);
        }
    }

    /**
     * A data row.
     *
     * @param row the row number as a spreadsheet shows it, starting at 1
     * @param cells the cell values by column name, including empty values
     * @param unknownCells the non-empty values in unknown columns, by title. If a table has megabytes of such values,
     *     its later rows keep only the values needed to tell a data row from a footer.
     */
    record Line(int row, Map<String, String> cells, Map<String, String> unknownCells) {

        /** Returns the text in the given column, or an empty string if the table lacks that column. */
        public String cell(Column column) {
            return cells.getOrDefault(column.name(), "");
        }

        /** Returns a copy of this row with one cell replaced. */
        public Line with(Column column, String text) {
            var newCells = new HashMap<>(cells);
            newCells.replace(column.name(), text);
            return new Line(row, newCells, unknownCells);
        }

        /** Returns a cell that identifies this row in messages, preferring text to numbers. */
        private Optional<String> identifyingText() {
            return Stream.concat(cells.values().stream(), unknownCells.values().stream())
                    .filter(text -> !text.isEmpty())
                    .max(Comparator.comparing(text -> text.chars().anyMatch(Character::isLetter)));
        }
    }
}
