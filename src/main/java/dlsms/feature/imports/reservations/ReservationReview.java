package dlsms.feature.imports.reservations;

import dlsms.core.model.command.ImportReservations.Row;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.administration.ImportConflicts;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.ImportProgress;
import dlsms.feature.imports.table.ImportReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides which new and changed rows can be imported, and lists the conflicts for staff. Not thread-safe. */
final class ReservationReview {

    private static final int LISTED_MAX = 5_000;

    /**
     * The maximum number of rows checked in one read of the state. Also, each row is checked against at most this many
     * earlier rows of the same user or seat. Both limits avoid blocking the main loop.
     */
    private static final int CHECKED_ROWS_MAX = 100;

    private final ReservationMatcher matcher;
    private final Set<ReservationId> idsToDelete;
    private final PlaceDirectory places;
    private final Instant now;
    private final boolean skipsConflicts;
    private final Map<UserId, List<Row>> acceptedRowsByUser = new HashMap<>();
    private final Map<SeatId, List<Row>> acceptedRowsBySeat = new HashMap<>();
    private final List<ImportReport.Conflict> conflicts = new ArrayList<>();
    private int conflictCount;
    private int leftOutCount;

    ReservationReview(
            ReservationMatcher matcher,
            List<StoredReservation> idsToDelete,
            PlaceDirectory places,
            Instant now,
            boolean skipsConflicts) {
        this.idsToDelete = idsToDelete.stream()
                .filter(StoredReservation::wasOpen)
                .map(each -> new ReservationId(each.number()))
                .collect(Collectors.toSet());
        this.matcher = matcher;
        this.places = places;
        this.now = now;
        this.skipsConflicts = skipsConflicts;
    }

    /** @param cells receives an error for each past row that overlaps another reservation of the same seat */
    ImportReport.Review run(ImportJob job, CellReader cells) {
        List<ReservationRow> upcomingRows = new ArrayList<>();
        for (ReservationRow entry : matcher.pendingRows().toList()) {
            Optional<StoredReservation> editedReservation =
                    matcher.previousVersion(entry).filter(each -> !each.isReplaceable());
            if (editedReservation.isPresent()) {
                leaveOut(entry, "reservation " + editedReservation.get().number() + " has been changed here");
            } else if (!entry.status().isOpen()) {
                matcher.describeCollision(entry).ifPresent(text -> {
                    cells.reportProblem(entry.row(), "", text);
                    matcher.leaveOut(entry);
                });
            } else if (entry.isAnonymous()) {
                leaveOut(entry, "no account has this student ID, email address or card");
            } else {
                upcomingRows.add(entry);
            }
        }
        for (int from = 0; from < upcomingRows.size(); from += CHECKED_ROWS_MAX) {
            job.reportProgress(ImportProgress.Step.CHECKING, from, upcomingRows.size());
            check(job, upcomingRows.subList(from, Math.min(from + CHECKED_ROWS_MAX, upcomingRows.size())));
        }
        conflicts.sort(Comparator.comparing(ImportReport.Conflict::row));
        return new ImportReport.Review(List.copyOf(conflicts), conflictCount, leftOutCount, (int)
                matcher.pendingRows().filter(ReservationRow::isAnonymous).count());
    }

    private record Finding(ReservationRow entry, String text, boolean isLeftOut) {}

    private void check(ImportJob job, List<ReservationRow> batch) {
        // The job's thread waits for the read, so the main loop has exclusive access to this object meanwhile.
        job.read(state -> batch.stream()
                        .flatMap(entry -> check(state, entry).stream())
                        .toList())
                .forEach(finding -> addConflict(finding.entry(), finding.text(), finding.isLeftOut()));
    }

    private Optional<Finding> check(LibraryState state, ReservationRow entry) {
        Row row = entry.toCommandRow();
        List<Row> acceptedRows = acceptedRowsByUser.computeIfAbsent(row.user(), user -> new ArrayList<>());
        List<Row> seatRows = acceptedRowsBySeat.computeIfAbsent(row.seat(), seat -> new ArrayList<>());
        Optional<ReservationId> replacedId =
                matcher.previousVersion(entry).map(each -> new ReservationId(each.number()));
        Optional<Finding> finding = matcher.describeCollision(entry)
                .or(() -> ImportConflicts.checkImportable(state, now, row).map(why -> why.text()))
                .map(text -> new Finding(entry, text, true))
                .or(() -> ImportConflicts.checkRules(state, now, row, replacedId, idsToDelete, acceptedRows)
                        .or(() -> ImportConflicts.checkTurnovers(state, now, row, idsToDelete, seatRows))
                        .map(why -> new Finding(entry, why.text(), skipsConflicts && replacedId.isEmpty())));
        if (finding.filter(Finding::isLeftOut).isEmpty()) {
            acceptedRows.add(row);
            seatRows.add(row);
        } else {
            matcher.leaveOut(entry); // at once, so that the next row can have its seat
        }
        if (acceptedRows.size() > CHECKED_ROWS_MAX) {
            acceptedRows.removeFirst();
        }
        if (seatRows.size() > CHECKED_ROWS_MAX) {
            seatRows.removeFirst();
        }
        return finding;
    }

    private void leaveOut(ReservationRow entry, String why) {
        matcher.leaveOut(entry);
        addConflict(entry, why, true);
    }

    private void addConflict(ReservationRow entry, String text, boolean isLeftOut) {
        conflictCount += 1;
        if (isLeftOut) {
            leftOutCount += 1;
        }
        if (conflicts.size() < LISTED_MAX) {
            String deletionRemark = matcher.previousVersion(entry)
                    .filter(each -> isLeftOut && each.isReplaceable())
                    .map(each -> "; its outdated reservation " + each.number() + " is deleted")
                    .orElse("");
            conflicts.add(new ImportReport.Conflict(
                    entry.row(),
                    entry.title(places) + ", " + entry.format(entry.slot()),
                    text + deletionRemark,
                    isLeftOut));
        }
    }
}
