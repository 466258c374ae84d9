package dlsms.core.storage;

import java.time.Instant;

/**
 * A column family whose keys are log indexes and whose oldest records are deleted in batches. Confined to the main
 * loop's thread.
 */
final class TrimmedFamily {

    // The number of records normally deleted at once. Deletions are batched because each deleted range slows down all
    // readers until it is compacted.
    private static final long TRIM_BATCH_ENTRIES = 4_096;

    private final RocksDatabase database;
    private final ColumnFamily family;
    private long firstIndex;
    private Instant lastCutoff = Instant.EPOCH;

    TrimmedFamily(RocksDatabase database, ColumnFamily family) {
        this.database = database;
        this.family = family;
        database.onOpen(this::reload);
    }

    private void reload() {
        try (Cursor cursor = database.cursor(family).seekToFirst()) {
            firstIndex = cursor.isValid() ? BigEndianKeys.decodeIndex(family, cursor.key()) : 0;
        }
    }

    /**
     * Deletes the records before {@code firstRetainedIndex}. Normally this is deferred until a full batch of records
     * can be deleted. If {@code retentionCutoff} has changed since the last deletion, the records are deleted
     * immediately.
     *
     * @param retentionCutoff the time before which personal data has expired; see
     *     {@link dlsms.core.model.NameRetention}
     */
    void trim(RocksBatch batch, long firstRetainedIndex, Instant retentionCutoff) {
        if (firstRetainedIndex - firstIndex >= (retentionCutoff.equals(lastCutoff) ? TRIM_BATCH_ENTRIES : 1)) {
            lastCutoff = retentionCutoff;
            batch.deleteRange(family, BigEndianKeys.ofIndex(firstIndex), BigEndianKeys.ofIndex(firstRetainedIndex));
            firstIndex = firstRetainedIndex;
        }
    }
}
