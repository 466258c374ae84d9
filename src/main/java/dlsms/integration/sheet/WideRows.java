package dlsms.integration.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the rows with more cells than titles, and tells which of them a separator without quotation marks has shifted,
 * as in {@code Smith, John}. Not thread-safe.
 */
public final class WideRows {

    public static final String PROBLEM = "the row has more cells than titles. In a CSV file, put quotation marks around"
            + " a text with a comma or semicolon. In a spreadsheet, move the texts under their titles and empty the"
            + " other cells. Or give the last column a title";

    private final RawRows.Row header;
    private final List<Integer> withSurplusText = new ArrayList<>();
    private final List<Integer> withSurplusFields = new ArrayList<>();
    private final Set<Integer> overflowing = new TreeSet<>();
    private final Set<Integer> uncorrected = new TreeSet<>();
    private final Set<Integer> fieldCounts = new TreeSet<>();
    private final int reasonPlace;
    private int titleCount;

    WideRows(RawRows.Row header) {
        this.header = header;
        this.reasonPlace = header.cells().indexOf(SkippedRowsFile.REASON_TITLE);
        this.titleCount = reasonPlace;
        while (titleCount > 0 && header.cell(titleCount - 1).isEmpty()) {
            titleCount -= 1;
        }
    }

    void add(RawRows.Row row) {
        fieldCounts.add(row.fields());
        if (row.cells().size() > header.cells().size()) {
            withSurplusText.add(row.number());
        }
        if (header.fields() > 0 && row.fields() > header.fields()) {
            withSurplusFields.add(row.number());
            if (row.cells().size() > header.fields()) {
                overflowing.add(row.number());
            }
        }
        // A file of skipped rows has the surplus cells in untitled columns before the reason.
        if (reasonPlace >= 0
                && row.cell(reasonPlace).contains(PROBLEM)
                && !String.join("", row.cells().subList(titleCount, reasonPlace))
                        .isEmpty()) {
            uncorrected.add(row.number());
        }
    }

    /** Returns the rows to name in the preview. An empty surplus cell is suspicious unless all rows have it. */
    List<Integer> suspicious() {
        SortedSet<Integer> rows = new TreeSet<>(withSurplusText);
        if (!haveUntitledColumn()) {
            rows.addAll(withSurplusFields);
        }
        return List.copyOf(rows);
    }

    /** Returns the rows that must not be imported. Notes beside a table are not among them. */
    Set<Integer> shifted() {
        return reasonPlace >= 0 ? uncorrected : haveUntitledColumn() ? Set.of() : overflowing;
    }

    private boolean haveUntitledColumn() {
        return fieldCounts.size() == 1 && withSurplusFields.size() > 1;
    }
}
