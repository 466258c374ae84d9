package dlsms.feature.imports;

import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.DateCells;
import dlsms.integration.sheet.MomentCells;
import dlsms.integration.sheet.SheetFile;
import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the first and last days of loans and rules. Not thread-safe. */
final class DayRangeCells {

    static final Column FIRST = Column.of(
                    "first_day",
                    "Start",
                    "Start date",
                    "From",
                    "Valid from",
                    "Checkout date",
                    "Erster Tag",
                    "Von",
                    "Beginn",
                    "Gültig ab",
                    "开始日期")
            .dates();
    static final Column LAST = Column.of(
                    "last_day",
                    "End",
                    "End date",
                    "To",
                    "Until",
                    "Valid until",
                    "Due",
                    "Due date",
                    "Letzter Tag",
                    "Bis",
                    "Ende",
                    "Gültig bis",
                    "Fällig am",
                    "结束日期",
                    "到期日")
            .dates();

    private final MomentCells moments;
    private final TableRows cells;

    DayRangeCells(SheetFile.Table table, TableRows cells) {
        this.moments = new MomentCells(
                table.lines().stream().flatMap(line -> Stream.of(FIRST, LAST).map(line::cell)));
        this.cells = cells;
    }

    /** Reads a required date, or reports a problem. A time of day after it is ignored. */
    Optional<LocalDate> day(SheetFile.Line line, Column column) {
        String cell = line.cell(column);
        Optional<LocalDate> day = moments.moment(cell)
                .filter(moment -> moment.offset().isEmpty()) // the library's date may be a different one
                .flatMap(MomentCells.Moment::date);
        if (day.isEmpty()) {
            String why = moments.problem(cell)
                    .orElse(DateCells.isAmbiguous(cell) ? "can be two dates" : "is not a local date");
            cells.problem(
                    line,
                    column,
                    (cell.isEmpty() ? "the date is missing" : "'" + cell + "' " + why) + ": write it like 2026-12-24");
        }
        return day;
    }
}
