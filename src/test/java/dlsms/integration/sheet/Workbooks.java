package dlsms.integration.sheet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Builds workbooks from XML, including ones that no spreadsheet program would write. */
final class Workbooks {

    static final String SHEET = "xl/sheet.xml";
    static final String STRINGS = "xl/sharedStrings.xml";
    static final String STYLES = "xl/styles.xml";
    static final String WORKBOOK = "xl/workbook.xml";

    private Workbooks() {}

    /** Returns the parts of a workbook with the columns id and name. Style 1 is a date, 2 a time, and 3 padded. */
    static SortedMap<String, String> parts(String rows) {
        var parts = new TreeMap<String, String>();
        parts.put(
                "[Content_Types].xml",
                "<Types><Override PartName='/xl/workbook.xml' ContentType='x.sheet.main+xml'/></Types>");
        parts.put(WORKBOOK, "<workbook xmlns:r='r'><workbookPr date1904='0'/><sheet name='S' r:id='1'/></workbook>");
        parts.put("xl/_rels/workbook.xml.rels", "<all><Relationship Id='1' Target='sheet.xml'/></all>");
        parts.put(STRINGS, "<sst><si><r><t>A</t></r><r><t>nn</t></r><rPh><t>an</t></rPh></si></sst>");
        parts.put(
                STYLES,
                "<styleSheet><numFmt numFmtId='164' formatCode='[Red]0000;@'/><cellXfs><xf/>"
                        + "<xf numFmtId='14'/><xf numFmtId='20'/><xf numFmtId='164'/></cellXfs></styleSheet>");
        parts.put(SHEET, "<worksheet><sheetData>" + row(text("id") + text("name")) + rows + "</sheetData></worksheet>");
        return parts;
    }

    static String row(String cells) {
        return "<row>" + cells + "</row>";
    }

    static String text(String text) {
        return "<c t='inlineStr'><is><t>" + text + "</t></is></c>";
    }

    /** Packs the parts. Each character stands for one byte. */
    static byte[] zip(Map<String, String> parts) {
        var file = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(file)) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (Map.Entry<String, String> part : parts.entrySet()) {
                var entry = new ZipEntry(part.getKey());
                entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
                zip.putNextEntry(entry);
                zip.write(part.getValue().getBytes(StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }
}
