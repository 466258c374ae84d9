package dlsms.integration.sheet;

import static dlsms.integration.sheet.Workbooks.row;
import static dlsms.integration.sheet.Workbooks.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.ReadBudget;
import dlsms.integration.sheet.workbook.ZipParts;
import dlsms.tier.Tier;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that large tables are read, and that oversized or malformed ones are refused with the reason. */
class TableLimitsTest {

    private static final Column ID = Column.of("id");
    private static final Column NAME = Column.of("name");
    private static final SheetReader READER = new SheetReader(List.of(ID, NAME), ID);

    private static final String SHARED = "<c t='s'><v>0</v></c>";

    private static SheetFile read(byte[] file) {
        return READER.read(file, Optional.empty());
    }

    private static SheetFile csv(String text) {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private static SheetFile workbook(String rows) {
        return read(Workbooks.zip(Workbooks.parts(rows)));
    }

    private static SheetFile workbook(String rows, String part, String xml) {
        Map<String, String> parts = Workbooks.parts(rows);
        parts.put(part, xml);
        return read(Workbooks.zip(parts));
    }

    private static List<SheetFile.Line> lines(SheetFile file) {
        assertThat(file).isInstanceOf(SheetFile.Table.class);
        return ((SheetFile.Table) file).lines();
    }

    private static String numbered(int count, String pattern) {
        return IntStream.range(0, count)
                .mapToObj(i -> pattern.replace("#", "" + i))
                .collect(Collectors.joining());
    }

    private static void assertRefused(FileLimit limit, SheetFile file) {
        assertThat(((SheetFile.Unreadable) file).message()).startsWith(limit.errorMessage());
    }

    @Test
    @Tier.Release
    void rowLimitCountsOnlyDataRows() {
        String full = "Title\nid\n\n" + numbered(250_000, "#\n") + ",\n";
        List<SheetFile.Line> lines = lines(csv(full));
        assertThat(lines.size()).isEqualTo(250_000);
        assertThat(IntStream.range(0, lines.size())
                        .allMatch(i -> lines.get(i).cell(ID).equals("" + i)))
                .isTrue();
        assertThat(csv(full + "x")).isEqualTo(new SheetFile.Unreadable("it has more than 250000 rows (limit rowsMax)"));
    }

    @Test
    void oversizedCsvRowsAreRefused() {
        assertRefused(FileLimit.COLUMNS, csv("id" + ",x".repeat(1_000)));
        assertRefused(FileLimit.CELL_CHARS, csv("id\n" + "x".repeat(32_768)));
        assertRefused(FileLimit.ROW_CHARS, csv("id\n" + ",".repeat(200_000)));
        assertThat(csv("id\n\"" + "1\n".repeat(100_000)).toString())
                .contains("rowCharsMax", "quotation marks in row 2");
    }

    @Test
    void limitReachedWithAnotherSeparatorIsIgnored() {
        assertThat(lines(csv("id;name\n1;" + "x,".repeat(2_000)))).hasSize(1);
    }

    @Test
    @Tier.Release
    void distantCellsAreRefusedUnlessEmpty() {
        assertRefused(FileLimit.COLUMNS, workbook(row("<c r='ZZZZZZZZZZ2'><v>1</v></c>")));
        assertThat(lines(workbook(row(SHARED + "<c r='XFD2' s='1'/>")))).hasSize(1);
        assertRefused(FileLimit.CELLS, workbook(row("<c r='ALL'><v>1</v></c>").repeat(20_001)));
    }

    @Test
    void oversizedXmlIsRefused() {
        String huge = "x".repeat(100_000);
        assertRefused(FileLimit.CELL_CHARS, workbook(row(text(huge))));
        assertRefused(FileLimit.CELL_CHARS, workbook(row(text("x</t><t>".repeat(40_000)))));
        for (String token : List.of("<a b='#'/>", "<!--#-->", "<![CDATA[#]]>", "<?a #?>")) {
            assertRefused(FileLimit.XML_TOKEN_CHARS, workbook(token.replace("#", huge)));
        }
        for (String name : List.of("<a#/>", "<a b#=''/>", "<a xmlns='u#'/>", "<?a# ?>")) {
            assertRefused(FileLimit.XML_NAMES_CHARS, workbook(numbered(10_000, name)));
        }
        assertRefused(FileLimit.XML_ATTRIBUTES, workbook("<a" + numbered(300, " xmlns:b#='u'") + "/>"));
        assertRefused(FileLimit.XML_DEPTH, workbook("<a>".repeat(1_000)));
        assertRefused(FileLimit.XML_ATTRIBUTES, workbook("<a" + numbered(300, " b#=''") + "/>"));
    }

    @Test
    @Tier.Release
    void oversizedWorkbookStructureIsRefused() {
        assertRefused(FileLimit.SHEETS, workbook("", Workbooks.WORKBOOK, "<a>" + "<sheet/>".repeat(257)));
        assertRefused(FileLimit.STYLES, workbook("", Workbooks.STYLES, "<a><cellXfs>" + "<xf/>".repeat(65_537)));
        assertRefused(FileLimit.SHARED_STRINGS, workbook("", Workbooks.STRINGS, "<a>" + "<si/>".repeat(2_000_001)));
        assertRefused(FileLimit.NAME_CHARS, workbook("", "x".repeat(513), ""));
        Map<String, String> parts = Workbooks.parts("");
        IntStream.range(0, 2_000).forEach(i -> parts.put("part" + i, ""));
        assertRefused(FileLimit.ZIP_ENTRIES, read(Workbooks.zip(parts)));
    }

    @Test
    @Tier.Release
    void sharedStringCountsEachTimeItIsUsed() {
        String strings = "<sst><si><t>" + "x".repeat(30_000) + "</t></si></sst>";
        assertRefused(FileLimit.ROW_CHARS, workbook(row(SHARED.repeat(4)), Workbooks.STRINGS, strings));
        assertRefused(FileLimit.TEXT_BYTES, workbook(row(SHARED).repeat(2_000), Workbooks.STRINGS, strings));
        String unused = row(text("A1") + text("Ann") + SHARED);
        assertRefused(FileLimit.UNPACKED_BYTES, workbook(unused.repeat(20_000), Workbooks.STRINGS, strings));
    }

    @Test
    void inflatedBytesCountAgainstTheLimit() throws IOException {
        var budget = new ReadBudget();
        budget.consume(FileLimit.UNPACKED_BYTES, FileLimit.UNPACKED_BYTES.max() - 999);
        try (InputStream part = new ZipParts(Workbooks.zip(Map.of("a", " ".repeat(1_000))), budget).open("a")) {
            assertThatThrownBy(part::readAllBytes).hasMessage(FileLimit.UNPACKED_BYTES.errorMessage());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<!DOCTYPE sst [<!ENTITY a 'b'>]><sst><si><t>&a;</t></si></sst>",
                "<!DOCTYPE sst [\1]>",
                "<sst/>",
                "",
                "<?xml version='1.0' encoding='none'?><sst/>"
            })
    void documentTypesAndMalformedPartsAreRefused(String strings) {
        assertThat(workbook(row(SHARED), Workbooks.STRINGS, strings).toString()).contains("damaged");
    }

    @Test
    void manyEscapedCharactersAreRead() {
        assertThat(lines(workbook(row(text("&amp;".repeat(1_000))).repeat(200))))
                .hasSize(200);
    }

    @ParameterizedTest
    @CsvSource({"0, 1E999999999", "0, 1E-999999999", "0, 1E-300", "1, 1E+300", "2, 1E+300", "-1, 5", "99, NaN"})
    void extremeNumbersStayAsWritten(int style, String number) {
        assertThat(lines(workbook(row("<c s='" + style + "'><v>" + number + "</v></c>")))
                        .getFirst()
                        .cell(ID))
                .isEqualTo(number);
    }

    @Test
    void richTextBooleansAndCdataAreRead() {
        assertThat(lines(workbook(row(SHARED + "<c t='b'><v>1</v></c>" + text("<![CDATA[<]]>")))))
                .containsExactly(new SheetFile.Line(2, Map.of("id", "Ann", "name", "true"), Map.of("column 3", "<")));
    }

    @Test
    void remarksAreRecognizedAfterUnknownColumnsAreNoLongerStored() {
        String people = numbered(3_000, "A#,Ann,1,2," + "x".repeat(1_000) + "\n");
        var table = (SheetFile.Table) csv("id,name,a,b,c\n" + people + ",,1,2,Total\n,,1,Total,Ann\n");
        assertThat(table.lines().getFirst().unknownCells()).hasSize(3);
        assertThat(table.lines().get(2_999).unknownCells()).isEmpty();
        SheetFile.Table data = table.withoutRows(line -> RemarkLines.isRemark(line, ID));
        assertThat(data.format()).endsWith("without row 3002 'Total'");
        assertThat(data.lines().get(3_000).row()).isEqualTo(3_003);
    }

    @Test
    void interruptCancelsReading() {
        List<byte[]> files = TableFuzzer.seeds();
        assertThat(files).allMatch(file -> TableFuzzer.read(file) instanceof SheetFile.Table);
        Thread.currentThread().interrupt();
        try {
            files.forEach(
                    file -> assertThatThrownBy(() -> TableFuzzer.read(file)).isInstanceOf(CancellationException.class));
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {ZipEntry.STORED, ZipEntry.DEFLATED})
    void zip64ArchivesAreRead(int method) throws IOException {
        var file = new SeekableInMemoryByteChannel();
        int size;
        try (var zip = new ZipArchiveOutputStream(file)) {
            zip.setUseZip64(Zip64Mode.Always);
            zip.setMethod(method);
            zip.setComment("A comment");
            for (Map.Entry<String, String> part : Workbooks.parts(row(SHARED)).entrySet()) {
                zip.putArchiveEntry(new ZipArchiveEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_16));
                zip.closeArchiveEntry();
            }
            zip.finish();
            size = (int) file.size();
        }
        assertThat(lines(read(Arrays.copyOf(file.array(), size))).getFirst().cell(ID))
                .isEqualTo("Ann");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000, 1_001, 2_500})
    void anotherLibraryReadsWorkbooksWrittenInBatches(int count) throws IOException {
        List<List<String>> rows = IntStream.range(0, count)
                .mapToObj(i -> List.of("0" + i, "<王> & Zoë"))
                .toList();
        try (var workbook = new ReadableWorkbook(new ByteArrayInputStream(SheetWriter.writeXlsx("S", rows)))) {
            assertThat(workbook.getFirstSheet().read().stream()
                            .map(row -> List.of(row.getCellText(0), row.getCellText(1)))
                            .toList())
                    .isEqualTo(rows);
        }
    }
}
