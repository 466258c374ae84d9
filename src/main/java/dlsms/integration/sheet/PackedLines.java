package dlsms.integration.sheet;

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
 * Stores each data row as one packed string: its number, the cells of the recognized columns, and then the position and
 * text of other cells.
 */
final class PackedLines {

    /**
     * Unknown columns are stored completely up to this size, which is far above that of any table of opening hours.
     * Later rows keep only the cells that distinguish data from a remark.
     */
    private static final int COMPLETE_OTHERS_CHARS_MAX = 2_000_000;

    /** A row with this many texts is never a remark; see {@link RemarkLines}. */
    private static final int DATA_ROW_TEXTS = 2;

    /** No cell contains a tab, because {@link CellText#read} replaces it. */
    private static final String SEPARATOR = "\t";

    private final List<String> titles;
    private final Map<Integer, String> columns;
    private final Set<String> leftOut;
    private final PackedTexts rows;
    private int othersChars;

    /**
     * @param columns the names of the recognized columns, by position. Cells with the same name are joined
     * @param leftOut the titles of the columns that the user chose to ignore
     */
    PackedLines(List<String> titles, Map<Integer, String> columns, Set<String> leftOut, ReadBudget budget) {
        this.titles = titles;
        this.columns = columns;
        this.leftOut = leftOut;
        this.rows = new PackedTexts(budget);
    }

    void add(RawRows.Row row) {
        FileLimit.ROWS.check(rows.size() + 1);
        var packed = new StringJoiner(SEPARATOR).add(Integer.toString(row.number()));
        columns.keySet().forEach(place -> packed.add(row.cell(place)));
        int knownChars = packed.length();
        for (int place : othersChars < COMPLETE_OTHERS_CHARS_MAX ? allOthers(row) : decisiveOthers(row)) {
            packed.add(Integer.toString(place)).add(row.cell(place));
        }
        othersChars += packed.length() - knownChars;
        rows.add(packed.toString());
    }

    private List<Integer> allOthers(RawRows.Row row) {
        return IntStream.range(0, row.cells().size())
                .filter(place -> isOther(row, place))
                .boxed()
                .toList();
    }

    /** Returns the positions of the first other cell and of further texts, until the row can't be a remark. */
    private List<Integer> decisiveOthers(RawRows.Row row) {
        long texts = columns.keySet().stream()
                .map(row::cell)
                .filter(RemarkLines::isText)
                .limit(DATA_ROW_TEXTS)
                .count();
        List<Integer> places = new ArrayList<>();
        for (int place = 0; place < row.cells().size() && texts < DATA_ROW_TEXTS; place++) {
            if (isOther(row, place)) {
                boolean isText = RemarkLines.isText(row.cell(place));
                if (isText || places.isEmpty()) {
                    places.add(place);
                }
                texts += isText ? 1 : 0;
            }
        }
        return places;
    }

    private boolean isOther(RawRows.Row row, int place) {
        return !row.cell(place).isEmpty() && !columns.containsKey(place) && !leftOut.contains(title(place));
    }

    private String title(int place) {
        return place < titles.size() ? titles.get(place) : "";
    }

    /** Returns the placeholder title of an untitled column. */
    static String untitled(int place) {
        return "column " + (place + 1);
    }

    List<SheetFile.Line> lines() {
        return new LineView(rows.size(), this::line);
    }

    private SheetFile.Line line(int index) {
        Iterator<String> fields =
                Arrays.asList(rows.get(index).split(SEPARATOR, -1)).iterator();
        int number = Integer.parseInt(fields.next());
        var cells = new HashMap<String, String>();
        columns.values().forEach(name -> cells.merge(name, fields.next(), PackedLines::joined));
        var others = new LinkedHashMap<String, String>();
        while (fields.hasNext()) {
            int place = Integer.parseInt(fields.next());
            others.putIfAbsent(title(place).isEmpty() ? untitled(place) : title(place), fields.next());
        }
        return new SheetFile.Line(number, cells, others);
    }

    /** Joins two cells with the same name. An error value replaces the other cell, so that it is still recognized. */
    private static String joined(String one, String next) {
        return ErrorValues.isError(one) ? one : ErrorValues.isError(next) ? next : (one + " " + next).strip();
    }
}
