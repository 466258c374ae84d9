package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import java.nio.ByteBuffer;

/**
 * A log entry on disk: the header of {@link Frame}, the kind (1 byte), term, time stamp and rolling hash (8 each), and
 * the command.
 */
final class LogRecord {

    private static final int FIXED_BYTES = 1 + 3 * Long.BYTES;
    private static final LogEntry.Kind[] KINDS = LogEntry.Kind.values();

    private LogRecord() {}

    static void put(RocksBatch batch, LogEntry entry) {
        int payloadBytes = FIXED_BYTES + entry.command().length;
        batch.put(
                ColumnFamily.LOG,
                BigEndianKeys.ofIndex(entry.index()),
                payloadBytes,
                payload -> payload.put((byte) entry.kind().ordinal())
                        .putLong(entry.term())
                        .putLong(entry.stampMicros())
                        .putLong(entry.chain())
                        .put(entry.command()));
    }

    /** @throws CorruptDataException if the bytes are not the entry at this index */
    static LogEntry decode(byte[] key, byte[] record) {
        long index = BigEndianKeys.decodeIndex(ColumnFamily.LOG, key);
        ByteBuffer payload = Frame.verifyAndGetPayload(ColumnFamily.LOG, key, record);
        if (payload.remaining() < FIXED_BYTES) {
            throw new CorruptDataException("log entry " + index + " is too short: " + record.length + " bytes");
        }
        byte kind = payload.get();
        if (kind < 0 || kind >= KINDS.length) {
            throw new CorruptDataException("log entry " + index + " has the unknown kind " + kind);
        }
        var position = new LogPosition(payload.getLong(), index);
        long stampMicros = payload.getLong();
        long chainHash = payload.getLong();
        byte[] command = new byte[payload.remaining()];
        payload.get(command);
        return new LogEntry(position, KINDS[kind], stampMicros, command, chainHash);
    }
}
