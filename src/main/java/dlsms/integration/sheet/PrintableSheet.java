package dlsms.integration.sheet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.dhatim.fastexcel.BorderSide;
import org.dhatim.fastexcel.BorderStyle;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/**
 * A table for people to read, as an Excel workbook that prints on the width of one page. {@link SheetWriter} writes
 * tables for programs.
 *
 * @param rows the rows, of which the last has the totals. Each begins with a text
 * @param note explains the figures below the table; may be empty
 */
public record PrintableSheet(String title, String subtitle, List<String> header, List<List<Cell>> rows, String note) {

    private static final int HEADER_ROW = 3;
    private static final int TITLE_FONT_SIZE = 14;
    private static final int HEADER_HEIGHT_POINTS = 48;
    private static final int NOTE_HEIGHT_POINTS = 64;
    private static final int COLUMN_CHARS_MIN = 15;
    private static final int COLUMN_CHARS_MAX = 60;
    private static final String HEADER_COLOUR = "E8ECF2";

    /** The content of a cell. */
    public sealed interface Cell {}

    public record Text(String text) implements Cell {}

    /** @param value empty to leave the cell blank */
    public record Figure(Optional<Double> value, Format format) implements Cell {}

    /** How a number is shown. Spreadsheets use the separators of the reader's region. */
    public enum Format {
        INTEGER("#,##0"),
        DECIMAL("#,##0.0"),
        /** For a fraction of 1. */
        PERCENT("0.0%"),
        /** Hours and minutes, for a number of days. */
        TIME("[h]:mm");

        private final String code;

        Format(String code) {
            this.code = code;
        }
    }

    public byte[] toXlsx() {
        var file = new ByteArrayOutputStream();
        try (var workbook = new Workbook(file, "DL-SMS", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("DL-SMS");
            writeHeadings(sheet);
            for (int row = 0; row < rows.size(); row++) {
                writeRow(sheet, HEADER_ROW + 1 + row, rows.get(row));
            }
            int totalRow = HEADER_ROW + rows.size();
            sheet.range(totalRow, 0, totalRow, header.size() - 1)
                    .style()
                    .bold()
                    .borderStyle(BorderSide.TOP, BorderStyle.THIN)
                    .set();
            if (!note.isEmpty()) {
                writeNote(sheet, totalRow + 2);
            }
            sheet.freezePane(0, HEADER_ROW + 1);
            sheet.repeatRows(HEADER_ROW);
            sheet.pageOrientation("landscape");
            sheet.setFitToPage(true);
            sheet.fitToWidth((short) 1);
            sheet.fitToHeight((short) 0);
        } catch (IOException e) {
            throw new UncheckedIOException("memory has no disk that could fail", e);
        }
        return file.toByteArray();
    }

    private void writeHeadings(Worksheet sheet) {
        sheet.value(0, 0, title);
        sheet.style(0, 0).bold().fontSize(TITLE_FONT_SIZE).set();
        sheet.value(1, 0, subtitle);
        sheet.rowHeight(HEADER_ROW, HEADER_HEIGHT_POINTS);
        for (int column = 0; column < header.size(); column++) {
            sheet.value(HEADER_ROW, column, header.get(column));
            sheet.style(HEADER_ROW, column)
                    .bold()
                    .fillColor(HEADER_COLOUR)
                    .wrapText(true)
                    .horizontalAlignment(rows.getLast().get(column) instanceof Text ? "left" : "right")
                    .set();
            sheet.width(column, widthChars(column));
        }
    }

    private int widthChars(int column) {
        int longest = rows.stream()
                .mapToInt(row -> row.get(column) instanceof Text(String text) ? text.length() : 0)
                .max()
                .orElse(0);
        return Math.clamp(longest + 2L, COLUMN_CHARS_MIN, COLUMN_CHARS_MAX);
    }

    private static void writeRow(Worksheet sheet, int row, List<Cell> cells) {
        for (int column = 0; column < cells.size(); column++) {
            switch (cells.get(column)) {
                case Text(String text) -> sheet.value(row, column, text);
                case Figure(Optional<Double> value, Format format) -> {
                    if (value.isPresent()) {
                        sheet.value(row, column, value.get());
                        sheet.style(row, column).format(format.code).set();
                    }
                }
            }
        }
    }

    private void writeNote(Worksheet sheet, int row) {
        sheet.value(row, 0, note);
        sheet.rowHeight(row, NOTE_HEIGHT_POINTS);
        sheet.range(row, 0, row, header.size() - 1)
                .style()
                .wrapText(true)
                .verticalAlignment("top")
                .merge()
                .set();
    }
}
