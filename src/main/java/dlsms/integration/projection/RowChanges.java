package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LibraryEvent.Changed;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.value.SeatId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The net changes that a batch of log entries makes to the tables. Only the last version of each row is kept, and rows
 * are ordered by id. Not thread-safe.
 */
final class RowChanges {

    private final Map<RecordTable, SortedMap<Integer, StateRecord>> upserts = createEmptyUpserts();
    private final Map<RecordTable, SortedSet<Integer>> deletions = new LinkedHashMap<>();
    private final SortedSet<Integer> movedReservationIds = new TreeSet<>();
    private final SortedMap<Integer, Long> changedSeats = new TreeMap<>();
    private int firstKeptReservationId;

    private RowChanges() {}

    private static Map<RecordTable, SortedMap<Integer, StateRecord>> createEmptyUpserts() {
        var rows = new LinkedHashMap<RecordTable, SortedMap<Integer, StateRecord>>();
        RecordTable.ALL.forEach(table -> rows.put(table, new TreeMap<>()));
        return rows;
    }

    /** Collects the changes of the entries whose index is greater than {@code afterIndex}. */
    static RowChanges of(List<OutboxEntry> entries, long afterIndex) {
        var changes = new RowChanges();
        for (OutboxEntry entry : entries) {
            long index = entry.position().index();
            if (index > afterIndex) {
                entry.events().forEach(event -> changes.add(index, event));
            }
        }
        return changes;
    }

    private void add(long index, LibraryEvent event) {
        event.recordChange().ifPresent(changed -> add(index, changed));
        if (event instanceof LibraryEvent.HistoryDropped(List<Reservation> dropped, int firstKeptId)) {
            firstKeptReservationId = firstKeptId;
            upserts(RecordTable.RESERVATIONS).headMap(firstKeptId).clear();
        } else if (event instanceof NameRetentionEvent.NamesDropped dropped) {
            dropped.reservations().forEach(id -> remove(RecordTable.RESERVATIONS, id.value()));
            dropped.waitlist().forEach(id -> remove(RecordTable.WAITLIST, id.value()));
        }
    }

    private void remove(RecordTable table, int number) {
        upserts(table).remove(number);
        deletions(table).add(number);
    }

    private void add(long index, Changed changed) {
        StateRecord record = changed.record();
        SortedMap<Integer, StateRecord> rows = upserts(RecordTable.of(record));
        if (changed.after().isPresent()) {
            rows.put(record.number(), record);
        } else {
            remove(RecordTable.of(record), record.number());
        }
        changed.before().ifPresent(before -> markSeatChanged(index, before));
        markSeatChanged(index, record);
        if (changed.before().orElse(record) instanceof Reservation before
                && record instanceof Reservation after
                && !(before.slot().equals(after.slot()) && before.seat().equals(after.seat()))) {
            movedReservationIds.add(after.number());
        }
    }

    private void markSeatChanged(long index, StateRecord record) {
        if (record instanceof Seat seat) {
            changedSeats.put(seat.number(), index);
        } else if (record instanceof Reservation reservation) {
            SeatId seat = reservation.seat();
            changedSeats.put(seat.value(), index);
        }
    }

    /** Returns the table's new and updated rows, by number. */
    SortedMap<Integer, StateRecord> upserts(RecordTable table) {
        return upserts.get(table);
    }

    /** Returns the numbers of the deleted rows. Some may never have been written. */
    SortedSet<Integer> deletions(RecordTable table) {
        return deletions.computeIfAbsent(table, any -> new TreeSet<>());
    }

    Collection<Reservation> reservations() {
        return filterReservations(upserts(RecordTable.RESERVATIONS).values());
    }

    static List<Reservation> filterReservations(Collection<StateRecord> records) {
        var reservations = new ArrayList<Reservation>();
        records.forEach(record -> {
            if (record instanceof Reservation reservation) {
                reservations.add(reservation);
            }
        });
        return reservations;
    }

    /** Returns the lowest reservation number to keep if this batch deletes all older reservations, and 0 otherwise. */
    int firstKeptReservationId() {
        return firstKeptReservationId;
    }

    /** Returns the numbers of the reservations whose slot or seat changed. */
    SortedSet<Integer> movedReservationIds() {
        return movedReservationIds;
    }

    /** Returns the seats that changed or whose reservations changed, each with the index of its last change. */
    SortedMap<Integer, Long> changedSeats() {
        return changedSeats;
    }
}
