package dlsms.feature.imports.reservations;

import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.command.ImportReservations.Extras;
import dlsms.core.model.command.ImportReservations.Row;
import dlsms.core.model.value.Micros;
import dlsms.feature.imports.table.ImportJob;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the rows of a table with each other and with existing reservations. Call {@link #compare} for each
 * reservation that {@link #candidateFilter} selects or that may be missing, and then {@link #match}.
 * Not thread-safe.
 */
final class ReservationMatcher {

    private static final long LENGTH_MICROS_MAX = Micros.of(Policy.DEFAULT.reservationMax());

    private final List<ReservationRow> entries;
    private final boolean hasStatusColumn;
    private final Optional<ExportedRows> exportConverter;
    private final Map<Integer, List<ReservationRow>> rowsBySeat = new HashMap<>(); // each ordered by start
    private final Map<String, ReservationRow> rowsBySourceId = new HashMap<>();
    private final Set<String> duplicateSourceIds = new HashSet<>(); // a series, or one booking of several rooms
    private final List<StoredReservation> unmatchedReservations = new ArrayList<>();
    private int firstPending; // an index into entries, so that each batch need not skip all earlier ones

    // The fields below are keyed by row number.
    private final Map<Integer, StoredReservation> previousVersions = new HashMap<>();
    private final Map<Integer, StoredReservation> collisions = new HashMap<>();
    private final BitSet unchangedRows = new BitSet();
    private final BitSet leftOutRows = new BitSet();
    private final BitSet submittedRows = new BitSet();

    /**
     * @param hasStatusColumn see {@link ReservationTable#hasStatusColumn}
     * @param exportConverter present if the file is an export of this system
     */
    ReservationMatcher(List<ReservationRow> parsed, boolean hasStatusColumn, Optional<ExportedRows> exportConverter) {
        // Sort by start, because reservations are numbered in this order. Lists and searches assume that newer
        // reservations have higher numbers.
        this.entries = parsed.stream()
                .sorted(Comparator.comparingLong(ReservationRow::start))
                .toList();
        this.hasStatusColumn = hasStatusColumn;
        this.exportConverter = exportConverter;
        entries.forEach(this::add);
    }

    private void add(ReservationRow entry) {
        Row row = entry.toCommandRow();
        if (!row.allowsDuplicates()
                && rowsStartingBetween(entry.seat().number(), entry.start(), entry.start())
                        .anyMatch(other -> row.isSameReservation(other.toCommandRow())
                                && entry.person().equals(other.person()))) {
            unchangedRows.set(entry.row());
            return;
        }
        rowsBySeat
                .computeIfAbsent(entry.seat().number(), seat -> new ArrayList<>())
                .add(entry);
        if (!entry.id().isEmpty() && rowsBySourceId.put(entry.id(), entry) != null) {
            duplicateSourceIds.add(entry.id());
        }
    }

    /**
     * Returns the seat's rows that start between {@code from} and {@code until}, inclusive. Skips rows that are already
     * marked as unchanged or left out.
     */
    private Stream<ReservationRow> rowsStartingBetween(int seat, long from, long until) {
        ImportJob.checkCancelled();
        List<ReservationRow> seatRows = rowsBySeat.getOrDefault(seat, List.of());
        return seatRows.subList(lowerBound(seatRows, from), lowerBound(seatRows, until + 1)).stream()
                .filter(this::isUndecided);
    }

    private boolean isUndecided(ReservationRow entry) {
        return !unchangedRows.get(entry.row()) && !leftOutRows.get(entry.row());
    }

    private Stream<ReservationRow> rowsAtSeatAndStart(StoredReservation stored) {
        return rowsStartingBetween(stored.seat(), stored.start(), stored.start())
                .filter(entry -> !stored.hasDifferentSourceId(entry));
    }

    /** Returns the position of the first entry that starts at or after a time, by binary search. */
    private static int lowerBound(List<ReservationRow> sorted, long micros) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted.get(middle).start() < micros) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private Row toRow(Reservation existing) {
        return exportConverter.map(rows -> rows.toRow(existing)).orElseGet(() -> Row.of(existing));
    }

    /**
     * Selects the reservations that a row may match or overlap: those near it at its seat, and those with its id, which
     * can be at any seat and time.
     */
    Predicate<ReservationSummary> candidateFilter() {
        int[] hashes = rowsBySourceId.keySet().stream()
                .mapToInt(ReservationSummary::hashOfSource)
                .sorted()
                .toArray();
        int[] numbers = rowsBySourceId.keySet().stream()
                .filter(ExportedRows::isExportedId)
                .mapToInt(ExportedRows::numberOf)
                .sorted()
                .toArray();
        var seats = new BitSet();
        rowsBySeat.keySet().forEach(seats::set);
        return found -> Arrays.binarySearch(hashes, found.sourceHash()) >= 0
                || Arrays.binarySearch(numbers, found.id()) >= 0
                || seats.get(found.seat()) && hasRowNear(found);
    }

    private boolean hasRowNear(ReservationSummary found) {
        List<ReservationRow> seatRows = rowsBySeat.get(found.seat());
        return lowerBound(seatRows, found.startMicros() - LENGTH_MICROS_MAX)
                < lowerBound(seatRows, found.endMicros() + 1);
    }

    void compare(Reservation existing) {
        Row row = toRow(existing);
        var stored = StoredReservation.of(existing, row);
        boolean canBePaired = stored.isReplaceable() || row.sourceId().isPresent();
        if (!markIfUnchanged(row, stored)
                && canBePaired
                && (stored.wasOpen()
                        || rowsBySourceId.containsKey(stored.id())
                        || rowsAtSeatAndStart(stored).findAny().isPresent())) {
            unmatchedReservations.add(stored);
        } else {
            keep(stored);
        }
    }

    /**
     * Compares the rows with a reservation that was added after {@link #match}. Returns whether the reservation
     * occupies the seat of a row that has not been submitted yet.
     */
    boolean collidesWithNewer(Reservation newReservation) {
        Row row = toRow(newReservation);
        var stored = StoredReservation.of(newReservation, row);
        markIfUnchanged(row, stored);
        return collidingRows(stored).anyMatch(entry -> !submittedRows.get(entry.row()));
    }

    /** Marks the row that equals the reservation as unchanged. Returns false if there is no such row. */
    private boolean markIfUnchanged(Row row, StoredReservation stored) {
        Optional<ReservationRow> identicalRow = rowsAtSeatAndStart(stored)
                .filter(entry -> entry.toCommandRow().isSameReservation(row))
                .filter(entry -> !stored.isReplaceable() || !differsFrom(entry, row))
                .findFirst();
        identicalRow.ifPresent(entry -> unchangedRows.set(entry.row()));
        return identicalRow.isPresent();
    }

    /**
     * Returns whether any of the row's optional cells, such as the party size, differs from the stored reservation. An
     * empty cell doesn't count as a difference.
     */
    private static boolean differsFrom(ReservationRow entry, Row stored) {
        Row row = entry.toCommandRow();
        return !entry.id().isEmpty() && !row.sourceId().equals(stored.sourceId())
                || entry.hasCreated() && !row.created().equals(stored.created())
                || entry.hasPartySize()
                        && row.extras().people() != stored.extras().people()
                || !row.status().isOpen() && outcomeDiffers(row, stored);
    }

    private static boolean outcomeDiffers(Row row, Row stored) {
        return row.checkedIn().isPresent() && !row.checkedIn().equals(stored.checkedIn())
                || !row.extras().equals(Extras.NONE) && !row.extras().equals(stored.extras());
    }

    private Stream<ReservationRow> collidingRows(StoredReservation stored) {
        return rowsStartingBetween(stored.seat(), stored.start() - LENGTH_MICROS_MAX, stored.end())
                .filter(stored::collidesWith);
    }

    /** Records that a reservation is kept, so that the rows that overlap it count as collisions. */
    void keep(StoredReservation stored) {
        collidingRows(stored).forEach(entry -> collisions.putIfAbsent(entry.row(), stored));
    }

    /**
     * Pairs each changed row with the reservation that an earlier import created for that row. The most reliable
     * criteria are tried first.
     *
     * @param mayChangePerson whether to pair by seat and start time even if the users differ
     * @return the reservations without a row, which the caller must either {@link #keep} or delete
     */
    List<StoredReservation> match(Function<StoredReservation, String> branchOf, boolean mayChangePerson) {
        Set<String> seenIds = new HashSet<>();
        unmatchedReservations.stream()
                .map(StoredReservation::id)
                .filter(id -> !seenIds.add(id))
                .forEach(duplicateSourceIds::add);
        pair(stored -> rowsAtSeatAndStart(stored)
                .filter(entry -> !entry.id().isEmpty() && entry.id().equals(stored.id())));
        // Pair rows with reservations by the source system's booking id. The user or the branch must match too, because
        // the systems of two branches may use the same ids. If the file is a DL-SMS export, use only ids that the
        // export generated. Its other ids come from earlier imports and may not be unique: a whole series can share one
        // id, even if the export contains only one of its reservations.
        pair(stored -> Stream.ofNullable(rowsBySourceId.get(stored.id()))
                .filter(entry -> exportConverter.isEmpty() || ExportedRows.isExportedId(entry.id()))
                .filter(entry -> !duplicateSourceIds.contains(entry.id()))
                .filter(entry -> stored.hasSameNamedUser(entry)
                        || branchOf.apply(stored).equals(entry.seat().branch())));
        pair(stored -> rowsAtSeatAndStart(stored).filter(entry -> stored.hasSameNamedUser(entry)));
        // Finally, pair by seat and start time even if the users differ, but then only if the outcomes match. One
        // person's cancelled reservation and another person's stay are separate reservations.
        pair(stored -> rowsAtSeatAndStart(stored)
                .filter(entry -> mayChangePerson
                        && stored.isReplaceable()
                        && (stored.hasSameOutcome(entry) || !hasStatusColumn && stored.hasSameUser(entry))));
        return unmatchedReservations;
    }

    private void pair(Function<StoredReservation, Stream<ReservationRow>> candidates) {
        unmatchedReservations.removeIf(stored -> {
            Optional<ReservationRow> match = candidates
                    .apply(stored)
                    .filter(entry -> isUndecided(entry) && !previousVersions.containsKey(entry.row()))
                    .findFirst();
            match.ifPresent(entry -> pair(entry, stored));
            return match.isPresent();
        });
    }

    private void pair(ReservationRow entry, StoredReservation stored) {
        boolean isSameSeatAndSlot =
                stored.seat() == entry.seat().number() && stored.slot().equals(entry.slot());
        boolean lacksAccount = entry.isAnonymous() && !stored.hasSameUser(entry) && stored.hasSameOutcome(entry);
        boolean lacksStatus =
                !hasStatusColumn && stored.isReplaceable() && !stored.status().occupiesSeat();
        boolean isLessComplete = isSameSeatAndSlot && (lacksAccount || lacksStatus);
        if (!isLessComplete) {
            previousVersions.put(entry.row(), stored);
        } else if (!(lacksAccount && entry.status().isOpen())) { // such a row is listed for staff
            unchangedRows.set(entry.row());
        }
        if (isLessComplete || !stored.isReplaceable()) {
            keep(stored);
        }
    }

    /**
     * Returns the reservation that an earlier import created for the row, if the row now differs from that reservation.
     */
    Optional<StoredReservation> previousVersion(ReservationRow entry) {
        return Optional.ofNullable(previousVersions.get(entry.row()));
    }

    /**
     * Returns the stored reservations for which the file has a changed row, even if that row is left out of the import.
     */
    Stream<StoredReservation> outdatedReservations() {
        return previousVersions.values().stream().filter(StoredReservation::isReplaceable);
    }

    /** Describes the reservation or earlier row that occupies this row's seat at the same time, if any. */
    Optional<String> describeCollision(ReservationRow entry) {
        return Optional.ofNullable(collisions.get(entry.row()))
                .map(other -> "reservation " + other.number() + " has this seat from " + entry.format(other.slot()))
                .or(() -> rowsStartingBetween(entry.seat().number(), entry.start() - LENGTH_MICROS_MAX, entry.start())
                        .takeWhile(other -> entry.status().occupiesSeat() && other.row() != entry.row())
                        .filter(other -> other.status().occupiesSeat() && other.end() > entry.start())
                        .findFirst()
                        .map(other -> "row " + other.row() + " has this seat from " + entry.format(other.slot())));
    }

    void leaveOut(ReservationRow entry) {
        leftOutRows.set(entry.row());
    }

    /** Returns all rows, ordered by start. */
    List<ReservationRow> allRows() {
        return entries;
    }

    /** Returns the rows that have yet to be imported, ordered by start. */
    Stream<ReservationRow> pendingRows() {
        while (firstPending < entries.size() && !isPending(entries.get(firstPending))) {
            firstPending += 1;
        }
        return entries.subList(firstPending, entries.size()).stream()
                .filter(this::isPending)
                .map(this::withKnownPartySize);
    }

    private boolean isPending(ReservationRow entry) {
        return isUndecided(entry) && !submittedRows.get(entry.row());
    }

    /** Copies the party size from the replaced reservation if the row sets none of the {@link Extras}. */
    private ReservationRow withKnownPartySize(ReservationRow entry) {
        if (entry.hasPartySize() || !entry.extras().equals(Extras.NONE)) {
            return entry;
        }
        return previousVersion(entry)
                .filter(stored -> stored.people() > 1 && stored.hasSameUser(entry))
                .map(stored -> entry.withPartySize(stored.people()))
                .orElse(entry);
    }

    /** Returns the next rows to import, which are then no longer pending. */
    List<ReservationRow> takeBatch(int max) {
        List<ReservationRow> batch = pendingRows().limit(max).toList();
        batch.forEach(entry -> submittedRows.set(entry.row()));
        return batch;
    }

    int unchangedCount() {
        return unchangedRows.cardinality();
    }
}
