package dlsms.feature.imports.hours;

import dlsms.core.hours.OpenSpan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The spreadsheet rows that apply to one day. A row that covers fewer days overrides one that covers more. Not
 * thread-safe.
 */
final class DayRows {

    /**
     * @param dayCount the number of days that the row covers
     * @param isExplicit false if the row's time cells are empty
     */
    record Row(int number, int dayCount, List<OpenSpan> open, boolean isExplicit, String reason) {}

    private final List<Row> rows = new ArrayList<>();

    void add(Row row) {
        rows.add(row);
        rows.sort(Comparator.comparing(Row::dayCount).reversed());
    }

    /** Returns whether any row gives explicit opening times or a word such as "closed", rather than empty cells. */
    boolean isExplicit() {
        return rows.stream().anyMatch(Row::isExplicit);
    }

    /** Returns the row that covers the fewest days. */
    Row mostSpecificRow() {
        return rows.getLast();
    }

    /** Returns an error message if one row closes the day and an equally specific row opens it, or empty otherwise. */
    Optional<String> findContradiction() {
        Row mostSpecificRow = mostSpecificRow();
        return rows.stream()
                .filter(row -> row.dayCount() == mostSpecificRow.dayCount()
                        && row.isExplicit()
                        && mostSpecificRow.isExplicit())
                .filter(row -> row.open().isEmpty() != mostSpecificRow.open().isEmpty())
                .findFirst()
                .map(row -> "row " + Math.min(row.number(), mostSpecificRow.number())
                        + " has other hours for the same day");
    }

    /** Returns the day's opening periods in chronological order, or an empty list if the day is closed. */
    List<OpenSpan> openSpans() {
        List<OpenSpan> open = new ArrayList<>();
        int previousDayCount = Integer.MAX_VALUE;
        for (Row row : rows) {
            boolean isOverride = row.dayCount() < previousDayCount
                    && (row.open().isEmpty() || row.open().stream().anyMatch(span -> overlaps(span, open)));
            if (isOverride) {
                open.clear();
            }
            open.addAll(row.open());
            previousDayCount = row.dayCount();
        }
        return OpenSpan.sorted(open);
    }

    private static boolean overlaps(OpenSpan span, List<OpenSpan> open) {
        return open.stream().anyMatch(each -> each.from() < span.until() && span.from() < each.until());
    }

    /** Returns the reason from the most specific row that has one, or an empty string. */
    String reason() {
        return rows.reversed().stream()
                .map(Row::reason)
                .filter(reason -> !reason.isEmpty())
                .findFirst()
                .orElse("");
    }
}
