package dlsms.integration.sheet;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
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
    private record Header(RawRows rows, int at, List<String> titles, Map<Integer, Column> columns) {

        /** Reads the rows below the header, except empty rows and the headers that reports repeat on each page. */
        Optional<RawRows.Failure> readData(Predicate<RawRows.Row> visitor) throws IOException {
            var position = new AtomicInteger();
            return rows.read(row -> position.getAndIncrement() <= at
                    || row.cells().isEmpty()
                    || row.cells().equals(titles)
                    || visitor.test(row));
        }

        boolean hasData() throws IOException {
            var found = new AtomicBoolean();
            readData(row -> {
                found.set(true);
                return false;
            });
            return found.get();
        }
    }

    /**
     * Reads a file as a stream. A file that is malformed or exceeds a {@link FileLimit} is unreadable.
     *
     * @param encoding the encoding of a text file, or empty to detect it
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     */
    public SheetFile read(byte[] file, Optional<Charset> encoding) {
        if (isOldExcel(file)) {
            return new SheetFile.Unreadable(
                    "this is a file of an old Excel, or has a password: save it as .xlsx or as CSV without one");
        }
        var budget = new ReadBudget();
        try {
            boolean isWorkbook = ZipParts.isArchive(file);
            List<RawRows> candidates =
                    isWorkbook ? XlsxWorkbook.sheets(file, budget) : CsvRows.of(file, encoding, budget);
            List<RawRows> best = bestMatches(candidates);
            if (best.isEmpty()) {
                return withoutHeader(candidates);
            }
            return isWorkbook && best.size() > 1 ? onlyOne(best, budget) : table(best.getFirst(), budget);
        } catch (FileLimit.Exceeded e) {
            return new SheetFile.Unreadable(e.getMessage());
        } catch (IOException e) {
            return new SheetFile.Unreadable("this is no table that Excel has written, or it is damaged");
        }
    }

    /** Returns the candidates with the most recognized columns. Their headers are not kept, as they may be large. */
    private List<RawRows> bestMatches(List<RawRows> candidates) throws IOException {
        var byColumns = new TreeMap<Integer, List<RawRows>>();
        for (RawRows rows : candidates) {
            header(rows)
                    .ifPresent(header -> byColumns
                            .computeIfAbsent(header.columns().size(), count -> new ArrayList<>())
                            .add(rows));
        }
        return byColumns.isEmpty() ? List.of() : byColumns.lastEntry().getValue();
    }

    /** Chooses among equally good sheets. Fails if several have data, such as this year's and last year's. */
    private SheetFile onlyOne(List<RawRows> sheets, ReadBudget budget) throws IOException {
        List<RawRows> filled = new ArrayList<>();
        for (RawRows sheet : sheets) {
            if (header(sheet).orElseThrow().hasData()) {
                filled.add(sheet);
            }
        }
        return filled.size() > 1
                ? new SheetFile.Unreadable("several sheets have such a table: "
                        + filled.stream().map(RawRows::format).collect(Collectors.joining("; "))
                        + ". Save the one that is meant as a file of its own")
                : table(sheets.getFirst(), budget);
    }

    /** Explains why no header was found, and guesses the titles by taking the fullest row near the top of the file. */
    private SheetFile withoutHeader(List<RawRows> candidates) throws IOException {
        List<String> fullest = List.of();
        for (RawRows rows : candidates) {
            List<RawRows.Row> top = new ArrayList<>();
            Optional<RawRows.Failure> failure = readTop(rows, top);
            if (failure.filter(RawRows.Failure::isLimit).isPresent()) {
                return new SheetFile.Unreadable(failure.get().why());
            }
            fullest = top.stream()
                    .map(row -> row.cells().stream()
                            .filter(cell -> !cell.isEmpty())
                            .distinct()
                            .toList())
                    .reduce(fullest, (most, next) -> next.size() > most.size() ? next : most);
        }
        return new SheetFile.Unreadable(
                "none of the first " + HEADER_ROWS + " rows has the title of a column '"
                        + needed.getFirst().name() + "'. Titles are " + String.join(", ", names()),
                fullest);
    }

    private static Optional<RawRows.Failure> readTop(RawRows rows, List<RawRows.Row> top) throws IOException {
        return rows.read(row -> top.add(row) && top.size() < HEADER_ROWS);
    }

    private static boolean isOldExcel(byte[] file) {
        return file.length > 1 && (file[0] & 0xFF) == 0xD0 && (file[1] & 0xFF) == 0xCF;
    }

    private Optional<Header> header(RawRows rows) throws IOException {
        List<RawRows.Row> top = new ArrayList<>();
        readTop(rows, top); // a failure is reported only if this candidate is chosen
        return IntStream.range(0, top.size())
                .mapToObj(at -> new Header(rows, at, top.get(at).cells(), columns(top.get(at))))
                .filter(header -> needed.stream().anyMatch(header.columns()::containsValue))
                .max(Comparator.comparing(header -> header.columns().size()));
    }

    private Map<Integer, Column> columns(RawRows.Row row) {
        List<String> keys = row.cells().stream().map(Column::key).toList();
        Map<Integer, Column> columns = columns(keys, Column::titles);
        Set<Column> found = Set.copyOf(columns.values());
        columns(keys, Column::vague).forEach((place, column) -> {
            if (!found.contains(column)) {
                columns.putIfAbsent(place, column);
            }
        });
        return columns;
    }

    private Map<Integer, Column> columns(List<String> keys, Function<Column, Set<String>> accepted) {
        var columns = new TreeMap<Integer, Column>();
        for (int place = 0; place < keys.size(); place++) {
            String key = keys.get(place);
            Optional<Column> column = known.stream()
                    .filter(each -> accepted.apply(each).contains(key))
                    .findFirst();
            if (column.isPresent()) {
                columns.put(place, column.get());
            }
        }
        return columns;
    }

    private SheetFile table(RawRows rows, ReadBudget budget) throws IOException {
        Header header = header(rows).orElseThrow();
        var lines = new PackedLines(header.titles(), header.columns(), leftOut, budget);
        Optional<RawRows.Failure> failure = header.readData(row -> {
            lines.add(row);
            return true;
        });
        return failure.isPresent() ? new SheetFile.Unreadable(failure.get().why()) : table(header, lines.lines());
    }

    private static SheetFile table(Header header, List<SheetFile.Line> lines) {
        List<String> names =
                header.columns().values().stream().map(Column::name).toList();
        Optional<String> twice = names.stream()
                .filter(name -> names.indexOf(name) != names.lastIndexOf(name))
                .findFirst();
        List<String> titles = header.titles();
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
        return new SheetFile.Table(header.rows().format(), names, ignored, all, lines);
    }
}
