package dlsms.core.backup;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Micros;
import dlsms.core.storage.AppliedRecords;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.BigEndianKeys;
import dlsms.core.storage.CalendarChangeRecords;
import dlsms.core.storage.ColumnFamily;
import dlsms.core.storage.Frame;
import dlsms.core.storage.MetaKey;
import dlsms.core.storage.RecordAssembler;
import dlsms.core.storage.RocksBatch;
import dlsms.core.storage.RocksFolder;
import dlsms.core.storage.SnapshotChunk;
import dlsms.core.storage.StateChange;
import dlsms.engine.node.DiskException;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.wire.command.AppliedRecord;
import dlsms.wire.command.ClusterRecord;
import dlsms.wire.command.EventsRecord;
import dlsms.wire.command.OutboxRecord;
import dlsms.wire.command.RequestRecord;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Creates a new cluster's database from an old cluster's state. The old cluster's later changes are lost, but clients
 * may have seen them, so the new cluster skips the ids and log indexes that these changes may have used. All indexes in
 * the state are shifted by the same amount, which preserves their relative ages. Single use; not thread-safe.
 */
public final class NewClusterDatabase {

    /** The number of skipped log indexes: more than 100 days at 11,000 entries per second. */
    public static final long INDEXES_SKIPPED = 100_000_000_000L;

    /** The maximum number of ids skipped for each of users, seats, reservations and waitlist entries. */
    static final int IDS_SKIPPED_MAX = 10_000_000;

    /** At most 1/100 of the remaining ids are skipped, so that repeated restores never exhaust the ids. */
    private static final int SKIPPED_SHARE_DIVISOR = 100;

    private final RocksFolder staged;
    private long eventsBytes;

    NewClusterDatabase(RocksFolder staged) {
        this.staged = staged;
    }

    /** Returns how many ids to skip after {@code last}. */
    static int idsToSkipAfter(int last) {
        return Math.min(IDS_SKIPPED_MAX, (Integer.MAX_VALUE - last) / SKIPPED_SHARE_DIVISOR);
    }

    /** @throws DiskException if the chunk can't be written */
    void addChunk(SnapshotChunk chunk) {
        RocksBatch batch = staged.batch();
        new RecordAssembler(staged, this::put).put(batch, chunk.parts());
        staged.write(batch);
    }

    private void put(RocksBatch batch, ColumnFamily family, byte[] key, byte[] record) {
        switch (family) {
            case REQUESTS -> {
                RequestRecord request = Frame.unwrap(family, key, record, RequestRecord.parser());
                long index = request.getIndex() + INDEXES_SKIPPED;
                batch.put(
                        family,
                        BigEndianKeys.ofIndex(index),
                        request.toBuilder().setIndex(index).build());
            }
            case EVENTS -> {
                EventsRecord events = Frame.unwrap(family, key, record, EventsRecord.parser());
                long index = events.getIndex() + INDEXES_SKIPPED;
                EventsRecord moved = events.toBuilder().setIndex(index).build();
                eventsBytes += moved.getSerializedSize() + Frame.HEADER_BYTES;
                batch.put(family, BigEndianKeys.ofIndex(index), moved);
            }
            case META -> {
                // Drop pending messages, because the old cluster may have sent them after the backup.
                if (!MetaKey.isMessageKey(key)) {
                    batch.put(family, key, record);
                }
            }
            case LOG, USERS, SEATS, LIVE, PAST, WAITLIST -> batch.put(family, key, record);
        }
    }

    /**
     * Completes the new cluster's database after all chunks were added.
     *
     * @param expected last entry that the state must have applied
     * @return base of the new cluster's log
     * @throws CorruptDataException if the state ends at a different entry
     */
    LogBase finish(LogBase expected, ClusterRecord cluster) {
        AppliedState state = AppliedRecords.read(staged);
        LogPosition applied = state.position();
        if (!applied.equals(expected.position())
                || staged.get(ColumnFamily.META, MetaKey.STAGING_PART).isPresent()) {
            throw new CorruptDataException("the state ends at " + applied + ", expected " + expected.position());
        }
        RocksBatch batch = staged.batch();
        batch.put(ColumnFamily.META, MetaKey.CLUSTER, cluster);
        if (state.level().has(Behaviour.CALENDAR_CHANGE_TIMES)) {
            // Calendar apps may have seen changes that are now lost, and accept only entries with a later time stamp.
            Instant now = Collections.max(List.of(Instant.now(), Micros.toInstant(state.stampMicros())));
            CalendarChangeRecords.put(batch, StateChange.ALL_CALENDAR_ENTRIES, Optional.of(now));
        }
        staged.get(ColumnFamily.META, MetaKey.APPLIED)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.APPLIED, record, AppliedRecord.parser()))
                .ifPresent(record ->
                        batch.put(ColumnFamily.META, MetaKey.APPLIED, AppliedRecords.encodeFramed(shifted(record))));
        staged.get(ColumnFamily.META, MetaKey.OUTBOX)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.OUTBOX, record, OutboxRecord.parser()))
                .ifPresent(record -> batch.put(ColumnFamily.META, MetaKey.OUTBOX, shifted(record)));
        staged.write(batch);
        return new LogBase(new LogPosition(applied.term(), applied.index() + INDEXES_SKIPPED), expected.chain());
    }

    // Shifts the index and the last ids. Modifies the stored record rather than its decoded form, so that fields of
    // later releases are preserved.
    private static AppliedRecord shifted(AppliedRecord applied) {
        return applied.toBuilder()
                .setIndex(applied.getIndex() + INDEXES_SKIPPED)
                .setLastUserId(shifted(applied.getLastUserId()))
                .setLastSeatId(shifted(applied.getLastSeatId()))
                .setLastReservationId(shifted(applied.getLastReservationId()))
                .setLastWaitlistId(shifted(applied.getLastWaitlistId()))
                .build();
    }

    private static int shifted(int last) {
        return last + idsToSkipAfter(last);
    }

    private OutboxRecord shifted(OutboxRecord outbox) {
        return outbox.toBuilder()
                .setCompleteAfter(outbox.getCompleteAfter() + INDEXES_SKIPPED)
                .setBytes(eventsBytes)
                .build();
    }
}
