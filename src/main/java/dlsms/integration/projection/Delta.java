package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.seat.NamesEvent;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SeatEvent.Changed;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.value.SeatId;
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
final class Delta {

    private final Map<RecordTable, SortedMap<Integer, StateRecord>> written = perTable();
    private final Map<RecordTable, SortedSet<Integer>> gone = new LinkedHashMap<>();
    private final SortedSet<Integer> moved = new TreeSet<>();
    private final SortedMap<Integer, Long> seatsTouched = new TreeMap<>();
    private int reservationsFrom;

    private Delta() {}

    private static Map<RecordTable, SortedMap<Integer, StateRecord>> perTable() {
        var rows = new LinkedHashMap<RecordTable, SortedMap<Integer, StateRecord>>();
        RecordTable.ALL.forEach(table -> rows.put(table, new TreeMap<>()));
        return rows;
    }

    /** Collects the changes of the entries whose index is greater than {@code floor}. */
    static Delta of(List<OutboxEntry> entries, long floor) {
        var delta = new Delta();
        for (OutboxEntry entry : entries) {
            long index = entry.position().index();
            if (index > floor) {
                entry.events().forEach(event -> delta.add(index, event));
            }
        }
        return delta;
    }

    private void add(long index, SeatEvent event) {
        event.changed().ifPresent(changed -> add(index, changed));
        if (event instanceof SeatEvent.HistoryDropped(List<Reservation> dropped, int next)) {
            reservationsFrom = next;
            written(RecordTable.RESERVATIONS).headMap(next).clear();
        } else if (event instanceof NamesEvent.NamesDropped dropped) {
            dropped.reservations().forEach(id -> remove(RecordTable.RESERVATIONS, id.value()));
            dropped.waitlist().forEach(id -> remove(RecordTable.WAITLIST, id.value()));
        }
    }

    private void remove(RecordTable table, int number) {
        written(table).remove(number);
        gone(table).add(number);
    }

    private void add(long index, Changed changed) {
        StateRecord record = changed.record();
        SortedMap<Integer, StateRecord> rows = written(RecordTable.of(record));
        if (changed.after().isPresent()) {
            rows.put(record.number(), record);
        } else {
            remove(RecordTable.of(record), record.number());
        }
        changed.before().ifPresent(before -> touch(index, before));
        touch(index, record);
        if (changed.before().orElse(record) instanceof Reservation before
                && record instanceof Reservation after
                && !(before.slot().equals(after.slot()) && before.seat().equals(after.seat()))) {
            moved.add(after.number());
        }
    }

    private void touch(long index, StateRecord record) {
        if (record instanceof Seat seat) {
            seatsTouched.put(seat.number(), index);
        } else if (record instanceof Reservation reservation) {
            SeatId seat = reservation.seat();
            seatsTouched.put(seat.value(), index);
        }
    }

    /** Returns the table's new and updated rows, by number. */
    SortedMap<Integer, StateRecord> written(RecordTable table) {
        return written.get(table);
    }

    /** Returns the numbers of the deleted rows. Some may never have been written. */
    SortedSet<Integer> gone(RecordTable table) {
        return gone.computeIfAbsent(table, any -> new TreeSet<>());
    }

    Collection<Reservation> reservations() {
        return reservations(written(RecordTable.RESERVATIONS).values());
    }

    static List<Reservation> reservations(Collection<StateRecord> records) {
        var found = new ArrayList<Reservation>();
        records.forEach(record -> {
            if (record instanceof Reservation reservation) {
                found.add(reservation);
            }
        });
        return found;
    }

    /** Returns the number below which all reservations are deleted, or 0 if this batch has no range deletion. */
    int reservationsFrom() {
        return reservationsFrom;
    }

    /** Returns the numbers of the reservations whose slot or seat changed. */
    SortedSet<Integer> moved() {
        return moved;
    }

    /** Returns the seats that changed or whose reservations changed, each with the index of its last change. */
    SortedMap<Integer, Long> seatsTouched() {
        return seatsTouched;
    }
}
