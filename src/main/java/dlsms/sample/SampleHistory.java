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
final class SampleHistory {

    private static final String HEADER = "student_id,number,start,end,status,created,checked_in\n";

    /** The number of the first data row. Row 1 is the header. */
    private static final int FIRST_ROW = 2;

    private SampleHistory() {}

    /** @return the number of reservations that were added */
    static int importMissing(SampleClient client, List<Place> places, int days, Instant now) {
        LocalDate first = DayPlan.day(now).minusDays(days);
        var booked =
                new ExistingReservations(client, first.atStartOfDay(DayPlan.ZONE).toInstant(), now);
        List<String> rows = DayPlan.visits(places, first, DayPlan.day(now))
                .filter(visit -> !visit.end().isAfter(now))
                .filter(visit -> booked.find(visit).isEmpty() && !(visit.showsUp() && booked.isTaken(visit)))
                .filter(visit -> !booked.hasAnonymized(visit))
                .map(SampleHistory::row)
                .toList();
        ImportReport report = upload(client, rows);
        if (report.getDone()) {
            return report.getAdded();
        }
        // Retry without the refused rows: below level 3, the visits of erased users are refused.
        Set<Integer> refusedRows =
                report.getProblemsList().stream().map(ImportProblem::getRow).collect(Collectors.toSet());
        report = upload(
                client,
                IntStream.range(0, rows.size())
                        .filter(at -> !refusedRows.contains(at + FIRST_ROW))
                        .mapToObj(rows::get)
                        .toList());
        return report.getDone() ? report.getAdded() : 0;
    }

    private static ImportReport upload(SampleClient client, List<String> rows) {
        return client.upload(ImportServiceGrpc.getImportReservationsMethod(), HEADER + String.join("\n", rows));
    }

    private static String row(Visit visit) {
        return String.join(
                ",",
                visit.studentId(),
                Integer.toString(visit.place().seat()),
                visit.start().toString(),
                visit.end().toString(),
                visit.outcome().name(),
                visit.bookedAt().toString(),
                visit.showsUp() ? visit.decidedAt().toString() : "");
    }
}
