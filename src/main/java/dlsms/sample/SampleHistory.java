package dlsms.sample;

import dlsms.sample.Visit.SampleSeat;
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
    private static final int FIRST_DATA_ROW = 2;

    private SampleHistory() {}

    /** @return the number of reservations that were added */
    static int importMissing(SampleClient client, List<SampleSeat> sampleSeats, int days, Instant now) {
        LocalDate firstDay = DayPlan.toLocalDate(now).minusDays(days);
        var existingReservations = new ExistingReservations(
                client, firstDay.atStartOfDay(DayPlan.ZONE).toInstant(), now);
        List<String> rows = DayPlan.planVisits(sampleSeats, firstDay, DayPlan.toLocalDate(now))
                .filter(visit -> !visit.end().isAfter(now))
                .filter(visit -> existingReservations.find(visit).isEmpty()
                        && !(visit.showsUp() && existingReservations.isSeatTaken(visit)))
                .filter(visit -> !existingReservations.isStoredAnonymized(visit))
                .map(SampleHistory::toCsvRow)
                .toList();
        ImportReport report = upload(client, rows);
        if (report.getDone()) {
            return report.getAdded();
        }
        // Retry without the refused rows, because staff may have changed the sample library.
        Set<Integer> refusedRows =
                report.getProblemsList().stream().map(ImportProblem::getRow).collect(Collectors.toSet());
        report = upload(
                client,
                IntStream.range(0, rows.size())
                        .filter(index -> !refusedRows.contains(index + FIRST_DATA_ROW))
                        .mapToObj(rows::get)
                        .toList());
        return report.getDone() ? report.getAdded() : 0;
    }

    private static ImportReport upload(SampleClient client, List<String> rows) {
        return client.upload(ImportServiceGrpc.getImportReservationsMethod(), HEADER + String.join("\n", rows));
    }

    private static String toCsvRow(Visit visit) {
        return String.join(
                ",",
                visit.studentId(),
                Integer.toString(visit.place().seat()),
                visit.start().toString(),
                visit.end().toString(),
                visit.outcome().name(),
                visit.bookedAt().toString(),
                visit.showsUp() ? visit.outcomeAt().toString() : "");
    }
}
