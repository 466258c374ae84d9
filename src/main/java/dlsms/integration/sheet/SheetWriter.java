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

/** Writes tables for spreadsheets. Cells are protected from being treated as formulas. */
public final class SheetWriter {

    /** Excel recognizes UTF-8 by this mark. */
    private static final char MARK = '\ufeff';

    private SheetWriter() {}

    /** @param excel whether to write Excel's format instead of text separated by commas */
    public static byte[] file(List<List<String>> rows, boolean excel) {
        return excel ? xlsx("DL-SMS", rows) : csv(rows);
    }

    /** Writes text separated by commas. */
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

    /** Writes Excel's format; every cell is a text. */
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
