package dlsms.feature.imports;

import dlsms.core.hours.OpenSpan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The rows of a table for one day. A row for few days is an exception to one for more. One thread. */
final class DayRows {

    /** @param days for which the row is @param isSaid false: its cells for times are empty */
    record Row(int number, int days, List<OpenSpan> open, boolean isSaid, String reason) {}

    private final List<Row> rows = new ArrayList<>();

    void add(Row row) {
        rows.add(row);
        rows.sort(Comparator.comparing(Row::days).reversed());
    }

    /** Whether a time or a word says when it is open, and not only empty cells. */
    boolean isSaid() {
        return rows.stream().anyMatch(Row::isSaid);
    }

    /** Two rows of which one closes the day and the other opens it. Empty: they agree. */
    Optional<String> contradiction() {
        Row last = rows.getLast();
        return rows.stream()
                .filter(row -> row.days() == last.days() && row.isSaid() && last.isSaid())
                .filter(row -> row.open().isEmpty() != last.open().isEmpty())
                .findFirst()
                .map(row -> "row " + Math.min(row.number(), last.number()) + " says otherwise for the same day");
    }

    /** In the order of the day. Empty: it is closed. */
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

    /** That of the row for the fewest days, if it has one. */
    String reason() {
        return rows.reversed().stream()
                .map(Row::reason)
                .filter(reason -> !reason.isEmpty())
                .findFirst()
                .orElse("");
    }
}
