package dlsms.integration.sheet;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** Reads Excel files. */
final class XlsxRows {

    /** The maximum uncompressed size of a workbook. 50,000 rows need about a tenth of this. */
    private static final long UNPACKED_BYTES_MAX = 100 << 20;

    private XlsxRows() {}

    static boolean isOne(byte[] file) {
        return file.length > 1 && file[0] == 'P' && file[1] == 'K';
    }

    /** Returns one table for each visible sheet, or an empty list if the file is not a valid Excel file. */
    static List<RawRows> read(byte[] file) {
        try {
            return isTooLarge(file) ? List.of() : sheets(file);
        } catch (IOException | RuntimeException e) {
            return List.of();
        }
    }

    private static List<RawRows> sheets(byte[] file) throws IOException {
        try {
            return sheets(file, true);
            // fastexcel throws many different exception types for unsupported formats.
        } catch (IOException | RuntimeException e) {
            byte[] usual = XlsxForm.usual(file);
            try {
                return sheets(usual, true);
            } catch (IOException | RuntimeException again) {
                return sheets(usual, false);
            }
        }
    }

    /** @param hasStyles if false, dates are read as numbers, because the styles that mark them are missing */
    private static List<RawRows> sheets(byte[] file, boolean hasStyles) throws IOException {
        var options = new ReadingOptions(hasStyles, false);
        try (var workbook = new ReadableWorkbook(new ByteArrayInputStream(file), options)) {
            List<RawRows> sheets = new ArrayList<>();
            for (Sheet sheet : workbook.getSheets()
                    .filter(each -> each.getVisibility() == SheetVisibility.VISIBLE)
                    .toList()) {
                try (Stream<Row> rows = sheet.openStream()) {
                    List<RawRows.Row> read =
                            rows.limit(RawRows.MAX + 1L).map(XlsxRows::row).toList();
                    sheets.add(new RawRows("Excel, sheet '" + sheet.getName() + "'", counted(read), Optional.empty()));
                }
            }
            return sheets;
        }
    }

    /** Makes row numbers start at 1. fastexcel numbers rows from 0 if the file has no explicit row numbers. */
    private static List<RawRows.Row> counted(List<RawRows.Row> rows) {
        return rows.isEmpty() || rows.getFirst().number() > 0
                ? rows
                : rows.stream()
                        .map(row -> new RawRows.Row(row.number() + 1, row.cells()))
                        .toList();
    }

    private static boolean isTooLarge(byte[] file) throws IOException {
        long left = UNPACKED_BYTES_MAX;
        byte[] buffer = new byte[64 << 10];
        try (ZipFile zip = ZipFile.builder().setByteArray(file).get()) {
            for (ZipArchiveEntry part : Collections.list(zip.getEntries())) {
                try (InputStream unpacked = zip.getInputStream(part)) {
                    for (int read = unpacked.read(buffer); read >= 0; read = unpacked.read(buffer)) {
                        left -= read;
                        if (left < 0) {
                            return true;
                        }
                    }
                }
            }
        }
        return false;
    }

    private static RawRows.Row row(Row row) {
        List<String> cells = new ArrayList<>();
        row.stream().forEach(cell -> {
            if (cell != null) {
                while (cells.size() < cell.getColumnIndex()) {
                    cells.add("");
                }
                cells.add(CellText.read(XlsxCell.text(cell)));
            }
        });
        return new RawRows.Row(row.getRowNum(), cells);
    }
}
