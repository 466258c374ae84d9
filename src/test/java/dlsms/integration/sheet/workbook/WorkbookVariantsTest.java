package dlsms.integration.sheet.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** Tests the workbook variants that Excel and other programs write. */
class WorkbookVariantsTest {

    private static final Column ID = Column.of("id");
    private static final Column DAY = Column.of("day");
    private static final SheetReader READER = new SheetReader(List.of(ID, DAY), ID);

    private static final String MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    private static final String RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private static final String TYPES = "application/vnd.openxmlformats-officedocument.spreadsheetml.";

    /** The cell styles by index: 1 and 4 are dates, 2 pads numbers to eight digits, and 3 is a time. */
    private static final String STYLES = "<styleSheet xmlns='" + MAIN + "'><numFmts count='2'>"
            + "<numFmt numFmtId='164' formatCode='yyyy&quot;年&quot;m&quot;月&quot;d&quot;日&quot;;@'/>"
            + "<numFmt numFmtId='165' formatCode='00000000'/></numFmts><cellXfs count='5'><xf numFmtId='0'/>"
            + "<xf numFmtId='14'/><xf numFmtId='165'/><xf numFmtId='20'/><xf numFmtId='164'/></cellXfs></styleSheet>";

    private final Map<String, String> parts = new TreeMap<>(Map.of(
            "[Content_Types].xml",
            "<Types xmlns='http://schemas.openxmlformats.org/package/2006/content-types'>"
                    + "<Override PartName='/xl/workbook.xml' ContentType='" + TYPES + "sheet.main+xml'/>"
                    + "<Override PartName='/xl/styles.xml' ContentType='" + TYPES + "styles+xml'/></Types>",
            "xl/workbook.xml",
            "<workbook xmlns='" + MAIN + "' xmlns:r='" + RELATIONS + "'><workbookPr/>"
                    + "<sheets><sheet name='S' sheetId='1' r:id='rId1'/></sheets></workbook>",
            "xl/_rels/workbook.xml.rels",
            "<Relationships xmlns='http://schemas.openxmlformats.org/package/2006/relationships'>"
                    + "<Relationship Id='rId1' Type='" + RELATIONS + "/worksheet' Target='worksheets/sheet1.xml'/>"
                    + "</Relationships>",
            "xl/styles.xml",
            STYLES,
            "xl/worksheets/sheet1.xml",
            ""));

    private static String text(String text) {
        return "<c t='inlineStr'><is><t>" + text + "</t></is></c>";
    }

    /**
     * Builds and reads a workbook with one data row.
     *
     * @param id the XML of the row's id cell
     * @param day the XML of the row's day cell
     */
    private SheetFile.Line read(String id, String day) throws IOException {
        parts.put(
                "xl/worksheets/sheet1.xml",
                "<worksheet xmlns='" + MAIN + "'><sheetData><row>" + text("id") + text("day") + "</row><row>" + id + day
                        + "</row></sheetData></worksheet>");
        var file = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(file)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        var table = (SheetFile.Table) READER.read(file.toByteArray(), Optional.empty());
        assertThat(table.lines()).hasSize(1);
        assertThat(table.lines().getFirst().row()).isEqualTo(2);
        return table.lines().getFirst();
    }

    private String day(String cell) throws IOException {
        return read(text("A1"), cell).cell(DAY);
    }

    private String id(String cell) throws IOException {
        return read(cell, text("")).cell(ID);
    }

    @Test
    void datesAndTimesAreReadAsDisplayed() throws IOException {
        assertThat(day("<c s='1'><v>46380</v></c>")).isEqualTo("2026-12-24");
        assertThat(day("<c s='4'><v>46380</v></c>")).isEqualTo("2026-12-24");
        assertThat(day("<c s='1'><v>46380.333333333336</v></c>")).isEqualTo("2026-12-24 08:00");
        assertThat(day("<c s='3'><v>0.33333333333333331</v></c>")).isEqualTo("08:00");
        assertThat(day("<c s='3'><v>1</v></c>")).isEqualTo("24:00");
        assertThat(day("<c s='1'><f>TODAY()</f><v>46380</v></c>")).isEqualTo("2026-12-24");
    }

    /** Excel for Mac long used the 1904 date system, and workbooks keep that setting. */
    @Test
    void excel1904DateSystemIsSupported() throws IOException {
        parts.computeIfPresent(
                "xl/workbook.xml", (name, text) -> text.replace("<workbookPr/>", "<workbookPr date1904='1'/>"));
        assertThat(day("<c s='1'><v>44918</v></c>")).isEqualTo("2026-12-24");
    }

    @Test
    void strictWorkbooksAndIsoDateCellsAreRead() throws IOException {
        parts.replaceAll(
                (name, text) -> text.replace(RELATIONS, "http://purl.oclc.org/ooxml/officeDocument/relationships")
                        .replace(MAIN, "http://purl.oclc.org/ooxml/spreadsheetml/main"));
        assertThat(day("<c s='1'><v>46380</v></c>")).isEqualTo("2026-12-24");
        assertThat(day("<c s='1' t='d'><v>2026-12-24T00:00:00.000</v></c>")).isEqualTo("2026-12-24");
        assertThat(day("<c s='3' t='d'><v>1899-12-31T08:00:00</v></c>")).isEqualTo("08:00");
    }

    @Test
    void workbooksWithoutStylesAreRead() throws IOException {
        parts.remove("xl/styles.xml");
        assertThat(id("<c><v>1234567</v></c>")).isEqualTo("1234567");
        parts.computeIfPresent(
                "[Content_Types].xml", (name, text) -> text.replaceAll("<Override PartName='/xl/styles[^>]*>", ""));
        assertThat(id("<c><v>1234567</v></c>")).isEqualTo("1234567");
    }

    @Test
    void numbersKeepAllDigitsUnlessExcelRoundedThem() throws IOException {
        assertThat(id("<c s='2'><v>12345</v></c>")).isEqualTo("00012345");
        assertThat(id("<c><v>1.23456789012345E+14</v></c>")).isEqualTo("123456789012345");
        assertThat(id("<c><f>A1+1</f><v>21</v></c>")).isEqualTo("21");
        assertThat(id("<c><v>1234567890123450</v></c>")).isEqualTo("1.23456789012345E+15");
    }
}
