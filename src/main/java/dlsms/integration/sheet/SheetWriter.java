package dlsms.integration.sheet;

import dlsms.integration.sheet.text.CellText;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Writes tables as CSV or Excel files. Prevents spreadsheets from evaluating cells as formulas. */
public final class SheetWriter {

    /** The byte order mark, by which Excel recognizes UTF-8. */
    private static final char BYTE_ORDER_MARK = '\ufeff';

    /** The number of rows held in memory. The first batch determines the column widths. */
    private static final int BATCH_ROWS = 1_000;

    private SheetWriter() {}

    /** @param isExcel true for an Excel file, false for CSV */
    public static byte[] write(Iterable<List<String>> rows, boolean isExcel) {
        return isExcel ? writeXlsx("DL-SMS", rows) : writeCsv(rows);
    }

    /** Writes the rows as CSV. */
    public static byte[] writeCsv(Iterable<List<String>> rows) {
        var file = new ByteArrayOutputStream();
        try (Writer text = new BufferedWriter(new OutputStreamWriter(file, StandardCharsets.UTF_8))) {
            text.write(BYTE_ORDER_MARK);
            var printer = new CSVPrinter(text, CSVFormat.DEFAULT);
            for (List<String> row : rows) {
                printer.printRecord(row.stream().map(CellText::escape).toList());
            }
            printer.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("memory has no disk that could fail", e);
        }
        return file.toByteArray();
    }

    /** Writes the rows as an Excel file in which every cell is text. */
    public static byte[] writeXlsx(String name, Iterable<List<String>> rows) {
        var file = new ByteArrayOutputStream();
        try (var workbook = new Workbook(file, "DL-SMS", "1.0")) {
            Worksheet sheet = workbook.newWorksheet(name);
            int row = 0;
            for (List<String> cells : rows) {
                for (int column = 0; column < cells.size(); column++) {
                    // Write the string inline, because shared strings would stay in memory until the workbook is
                    // closed.
                    sheet.inlineString(row, column, cells.get(column));
                }
                row += 1;
                if (row % BATCH_ROWS == 0) {
                    sheet.flush();
                }
            }
            sheet.finish();
        } catch (IOException e) {
            throw new UncheckedIOException("memory has no disk that could fail", e);
        }
        return file.toByteArray();
    }
}
