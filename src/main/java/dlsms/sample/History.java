package dlsms.sample;

import dlsms.sample.Visit.Place;
import dlsms.wire.v1.ImportProblem;
import dlsms.wire.v1.ImportReport;
import dlsms.wire.v1.ImportServiceGrpc;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Imports the missing visits of the past weeks, including visits from periods when the cluster was down. */
final class History {

    private static final String HEADER = "student_id,number,start,end,status,created,checked_in\n";

    /** The number of the first data row. Row 1 is the header. */
    private static final int FIRST_ROW = 2;

    private History() {}

    /** @return the number of reservations that were added */
    static int fill(Calls calls, List<Place> places, int days, Instant now) {
        LocalDate first = DayPlan.day(now).minusDays(days);
        var booked = new Booked(calls, first.atStartOfDay(DayPlan.ZONE).toInstant(), now);
        List<String> rows = DayPlan.visits(places, first, DayPlan.day(now))
                .filter(visit -> !visit.end().isAfter(now))
                .filter(visit -> booked.of(visit).isEmpty() && !(visit.comes() && booked.isTaken(visit)))
                .filter(visit -> !booked.hasNameless(visit))
                .map(History::row)
                .toList();
        ImportReport report = upload(calls, rows);
        if (report.getDone()) {
            return report.getAdded();
        }
        // Retry without the refused rows: below level 3, the visits of erased users are refused.
        Set<Integer> wrong =
                report.getProblemsList().stream().map(ImportProblem::getRow).collect(Collectors.toSet());
        report = upload(
                calls,
                IntStream.range(0, rows.size())
                        .filter(at -> !wrong.contains(at + FIRST_ROW))
                        .mapToObj(rows::get)
                        .toList());
        return report.getDone() ? report.getAdded() : 0;
    }

    private static ImportReport upload(Calls calls, List<String> rows) {
        return calls.upload(ImportServiceGrpc.getImportReservationsMethod(), HEADER + String.join("\n", rows));
    }

    private static String row(Visit visit) {
        return String.join(
                ",",
                visit.studentId(),
                Integer.toString(visit.place().seat()),
                visit.start().toString(),
                visit.end().toString(),
                visit.fate().name(),
                visit.booked().toString(),
                visit.comes() ? visit.decided().toString() : "");
    }
}
