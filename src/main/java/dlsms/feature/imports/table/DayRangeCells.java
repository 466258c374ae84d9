package dlsms.feature.imports.table;

import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.dates.DateCells;
import dlsms.integration.sheet.dates.DateTimeCells;
import java.time.LocalDate;
import java.util.Optional;

/** Reads the first and last days of loans and rules. Not thread-safe. */
public final class DayRangeCells {

    public static final Column FIRST_DAY = Column.of(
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
            .asDates();
    public static final Column LAST_DAY = Column.of(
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
            .asDates();

    private final DateTimeCells dateParser;
    private final CellReader cells;

    public DayRangeCells(SheetFile.Table table, CellReader cells) {
        this.dateParser = table.dateParser(FIRST_DAY, LAST_DAY);
        this.cells = cells;
    }

    /** Reads the required last day, or reports a problem. */
    public Optional<LocalDate> readLastDay(SheetFile.Line line, Optional<LocalDate> firstDay) {
        Optional<LocalDate> lastDay = readDate(line, LAST_DAY);
        if (firstDay.isPresent() && lastDay.filter(firstDay.get()::isAfter).isPresent()) {
            cells.reportProblem(line, LAST_DAY, "the last day must not be before the first day");
            return Optional.empty();
        }
        return lastDay;
    }

    /** Reads a required date, or reports a problem. A time of day after it is ignored. */
    public Optional<LocalDate> readDate(SheetFile.Line line, Column column) {
        String cell = line.cell(column);
        Optional<LocalDate> day = dateParser
                .parse(cell)
                .filter(moment -> moment.offset().isEmpty()) // the library's date may be a different one
                .flatMap(DateTimeCells.ParsedDateTime::date);
        if (day.isEmpty()) {
            String why = dateParser
                    .errorMessage(cell)
                    .orElse(DateCells.isAmbiguous(cell) ? "could mean two different dates" : "is not a local date");
            cells.reportProblem(
                    line,
                    column,
                    (cell.isEmpty() ? "the date is missing" : "'" + cell + "' " + why) + ": write it like 2026-12-24");
        }
        return day;
    }
}
