package dlsms.feature.imports;

import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.command.ImportReservations.Row;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.feature.imports.ReservationTable.Entry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the rows of a table with each other and with existing reservations. Not thread-safe. */
final class NewReservations {

    private static final long LENGTH_SECONDS_MAX =
            Policy.DEFAULT.reservationMax().toSeconds();

    private final List<Entry> entries;
    private final TableRows cells;
    private final Map<SeatId, List<Entry>> bySeat = new HashMap<>(); // each ordered by start
    private final BitSet known = new BitSet(); // the row numbers of existing reservations
    private final BitSet colliding = new BitSet();

    /** @param cells receives the collisions */
    NewReservations(List<Entry> read, TableRows cells) {
        // Sort by start, because lists and searches assume that newer reservations have higher numbers.
        this.entries =
                read.stream().sorted(Comparator.comparingLong(Entry::start)).toList();
        this.cells = cells;
        entries.forEach(this::add);
    }

    private void add(Entry entry) {
        Row row = entry.wanted();
        if (near(row).anyMatch(other -> row.isSame(other.wanted()))) {
            known.set(entry.row());
            return;
        }
        near(row)
                .filter(other -> row.collides(other.wanted()))
                .findFirst()
                .ifPresent(other -> collide(entry, "row " + other.row(), other.slot()));
        bySeat.computeIfAbsent(row.seat(), seat -> new ArrayList<>()).add(entry);
    }

    /** Returns the rows for the same seat that may overlap the given row. */
    private Stream<Entry> near(Row row) {
        ImportJob.checkCancelled();
        List<Entry> ofSeat = bySeat.getOrDefault(row.seat(), List.of());
        return ofSeat
                .subList(
                        firstFrom(ofSeat, row.slot().start().getEpochSecond() - LENGTH_SECONDS_MAX),
                        firstFrom(ofSeat, row.slot().end().getEpochSecond() + 1))
                .stream();
    }

    /** Returns the position of the first entry that starts at or after a time, by binary search. */
    private static int firstFrom(List<Entry> sorted, long seconds) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted.get(middle).start() < seconds) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private void collide(Entry entry, String other, Slot slot) {
        if (!colliding.get(entry.row())) {
            colliding.set(entry.row());
            cells.problem(entry.row(), "", other + " has this seat from " + entry.text(slot));
        }
    }

    void compare(Reservation existing) {
        Row row = Row.of(existing);
        near(row).forEach(entry -> {
            if (row.isSame(entry.wanted())) {
                known.set(entry.row());
            } else if (row.collides(entry.wanted())) {
                collide(entry, "reservation " + existing.number(), existing.slot());
            }
        });
    }

    Optional<Instant> earliest() {
        return entries.stream().findFirst().map(entry -> entry.slot().start());
    }

    /** Returns the rows that have yet to be imported, ordered by start. */
    Stream<Entry> missing() {
        return entries.stream().filter(entry -> !known.get(entry.row()) && !colliding.get(entry.row()));
    }

    /** Returns the next rows to import, and marks them as existing. */
    List<Row> take(int max) {
        List<Entry> next = missing().limit(max).toList();
        next.forEach(entry -> known.set(entry.row()));
        return next.stream().map(Entry::wanted).toList();
    }

    int unchanged() {
        return known.cardinality();
    }

    boolean hasCollisions() {
        return !colliding.isEmpty();
    }
}
