package dlsms.feature.imports.reservations;

import static dlsms.feature.imports.reservations.ReservationColumns.END;
import static dlsms.feature.imports.reservations.ReservationColumns.START;

import dlsms.feature.imports.table.ImportJob;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.dates.DateTimeCells;
import dlsms.integration.sheet.dates.DateTimeCells.ParsedDateTime;
import java.util.Optional;
import java.util.stream.Stream;

/** Detects times of reservations that come from a 12-hour clock and lack am or pm. */
final class TwelveHourClock {

    static final int NOON_MINUTES = 720;

    private static final int MORNING_MINUTES = 420;

    private TwelveHourClock() {}

    /**
     * Returns an error message if the table seems to use a 12-hour clock: a row has times like 11:00 to 1:00, and every
     * time in the table could be either am or pm.
     */
    static Optional<String> check(SheetFile.Table table, DateTimeCells dateParser) {
        if (table.lines().size() == 1) {
            return Optional.empty(); // a single row reports its own problem
        }
        Optional<SheetFile.Line> suspectLine = Optional.empty();
        for (SheetFile.Line line : table.lines()) {
            ImportJob.checkCancelled();
            Optional<ParsedDateTime> start = dateParser.parse(line.cell(START));
            Optional<ParsedDateTime> end = dateParser.parse(line.cell(END));
            if (Stream.concat(start.stream(), end.stream()).anyMatch(time -> !time.mayLackAmPm())) {
                return Optional.empty();
            }
            if (suspectLine.isEmpty()
                    && start.isPresent()
                    && end.isPresent()
                    && endsInAfternoon(start.get(), end.get())) {
                suspectLine = Optional.of(line);
            }
        }
        return suspectLine.map(line -> "the file seems to use a 12-hour clock without am and pm: row "
                + line.row() + " lasts from " + line.cell(START) + " to " + line.cell(END)
                + ", and no time is after 12:59. Add am and pm, or write times such as 13:00");
    }

    /** Returns whether the times look like 11:00 to 1:00, and not like a start and an end that were mixed up. */
    private static boolean endsInAfternoon(ParsedDateTime start, ParsedDateTime end) {
        return end.minutes() < Math.min(start.minutes(), MORNING_MINUTES)
                && (end.date().isEmpty() || end.date().equals(start.date()));
    }

    /**
     * Returns whether a missing am or pm may make the period twelve hours too long. Examples are "12:00 to 1:00" and
     * "1:00 to 3:00 pm".
     */
    static boolean isAmbiguous(ParsedDateTime start, ParsedDateTime end) {
        if (end.hasAmPm()) {
            return start.mayLackAmPm() && start.minutes() + NOON_MINUTES < end.minutes();
        }
        return end.date().isEmpty()
                && end.mayLackAmPm()
                && (start.hasAmPm() || start.mayLackAmPm())
                && start.minutes() >= NOON_MINUTES
                && end.minutes() < start.minutes()
                && start.minutes() < end.minutes() + NOON_MINUTES;
    }
}
