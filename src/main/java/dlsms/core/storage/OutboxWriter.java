package dlsms.core.storage;

import dlsms.wire.command.EventsRecord;
import java.util.List;

/**
 * Adds events to the outbox and deletes the oldest ones, in the same batch as the resulting state. Confined to the main
 * loop's thread.
 */
final class OutboxWriter {

    /** The maximum number of expired entries that one write deletes. Later writes delete the rest. */
    private static final int EXPIRED_ENTRIES_PER_WRITE_MAX = 10_000;

    private final RocksDatabase database;
    private final OutboxLimits limits;
    private OutboxExtent extent = new OutboxExtent(0, 0, 0);

    // Whether the extent is stored on disk. False for a new data folder, and for a folder from a release that didn't
    // store the extent.
    private boolean isExtentStored;
    private long trimmedBeforeMicros; // no entry in the outbox has an earlier time stamp

    OutboxWriter(RocksDatabase database, OutboxLimits limits) {
        this.database = database;
        this.limits = limits;
        database.onOpen(this::reload);
    }

    private void reload() {
        trimmedBeforeMicros = 0;
        extent = database.withFolder(OutboxExtent::read);
        isExtentStored = database.get(ColumnFamily.META, MetaKey.OUTBOX).isPresent();
    }

    /**
     * Deletes the oldest entries that were stamped before {@code stampMicros}. The caller must call {@link #write}
     * next.
     */
    void dropBefore(RocksBatch batch, long stampMicros) {
        if (stampMicros <= trimmedBeforeMicros) {
            return;
        }
        long lastIndex = extent.completeAfter();
        int expiredCount = 0;
        try (Cursor cursor = database.cursor(ColumnFamily.EVENTS).seek(BigEndianKeys.ofIndex(lastIndex + 1))) {
            for (; expiredCount < EXPIRED_ENTRIES_PER_WRITE_MAX && cursor.isValid(); cursor.next()) {
                EventsRecord entry =
                        Frame.unwrap(ColumnFamily.EVENTS, cursor.key(), cursor.value(), EventsRecord.parser());
                if (entry.getStamp() >= stampMicros) {
                    break;
                }
                lastIndex = entry.getIndex();
                expiredCount += 1;
            }
        }
        if (expiredCount > 0) {
            deleteOldest(batch, lastIndex, Long.MAX_VALUE);
            isExtentStored = false;
        } else {
            trimmedBeforeMicros = stampMicros;
        }
    }

    /** @param appliedIndex the index of the last applied log entry, as of this batch */
    void write(RocksBatch batch, List<StateChange.EntryEvents> events, long appliedIndex) {
        OutboxExtent before = extent;
        long addedBytes = 0;
        for (StateChange.EntryEvents entry : events) {
            addedBytes += entry.encoded().length + Frame.HEADER_BYTES;
        }
        trim(batch, appliedIndex, addedBytes);
        for (StateChange.EntryEvents entry : events) {
            byte[] encoded = entry.encoded();
            batch.put(
                    ColumnFamily.EVENTS,
                    BigEndianKeys.ofIndex(entry.index()),
                    encoded.length,
                    payload -> payload.put(encoded));
        }
        extent = extent.plus(events.size(), addedBytes);
        if (!isExtentStored || !extent.equals(before)) {
            batch.put(ColumnFamily.META, MetaKey.OUTBOX, extent.encode());
            isExtentStored = true;
        }
    }

    /** Records that the batch changes the size of an entry by {@code addedBytes}. */
    void resize(RocksBatch batch, long addedBytes) {
        extent = extent.plus(0, addedBytes);
        batch.put(ColumnFamily.META, MetaKey.OUTBOX, extent.encode());
    }

    /** Makes room for {@code addedBytes} bytes. */
    private void trim(RocksBatch batch, long appliedIndex, long addedBytes) {
        long lastExpiredIndex = appliedIndex - limits.entriesMax();
        if (extent.bytes() + addedBytes > limits.bytesMax()) {
            deleteOldest(batch, lastExpiredIndex, limits.bytesMax() - limits.bytesStep() - addedBytes);
        } else if (lastExpiredIndex - extent.completeAfter() >= limits.entriesStep()) {
            deleteOldest(batch, lastExpiredIndex, Long.MAX_VALUE);
        }
    }

    /**
     * Deletes events up to {@code lastExpiredIndex}, then continues until at most {@code remainingBytesMax} bytes
     * remain.
     */
    private void deleteOldest(RocksBatch batch, long lastExpiredIndex, long remainingBytesMax) {
        long firstIndex = extent.completeAfter() + 1;
        long lastIndex = Math.max(extent.completeAfter(), lastExpiredIndex);
        try (Cursor cursor = database.cursor(ColumnFamily.EVENTS).seek(BigEndianKeys.ofIndex(firstIndex))) {
            for (; cursor.isValid(); cursor.next()) {
                long index = BigEndianKeys.decodeIndex(ColumnFamily.EVENTS, cursor.key());
                if (index > lastExpiredIndex && extent.bytes() <= remainingBytesMax) {
                    break;
                }
                extent = extent.without(cursor.value());
                lastIndex = Math.max(lastIndex, index);
            }
        }
        batch.deleteRange(ColumnFamily.EVENTS, BigEndianKeys.ofIndex(firstIndex), BigEndianKeys.ofIndex(lastIndex + 1));
        extent = extent.withCompleteAfter(lastIndex);
    }
}
