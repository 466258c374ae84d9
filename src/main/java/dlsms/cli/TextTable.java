package dlsms.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Aligns rows in columns. If a row has fewer cells than the table has columns, its last cell may extend into the unused
 * columns.
 */
final class TextTable {

    private static final String COLUMN_SEPARATOR = "  ";

    private TextTable() {}

    static <T> String of(List<String> header, List<T> elements, Function<T, List<String>> row) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(header);
        elements.forEach(element -> rows.add(row.apply(element)));
        return of(rows);
    }

    static String of(List<List<String>> rows) {
        int columns = rows.stream().mapToInt(List::size).max().orElse(0);
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < row.size(); i++) {
                boolean mayOverflow = i == row.size() - 1 && row.size() < columns;
                widths[i] = Math.max(widths[i], mayOverflow ? 0 : row.get(i).length());
            }
        }
        var text = new StringBuilder();
        for (List<String> row : rows) {
            var line = new StringBuilder();
            for (int i = 0; i < row.size(); i++) {
                line.append(row.get(i))
                        .repeat(" ", Math.max(0, widths[i] - row.get(i).length()))
                        .append(COLUMN_SEPARATOR);
            }
            text.append(line.toString().stripTrailing()).append(System.lineSeparator());
        }
        return text.toString();
    }
}
