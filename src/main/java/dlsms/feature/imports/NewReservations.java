package dlsms.feature.imports;

import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.command.ImportReservations.Row;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.feature.imports.ReservationTable.Entry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the rows of a table with each other and with existing reservations. Not thread-safe. */
final class NewReservations {

    private final List<Entry> entries;
    private final Map<SeatId, NavigableMap<Instant, List<Entry>>> bySeat = new HashMap<>(); // by seat, then by start
    private final Set<Integer> known = new HashSet<>(); // row numbers of existing reservations
    private final SortedMap<Integer, String> collisions = new TreeMap<>(); // error messages by row

    NewReservations(List<Entry> read) {
        // Sort by start, because lists and searches assume that newer reservations have higher numbers.
        entries = read.stream()
                .sorted(Comparator.comparing(entry -> entry.wanted().slot().start()))
                .toList();
        entries.forEach(this::add);
    }

    private void add(Entry entry) {
        Row row = entry.wanted();
        if (near(row).anyMatch(other -> row.isSame(other.wanted()))) {
            known.add(entry.row());
            return;
        }
        near(row)
                .filter(other -> row.collides(other.wanted()))
                .findFirst()
                .ifPresent(other -> collisions.put(
                        entry.row(),
                        "row " + other.row() + " has this seat from "
                                + entry.text(other.wanted().slot())));
        bySeat.computeIfAbsent(row.seat(), seat -> new TreeMap<>())
                .computeIfAbsent(row.slot().start(), start -> new ArrayList<>())
                .add(entry);
    }

    /** Returns the rows for the same seat that may overlap the given row. */
    private Stream<Entry> near(Row row) {
        Slot slot = row.slot();
        Instant earliest = slot.start().minus(Policy.DEFAULT.reservationMax());
        return Stream.ofNullable(bySeat.get(row.seat()))
                .flatMap(starts -> starts.subMap(earliest, slot.end()).values().stream())
                .flatMap(List::stream);
    }

    void compare(Reservation existing) {
        Row row = Row.of(existing);
        near(row).forEach(entry -> {
            if (row.isSame(entry.wanted())) {
                known.add(entry.row());
            } else if (row.collides(entry.wanted())) {
                collisions.put(
                        entry.row(),
                        "reservation " + existing.number() + " has this seat from " + entry.text(existing.slot()));
            }
        });
    }

    Optional<Instant> earliest() {
        return entries.stream().findFirst().map(entry -> entry.wanted().slot().start());
    }

    /** Returns the rows that have yet to be imported, ordered by start. */
    Stream<Entry> missing() {
        return entries.stream().filter(entry -> !known.contains(entry.row()) && !collisions.containsKey(entry.row()));
    }

    /** Returns the next rows to import, and marks them as existing. */
    List<Row> take(int max) {
        List<Entry> next = missing().limit(max).toList();
        next.forEach(entry -> known.add(entry.row()));
        return next.stream().map(Entry::wanted).toList();
    }

    int unchanged() {
        return known.size();
    }

    Stream<ImportReport.Problem> problems() {
        return collisions.entrySet().stream().map(each -> new ImportReport.Problem(each.getKey(), "", each.getValue()));
    }
}
