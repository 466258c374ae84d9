package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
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
final class ExpectedRows {

    private static final int RECORDS_PER_CHUNK = 1_000;

    private final Map<RecordTable, RowFingerprints> fingerprints = new HashMap<>();
    private final TreeSet<RowWriter.AreaKey> areas = new TreeSet<>();

    ExpectedRows(ConsistentView snapshot) {
        RecordTable.ALL.forEach(table -> fingerprints.put(table, new RowFingerprints()));
        snapshot.forEachChunk(RECORDS_PER_CHUNK, this::put);
    }

    RowFingerprints forTable(RecordTable table) {
        return fingerprints.get(table);
    }

    /** Returns the expected areas, ordered by branch and area. */
    TreeSet<RowWriter.AreaKey> areas() {
        return areas;
    }

    /** Applies the changes of the entries whose index is greater than {@code afterIndex}. */
    void apply(List<OutboxEntry> entries, long afterIndex) {
        RowChanges changes = RowChanges.of(entries, afterIndex);
        if (changes.firstKeptReservationId() > 0) {
            forTable(RecordTable.RESERVATIONS).removeBefore(changes.firstKeptReservationId());
        }
        for (RecordTable table : RecordTable.ALL) {
            changes.deletions(table).forEach(forTable(table)::remove);
            put(changes.upserts(table).values());
        }
    }

    private void put(Collection<StateRecord> records) {
        for (StateRecord record : records) {
            forTable(RecordTable.of(record)).put(record.number(), RecordTable.formatRow(record));
            if (record instanceof Seat seat) {
                areas.add(RowWriter.AreaKey.of(seat));
            }
        }
    }
}
