package dlsms.feature.imports.reservations;

import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.ImportReservations.Extras;
import dlsms.core.model.command.ImportReservations.Row;
import dlsms.feature.imports.table.ImportJob;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the rows of a table with each other and with existing reservations. Call {@link #compare} for each
 * reservation, and then {@link #match}. Not thread-safe.
 */
final class ReservationMatcher {

    private static final long LENGTH_MICROS_MAX = TimeUnit.MICROSECONDS.convert(Policy.DEFAULT.reservationMax());

    private final List<ReservationRow> entries;
    private final boolean mayReplace;
    private final boolean hasStatus;
    private final Optional<ExportedRows> exported;
    private final Map<Integer, List<ReservationRow>> bySeat = new HashMap<>(); // each ordered by start
    private final Map<String, ReservationRow> byId = new HashMap<>();
    private final Set<String> sharedIds = new HashSet<>(); // a series, or one booking of several rooms
    private final List<StoredReservation> unmatched = new ArrayList<>();

    // The fields below are keyed by row number.
    private final Map<Integer, StoredReservation> previousVersion = new HashMap<>();
    private final Map<Integer, StoredReservation> collisions = new HashMap<>();
    private final BitSet unchangedRows = new BitSet();
    private final BitSet leftOutRows = new BitSet();
    private final BitSet submittedRows = new BitSet();

    /**
     * @param mayReplace whether rows may replace reservations from an earlier import; false below level 3
     * @param hasStatus see {@link ReservationTable#hasStatus}
     * @param exported present if the file is an export of this system
     */
    ReservationMatcher(
            List<ReservationRow> parsed, boolean mayReplace, boolean hasStatus, Optional<ExportedRows> exported) {
        // Sort by start, because lists and searches assume that newer reservations have higher numbers.
        this.entries = parsed.stream()
                .sorted(Comparator.comparingLong(ReservationRow::start))
                .toList();
        this.mayReplace = mayReplace;
        this.hasStatus = hasStatus;
        this.exported = exported;
        entries.forEach(this::add);
    }

    private void add(ReservationRow entry) {
        Row row = entry.toCommandRow();
        if (!row.allowsDuplicates()
                && startingBetween(entry.seat().number(), entry.start(), entry.start())
                        .anyMatch(other -> row.isSameReservation(other.toCommandRow())
                                && entry.person().equals(other.person()))) {
            unchangedRows.set(entry.row());
            return;
        }
        bySeat.computeIfAbsent(entry.seat().number(), seat -> new ArrayList<>()).add(entry);
        if (!entry.id().isEmpty() && byId.put(entry.id(), entry) != null) {
            sharedIds.add(entry.id());
        }
    }

    /** Returns the seat's undecided rows that start in a period, both bounds included. */
    private Stream<ReservationRow> startingBetween(int seat, long from, long until) {
        ImportJob.checkCancelled();
        List<ReservationRow> ofSeat = bySeat.getOrDefault(seat, List.of());
        return ofSeat.subList(lowerBound(ofSeat, from), lowerBound(ofSeat, until + 1)).stream()
                .filter(this::isUndecided);
    }

    private boolean isUndecided(ReservationRow entry) {
        return !unchangedRows.get(entry.row()) && !leftOutRows.get(entry.row());
    }

    private Stream<ReservationRow> atSeatAndStart(StoredReservation stored) {
        return startingBetween(stored.seat(), stored.start(), stored.start())
                .filter(entry -> !stored.hasOtherIdThan(entry));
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

    private Row row(Reservation existing) {
        return exported.map(rows -> rows.of(existing)).orElseGet(() -> Row.of(existing));
    }

    void compare(Reservation existing) {
        Row row = row(existing);
        var stored = StoredReservation.of(existing, row);
        boolean canBePaired =
                mayReplace && (stored.isReplaceable() || row.sourceId().isPresent());
        if (!markIfUnchanged(row, stored)
                && canBePaired
                && (stored.wasOpen()
                        || byId.containsKey(stored.id())
                        || atSeatAndStart(stored).findAny().isPresent())) {
            unmatched.add(stored);
        } else {
            keep(stored);
        }
    }

    /** Compares a reservation that was added after {@link #match}, and returns whether it has taken a row's seat. */
    boolean collidesWithNewer(Reservation added) {
        Row row = row(added);
        var stored = StoredReservation.of(added, row);
        markIfUnchanged(row, stored);
        return colliding(stored).anyMatch(entry -> !submittedRows.get(entry.row()));
    }

    /** Marks the row that equals the reservation as unchanged. Returns false if there is no such row. */
    private boolean markIfUnchanged(Row row, StoredReservation stored) {
        Optional<ReservationRow> same = atSeatAndStart(stored)
                .filter(entry -> entry.toCommandRow().isSameReservation(row))
                .filter(entry -> !mayReplace || !stored.isReplaceable() || !differsFrom(entry, row))
                .findFirst();
        same.ifPresent(entry -> unchangedRows.set(entry.row()));
        return same.isPresent();
    }

    /** Returns whether an optional cell differs from the reservation. Empty cells change nothing. */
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

    private Stream<ReservationRow> colliding(StoredReservation stored) {
        return startingBetween(stored.seat(), stored.start() - LENGTH_MICROS_MAX, stored.end())
                .filter(stored::collides);
    }

    /** Records that a reservation is kept, so that the rows that overlap it count as collisions. */
    void keep(StoredReservation stored) {
        colliding(stored).forEach(entry -> collisions.putIfAbsent(entry.row(), stored));
    }

    /**
     * Pairs changed rows with the reservations that an earlier import made for them, the most certain pairs first.
     *
     * @param mayChangePerson whether to pair by seat and start time even if the users differ
     * @return the reservations without a row, which the caller must either {@link #keep} or delete
     */
    List<StoredReservation> match(Function<StoredReservation, String> branchOf, boolean mayChangePerson) {
        Set<String> seen = new HashSet<>();
        unmatched.stream()
                .map(StoredReservation::id)
                .filter(id -> !seen.add(id))
                .forEach(sharedIds::add);
        pair(stored -> atSeatAndStart(stored)
                .filter(entry -> !entry.id().isEmpty() && entry.id().equals(stored.id())));
        // The systems of two branches may use the same ids, so an id alone is not enough.
        // Our own export may cover a part of an imported series, whose other reservations have the same id.
        pair(stored -> Stream.ofNullable(byId.get(stored.id()))
                .filter(entry -> exported.isEmpty() || ExportedRows.isExportedId(entry.id()))
                .filter(entry -> !sharedIds.contains(entry.id()))
                .filter(entry -> stored.hasNamedUserOf(entry)
                        || branchOf.apply(stored).equals(entry.seat().branch())));
        pair(stored -> atSeatAndStart(stored).filter(entry -> stored.hasNamedUserOf(entry)));
        // Don't pair a cancellation with another person's stay, because these are separate reservations.
        pair(stored -> atSeatAndStart(stored)
                .filter(entry -> mayChangePerson
                        && stored.isReplaceable()
                        && (stored.hasOutcomeOf(entry) || !hasStatus && stored.hasUserOf(entry))));
        return unmatched;
    }

    private void pair(Function<StoredReservation, Stream<ReservationRow>> candidates) {
        unmatched.removeIf(stored -> {
            Optional<ReservationRow> found = candidates
                    .apply(stored)
                    .filter(entry -> isUndecided(entry) && !previousVersion.containsKey(entry.row()))
                    .findFirst();
            found.ifPresent(entry -> pair(entry, stored));
            return found.isPresent();
        });
    }

    private void pair(ReservationRow entry, StoredReservation stored) {
        boolean isSamePlace =
                stored.seat() == entry.seat().number() && stored.slot().equals(entry.slot());
        boolean lacksAccount = entry.isNameless() && !stored.hasUserOf(entry) && stored.hasOutcomeOf(entry);
        boolean lacksStatus =
                !hasStatus && stored.isReplaceable() && !stored.status().occupiesSeat();
        boolean isLessComplete = isSamePlace && (lacksAccount || lacksStatus);
        if (!isLessComplete) {
            previousVersion.put(entry.row(), stored);
        } else if (!(lacksAccount && entry.status().isOpen())) { // such a row is listed for staff
            unchangedRows.set(entry.row());
        }
        if (isLessComplete || !stored.isReplaceable()) {
            keep(stored);
        }
    }

    /** Returns the reservation that an earlier import made for the row, if they differ. */
    Optional<StoredReservation> previousVersion(ReservationRow entry) {
        return Optional.ofNullable(previousVersion.get(entry.row()));
    }

    /** Returns the reservations that the file corrects, including those whose new row is left out. */
    Stream<StoredReservation> outdated() {
        return previousVersion.values().stream().filter(StoredReservation::isReplaceable);
    }

    /** Describes the reservation or earlier row that occupies this row's seat at the same time, if any. */
    Optional<String> collision(ReservationRow entry) {
        return Optional.ofNullable(collisions.get(entry.row()))
                .map(other -> "reservation " + other.number() + " has this seat from " + entry.text(other.slot()))
                .or(() -> startingBetween(entry.seat().number(), entry.start() - LENGTH_MICROS_MAX, entry.start())
                        .takeWhile(other -> entry.status().occupiesSeat() && other.row() != entry.row())
                        .filter(other -> other.status().occupiesSeat() && other.end() > entry.start())
                        .findFirst()
                        .map(other -> "row " + other.row() + " has this seat from " + entry.text(other.slot())));
    }

    void leaveOut(ReservationRow entry) {
        leftOutRows.set(entry.row());
    }

    /** Returns all rows, ordered by start. */
    List<ReservationRow> all() {
        return entries;
    }

    /** Returns the rows that have yet to be imported, ordered by start. */
    Stream<ReservationRow> pending() {
        return entries.stream()
                .filter(entry -> isUndecided(entry) && !submittedRows.get(entry.row()))
                .map(this::withKnownPartySize);
    }

    /** Copies the party size from the replaced reservation if the row sets none of the {@link Extras}. */
    private ReservationRow withKnownPartySize(ReservationRow entry) {
        if (entry.hasPartySize() || !entry.extras().equals(Extras.NONE)) {
            return entry;
        }
        return previousVersion(entry)
                .filter(stored -> stored.people() > 1 && stored.hasUserOf(entry))
                .map(stored -> entry.withPeople(stored.people()))
                .orElse(entry);
    }

    /** Returns the next rows to import, which are then no longer pending. */
    List<ReservationRow> takeBatch(int max) {
        List<ReservationRow> next = pending().limit(max).toList();
        next.forEach(entry -> submittedRows.set(entry.row()));
        return next;
    }

    int unchangedCount() {
        return unchangedRows.cardinality();
    }
}
