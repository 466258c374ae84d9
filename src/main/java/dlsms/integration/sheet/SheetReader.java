package dlsms.integration.sheet;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads tables from Excel files, or from text files in any encoding and with any separator. Titles and notes may
 * precede the header row, and columns may be in any order.
 */
public final class SheetReader {

    /** The number of rows at the top of a file that are searched for the header row. */
    private static final int HEADER_ROWS = 20;

    private final List<Column> known;
    private final List<Column> needed;
    private final Set<String> leftOut; // titles of ignored columns

    /** @param needed a table must have at least one of these columns */
    public SheetReader(List<Column> known, Column... needed) {
        this(known, List.of(needed), Set.of());
    }

    private SheetReader(List<Column> known, List<Column> needed, Set<String> leftOut) {
        this.known = known;
        this.needed = needed;
        this.leftOut = leftOut;
    }

    /**
     * Returns a reader for a table whose columns the user has assigned by hand.
     *
     * @param assigned maps titles in the table to column names; an empty name means that the column is ignored
     */
    public SheetReader with(Map<String, String> assigned) {
        UnaryOperator<Column> titled = column -> column.titled(assigned);
        return new SheetReader(
                known.stream().map(titled).toList(),
                needed.stream().map(titled).toList(),
                assigned.keySet().stream()
                        .filter(title -> assigned.get(title).isEmpty())
                        .collect(Collectors.toSet()));
    }

    /** Returns the names of the columns that a table may have. */
    public List<String> names() {
        return known.stream().map(Column::name).toList();
    }

    /**
     * A candidate header row.
     *
     * @param columns the recognized columns, by position
     */
    private record Header(RawRows rows, int at, Map<Integer, Column> columns) {}

    /**
     * Reads a file. Never throws an exception, even for a malformed file.
     *
     * @param encoding the encoding of a text file, or empty to detect it
     */
    public SheetFile read(byte[] file, Optional<Charset> encoding) {
        if (isOldExcel(file)) {
            return new SheetFile.Unreadable(
                    "this is a file of an old Excel, or has a password: save it as .xlsx or as CSV without one");
        }
        List<RawRows> candidates = XlsxRows.isOne(file) ? XlsxRows.read(file) : CsvRows.read(file, encoding);
        if (candidates.isEmpty()) {
            return new SheetFile.Unreadable("this is no table that Excel has written, or it is damaged or too large");
        }
        List<Header> headers =
                candidates.stream().flatMap(rows -> header(rows).stream()).toList();
        return headers.stream()
                .max(Comparator.comparing(header -> header.columns().size()))
                .map(best -> XlsxRows.isOne(file) ? onlyOne(best, headers) : table(best))
                .orElseGet(() -> new SheetFile.Unreadable(
                        "none of the first " + HEADER_ROWS + " rows has the title of a column '"
                                + needed.getFirst().name() + "'. Titles are " + String.join(", ", names()),
                        likelyTitles(candidates)));
    }

    /**
     * Returns the best-matching sheet's table. Fails if several sheets match equally well, such as this year's and last
     * year's.
     */
    private SheetFile onlyOne(Header best, List<Header> headers) {
        List<String> equal = headers.stream()
                .filter(header -> header.columns().size() == best.columns().size()
                        && !lines(header).isEmpty())
                .map(header -> header.rows().format())
                .toList();
        return equal.size() > 1
                ? new SheetFile.Unreadable("several sheets have such a table: " + String.join("; ", equal)
                        + ". Save the one that is meant as a file of its own")
                : table(best);
    }

    /** Guesses the column titles by taking the fullest row near the top of the file. */
    private static List<String> likelyTitles(List<RawRows> candidates) {
        return candidates.stream()
                .flatMap(rows -> rows.rows().stream().limit(HEADER_ROWS))
                .map(row -> row.cells().stream()
                        .filter(cell -> !cell.isEmpty())
                        .distinct()
                        .toList())
                .reduce(List.of(), (most, next) -> next.size() > most.size() ? next : most);
    }

    private static boolean isOldExcel(byte[] file) {
        return file.length > 1 && (file[0] & 0xFF) == 0xD0 && (file[1] & 0xFF) == 0xCF;
    }

    private Optional<Header> header(RawRows rows) {
        return IntStream.range(0, Math.min(HEADER_ROWS, rows.rows().size()))
                .mapToObj(at -> new Header(rows, at, columns(rows.rows().get(at))))
                .filter(header -> needed.stream().anyMatch(header.columns()::containsValue))
                .max(Comparator.comparing(header -> header.columns().size()));
    }

    private Map<Integer, Column> columns(RawRows.Row row) {
        Map<Integer, Column> columns = columns(row, Column::isCalled);
        Set<Column> found = Set.copyOf(columns.values());
        columns(row, Column::isPerhapsCalled).forEach((place, column) -> {
            if (!found.contains(column)) {
                columns.putIfAbsent(place, column);
            }
        });
        return columns;
    }

    private Map<Integer, Column> columns(RawRows.Row row, BiPredicate<Column, String> isCalled) {
        var columns = new TreeMap<Integer, Column>();
        for (int place = 0; place < row.cells().size(); place++) {
            String title = row.cells().get(place);
            Optional<Column> column =
                    known.stream().filter(each -> isCalled.test(each, title)).findFirst();
            if (column.isPresent()) {
                columns.put(place, column.get());
            }
        }
        return columns;
    }

    private SheetFile table(Header header) {
        RawRows rows = header.rows();
        if (rows.brokenOff().isPresent()) {
            return new SheetFile.Unreadable(rows.brokenOff().get());
        }
        if (rows.rows().size() > RawRows.MAX) {
            return new SheetFile.Unreadable("it has more than " + RawRows.MAX + " rows: make several files of it");
        }
        List<String> names =
                header.columns().values().stream().map(Column::name).toList();
        Optional<String> twice = names.stream()
                .filter(name -> names.indexOf(name) != names.lastIndexOf(name))
                .findFirst();
        List<String> titles = rows.rows().get(header.at()).cells();
        if (twice.isPresent()) {
            return new SheetFile.Unreadable("two columns are titled as '" + twice.get() + "': "
                    + header.columns().entrySet().stream()
                            .filter(column -> column.getValue().name().equals(twice.get()))
                            .map(column -> "'" + titles.get(column.getKey()) + "'")
                            .collect(Collectors.joining(" and "))
                    + ". Give those that mean something else another title");
        }
        List<String> ignored = IntStream.range(0, titles.size())
                .filter(place -> !header.columns().containsKey(place))
                .mapToObj(titles::get)
                .filter(title -> !title.isEmpty())
                .toList();
        var all = new LinkedHashMap<String, String>();
        for (int place = 0; place < titles.size(); place++) {
            if (!titles.get(place).isEmpty()) {
                all.putIfAbsent(
                        titles.get(place),
                        Optional.ofNullable(header.columns().get(place))
                                .map(Column::name)
                                .orElse(""));
            }
        }
        return new SheetFile.Table(rows.format(), names, ignored, all, lines(header));
    }

    private List<SheetFile.Line> lines(Header header) {
        List<RawRows.Row> rows = header.rows().rows();
        List<SheetFile.Line> lines = new ArrayList<>();
        RawRows.Row titles = rows.get(header.at());
        for (RawRows.Row row : rows.subList(header.at() + 1, rows.size())) {
            // Skip empty rows and repeated header rows, which reports print on each page.
            if (!row.isEmpty() && !row.cells().equals(titles.cells())) {
                var cells = new HashMap<String, String>();
                header.columns()
                        .forEach((place, column) -> cells.put(
                                column.name(),
                                place < row.cells().size() ? row.cells().get(place) : ""));
                lines.add(new SheetFile.Line(row.number(), cells, others(header, row)));
            }
        }
        return lines;
    }

    private Map<String, String> others(Header header, RawRows.Row row) {
        List<String> titles = header.rows().rows().get(header.at()).cells();
        var others = new LinkedHashMap<String, String>();
        for (int place = 0; place < row.cells().size(); place++) {
            String cell = row.cells().get(place);
            if (!cell.isEmpty() && !header.columns().containsKey(place)) {
                String title = place < titles.size() ? titles.get(place) : "";
                if (!leftOut.contains(title)) {
                    others.putIfAbsent(title.isEmpty() ? "column " + (place + 1) : title, cell);
                }
            }
        }
        return others;
    }
}
