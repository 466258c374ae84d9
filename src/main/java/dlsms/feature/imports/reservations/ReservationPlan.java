package dlsms.feature.imports.reservations;

import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.ImportPlan;
import dlsms.feature.imports.table.ImportReport;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the commands of an import of reservations. Before each batch, the rows are compared with the reservations
 * added in the meantime, so nothing is added twice even if another node imports the same file. Not thread-safe.
 */
final class ReservationPlan implements ImportPlan {

    private static final Logger LOG = LoggerFactory.getLogger(ReservationPlan.class);

    private final ImportJob job;
    private final LibraryMachine machine;
    private final ImportReport report;
    private final ReservationMatcher rows;
    private final SortedSet<StoredReservation> withdrawn = new TreeSet<>(
            Comparator.comparingLong(StoredReservation::start).thenComparingInt(StoredReservation::number));
    private final int withdrawnCount;
    private final int rowsTotal;
    private final Queue<Batch> batches = new ArrayDeque<>();
    private int rowsDone;
    private int lastComparedId;

    /**
     * The result of comparing a file with the stored reservations.
     *
     * @param withdrawn the reservations to delete
     * @param lastComparedId the number of the newest reservation with which the rows have been compared
     */
    record Preview(
            ReservationMatcher rows, List<StoredReservation> withdrawn, int lastComparedId, ImportReport report) {}

    ReservationPlan(ImportJob job, LibraryMachine machine, Preview preview) {
        this.job = job;
        this.machine = machine;
        this.report = preview.report();
        this.rows = preview.rows();
        this.withdrawn.addAll(preview.withdrawn());
        this.withdrawnCount = preview.withdrawn().size();
        this.rowsTotal = (int) rows.pendingRows().count();
        this.lastComparedId = preview.lastComparedId();
    }

    @Override
    public ImportReport report() {
        return report;
    }

    @Override
    public Optional<Batch> nextBatch() {
        if (batches.isEmpty() && (rowsDone < rowsTotal || !withdrawn.isEmpty())) {
            compareWithNewer();
            queueNextRows();
        }
        return Optional.ofNullable(batches.poll());
    }

    @Override
    public List<ImportReport.AccountCode> finish() {
        LOG.info(
                "event=reservations-imported withdrawn={} nameless={} conflicts={} skipped={}",
                withdrawnCount,
                report.review().nameless(),
                report.review().conflictCount(),
                report.review().leftOut());
        return List.of();
    }

    /** Queues the command for the next rows. Deletions that don't fit into it get commands of their own before it. */
    private void queueNextRows() {
        List<ReservationRow> batch = rows.takeBatch(ImportJob.BATCH_ROWS);
        List<ReservationId> ids = takeDeletions(batch);
        for (int from = ImportJob.BATCH_ROWS; from < ids.size(); from += ImportJob.BATCH_ROWS) {
            queue(List.of(), ids.subList(from, Math.min(ids.size(), from + ImportJob.BATCH_ROWS)));
        }
        queue(batch, ids.subList(0, Math.min(ids.size(), ImportJob.BATCH_ROWS)));
        rowsDone = Math.min(rowsDone + ImportJob.BATCH_ROWS, rowsTotal);
    }

    private void queue(List<ReservationRow> added, List<ReservationId> deleted) {
        var command = new ImportReservations(
                added.stream().map(ReservationRow::toCommandRow).toList(), lastComparedId, List.copyOf(deleted));
        batches.add(new Batch(command, rowsDone, rowsTotal));
    }

    /**
     * Returns the reservations to delete together with a batch of rows, and removes them from {@code withdrawn}. These
     * are the reservations that the rows replace or may overlap. If the batch is empty, all remaining reservations in
     * {@code withdrawn} are returned.
     */
    private List<ReservationId> takeDeletions(List<ReservationRow> batch) {
        List<ReservationId> ids = new ArrayList<>();
        batch.forEach(entry -> rows.previousVersion(entry)
                .filter(withdrawn::remove)
                .ifPresent(old -> ids.add(new ReservationId(old.number()))));
        long end = batch.stream().mapToLong(ReservationRow::end).max().orElse(Long.MAX_VALUE);
        while (!withdrawn.isEmpty() && withdrawn.first().start() < end) {
            ids.add(new ReservationId(withdrawn.removeFirst().number()));
        }
        return ids;
    }

    /**
     * The reservations that were added since the rows were last compared with the state.
     *
     * @param past the ids of the new reservations that are already in the history on disk, and no longer in memory
     */
    private record NewerReservations(List<Reservation> live, List<ReservationId> past, int last) {

        static NewerReservations of(LibraryState state, int number) {
            int last = state.lastIds().reservation();
            List<ReservationId> ids = IntStream.rangeClosed(number + 1, last)
                    .mapToObj(ReservationId::new)
                    .toList();
            return new NewerReservations(
                    ids.stream().flatMap(id -> state.reservation(id).stream()).toList(),
                    ids.stream().filter(id -> state.reservation(id).isEmpty()).toList(),
                    last);
        }
    }

    private void compareWithNewer() {
        NewerReservations newer = job.read(state -> NewerReservations.of(state, lastComparedId));
        Stream<Reservation> past = newer.past().stream().flatMap(id -> machine.readPastReservation(id).stream());
        if (Stream.concat(newer.live().stream(), past).anyMatch(rows::collidesWithNewer)) {
            throw new FailureException(new Failure.Rejected(Refusal.SEAT_TAKEN.rejected()));
        }
        lastComparedId = newer.last();
    }
}
