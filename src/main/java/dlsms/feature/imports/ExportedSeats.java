package dlsms.feature.imports;

import dlsms.core.seat.value.TypedText;
import dlsms.integration.sheet.SheetFile;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets another cluster's export of seats add seats, although an unknown number is usually an error. Seats are numbered
 * in the order in which they are added, so they get the numbers that they had there.
 */
final class ExportedSeats {

    private ExportedSeats() {}

    /** Removes the unknown numbers from a table that is numbered 1, 2, 3 and so on. Other tables are unchanged. */
    static SheetFile.Table withoutNewNumbers(SheetFile.Table file, int seatCount) {
        Set<List<String>> labels = new HashSet<>();
        Map<Integer, String> newLabelsByRow = new HashMap<>();
        int number = 0;
        for (SheetFile.Line line : file.lines()) {
            ImportJob.checkCancelled();
            number += 1;
            if (!Digits.repairedNumber(line.cell(SeatTable.NUMBER)).equals(Integer.toString(number))) {
                return file;
            }
            String label = line.cell(SeatTable.LABEL);
            boolean isRepeated = !labels.add(Stream.of(SeatTable.BRANCH, SeatTable.AREA, SeatTable.LABEL)
                    .map(line::cell)
                    .map(TypedText::key)
                    .toList());
            boolean isRetired = TableRows.answer(line.cell(SeatTable.RETIRED)).orElse(false);
            if (number > seatCount) {
                // Without its number, a row needs a label that doesn't match an earlier seat.
                newLabelsByRow.put(
                        line.row(), label.isEmpty() || isRepeated && isRetired ? Integer.toString(number) : label);
            }
        }
        return file.map(line -> newLabelsByRow.containsKey(line.row())
                ? line.with(SeatTable.NUMBER, "").with(SeatTable.LABEL, newLabelsByRow.get(line.row()))
                : line);
    }
}
