package dlsms.feature.imports.seats;

import dlsms.core.model.value.TypedText;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.MangledNumbers;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.integration.sheet.SheetFile;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prepares the seat export of another cluster for import. Clears the seat numbers that do not exist here, so that those
 * rows add new seats. New seats are numbered sequentially, so an export without gaps keeps its original numbers.
 *
 * <p>A seat without a label gets its number as its label. So does a retired seat that shares its label with an older
 * one, until the file is imported again.
 */
final class ExportedSeats {

    private ExportedSeats() {}

    /**
     * If the table is a complete export, clears the seat numbers that don't exist in this cluster. Any other table is
     * returned unchanged.
     */
    static SheetFile.Table withoutNewNumbers(SheetFile.Table file, int seatCount) {
        if (!isCompleteExport(file)) {
            return file;
        }
        Set<List<String>> allKeys = file.lines().stream()
                .map(line -> key(line, line.cell(SeatColumns.LABEL)))
                .collect(Collectors.toSet());
        Set<List<String>> seenKeys = new HashSet<>();
        Map<Integer, String> newLabelsByRow = new HashMap<>();
        int number = 0;
        for (SheetFile.Line line : file.lines()) {
            number += 1;
            String label = line.cell(SeatColumns.LABEL);
            boolean isRepeated = !seenKeys.add(key(line, label));
            boolean isRetired =
                    CellReader.parseBoolean(line.cell(SeatTable.RETIRED)).orElse(false);
            if (label.isEmpty() || isRepeated && isRetired) { // without its number, the row needs a unique label
                label = Integer.toString(number);
                while (allKeys.contains(key(line, label))) {
                    label += "a";
                }
            }
            if (number > seatCount) {
                newLabelsByRow.put(line.row(), label);
            }
        }
        return file.map(line -> newLabelsByRow.containsKey(line.row())
                ? line.with(SeatColumns.NUMBER, "").with(SeatColumns.LABEL, newLabelsByRow.get(line.row()))
                : line);
    }

    /**
     * Returns whether the seats are numbered consecutively from 1 and the table has a column for retired seats. That
     * column distinguishes an export from other numbered lists.
     */
    static boolean isCompleteExport(SheetFile.Table file) {
        int number = 0;
        for (SheetFile.Line line : file.lines()) {
            number += 1;
            if (!MangledNumbers.repairNumber(line.cell(SeatColumns.NUMBER)).equals(Integer.toString(number))) {
                return false;
            }
        }
        return file.columns().contains(SeatTable.RETIRED.name());
    }

    private static List<String> key(SheetFile.Line line, String label) {
        ImportJob.checkCancelled();
        return Stream.of(line.cell(SeatColumns.BRANCH), line.cell(SeatColumns.AREA), label)
                .map(TypedText::comparisonKey)
                .toList();
    }
}
