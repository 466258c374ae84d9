package dlsms.feature.imports.table;

import dlsms.core.model.value.Excerpt;
import dlsms.integration.sheet.SheetFile;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The rows that an import skips, with their reasons. The table is validated in rounds. Each round omits the rows that
 * failed earlier, which ensures that the remaining rows are valid on their own. Not thread-safe.
 */
public final class SkippedRows {

    static final int ROWS_MAX = 25_000;

    private static final int ROUNDS_MAX = 20;

    /**
     * The maximum number of {@link #addToGroup} calls in one validation round. Only a table of opening hours can reach
     * the limit: an invalid row with a date range is added to one group for each date.
     */
    static final int GROUP_MEMBERSHIPS_MAX = 500_000;

    private final boolean isSkippingAllowed;
    private final SortedMap<Integer, ImportReport.Problem> reasonsByRow = new TreeMap<>();
    private List<Integer> shiftedRows = List.of();
    private boolean isFileOfSkippedRows;
    private boolean hasFileProblem;
    private int roundCount;

    // The fields below belong to the current round.
    private final SortedMap<Integer, ImportReport.Problem> roundProblems = new TreeMap<>();
    private final BitSet problemRows = new BitSet();
    private RowGroups groups = new RowGroups();
    private int membershipCount;

    /** @param isSkippingAllowed false if any problem prevents the whole import */
    public SkippedRows(boolean isSkippingAllowed) {
        this.isSkippingAllowed = isSkippingAllowed;
    }

    boolean isSkippingAllowed() {
        return isSkippingAllowed;
    }

    boolean isEmpty() {
        return reasonsByRow.isEmpty();
    }

    boolean contains(SheetFile.Line line) {
        return reasonsByRow.containsKey(line.row());
    }

    /** Returns whether this round has found a problem in the row. */
    public boolean hasProblem(int row) {
        return roundProblems.containsKey(row);
    }

    /**
     * Records the table's shifted rows, that is, the rows with more cells than there are column titles. Remarks and
     * other ignored rows are left out.
     */
    public void recordShiftedRows(SheetFile.Table table) {
        if (!table.shiftedRows().isEmpty()) {
            shiftedRows = table.lines().stream()
                    .map(SheetFile.Line::row)
                    .filter(table.shiftedRows()::contains)
                    .toList();
        }
    }

    /** Returns the rows that have more cells than there are column titles, and that are not skipped yet. */
    List<Integer> remainingShiftedRows() {
        return shiftedRows.stream()
                .filter(row -> !reasonsByRow.containsKey(row))
                .toList();
    }

    /** Records that the table consists of the rows that an earlier import has skipped. */
    void setFileOfSkippedRows() {
        isFileOfSkippedRows = true;
    }

    public boolean isFileOfSkippedRows() {
        return isFileOfSkippedRows;
    }

    /** Returns whether records can be reported as missing, which requires a complete file with no skipped rows. */
    public boolean canFindMissing() {
        return reasonsByRow.isEmpty() && !isFileOfSkippedRows;
    }

    /** Records a problem. If its row has already been skipped, it counts as a problem of the whole file. */
    void recordProblem(ImportReport.Problem problem) {
        problemRows.set(problem.row(), problem.row() > 0);
        if (problem.row() == 0 || reasonsByRow.containsKey(problem.row())) {
            recordFileProblem();
        } else if (isSkippingAllowed && roundProblems.size() <= ROWS_MAX) {
            roundProblems.merge(problem.row(), problem, SkippedRows::merge);
        }
    }

    /** Returns the number of rows in which this round has found problems. */
    int problemRowCount() {
        return problemRows.cardinality();
    }

    private static ImportReport.Problem merge(ImportReport.Problem first, ImportReport.Problem next) {
        return new ImportReport.Problem(
                first.row(), first.column(), Excerpt.of(first.text() + "; " + formatProblem(next)));
    }

    private static String formatProblem(ImportReport.Problem problem) {
        return (problem.column().isEmpty() ? "" : problem.column() + ": ") + problem.text();
    }

    /** Records that skipping rows can't solve a problem. */
    void recordFileProblem() {
        hasFileProblem = true;
    }

    /** Declares for this round that the rows with the same key are either all imported or all skipped. */
    public void addToGroup(int row, String key) {
        if (isSkippingAllowed && ++membershipCount <= GROUP_MEMBERSHIPS_MAX) {
            groups.add(row, key);
        }
    }

    /** Returns whether the round has found problems, and all of them are in rows that can be skipped. */
    public boolean canSkipMore() {
        return !hasFileProblem && !roundProblems.isEmpty();
    }

    /**
     * Returns whether validation must go on until every problem is found. This is necessary as long as the import can
     * still succeed by skipping the invalid rows.
     */
    boolean needsAllProblems() {
        return canSkipMore() && reasonsByRow.size() + roundProblems.size() <= ROWS_MAX;
    }

    /**
     * Ends the validation round: skips each row that has a problem, and all other rows of its group. Returns an error
     * message if this exceeds a limit.
     */
    Optional<String> endRound() {
        Map<Integer, Integer> causeRowByGroup = new HashMap<>();
        roundProblems.keySet().forEach(row -> causeRowByGroup.putIfAbsent(groups.groupOf(row), row));
        reasonsByRow.putAll(roundProblems);
        for (int row : groups.groupedRows()) {
            Integer causeRow = causeRowByGroup.get(groups.groupOf(row));
            if (causeRow != null) {
                reasonsByRow.putIfAbsent(
                        row, new ImportReport.Problem(row, "", "can be imported only together with row " + causeRow));
            }
        }
        boolean exceedsRoundLimits = ++roundCount > ROUNDS_MAX || membershipCount > GROUP_MEMBERSHIPS_MAX;
        roundProblems.clear();
        problemRows.clear();
        groups = new RowGroups();
        membershipCount = 0;
        if (reasonsByRow.size() > ROWS_MAX) {
            return Optional.of("more than " + ROWS_MAX + " rows would be skipped (limit skippedRowsMax)");
        }
        return exceedsRoundLimits
                ? Optional.of("too many of the invalid rows depend on each other (limit skipRoundsMax)")
                : Optional.empty();
    }

    int count() {
        return reasonsByRow.size();
    }

    /** Returns the first {@link ImportReport#LISTED_MAX} reasons. */
    List<ImportReport.Problem> listedReasons() {
        return reasonsByRow.values().stream().limit(ImportReport.LISTED_MAX).toList();
    }

    /** Returns the row's reason as shown in the file of skipped rows, or empty if the row is not skipped. */
    Optional<String> reason(int row) {
        return Optional.ofNullable(reasonsByRow.get(row)).map(problem -> "Row " + row + ": " + formatProblem(problem));
    }
}
