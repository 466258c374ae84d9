package dlsms.core.backup;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.LevelCodec;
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
import dlsms.core.storage.StoppedNodeSummary;
import dlsms.engine.port.DiskException;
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
 * Creates a new cluster's database from a copy of an old cluster's state. Single use; not thread-safe.
 *
 * <p>Changes that the old cluster made after the copy are lost, but clients may have seen their ids and log indexes. To
 * avoid reusing them, the new cluster skips a range of ids and indexes. All indexes stored in the state are increased
 * by the same amount, so the distances between them stay the same.
 */
public final class NewClusterDatabase {

    /** The number of skipped log indexes: more than 100 days at 11,000 entries per second. */
    public static final long SKIPPED_INDEX_COUNT = 100_000_000_000L;

    /** The maximum number of ids skipped for each of users, seats, reservations and waitlist entries. */
    static final int IDS_SKIPPED_MAX = 10_000_000;

    /** At most 1/100 of the remaining ids are skipped, so that repeated restores never exhaust the ids. */
    private static final int SKIPPED_SHARE_DIVISOR = 100;

    private final RocksFolder stagingDb;
    private long outboxBytes;

    NewClusterDatabase(RocksFolder stagingDb) {
        this.stagingDb = stagingDb;
    }

    /** Returns how many ids to skip after {@code lastId}. */
    static int idsToSkipAfter(int lastId) {
        return Math.min(IDS_SKIPPED_MAX, (Integer.MAX_VALUE - lastId) / SKIPPED_SHARE_DIVISOR);
    }

    /** @throws DiskException if the chunk can't be written */
    void addChunk(SnapshotChunk chunk) {
        RocksBatch batch = stagingDb.batch();
        new RecordAssembler(stagingDb, this::put).put(batch, chunk.parts());
        stagingDb.write(batch);
    }

    private void put(RocksBatch batch, ColumnFamily family, byte[] key, byte[] record) {
        switch (family) {
            case REQUESTS -> {
                RequestRecord request = Frame.unwrap(family, key, record, RequestRecord.parser());
                long index = request.getIndex() + SKIPPED_INDEX_COUNT;
                batch.put(
                        family,
                        BigEndianKeys.ofIndex(index),
                        request.toBuilder().setIndex(index).build());
            }
            case EVENTS -> {
                EventsRecord events = Frame.unwrap(family, key, record, EventsRecord.parser());
                long index = events.getIndex() + SKIPPED_INDEX_COUNT;
                EventsRecord shiftedEvents = events.toBuilder().setIndex(index).build();
                outboxBytes += shiftedEvents.getSerializedSize() + Frame.HEADER_BYTES;
                batch.put(family, BigEndianKeys.ofIndex(index), shiftedEvents);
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
        AppliedState state = AppliedRecords.read(stagingDb);
        LogPosition applied = state.position();
        if (!applied.equals(expected.position())
                || stagingDb.get(ColumnFamily.META, MetaKey.STAGING_PART).isPresent()) {
            throw new CorruptDataException("the state ends at " + applied + ", expected " + expected.position());
        }
        RocksBatch batch = stagingDb.batch();
        ClusterRecord.Builder successor = cluster.toBuilder();
        StoppedNodeSummary.readClusterRecord(stagingDb)
                .ifPresent(old -> successor
                        .putAllInheritedEntries(old.getInheritedEntriesMap())
                        .putInheritedEntries(old.getClusterId(), applied.index() % SKIPPED_INDEX_COUNT));
        batch.put(ColumnFamily.META, MetaKey.CLUSTER, successor.build());
        // Mark all calendar entries as changed now. Calendar apps may have seen changes that are now lost, and they
        // replace an entry only if its time stamp is later than that of their copy.
        Instant now = Collections.max(List.of(Instant.now(), Micros.toInstant(state.stampMicros())));
        CalendarChangeRecords.put(batch, StateChange.ALL_CALENDAR_ENTRIES, Optional.of(now));
        stagingDb
                .get(ColumnFamily.META, MetaKey.APPLIED)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.APPLIED, record, AppliedRecord.parser()))
                .ifPresent(record ->
                        batch.put(ColumnFamily.META, MetaKey.APPLIED, AppliedRecords.encodeFramed(shift(record))));
        stagingDb
                .get(ColumnFamily.META, MetaKey.OUTBOX)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.OUTBOX, record, OutboxRecord.parser()))
                .ifPresent(record -> batch.put(ColumnFamily.META, MetaKey.OUTBOX, shift(record)));
        stagingDb.write(batch);
        return new LogBase(new LogPosition(applied.term(), applied.index() + SKIPPED_INDEX_COUNT), expected.chain());
    }

    // Shifts the index and the last ids. Modifies the stored record rather than its decoded form, so that fields of
    // later releases are preserved.
    private static AppliedRecord shift(AppliedRecord applied) {
        return withLoanIdsShifted(applied)
                .setIndex(applied.getIndex() + SKIPPED_INDEX_COUNT)
                .setLastUserId(shift(applied.getLastUserId()))
                .setLastSeatId(shift(applied.getLastSeatId()))
                .setLastReservationId(shift(applied.getLastReservationId()))
                .setLastWaitlistId(shift(applied.getLastWaitlistId()))
                .build();
    }

    private static AppliedRecord.Builder withLoanIdsShifted(AppliedRecord applied) {
        if (!LevelCodec.decode(applied.getLevel()).has(Behaviour.UNIQUE_LOAN_IDS)) {
            return applied.toBuilder();
        }
        return applied.toBuilder()
                .setLastLoanPlaceId(shift(applied.getLastLoanPlaceId()))
                .setLastLoanId(shift(applied.getLastLoanId()))
                .setLastAllocationId(shift(applied.getLastAllocationId()))
                .setLastApplicationId(shift(applied.getLastApplicationId()));
    }

    private static int shift(int lastId) {
        return lastId + idsToSkipAfter(lastId);
    }

    private OutboxRecord shift(OutboxRecord outbox) {
        return outbox.toBuilder()
                .setCompleteAfter(outbox.getCompleteAfter() + SKIPPED_INDEX_COUNT)
                .setBytes(outboxBytes)
                .build();
    }
}
