package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.seat.Seat;
import dlsms.core.seat.StateRecord;
import dlsms.core.storage.ConsistentView;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The rows that PostgreSQL should contain: a snapshot of the state plus later changes. Only a fingerprint of each row
 * is kept. Not thread-safe.
 */
final class Expected {

    private static final int CHUNK = 1_000;

    private final Map<RecordTable, RowFingerprints> prints = new HashMap<>();
    private final TreeSet<RowWriter.AreaKey> areas = new TreeSet<>();

    Expected(ConsistentView moment) {
        RecordTable.ALL.forEach(table -> prints.put(table, new RowFingerprints()));
        moment.each(CHUNK, this::put);
    }

    RowFingerprints of(RecordTable table) {
        return prints.get(table);
    }

    /** Returns the expected areas, ordered by branch and area. */
    TreeSet<RowWriter.AreaKey> areas() {
        return areas;
    }

    /** Applies the changes of the entries whose index is greater than {@code floor}. */
    void add(List<OutboxEntry> entries, long floor) {
        Delta delta = Delta.of(entries, floor);
        if (delta.reservationsFrom() > 0) {
            of(RecordTable.RESERVATIONS).removeBefore(delta.reservationsFrom());
        }
        for (RecordTable table : RecordTable.ALL) {
            delta.gone(table).forEach(of(table)::remove);
            put(delta.written(table).values());
        }
    }

    private void put(Collection<StateRecord> records) {
        for (StateRecord record : records) {
            of(RecordTable.of(record)).put(record.number(), RecordTable.text(record));
            if (record instanceof Seat seat) {
                areas.add(RowWriter.AreaKey.of(seat));
            }
        }
    }
}
