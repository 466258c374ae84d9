package dlsms.feature.imports;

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
     * @param days the number of days that the row covers
     * @param isSaid false if the row's time cells are empty
     */
    record Row(int number, int days, List<OpenSpan> open, boolean isSaid, String reason) {}

    private final List<Row> rows = new ArrayList<>();

    void add(Row row) {
        rows.add(row);
        rows.sort(Comparator.comparing(Row::days).reversed());
    }

    /** Returns whether any row gives explicit opening times or a word such as "closed", rather than empty cells. */
    boolean isSaid() {
        return rows.stream().anyMatch(Row::isSaid);
    }

    /** Returns an error message if one row closes the day and an equally specific row opens it, or empty otherwise. */
    Optional<String> contradiction() {
        Row last = rows.getLast();
        return rows.stream()
                .filter(row -> row.days() == last.days() && row.isSaid() && last.isSaid())
                .filter(row -> row.open().isEmpty() != last.open().isEmpty())
                .findFirst()
                .map(row -> "row " + Math.min(row.number(), last.number()) + " says otherwise for the same day");
    }

    /** Returns the day's opening periods in chronological order, or an empty list if the day is closed. */
    List<OpenSpan> open() {
        List<OpenSpan> open = new ArrayList<>();
        int days = Integer.MAX_VALUE;
        for (Row row : rows) {
            boolean isException = row.days() < days
                    && (row.open().isEmpty() || row.open().stream().anyMatch(span -> overlaps(span, open)));
            if (isException) {
                open.clear();
            }
            open.addAll(row.open());
            days = row.days();
        }
        return OpenSpan.inOrder(open);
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
