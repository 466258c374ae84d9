package dlsms.integration.sheet.text;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.ReadBudget;
import dlsms.integration.sheet.limits.TokenLimitReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Reads tables from text files with any separator that spreadsheets use. */
public final class CsvRows implements RawRows {

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    /** Matches the {@code sep=} line with which Excel declares a file's separator. */
    private static final Pattern SEPARATOR_LINE =
            Pattern.compile("\\A\"?sep=([^\"\\r\\n])\"?\\R", Pattern.CASE_INSENSITIVE);

    private static final int SEPARATOR_LINE_CHARS_MAX = 16;

    /**
     * Matches the malformed header of LibreBooking's resource export, in which "Maximum Concurrent Reservations" lacks
     * its closing quotation mark. The data rows have no cell for that column, so only the columns before it are usable.
     * Group 1 captures their titles.
     */
    private static final Pattern LIBREBOOKING_BROKEN_HEADER =
            Pattern.compile("\"(.*)\",\"Maximum Concurrent Reservations(?:,\".*)?\\R(?=\\s*(?:\"|$))");

    private static final int BROKEN_HEADER_CHARS_MAX = 4_000;

    private final TextFile text;
    private final char separator;
    private final int separatorLineChars;
    private final ReadBudget budget;

    private CsvRows(TextFile text, char separator, int separatorLineChars, ReadBudget budget) {
        this.text = text;
        this.separator = separator;
        this.separatorLineChars = separatorLineChars;
        this.budget = budget;
    }

    /** Returns one candidate reader for each possible separator, beginning with the comma. */
    public static List<RawRows> of(byte[] file, Optional<Charset> encoding, ReadBudget budget) throws IOException {
        TextFile text = TextFile.of(file, encoding);
        Matcher separatorLine = SEPARATOR_LINE.matcher(readPrefix(text, SEPARATOR_LINE_CHARS_MAX));
        return separatorLine.lookingAt()
                ? List.of(new CsvRows(text, separatorLine.group(1).charAt(0), separatorLine.end(), budget))
                : SEPARATORS.stream()
                        .<RawRows>map(separator -> new CsvRows(text, separator, 0, budget))
                        .toList();
    }

    private static String readPrefix(TextFile text, int charsMax) throws IOException {
        char[] start = new char[charsMax];
        return new String(start, 0, Math.max(0, text.open().read(start)));
    }

    @Override
    public String format() {
        return "text in " + text.charset().name() + ", separated by "
                + (separator == '\t' ? "tabs" : "'" + separator + "'");
    }

    @Override
    public Optional<Failure> read(Predicate<Row> visitor) throws IOException {
        var format = CSVFormat.DEFAULT
                .builder()
                .setDelimiter(separator)
                .setIgnoreEmptyLines(false)
                .setIgnoreSurroundingSpaces(true)
                .get();
        var reader = new TokenLimitReader(text.open(), FileLimit.ROW_CHARS);
        reader.skip(separatorLineChars);
        int rowNumber = separatorLineChars == 0 ? 1 : 2;
        Matcher unclosedHeader = LIBREBOOKING_BROKEN_HEADER.matcher(readPrefix(text, BROKEN_HEADER_CHARS_MAX));
        if (separator == ',' && unclosedHeader.lookingAt()) {
            reader.skip(unclosedHeader.end());
            if (!visitor.test(
                    buildRow(rowNumber++, List.of(unclosedHeader.group(1).split("\",\"")), false))) {
                return Optional.empty();
            }
        }
        boolean separatorCanSplitText = separator == ',' || separator == ';';
        try (var parser =
                CSVParser.builder().setReader(reader).setFormat(format).get()) {
            Iterator<CSVRecord> records = parser.iterator();
            while (records.hasNext()
                    && visitor.test(
                            buildRow(rowNumber, Arrays.asList(records.next().values()), separatorCanSplitText))) {
                reader.startToken();
                rowNumber += 1;
            }
            return Optional.empty();
        } catch (UncheckedIOException e) {
            return Optional.of(new Failure("row " + rowNumber + " has a quotation mark in a wrong place", false));
        } catch (FileLimit.Exceeded e) {
            // Return a failure instead of throwing, so that the other separators are still tried. With one of them, the
            // row may be within the limits.
            boolean isTooLong = e.limit() == FileLimit.ROW_CHARS || e.limit() == FileLimit.CELL_CHARS;
            String advice = isTooLong ? ": check the quotation marks in row " + rowNumber : "";
            return Optional.of(new Failure(e.getMessage() + advice, true));
        }
    }

    private Row buildRow(int rowNumber, List<String> cells, boolean countsFields) {
        var row = new RowBuilder(budget);
        for (int index = 0; index < cells.size(); index++) {
            FileLimit.CELL_CHARS.check(cells.get(index).length());
            row.set(index, CellText.clean(cells.get(index)));
        }
        return row.build(rowNumber, false, countsFields ? cells.size() : 0);
    }
}
