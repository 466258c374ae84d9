package dlsms.integration.sheet;

import dlsms.integration.sheet.dates.DateOrderDetector;
import dlsms.integration.sheet.dates.SwappedDateDetector;
import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.ReadBudget;
import dlsms.integration.sheet.text.CsvRows;
import dlsms.integration.sheet.text.RawRows;
import dlsms.integration.sheet.text.TextFile;
import dlsms.integration.sheet.workbook.XlsxRows;
import dlsms.integration.sheet.workbook.XlsxWorkbook;
import dlsms.integration.sheet.workbook.ZipParts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads tables from Excel files, or from text files with any separator. Titles and notes may
 * precede the header row, and columns may be in any order.
 */
public final class SheetReader {

    /** The number of rows at the top of a file that are searched for the header row. */
    private static final int HEADER_SEARCH_ROWS = 20;

    /** The length to which a row is shortened when it is offered as the header row. */
    private static final int CHOICE_CHARS_MAX = 60;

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

    /**
     * Returns a reader that also accepts labels as fallback titles, except those that are a title already.
     *
     * @param labels returns the labels for a column's name
     */
    public SheetReader withLabels(Function<String, Stream<String>> labels) {
        Set<String> taken = knownColumns.stream()
                .flatMap(column -> Stream.of(column.titles(), column.fallbackTitles(), column.proposedTitles()))
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
        List<Column> columns = knownColumns.stream()
                .map(column -> column.withFallbackTitles(Stream.concat(
                                column.fallbackTitles().stream(),
                                labels.apply(column.name())
                                        .map(Column::key)
                                        .filter(key -> !key.isEmpty() && !taken.contains(key)))
                        .toArray(String[]::new)))
                .toList();
        return new SheetReader(columns, keyColumns, mapping, products);
    }

    /** Returns the names of the columns that a table may have. */
    public List<String> columnNames() {
        return knownColumns.stream().map(Column::name).toList();
    }

    /**
     * Proposes a column for the titles that the import ignores, unless the user has mapped the title or the table
     * already has that column.
     *
     * @param titles maps a file's titles to the names of their columns
     */
    public SequencedMap<String, String> proposeColumns(Map<String, String> titles) {
        Set<String> mappedTitles =
                mapping.columns().keySet().stream().map(Column::key).collect(Collectors.toSet());
        var proposals = new LinkedHashMap<String, String>();
        titles.forEach((title, name) -> {
            String key = Column.key(title);
            knownColumns.stream()
                    .filter(column ->
                            name.isEmpty() && column.proposedTitles().contains(key) && !mappedTitles.contains(key))
                    .map(Column::name)
                    .filter(column -> !titles.containsValue(column)
                            && !proposals.containsValue(column)
                            && !mapping.fixedValues().containsKey(column))
                    .forEach(column -> proposals.put(title, column));
        });
        return proposals;
    }

    /**
     * A candidate header row.
     *
     * @param formattedPositions the positions of the columns that are read as their number formats show them
     * @param hasMappedValue whether the user has mapped a title that looks like one of its column's values
     */
    private record Header(
            RawRows rows,
            SheetFile.TitleRow titleRow,
            RawRows.Row titleCells,
            HeaderRow headerRow,
            List<Integer> formattedPositions,
            boolean hasMappedValue) {

        /** Reads the rows below the header, except empty rows and the headers that reports repeat on each page. */
        Optional<RawRows.Failure> readData(Predicate<RawRows.Row> visitor) throws IOException {
            return rows.read(row -> row.number() <= titleCells.number()
                    || row.cells().isEmpty()
                    || titleCells.number() > 0 && row.cells().equals(headerRow.titles())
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
     * @param encoding the encoding of a text file without a byte order mark, or empty for UTF-8
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     */
    public SheetFile read(byte[] file, Optional<Charset> encoding) {
        if (isOldExcel(file)) {
            return new SheetFile.Unreadable(
                    "this is an old Excel file, or it has a password: save it as .xlsx or CSV, without a password");
        }
        var budget = new ReadBudget();
        try {
            return ZipParts.isArchive(file)
                    ? readWorkbook(new ZipParts(file, budget), budget)
                    : readText(CsvRows.of(file, encoding, budget), budget);
        } catch (FileLimit.Exceeded e) {
            return new SheetFile.Unreadable(e.getMessage());
        } catch (TextFile.UndecodableException e) {
            return new SheetFile.Unreadable(
                    e.getMessage(), new LinkedHashMap<>(), SheetFile.TitleRow.NONE, e.needsEncoding());
        } catch (IOException e) {
            return new SheetFile.Unreadable("this file is not an Excel workbook, or it is damaged");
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
        List<RawRows> candidates = mapping.hasTitles()
                ? separators
                : List.of(rankSeparators(separators).getFirst());
        List<RawRows> bestCandidates = findBestCandidates(candidates);
        return bestCandidates.isEmpty()
                ? missingHeaderError(mapping.hasTitles() ? rankSeparators(separators) : candidates)
                : readTable(bestCandidates.getFirst(), "", budget);
    }

    /**
     * Orders the separators for a file without known titles, by the number of cells in the median row. Commas also
     * occur in names, as in "70011;Example, Mira". So the comma loses a tie, and if another separator is in every row,
     * only that one is returned.
     */
    private static List<RawRows> rankSeparators(List<RawRows> separators) throws IOException {
        RawRows comma = separators.getFirst();
        var medianWidths = new HashMap<RawRows, Integer>();
        for (RawRows rows : separators) {
            List<RawRows.Row> top = new ArrayList<>();
            readFirstRows(rows, top);
            int[] widths = top.stream()
                    .mapToInt(row -> row.cells().size())
                    .filter(width -> width > 0)
                    .sorted()
                    .toArray();
            if (rows != comma && widths.length > 0 && widths[0] > 1) {
                return List.of(rows);
            }
            medianWidths.put(rows, widths.length == 0 ? 0 : widths[widths.length / 2]);
        }
        return separators.stream()
                .sorted(Comparator.<RawRows, Integer>comparing(medianWidths::get)
                        .reversed()
                        .thenComparing(rows -> rows == comma))
                .toList();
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
                    + ". Save the sheet that you want to import as a separate file");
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
                    .map(header -> header.headerRow().columns().size())
                    .ifPresent(columnCount -> byColumnCount
                            .computeIfAbsent(columnCount, count -> new ArrayList<>())
                            .add(rows));
        }
        return byColumnCount.isEmpty() ? List.of() : byColumnCount.lastEntry().getValue();
    }

    /**
     * Returns the error for a file whose header row lacks the necessary columns. The error lists the titles of the
     * candidate that has the most, so that the user can map them.
     */
    private SheetFile missingHeaderError(List<RawRows> candidates) throws IOException {
        SequencedMap<String, String> titles = new LinkedHashMap<>();
        SheetFile.TitleRow titleRow = SheetFile.TitleRow.NONE;
        boolean hasKeyElsewhere = false;
        boolean isEmpty = true;
        for (RawRows rows : candidates) {
            List<RawRows.Row> top = new ArrayList<>();
            Optional<RawRows.Failure> failure = readFirstRows(rows, top);
            if (failure.filter(RawRows.Failure::isLimitExceeded).isPresent()) {
                return new SheetFile.Unreadable(failure.get().message());
            }
            isEmpty &= failure.isEmpty()
                    && top.stream().allMatch(row -> row.cells().isEmpty());
            Optional<Header> header = chooseHeader(rows, top);
            if (header.isPresent() && header.get().headerRow().namesByTitle().size() > titles.size()) {
                titles = header.get().headerRow().namesByTitle();
                titleRow = header.get().titleRow();
                hasKeyElsewhere = top.stream()
                        .anyMatch(row -> parseHeaderRow(row.cells(), mapping).hasKey());
            }
        }
        if (isEmpty) {
            return new SheetFile.Unreadable("the file is empty");
        }
        if (titles.isEmpty() && mapping.titleRow() > 0) {
            return new SheetFile.Unreadable("row " + mapping.titleRow()
                    + " can't have the titles: it is empty, or not among the first " + HEADER_SEARCH_ROWS + " rows");
        }
        Column key = keyColumns.getFirst();
        String missing = mapping.fixedValues().containsKey(key.name())
                ? "none of the column titles is known"
                : "there is no column '" + key.displayName() + "'";
        return new SheetFile.Unreadable(
                (hasKeyElsewhere ? "row " + titleRow.number() + " is read as the titles, and " : "") + missing
                        + ": match the file's columns"
                        + (mapping.hasTitles()
                                ? ", or correct their titles, which must be in the first " + HEADER_SEARCH_ROWS
                                        + " rows"
                                : ""),
                titles,
                titleRow);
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
        return chooseHeader(rows, top).filter(header -> header.headerRow().hasKey());
    }

    private Optional<Header> chooseHeader(RawRows rows, List<RawRows.Row> top) {
        var choices = new TreeMap<Integer, String>();
        top.stream().filter(row -> !row.cells().isEmpty()).forEach(row -> choices.put(row.number(), beginningOf(row)));
        var finder = new TitleRowFinder(top, this::parseHeaderRow);
        return finder.find(mapping).map(row -> {
            HeaderRow titles = parseHeaderRow(row.cells(), mapping);
            return new Header(
                    rows,
                    new SheetFile.TitleRow(row.number(), choices, finder.isInDoubt(row, mapping)),
                    row,
                    titles,
                    positionsOf(Column.Content.AS_SHOWN, titles),
                    finder.hasMappedValue(row, mapping));
        });
    }

    private static String beginningOf(RawRows.Row row) {
        String text = row.cells().stream().filter(cell -> !cell.isEmpty()).collect(Collectors.joining(", "));
        return text.codePointCount(0, text.length()) <= CHOICE_CHARS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, CHOICE_CHARS_MAX)) + "…";
    }

    private HeaderRow parseHeaderRow(List<String> titles, Mapping chosen) {
        return new HeaderRow(titles, mapping.hasTitles() ? knownColumns : List.of(), keyColumns, chosen, products);
    }

    private SheetFile readTable(RawRows rows, String remark, ReadBudget budget) throws IOException {
        Header header = findHeader(rows).orElseThrow();
        HeaderRow top = header.headerRow();
        if (header.hasMappedValue()) {
            return new SheetFile.Unreadable(
                    "row " + header.titleRow().number() + " ('" + beginningOf(header.titleCells())
                            + "') looks like an entry. Say whether it has the column titles, or the file has none",
                    top.namesByTitle(),
                    header.titleRow());
        }
        var lines = new PackedLines(top.titles(), top.columns(), top.ignoredTitles(), budget);
        List<Integer> datePositions = positionsOf(Column.Content.DATES, top);
        var swapDetector = new SwappedDateDetector();
        var orderDetector = new DateOrderDetector();
        List<Integer> hiddenRows = new ArrayList<>();
        var extraCells = new ExtraCellDetector(header.titleCells());
        Optional<RawRows.Failure> failure = header.readData(row -> {
            lines.add(row);
            datePositions.forEach(position -> swapDetector.add(row.cell(position), row.number()));
            orderDetector.add(row.cells());
            if (row.isHidden()) {
                hiddenRows.add(row.number());
            }
            extraCells.add(row);
            return true;
        });
        if (failure.isPresent()) {
            return new SheetFile.Unreadable(failure.get().message());
        }
        String titleRemark = header.titleRow().isInDoubt()
                ? ", with row " + header.titleRow().number() + " ('" + beginningOf(header.titleCells()) + "') as titles"
                : "";
        String rowRemarks = titleRemark
                + formatRowsRemark("including the hidden or filtered", hiddenRows)
                + formatRowsRemark("with more cells than titles in", extraCells.suspiciousRows())
                + swapDetector.yearFirstWarning();
        return top.checkDuplicates()
                .or(swapDetector::findSwapError)
                .<SheetFile>map(message -> new SheetFile.Unreadable(message, top.namesByTitle(), header.titleRow()))
                .orElseGet(() -> new SheetFile.Table(
                        rows.format() + remark + rowRemarks + top.describeMapping(),
                        top.columns().values().stream().distinct().toList(),
                        top.namesByTitle(),
                        top.product(),
                        lines.lines(),
                        extraCells.shiftedRows(),
                        header.titleRow(),
                        orderDetector.order()));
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
