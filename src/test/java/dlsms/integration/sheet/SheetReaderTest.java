package dlsms.integration.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.integration.sheet.text.TextFile;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that tables are read correctly in all the encodings and formats in which people save them. */
class SheetReaderTest {

    private static final Column ID = Column.of("id", "Matrikel-Nr.", "学号");
    private static final Column NAME = Column.of("name", "姓名");
    private static final SheetReader READER = new SheetReader(List.of(ID, NAME), ID);

    private static final String PLAIN = "ID,Name,Note\n007,Jörg Müller,\"a, b\"\n008,Zoë,\n";

    private static SheetFile.Table table(byte[] file) {
        return (SheetFile.Table) READER.read(file, Optional.empty());
    }

    private static List<Map<String, String>> cells(byte[] file) {
        return table(file).lines().stream().map(SheetFile.Line::cells).toList();
    }

    private static String why(byte[] file) {
        return ((SheetFile.Unreadable) READER.read(file, Optional.empty())).message();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static final List<Map<String, String>> PEOPLE =
            List.of(Map.of("id", "007", "name", "Jörg Müller"), Map.of("id", "008", "name", "Zoë"));

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void byteOrderMarkOverridesTheNamedEncoding(String charset) {
        byte[] file = ("\ufeff" + PLAIN).getBytes(Charset.forName(charset));
        assertThat(cells(file)).isEqualTo(PEOPLE);
        var table = (SheetFile.Table) READER.read(file, Optional.of(Charset.forName("windows-1250")));
        assertThat(table.lines()).extracting(SheetFile.Line::cells).isEqualTo(PEOPLE);
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1250, Szűcs Gergő, 2",
        "windows-1252, Jörg Müller, 2",
        "IBM850, Raúl Núñez, 2",
        "GB18030, 王小明, 2",
        "UTF-16LE, Иванов, 1",
        "UTF-16BE, Ann, 1"
    })
    void otherEncodingsAreReadOnlyIfTheyAreNamed(String encoding, String name, int line) {
        Charset charset = Charset.forName(encoding);
        byte[] file = ("id,name\r\n1," + name + "\r\n").getBytes(charset);
        assertThat(why(file)).startsWith("line " + line + " is not valid text").contains("UTF-8", "--encoding");
        var table = (SheetFile.Table) READER.read(file, Optional.of(charset));
        assertThat(table.lines().getFirst().cell(NAME)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1250", "ISO-8859-1", "KOI8-R", "GB18030", "UTF-16LE"})
    void utf8IsNotReadInAnotherEncoding(String encoding) {
        var refusal = (SheetFile.Unreadable) READER.read(bytes(PLAIN), Optional.of(Charset.forName(encoding)));
        assertThat(refusal.message()).contains("the file is valid UTF-8", encoding);
    }

    @Test
    void asciiIsReadInTheNamedEncoding() {
        var table = (SheetFile.Table) READER.read(bytes("id\n7\n"), Optional.of(Charset.forName("windows-1250")));
        assertThat(table.lines().getFirst().cell(ID)).isEqualTo("7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"png", "jpeg", "gif", "bmp", "tiff"})
    void pictureIsRefusedAsNotTextInAnyEncoding(String format) throws IOException {
        var file = new ByteArrayOutputStream();
        assertThat(ImageIO.write(new BufferedImage(40, 30, BufferedImage.TYPE_INT_RGB), format, file))
                .isTrue();
        for (String encoding : List.of("", "windows-1252", "UTF-16LE")) {
            var refusal = (SheetFile.Unreadable) READER.read(file.toByteArray(), TextFile.charsetNamed(encoding));
            assertThat(refusal.message()).startsWith("this is not a text file");
            assertThat(refusal.needsEncoding()).isFalse();
        }
    }

    @Test
    void fileMustBeValidInTheNamedEncodingToItsEnd() {
        byte[] file = ("id,name\r" + "1,Ann\r".repeat(5_000) + "2,René").getBytes(StandardCharsets.ISO_8859_1);
        var refusal = (SheetFile.Unreadable) READER.read(file, Optional.of(Charset.forName("GB18030")));
        assertThat(refusal.message()).startsWith("line 5002 is not valid text in the encoding GB18030");
        assertThat(refusal.needsEncoding()).isTrue();
    }

    @Test
    void workbookWithSeveralMatchingSheetsIsRefused() throws IOException {
        var file = new ByteArrayOutputStream();
        try (var workbook = new Workbook(file, "test", "1.0")) {
            for (String year : List.of("2025", "2026", "Notes")) {
                Worksheet sheet = workbook.newWorksheet(year);
                sheet.value(0, 0, year.equals("Notes") ? "Made by hand" : "id");
                sheet.value(1, 0, "A" + year);
            }
        }
        assertThat(why(file.toByteArray()))
                .contains("several sheets", "'2025'", "'2026'")
                .doesNotContain("Notes");
    }

    @ParameterizedTest
    @ValueSource(strings = {";", "\t", "|"})
    void commonSeparatorsAreDetected(String separator) {
        String text = PLAIN.replace("\"a, b\"", "a").replace(",", separator);
        assertThat(cells(bytes(text))).isEqualTo(PEOPLE);
        assertThat(cells(bytes("sep=" + separator + "\r\n" + text))).isEqualTo(PEOPLE);
    }

    @Test
    void linesAboveTheHeaderAreSkippedAndRowNumbersMatchTheSpreadsheet() {
        var table = table(bytes("List of people, winter\n\nname,Room,MATRIKEL-NR\n\nAnn,5,1\n,,\nBen,6,2\n"));
        assertThat(table.ignoredTitles()).containsExactly("Room");
        assertThat(table.lines()).extracting(SheetFile.Line::row).containsExactly(5, 7);
        assertThat(table.lines().getLast().cell(ID)).isEqualTo("2");
    }

    @Test
    void spreadsheetTextEscapesAreRemoved() {
        assertThat(cells(bytes("id,name\n=\"0012\",'=1+1\n 13\u00a0,'t Hooft\n")))
                .containsExactly(Map.of("id", "0012", "name", "=1+1"), Map.of("id", "13", "name", "'t Hooft"));
    }

    @Test
    void corruptByteAfterAByteOrderMarkIsReportedAsDamage() {
        byte[] file = bytes("\ufeffid,name\n1,Jörg Müller\n2,Zoë?\n");
        file[file.length - 2] = (byte) 0xFC;
        var refusal = (SheetFile.Unreadable) READER.read(file, Optional.empty());
        assertThat(refusal.message()).contains("line 3", "damaged");
        assertThat(refusal.needsEncoding()).isFalse();
    }

    @Test
    void writtenCellsSurviveARoundTripAndFormulasAreEscaped() {
        var rows = List.of(
                List.of("id", "name"), List.of("0012", "=HYPERLINK(\"x\")"), List.of("-1", "\"Ann\", the\n2nd"));
        var expected = List.of(
                Map.of("id", "0012", "name", "=HYPERLINK(\"x\")"), Map.of("id", "-1", "name", "\"Ann\", the 2nd"));
        assertThat(cells(SheetWriter.writeCsv(rows))).isEqualTo(expected);
        assertThat(cells(SheetWriter.writeXlsx("People", rows))).isEqualTo(expected);
        assertThat(new String(SheetWriter.writeCsv(rows), StandardCharsets.UTF_8))
                .contains("'=HYPERLINK", "'-1");
    }

    /** German Excel splits cells at semicolons, whichever separator the file uses. */
    @Test
    void formulaAfterASemicolonIsEscaped() {
        var rows = List.of(List.of("id", "name"), List.of("1", "Ann;=1+1"), List.of("2", "Ben; -x"));
        String text = new String(SheetWriter.writeCsv(rows), StandardCharsets.UTF_8);
        assertThat(text.lines().flatMap(line -> Stream.of(line.split(";"))))
                .noneMatch(cell -> cell.strip().matches("[=+@-].*"));
        assertThat(cells(SheetWriter.writeCsv(rows)))
                .extracting(each -> each.get("name"))
                .containsExactly("Ann;=1+1", "Ben; -x");
    }

    @Test
    void unreadableFileIsRejectedWithAnExplanation() {
        assertThat(why(bytes("a,b\n1,2\n"))).contains("there is no column 'id'");
        assertThat(why(bytes("id,name\n1,A\0nn\n"))).contains("binary data", "damaged");
        assertThat(why(new byte[0])).contains("the file is empty");
        assertThat(why(new byte[] {(byte) 0xD0, (byte) 0xCF, 0x11})).contains("old Excel");
        assertThat(why(new byte[] {'P', 'K', 3, 4, 9, 9})).contains("damaged");
        assertThat(why(bytes("id,id\n1,2\n"))).contains("several columns");
        assertThat(why(bytes("id,name\n1,\"Ann\"x\n2,b\n"))).contains("row 2", "quotation mark");
        assertThat(why(bytes("id\n" + "1\n".repeat(250_001)))).contains("more than 250000 rows");
    }
}
