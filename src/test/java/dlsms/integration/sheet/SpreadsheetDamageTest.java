package dlsms.integration.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.integration.sheet.dates.OpeningHoursCells;
import dlsms.integration.sheet.text.ErrorValues;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests files whose content differs from what people see, or from what it was before a spreadsheet opened it. */
class SpreadsheetDamageTest {

    private static final Column ID = Column.of("id").asDisplayedText();
    private static final Column DAY = Column.of("day").asDates();
    private static final Column SIZE = Column.of("size");
    private static final SheetReader READER = new SheetReader(List.of(ID, DAY, SIZE), ID);

    private static SheetFile read(Consumer<Workbook> content) throws IOException {
        var file = new ByteArrayOutputStream();
        try (var workbook = new Workbook(file, "test", "1.0")) {
            content.accept(workbook);
        }
        return READER.read(file.toByteArray(), Optional.empty());
    }

    private static Worksheet sheet(Workbook workbook, String name, String... rows) {
        Worksheet sheet = workbook.newWorksheet(name);
        for (int row = 0; row < rows.length; row++) {
            String[] cells = rows[row].split(",");
            for (int column = 0; column < cells.length; column++) {
                sheet.value(row, column, cells[column]);
            }
        }
        return sheet;
    }

    @Test
    void rowThatAnUnquotedSeparatorHasShiftedIsNamed() {
        byte[] file = "id,size\nSmith, John,4\nRoy,5,,\n".getBytes(StandardCharsets.UTF_8);
        assertThat(((SheetFile.Table) READER.read(file, Optional.empty())).format())
                .endsWith("with more cells than titles in rows 2, 3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "id,size/Smith, John,4/Roy,5 | [2]",
                "id,size/Smith, John,4 | [2]",
                "id,size/Ann,4,,/Roy,5 | []",
                "id,size,/Ann,4,a note/Roy,5, | []",
                "id,size/Ann,4,a note/Roy,5, | []",
                "id\tsize/Ann\t4\ta note/Roy\t5 | []"
            })
    void rowIsShiftedUnlessItsSurplusCellsAreEmptyOrNotes(String lines, String shifted) {
        assertThat(table(lines.replace('/', '\n')).shiftedRows()).hasToString(shifted);
    }

    @Test
    void shortYearThatMayComeFirstIsNamed() {
        assertThat(table("id,day\na,26/11/03\nb,26/11/04").format()).contains("'26/11/03' read as 2003-11-26");
        assertThat(table("id,day\na,25/11/26\nb,26/11/26").format()).doesNotContain("read as");
    }

    private static SheetFile.Table table(String text) {
        return (SheetFile.Table) READER.read(text.getBytes(StandardCharsets.UTF_8), Optional.empty());
    }

    @Test
    void halfConvertedDatesInAWorkbookAreRefused() throws IOException {
        SheetFile file = read(workbook -> {
            Worksheet sheet = sheet(workbook, "S", "id,day", "a", "b,11/16/2026 9:00");
            sheet.value(1, 1, LocalDateTime.of(2026, 3, 11, 9, 0));
            sheet.style(1, 1).format("dd/mm/yyyy hh:mm").set();
        });
        assertThat(((SheetFile.Unreadable) file).message())
                .contains("swapped day and month", "row 2 has '2026-03-11'", "row 3 has '11/16/2026'");
    }

    @ParameterizedTest
    @CsvSource({
        "11.03.2026 09:00, 11/16/2026 9:00, true",
        "46092.375, 11/16/2026, true",
        "11-Mar-26, 16/11/2026, true",
        "2011/3/26, 11/16/26, true",
        "11/03/2026, 11/16/2026, false",
        "2026-11-20, 11/16/2026, false",
        "2026-11-11, 11/16/2026, false",
        "2026-03-11, 16.11.2026, false"
    })
    void halfConvertedDatesInATextFileAreRefused(String one, String other, boolean isRefused) {
        byte[] file = ("id;day\na;" + one + "\nb;" + other).getBytes(StandardCharsets.UTF_8);
        assertThat(READER.read(file, Optional.empty()) instanceof SheetFile.Unreadable)
                .isEqualTo(isRefused);
    }

    @Test
    void otherSheetsAndHiddenRowsAreNamed() throws IOException {
        var table = (SheetFile.Table) read(workbook -> {
            sheet(workbook, "Template", "id,day,size");
            sheet(workbook, "Students", "id", "a");
            sheet(workbook, "Empty");
            sheet(workbook, "Staff", "id,size", "b,1", "c,2").hideRow(2);
        });
        assertThat(table.lines()).hasSize(2);
        assertThat(table.format())
                .isEqualTo("Excel, sheet 'Staff', without the sheets 'Template', 'Students', including the hidden or"
                        + " filtered row 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "S"0000000          | 1234   | S0001234
            000\\-000           | 1234   | 001-234
            00-0                | 12345  | 1234-5
            0.00                | 1.1    | 1.10
            0.0#                | 2      | 2.0
            "Room "General      | 12     | Room 12
            0"a"                | 12     | 12a
            [<10]"A0"0;"B"0     | 12     | B12
            [Red]#,##0_);(0)    | 123456 | 123456
            0.00E+00            | 123456 | 123456
            "S"@                | text   | Stext
            """)
    void identifiersAreReadAsTheirFormatShowsThem(String code, String value, String shown) throws IOException {
        var table = (SheetFile.Table) read(workbook -> {
            Worksheet sheet = sheet(workbook, "S", "id,size", value + "," + value);
            for (int column = 0; column < 2; column++) {
                if (!value.equals("text")) {
                    sheet.value(1, column, Double.valueOf(value));
                }
                sheet.style(1, column).format(code).set();
            }
        });
        assertThat(table.lines().getFirst().cell(ID)).isEqualTo(shown);
        assertThat(table.lines().getFirst().cell(SIZE)).matches("0*" + value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#N/A", "#REF!", "#DIV/0!", "#NAME?", "#SPILL!", "#GETTING_DATA", "#NV", "#ÜBERLAUF!", "#N/D",
                "#¡VALOR!", "#¿NOMBRE?", "#Н/Д", "#ЗНАЧ!", "#DELING.DOOR.0!", "#SAKNAS!", "#名称?", "Err:502", "####"
            })
    void errorValuesAreRecognizedInAnyLanguage(String cell) {
        assertThat(ErrorValues.isError(cell)).isTrue();
    }

    @Test
    void zeroOfAFormulaIsNotPadded() {
        byte[] file = Workbooks.zip(Workbooks.parts(Workbooks.row("<c s='3'><f>X1</f><v>0</v></c>")));
        var table = (SheetFile.Table) READER.read(file, Optional.empty());
        assertThat(table.lines().getFirst().cell(ID)).isEqualTo("0");
    }

    @Test
    void timeWithoutALeadingZeroStaysUnclear() {
        byte[] file = Workbooks.zip(Workbooks.parts(Workbooks.row("<c s='2'><v>0.125</v></c>")));
        String closes = ((SheetFile.Table) READER.read(file, Optional.empty()))
                .lines()
                .getFirst()
                .cell(ID);
        assertThat(OpeningHoursCells.parse("12:00", closes)).isInstanceOf(OpeningHoursCells.Invalid.class);
    }

    @Test
    void labelsWithANumberSignAreNoErrorValues() {
        assertThat(List.of("#1", "#A", "#A12", "#QUIET", "Room: 502")).noneMatch(ErrorValues::isError);
    }

    @Test
    void openDocumentFileIsRefusedWithAdvice() {
        byte[] file = Workbooks.zip(Map.of("mimetype", "", "content.xml", "<x/>"));
        assertThat(((SheetFile.Unreadable) READER.read(file, Optional.empty())).message())
                .contains(".ods", "as .xlsx")
                .doesNotContain("damaged");
    }
}
