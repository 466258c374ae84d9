package dlsms.integration.sheet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads tables from Excel files, or from text files in any encoding and with any separator. Titles and notes may
 * precede the header row, and columns may be in any order.
 */
public final class SheetReader {

    /** The number of rows at the top of a file that are searched for the header row. */
    private static final int HEADER_SEARCH_ROWS = 20;

    /**
     * The unsupported workbook formats that are also ZIP archives. Each key is the name of a ZIP entry that identifies
     * the format.
     */
    private static final Map<String, String> UNSUPPORTED_WORKBOOKS = Map.of(
            "content.xml", "an OpenDocument file (.ods)",
            "Index/Document.iwa", "an Apple Numbers file",
            "xl/workbook.bin", "a binary Excel file (.xlsb)");

    private final List<Column> knownColumns;
    private final List<Column> keyColumns;
    private final Mapping mapping;
    private final List<ProductMapping> products;

    /** @param keyColumns a table must have at least one of these columns */
    public SheetReader(List<Column> knownColumns, Column... keyColumns) {
        this(knownColumns, List.of(keyColumns), Mapping.NONE, List.of());
    }

    private SheetReader(
            List<Column> knownColumns, List<Column> keyColumns, Mapping mapping, List<ProductMapping> products) {
        this.knownColumns = knownColumns;
        this.keyColumns = keyColumns;
        this.mapping = mapping;
        this.products = products;
    }

    /**
     * Returns a reader that uses these mappings to identify columns. The reader doesn't replace any cell values; call
     * {@link Mapping#applyTo} for that.
     */
    public SheetReader withMappings(Mapping chosen, List<ProductMapping> productMappings) {
        return new SheetReader(knownColumns, keyColumns, chosen, productMappings);
    }

    /** Returns the names of the columns that a table may have. */
    public List<String> columnNames() {
        return knownColumns.stream().map(Column::name).toList();
    }

    /**
     * A candidate header row.
     *
     * @param formattedPositions the positions of the columns that are read as their number formats show them
     */
    private record Header(
            RawRows rows, int rowIndex, RawRows.Row titleCells, HeaderRow headerRow, List<Integer> formattedPositions) {

        /** Reads the rows below the header, except empty rows and the headers that reports repeat on each page. */
        Optional<RawRows.Failure> readData(Predicate<RawRows.Row> visitor) throws IOException {
            var position = new AtomicInteger();
            return rows.read(row -> position.getAndIncrement() <= rowIndex
                    || row.cells().isEmpty()
                    || row.cells().equals(headerRow.titles())
                    || visitor.test(row.withFormatsApplied(formattedPositions)));
        }

        boolean hasData() throws IOException {
            var hasRow = new AtomicBoolean();
            readData(row -> {
                hasRow.set(true);
                return false;
            });
            return hasRow.get();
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
            return ZipParts.isArchive(file)
                    ? readWorkbook(new ZipParts(file, budget), budget)
                    : readText(CsvRows.of(file, encoding, budget), budget);
        } catch (FileLimit.Exceeded e) {
            return new SheetFile.Unreadable(e.getMessage());
        } catch (TextFile.UnknownEncodingException e) {
            return new SheetFile.Unreadable(
                    e.getMessage() + ": save it as .xlsx or as CSV in UTF-8, or name its encoding with --encoding");
        } catch (IOException e) {
            return new SheetFile.Unreadable("this is no table that Excel has written, or it is damaged");
        }
    }

    /** Rereads the titles and rows that a table came from, applying number formats but no mapping. */
    void rereadRows(
            byte[] file,
            Optional<Charset> encoding,
            SheetFile.Table table,
            Consumer<List<String>> titles,
            Predicate<RawRows.Row> visitor) {
        var budget = new ReadBudget();
        try {
            RawRows rows = (ZipParts.isArchive(file)
                            ? XlsxWorkbook.readVisibleSheets(new ZipParts(file, budget), budget)
                            : CsvRows.of(file, encoding, budget))
                    .stream()
                            .filter(each -> table.format().startsWith(each.format()))
                            .findFirst()
                            .orElseThrow();
            Header header = findHeader(rows).orElseThrow();
            titles.accept(header.headerRow().titles());
            header.readData(visitor);
        } catch (IOException e) {
            throw new UncheckedIOException("the file could be read before", e);
        }
    }

    private SheetFile readText(List<RawRows> separators, ReadBudget budget) throws IOException {
        List<RawRows> bestCandidates = findBestCandidates(separators);
        return bestCandidates.isEmpty()
                ? missingHeaderError(separators)
                : readTable(bestCandidates.getFirst(), "", budget);
    }

    /** Reads the sheet with the most recognized columns. Fails if several sheets with data match equally well. */
    private SheetFile readWorkbook(ZipParts parts, ReadBudget budget) throws IOException {
        Optional<String> other =
                UNSUPPORTED_WORKBOOKS.keySet().stream().filter(parts::has).findAny();
        if (other.isPresent()) {
            return new SheetFile.Unreadable("this is " + UNSUPPORTED_WORKBOOKS.get(other.get())
                    + ", which can't be imported: open it, and save or export it as .xlsx or as CSV");
        }
        List<RawRows> sheets = XlsxWorkbook.readVisibleSheets(parts, budget);
        List<RawRows> sheetsWithData = new ArrayList<>();
        for (RawRows sheet : sheets) {
            Optional<Header> header = findHeader(sheet);
            if (header.isPresent() && header.get().hasData()) {
                sheetsWithData.add(sheet);
            }
        }
        List<RawRows> bestCandidates = findBestCandidates(sheetsWithData.isEmpty() ? sheets : sheetsWithData);
        if (bestCandidates.isEmpty()) {
            return missingHeaderError(sheets);
        }
        if (bestCandidates.size() > 1 && !sheetsWithData.isEmpty()) {
            return new SheetFile.Unreadable("several sheets have such a table: "
                    + bestCandidates.stream().map(RawRows::format).collect(Collectors.joining("; "))
                    + ". Save the one that is meant as a file of its own");
        }
        return readTable(bestCandidates.getFirst(), unreadSheetsRemark(sheets, bestCandidates.getFirst()), budget);
    }

    /** Returns a remark that names the other sheets, except empty ones. */
    private static String unreadSheetsRemark(List<RawRows> sheets, RawRows chosen) throws IOException {
        List<String> names = new ArrayList<>();
        for (RawRows sheet : sheets) {
            if (sheet != chosen && sheet instanceof XlsxRows other && !other.isEmpty()) {
                names.add("'" + other.name() + "'");
            }
        }
        return names.isEmpty()
                ? ""
                : ", without the sheet" + (names.size() == 1 ? " " : "s ") + SheetFile.formatList(names);
    }

    /** Returns the candidates with the most recognized columns. Their headers are not kept, as they may be large. */
    private List<RawRows> findBestCandidates(List<RawRows> candidates) throws IOException {
        var byColumnCount = new TreeMap<Integer, List<RawRows>>();
        for (RawRows rows : candidates) {
            findHeader(rows)
                    .ifPresent(header -> byColumnCount
                            .computeIfAbsent(header.headerRow().columns().size(), count -> new ArrayList<>())
                            .add(rows));
        }
        return byColumnCount.isEmpty() ? List.of() : byColumnCount.lastEntry().getValue();
    }

    /**
     * Returns the error for a file without a recognizable header row. The error lists the probable column titles, which
     * are taken from the row near the top that has the most non-empty cells.
     */
    private SheetFile missingHeaderError(List<RawRows> candidates) throws IOException {
        List<String> fullestRow = List.of();
        for (RawRows rows : candidates) {
            List<RawRows.Row> top = new ArrayList<>();
            Optional<RawRows.Failure> failure = readFirstRows(rows, top);
            if (failure.filter(RawRows.Failure::isLimitExceeded).isPresent()) {
                return new SheetFile.Unreadable(failure.get().message());
            }
            fullestRow = top.stream()
                    .map(row -> row.cells().stream()
                            .filter(cell -> !cell.isEmpty())
                            .distinct()
                            .toList())
                    .reduce(fullestRow, (most, next) -> next.size() > most.size() ? next : most);
        }
        String name = keyColumns.getFirst().name();
        return new SheetFile.Unreadable(
                "none of the first " + HEADER_SEARCH_ROWS + " rows has the title of a column"
                        + (mapping.fixedValues().containsKey(name) ? "" : " '" + name + "'") + ". Titles are "
                        + String.join(", ", columnNames()),
                parseHeaderRow(fullestRow).namesByTitle());
    }

    private static Optional<RawRows.Failure> readFirstRows(RawRows rows, List<RawRows.Row> top) throws IOException {
        return rows.read(row -> top.add(row) && top.size() < HEADER_SEARCH_ROWS);
    }

    private static boolean isOldExcel(byte[] file) {
        return file.length > 1 && (file[0] & 0xFF) == 0xD0 && (file[1] & 0xFF) == 0xCF;
    }

    private Optional<Header> findHeader(RawRows rows) throws IOException {
        List<RawRows.Row> top = new ArrayList<>();
        readFirstRows(rows, top); // a failure is reported only if this candidate is chosen
        return IntStream.range(0, top.size())
                .mapToObj(index -> {
                    HeaderRow titles = parseHeaderRow(top.get(index).cells());
                    return new Header(
                            rows, index, top.get(index), titles, positionsOf(Column.Content.AS_SHOWN, titles));
                })
                .filter(header -> isHeader(header.headerRow()))
                .max(Comparator.comparing(header -> header.headerRow().columns().size()));
    }

    private HeaderRow parseHeaderRow(List<String> titles) {
        return new HeaderRow(titles, knownColumns, mapping, products);
    }

    private boolean isHeader(HeaderRow row) {
        return row.product().isPresent()
                || WeekdayColumns.isGrid(row.columns().values())
                || !row.columns().isEmpty()
                        && keyColumns.stream()
                                .map(Column::name)
                                .anyMatch(name -> row.columns().containsValue(name)
                                        || mapping.fixedValues().containsKey(name));
    }

    private SheetFile readTable(RawRows rows, String remark, ReadBudget budget) throws IOException {
        Header header = findHeader(rows).orElseThrow();
        HeaderRow top = header.headerRow();
        var lines = new PackedLines(top.titles(), top.columns(), top.ignoredTitles(), budget);
        List<Integer> datePositions = positionsOf(Column.Content.DATES, top);
        var swapDetector = new SwappedDateDetector();
        List<Integer> hiddenRows = new ArrayList<>();
        var extraCells = new ExtraCellDetector(header.titleCells());
        Optional<RawRows.Failure> failure = header.readData(row -> {
            lines.add(row);
            datePositions.forEach(position -> swapDetector.add(row.cell(position), row.number()));
            if (row.isHidden()) {
                hiddenRows.add(row.number());
            }
            extraCells.add(row);
            return true;
        });
        if (failure.isPresent()) {
            return new SheetFile.Unreadable(failure.get().message());
        }
        String rowRemarks = formatRowsRemark("including the hidden or filtered", hiddenRows)
                + formatRowsRemark("with more cells than titles in", extraCells.suspiciousRows())
                + swapDetector.yearFirstWarning();
        return top.checkDuplicates()
                .or(swapDetector::findSwapError)
                .<SheetFile>map(message -> new SheetFile.Unreadable(message, top.namesByTitle()))
                .orElseGet(() -> new SheetFile.Table(
                        rows.format() + remark + rowRemarks + top.describeMapping(),
                        top.columns().values().stream().distinct().toList(),
                        top.namesByTitle(),
                        top.product(),
                        lines.lines(),
                        extraCells.shiftedRows()));
    }

    private static String formatRowsRemark(String remark, List<Integer> rows) {
        return rows.isEmpty() ? "" : ", " + remark + " " + SheetFile.formatRows(rows);
    }

    private List<Integer> positionsOf(Column.Content content, HeaderRow top) {
        List<String> names = knownColumns.stream()
                .filter(column -> column.content() == content)
                .map(Column::name)
                .toList();
        return top.columns().keySet().stream()
                .filter(position -> names.contains(top.columns().get(position)))
                .toList();
    }
}
