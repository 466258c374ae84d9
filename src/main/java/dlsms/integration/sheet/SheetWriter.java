package dlsms.integration.sheet;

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
    private static final char MARK = '\ufeff';

    private SheetWriter() {}

    /** @param excel true for an Excel file, false for CSV */
    public static byte[] file(List<List<String>> rows, boolean excel) {
        return excel ? xlsx("DL-SMS", rows) : csv(rows);
    }

    /** Writes the rows as CSV. */
    public static byte[] csv(List<List<String>> rows) {
        var file = new ByteArrayOutputStream();
        try (Writer text = new OutputStreamWriter(file, StandardCharsets.UTF_8)) {
            text.write(MARK);
            var printer = new CSVPrinter(text, CSVFormat.DEFAULT);
            for (List<String> row : rows) {
                printer.printRecord(row.stream().map(CellText::written).toList());
            }
            printer.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("memory has no disk that could fail", e);
        }
        return file.toByteArray();
    }

    /** Writes the rows as an Excel file in which every cell is text. */
    public static byte[] xlsx(String name, List<List<String>> rows) {
        var file = new ByteArrayOutputStream();
        try (var workbook = new Workbook(file, "DL-SMS", "1.0")) {
            Worksheet sheet = workbook.newWorksheet(name);
            for (int row = 0; row < rows.size(); row++) {
                List<String> cells = rows.get(row);
                for (int column = 0; column < cells.size(); column++) {
                    sheet.value(row, column, cells.get(column));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("memory has no disk that could fail", e);
        }
        return file.toByteArray();
    }
}
