package dlsms.integration.sheet;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.PackedStrings;
import dlsms.integration.sheet.limits.ReadBudget;
import dlsms.integration.sheet.text.CellText;
import dlsms.integration.sheet.text.ErrorValues;
import dlsms.integration.sheet.text.RawRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/**
 * Stores a table's data rows compactly, as one string per row. The string holds the row number, the cells of the
 * recognized columns, and then the position and text of the other cells.
 */
final class PackedLines {

    /**
     * The limit on the characters stored from unrecognized columns, summed over all rows. It is enough for any table of
     * opening hours. Once the limit is reached, such cells are stored only if they are needed to distinguish a data row
     * from a footer row.
     */
    private static final int UNKNOWN_COLUMN_CHARS_MAX = 2_000_000;

    /** A row with at least this many text cells is a data row, never a footer; see {@link RemarkLines}. */
    private static final int DATA_ROW_TEXT_CELLS_MIN = 2;

    /** No cell contains a tab, because {@link CellText#clean} replaces it. */
    private static final String SEPARATOR = "\t";

    private final List<String> titles;
    private final Map<Integer, String> columns;
    private final Set<String> ignoredTitles;
    private final PackedStrings rows;
    private int unknownColumnChars;

    /**
     * @param columns the names of the recognized columns, by position. Cells with the same name are joined
     * @param ignoredTitles the titles of the columns that the user chose to ignore
     */
    PackedLines(List<String> titles, Map<Integer, String> columns, Set<String> ignoredTitles, ReadBudget budget) {
        this.titles = titles;
        this.columns = columns;
        this.ignoredTitles = ignoredTitles;
        this.rows = new PackedStrings(budget);
    }

    void add(RawRows.Row row) {
        FileLimit.ROWS.check(rows.size() + 1);
        var packedRow = new StringJoiner(SEPARATOR).add(Integer.toString(row.number()));
        columns.keySet().forEach(position -> packedRow.add(row.cell(position)));
        int knownChars = packedRow.length();
        for (int position :
                unknownColumnChars < UNKNOWN_COLUMN_CHARS_MAX ? allUnknownCells(row) : significantUnknownCells(row)) {
            packedRow.add(Integer.toString(position)).add(row.cell(position));
        }
        unknownColumnChars += packedRow.length() - knownChars;
        rows.add(packedRow.toString());
    }

    private List<Integer> allUnknownCells(RawRows.Row row) {
        return IntStream.range(0, row.cells().size())
                .filter(position -> isUnknownCell(row, position))
                .boxed()
                .toList();
    }

    /**
     * Returns the positions of the cells in unrecognized columns that are needed to tell a data row from a footer.
     * These are the first such cell and any later ones that contain text. The search stops once
     * {@link #DATA_ROW_TEXT_CELLS_MIN} text cells have been found, counting those in recognized columns, because the
     * row is then known to be a data row.
     */
    private List<Integer> significantUnknownCells(RawRows.Row row) {
        long textCellCount = columns.keySet().stream()
                .map(row::cell)
                .filter(RemarkLines::isText)
                .limit(DATA_ROW_TEXT_CELLS_MIN)
                .count();
        List<Integer> positions = new ArrayList<>();
        for (int position = 0; position < row.cells().size() && textCellCount < DATA_ROW_TEXT_CELLS_MIN; position++) {
            if (isUnknownCell(row, position)) {
                boolean isText = RemarkLines.isText(row.cell(position));
                if (isText || positions.isEmpty()) {
                    positions.add(position);
                }
                textCellCount += isText ? 1 : 0;
            }
        }
        return positions;
    }

    private boolean isUnknownCell(RawRows.Row row, int position) {
        return !row.cell(position).isEmpty()
                && !columns.containsKey(position)
                && !ignoredTitles.contains(title(position));
    }

    private String title(int position) {
        return position < titles.size() ? titles.get(position) : "";
    }

    /** Returns the placeholder title of an untitled column. */
    static String placeholderTitle(int position) {
        return "column " + (position + 1);
    }

    List<SheetFile.Line> lines() {
        return new LineView(rows.size(), this::unpackLine);
    }

    private SheetFile.Line unpackLine(int index) {
        Iterator<String> fields =
                Arrays.asList(rows.get(index).split(SEPARATOR, -1)).iterator();
        int rowNumber = Integer.parseInt(fields.next());
        var cells = new HashMap<String, String>();
        columns.values().forEach(name -> cells.merge(name, fields.next(), PackedLines::join));
        var unknownCells = new LinkedHashMap<String, String>();
        while (fields.hasNext()) {
            int position = Integer.parseInt(fields.next());
            unknownCells.putIfAbsent(
                    title(position).isEmpty() ? placeholderTitle(position) : title(position), fields.next());
        }
        return new SheetFile.Line(rowNumber, cells, unknownCells);
    }

    /**
     * Joins two cells that are mapped to the same column. If either is an error value such as #REF!, returns only that
     * value, so that the error is still recognized.
     */
    private static String join(String first, String second) {
        return ErrorValues.isError(first)
                ? first
                : ErrorValues.isError(second) ? second : (first + " " + second).strip();
    }
}
