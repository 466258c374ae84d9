package dlsms.feature.imports.reservations;

import dlsms.core.model.command.ImportReservations.Row;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.ImportConflicts;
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
     * The number of rows checked per read, and the maximum number of a user's earlier rows that a check considers. The
     * limit avoids blocking the main loop.
     */
    private static final int CHECKED_ROWS_MAX = 100;

    private final ReservationMatcher matcher;
    private final Set<ReservationId> withdrawn;
    private final Instant now;
    private final boolean skipsConflicts;
    private final Map<UserId, List<Row>> accepted = new HashMap<>();
    private final List<ImportReport.Conflict> conflicts = new ArrayList<>();
    private int conflictCount;
    private int leftOutCount;

    ReservationReview(ReservationMatcher matcher, List<StoredReservation> withdrawn, Instant now,
            boolean skipsConflicts) {
        this.withdrawn = withdrawn.stream()
                .filter(StoredReservation::wasOpen)
                .map(each -> new ReservationId(each.number()))
                .collect(Collectors.toSet());
        this.matcher = matcher;
        this.now = now;
        this.skipsConflicts = skipsConflicts;
    }

    /** @param cells receives the collisions of past rows, which are errors in the file */
    ImportReport.Review run(ImportJob job, CellReader cells) {
        List<ReservationRow> upcoming = new ArrayList<>();
        for (ReservationRow entry : matcher.pending().toList()) {
            Optional<StoredReservation> changed = matcher.previousVersion(entry).filter(each -> !each.isReplaceable());
            if (changed.isPresent()) {
                leaveOut(entry, "reservation " + changed.get().number() + " has been changed here");
            } else if (!entry.status().isOpen()) {
                matcher.collision(entry).ifPresent(text -> {
                    cells.reportProblem(entry.row(), "", text);
                    matcher.leaveOut(entry);
                });
            } else if (entry.isNameless()) {
                leaveOut(entry, "no account has this student ID, email address or card");
            } else {
                upcoming.add(entry);
            }
        }
        for (int from = 0; from < upcoming.size(); from += CHECKED_ROWS_MAX) {
            job.reportProgress(ImportProgress.Step.CHECKING, from, upcoming.size());
            check(job, upcoming.subList(from, Math.min(from + CHECKED_ROWS_MAX, upcoming.size())));
        }
        conflicts.sort(Comparator.comparing(ImportReport.Conflict::row));
        return new ImportReport.Review(List.copyOf(conflicts), conflictCount, leftOutCount, (int)
                matcher.pending().filter(ReservationRow::isNameless).count());
    }

    private record Finding(ReservationRow entry, String text, boolean isLeftOut) {}

    private void check(ImportJob job, List<ReservationRow> batch) {
        // The job's thread waits for the read, so the main loop has exclusive access to this object meanwhile.
        job.read(state -> batch.stream()
                        .flatMap(entry -> check(state, entry).stream())
                        .toList())
                .forEach(found -> addConflict(found.entry(), found.text(), found.isLeftOut()));
    }

    private Optional<Finding> check(LibraryState state, ReservationRow entry) {
        Row row = entry.toCommandRow();
        List<Row> before = accepted.computeIfAbsent(row.user(), user -> new ArrayList<>());
        Optional<ReservationId> replaced = matcher.previousVersion(entry).map(each -> new ReservationId(each.number()));
        Optional<Finding> found = matcher.collision(entry)
                .or(() -> ImportConflicts.checkImportable(state, now, row).map(why -> why.text()))
                .map(text -> new Finding(entry, text, true))
                .or(() -> ImportConflicts.checkRules(state, now, row, replaced, withdrawn, before)
                        .map(why -> new Finding(entry, why.text(), skipsConflicts && replaced.isEmpty())));
        if (found.filter(Finding::isLeftOut).isEmpty()) {
            before.add(row);
        } else {
            matcher.leaveOut(entry); // at once, so that the next row can have its seat
        }
        if (before.size() > CHECKED_ROWS_MAX) {
            before.removeFirst();
        }
        return found;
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
            String outdated = matcher.previousVersion(entry)
                    .filter(each -> isLeftOut && each.isReplaceable())
                    .map(each -> "; its outdated reservation " + each.number() + " is deleted")
                    .orElse("");
            conflicts.add(new ImportReport.Conflict(
                    entry.row(), entry.title() + ", " + entry.text(entry.slot()), text + outdated, isLeftOut));
        }
    }
}
