package dlsms.integration.sheet;

import dlsms.integration.sheet.text.RawRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the rows with more cells than titles, and determines which of them were shifted by an unquoted separator, as in
 * {@code Smith, John}. Not thread-safe.
 */
public final class ExtraCellDetector {

    public static final String ERROR_MESSAGE =
            "the row has more cells than titles. In a CSV file, put quotation marks around"
                    + " a text with a comma or semicolon. In a spreadsheet, move the texts under their titles and"
                    + " empty the other cells. Or give the last column a title";

    private final RawRows.Row header;
    private final List<Integer> rowsWithExtraText = new ArrayList<>();
    private final List<Integer> rowsWithExtraFields = new ArrayList<>();
    private final Set<Integer> overflowingRows = new TreeSet<>();
    private final Set<Integer> uncorrectedRows = new TreeSet<>();
    private final Set<Integer> fieldCounts = new TreeSet<>();
    private final int reasonColumnIndex;
    private int titleCount;

    ExtraCellDetector(RawRows.Row header) {
        this.header = header;
        this.reasonColumnIndex = header.cells().indexOf(SkippedRowsFile.REASON_COLUMN_TITLE);
        this.titleCount = reasonColumnIndex;
        while (titleCount > 0 && header.cell(titleCount - 1).isEmpty()) {
            titleCount -= 1;
        }
    }

    void add(RawRows.Row row) {
        fieldCounts.add(row.fieldCount());
        if (row.cells().size() > header.cells().size()) {
            rowsWithExtraText.add(row.number());
        }
        if (header.fieldCount() > 0 && row.fieldCount() > header.fieldCount()) {
            rowsWithExtraFields.add(row.number());
            if (row.cells().size() > header.fieldCount()) {
                overflowingRows.add(row.number());
            }
        }
        // Staff can download the rows that an import skipped, correct them and upload them again. In that file, a row's
        // surplus cells are in untitled columns, just before the column that says why the row was skipped. If those
        // cells still contain text, the row was not corrected.
        if (reasonColumnIndex >= 0
                && row.cell(reasonColumnIndex).contains(ERROR_MESSAGE)
                && !String.join("", row.cells().subList(titleCount, reasonColumnIndex))
                        .isEmpty()) {
            uncorrectedRows.add(row.number());
        }
    }

    /**
     * Returns the rows that the import preview warns about: those with surplus cells. Empty surplus cells are ignored
     * if every row has the same number of cells.
     */
    List<Integer> suspiciousRows() {
        SortedSet<Integer> rows = new TreeSet<>(rowsWithExtraText);
        if (!hasUntitledColumn()) {
            rows.addAll(rowsWithExtraFields);
        }
        return List.copyOf(rows);
    }

    /**
     * Returns the rows whose cells were shifted by an unquoted separator, and which must not be imported. A row whose
     * surplus cell is only a note written beside the table doesn't count as shifted.
     */
    Set<Integer> shiftedRows() {
        return reasonColumnIndex >= 0 ? uncorrectedRows : hasUntitledColumn() ? Set.of() : overflowingRows;
    }

    private boolean hasUntitledColumn() {
        return fieldCounts.size() == 1 && rowsWithExtraFields.size() > 1;
    }
}
