package dlsms.integration.sheet;

import dlsms.integration.sheet.text.CellText;
import dlsms.integration.sheet.text.RawRows;
import dlsms.integration.sheet.workbook.XlsxCell;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Creates a file with the rows of an uploaded table that an import skipped. An extra last column says why each row was
 * skipped. The titles and cells are unchanged, so the new file can be imported with the same mapping. Not thread-safe.
 */
public final class SkippedRowsFile {

    /** Imports ignore this column. */
    static final String REASON_COLUMN_TITLE = "import_problem";

    private static final int CHARS_MAX = 12_000_000;

    public static final String TOO_LARGE_MESSAGE =
            "the skipped rows have more than " + CHARS_MAX + " characters (limit skippedCharsMax)";

    /** No cell contains a tab, because {@link CellText#clean} replaces it. */
    private static final String SEPARATOR = "\t";

    private final IntFunction<Optional<String>> reasonForRow;
    private final List<CopiedRow> rows = new ArrayList<>();
    private List<String> titles = List.of();
    private int columnCount;
    private long charCount;

    /** @param cells the joined cells, which take far less memory than a list */
    private record CopiedRow(String cells, String reason) {}

    /**
     * @param reasonForRow takes a row number and returns why that row was skipped, or empty if the row is not to be
     *     copied
     */
    public SkippedRowsFile(IntFunction<Optional<String>> reasonForRow) {
        this.reasonForRow = reasonForRow;
    }

    /** Returns whether a table was read from a file of skipped rows. */
    public static boolean isSourceOf(SheetFile.Table table) {
        return table.titles().containsKey(REASON_COLUMN_TITLE);
    }

    /**
     * Returns the new file, or empty if it would be too large. Must be called once.
     *
     * @param table the table that was read from the file
     * @param isExcel true for an Excel file, false for CSV
     */
    public Optional<byte[]> copyRows(
            SheetReader reader, byte[] file, Optional<Charset> encoding, SheetFile.Table table, boolean isExcel) {
        reader.rereadRows(file, encoding, table, headerTitles -> titles = headerTitles, this::add);
        columnCount = Math.max(columnCount, titles.size());
        if (charCount + (long) columnCount * rows.size() > CHARS_MAX) {
            return Optional.empty();
        }
        Stream<List<String>> all = Stream.concat(
                Stream.of(withReason(titles, REASON_COLUMN_TITLE)),
                rows.stream().map(row -> withReason(Arrays.asList(row.cells().split(SEPARATOR)), row.reason())));
        return Optional.of(
                SheetWriter.write((isExcel ? all.map(SkippedRowsFile::escapeForWorkbook) : all)::iterator, isExcel));
    }

    private boolean add(RawRows.Row row) {
        reasonForRow.apply(row.number()).ifPresent(reason -> {
            var copiedRow = new CopiedRow(String.join(SEPARATOR, row.cells()), reason);
            rows.add(copiedRow);
            columnCount = Math.max(columnCount, row.cells().size());
            charCount += copiedRow.cells().length() + reason.length();
        });
        return charCount <= CHARS_MAX;
    }

    /**
     * Returns the cells together with the reason why the row was skipped. If the table has a reason column from an
     * earlier import, that column is overwritten. Otherwise the reason is appended. It can't come first, because
     * imports rely on an untitled first column staying in first place.
     */
    private List<String> withReason(List<String> cells, String reason) {
        int position = titles.contains(REASON_COLUMN_TITLE) ? titles.indexOf(REASON_COLUMN_TITLE) : columnCount;
        List<String> all = new ArrayList<>(cells);
        while (all.size() <= position) {
            all.add("");
        }
        all.set(position, reason);
        return all;
    }

    /**
     * Escapes the cells whose text would otherwise change when the workbook is imported again. Unlike CSV, a workbook
     * needs no escaping to keep text from being evaluated as a formula.
     */
    private static List<String> escapeForWorkbook(List<String> cells) {
        return cells.stream()
                .map(text -> XlsxCell.ofText(text).equals(text)
                        ? text
                        : CellText.escape(text).replace("_x", "_\u2060x") + "\u2060")
                .toList();
    }
}
