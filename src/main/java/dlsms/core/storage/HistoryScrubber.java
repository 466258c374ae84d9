package dlsms.core.storage;

import dlsms.core.codec.ErasureFilter;
import dlsms.wire.command.EventsRecord;
import java.util.Optional;

/**
 * Rewrites the outbox and the remembered answers without erased users' personal data. It makes a pass over both after
 * an erasure, in steps that are short enough for the main loop. No decision depends on the removed data, so each node
 * works at its own pace, and one that restarts simply begins again. Confined to the main loop's thread.
 */
final class HistoryScrubber {

    private static final int STEP_RECORDS_MAX = 500;
    private static final int STEP_BYTES_MAX = 128 << 10;

    private final RocksDatabase database;
    private final OutboxWriter outbox;
    private boolean isPassDue;
    private Optional<Pass> currentPass = Optional.empty();
    private volatile long scrubbedErasureIndex;

    /** A pass over the records that existed when it began. */
    private static final class Pass {
        final ErasedRecordFilter filter;
        final long lastIndex;
        ColumnFamily family = ColumnFamily.EVENTS;
        long nextIndex;
        long erasureIndex;

        Pass(ErasedRecordFilter filter, long lastIndex) {
            this.filter = filter;
            this.lastIndex = lastIndex;
        }
    }

    HistoryScrubber(RocksDatabase database, OutboxWriter outbox) {
        this.database = database;
        this.outbox = outbox;
        database.onOpen(() -> currentPass = Optional.empty());
    }

    /** Requests a pass, which follows the current one. */
    void schedule() {
        isPassDue = true;
    }

    /** See {@link StoredHistory#scrubbedErasureIndex}. Thread-safe. */
    long scrubbedErasureIndex() {
        return scrubbedErasureIndex;
    }

    void step() {
        if (currentPass.isEmpty() && isPassDue) {
            isPassDue = false;
            currentPass = Optional.of(new Pass(
                    new ErasedRecordFilter(key -> database.get(ColumnFamily.USERS, key)),
                    database.withFolder(AppliedRecords::read).position().index()));
        }
        currentPass.ifPresent(this::advance);
    }

    private void advance(Pass pass) {
        RocksBatch batch = database.batch();
        boolean hasMore = scrubNextRecords(pass, batch);
        if (!batch.isEmpty()) {
            database.write(batch);
        }
        if (hasMore) {
            return;
        }
        if (pass.family == ColumnFamily.EVENTS) {
            pass.family = ColumnFamily.REQUESTS;
            pass.nextIndex = 0;
        } else {
            scrubbedErasureIndex = Math.max(scrubbedErasureIndex, pass.erasureIndex);
            currentPass = Optional.empty();
        }
    }

    /** Returns whether the pass's column family may have more records. */
    private boolean scrubNextRecords(Pass pass, RocksBatch batch) {
        byte[] end = BigEndianKeys.ofIndex(pass.lastIndex + 1);
        try (Cursor cursor = database.cursorBefore(pass.family, end).seek(BigEndianKeys.ofIndex(pass.nextIndex))) {
            int bytes = 0;
            for (int count = 0; count < STEP_RECORDS_MAX && bytes < STEP_BYTES_MAX && cursor.isValid(); count++) {
                byte[] record = cursor.value();
                scrub(pass, batch, cursor.key(), record);
                bytes += record.length;
                cursor.next();
            }
            return cursor.isValid();
        }
    }

    private void scrub(Pass pass, RocksBatch batch, byte[] key, byte[] record) {
        long index = BigEndianKeys.decodeIndex(pass.family, key);
        pass.nextIndex = index + 1;
        boolean isOutbox = pass.family == ColumnFamily.EVENTS;
        if (isOutbox && ErasureFilter.hasErasure(Frame.unwrap(pass.family, key, record, EventsRecord.parser()))) {
            pass.erasureIndex = index;
        }
        byte[] filtered = pass.filter.apply(pass.family, key, record);
        if (filtered != record) {
            batch.put(pass.family, key, filtered);
            if (isOutbox) {
                outbox.resize(batch, filtered.length - record.length);
            }
        }
    }
}
