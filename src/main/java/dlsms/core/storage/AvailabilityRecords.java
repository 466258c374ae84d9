package dlsms.core.storage;

import dlsms.core.codec.AvailabilityCodec;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.model.AvailabilityChange;
import dlsms.wire.command.AvailabilityRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Stores the changes of availability in the column family of past reservations, keyed by subject and log position. */
final class AvailabilityRecords {

    static final byte KEY_PREFIX = 'v';

    private static final int SUBJECT_PREFIX_BYTES = 1 + Integer.BYTES;

    private AvailabilityRecords() {}

    static void put(RocksBatch batch, AvailabilityChange change) {
        batch.put(ColumnFamily.PAST, key(change), AvailabilityCodec.encode(change));
    }

    static List<AvailabilityChange> find(RocksDatabase database, int subject) {
        var changes = new ArrayList<AvailabilityChange>();
        byte[] prefix = prefix(subject);
        try (Cursor cursor = database.cursor(ColumnFamily.PAST).seek(prefix)) {
            for (; cursor.isAtKeyWithPrefix(prefix); cursor.next()) {
                changes.add(decode(cursor.key(), cursor.value()));
            }
        }
        return changes;
    }

    /** @throws CorruptDataException if the record can't be read or is stored under the wrong key */
    static AvailabilityChange decode(byte[] key, byte[] record) {
        AvailabilityChange change =
                AvailabilityCodec.decode(Frame.unwrap(ColumnFamily.PAST, key, record, AvailabilityRecord.parser()));
        if (!Arrays.equals(key, key(change))) {
            throw new CorruptDataException("a change of entry " + change.index() + " is stored under another key");
        }
        return change;
    }

    private static byte[] prefix(int subject) {
        return ByteBuffer.allocate(SUBJECT_PREFIX_BYTES)
                .put(KEY_PREFIX)
                .putInt(subject)
                .array();
    }

    private static byte[] key(AvailabilityChange change) {
        return ByteBuffer.allocate(SUBJECT_PREFIX_BYTES + Long.BYTES + Integer.BYTES)
                .put(prefix(change.subject()))
                .putLong(change.index())
                .putInt(change.ordinal())
                .array();
    }
}
