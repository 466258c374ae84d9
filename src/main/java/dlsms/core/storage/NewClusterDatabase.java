package dlsms.core.storage;

import com.google.protobuf.ByteString;
import dlsms.core.codec.CorruptDataException;
import dlsms.engine.node.DiskException;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.wire.command.AppliedRecord;
import dlsms.wire.command.ClusterRecord;
import dlsms.wire.command.EventsRecord;
import dlsms.wire.command.OutboxRecord;
import dlsms.wire.command.RequestRecord;

/**
 * Creates the database of a new cluster from the state of an old one. Whatever the old cluster did after that state was
 * read is lost, but clients may have seen it. So the new cluster skips the numbers and log indexes that the old one may
 * have used since. All indexes in the state move up by the same distance, so their relative ages stay the same. Not
 * thread-safe; for one use.
 */
final class NewClusterDatabase {

    /** The number of skipped log indexes: more than 100 days at 11,000 entries per second. */
    static final long INDEXES_SKIPPED = 100_000_000_000L;

    /** The most numbers skipped for each kind: users, seats, reservations and waitlist entries. */
    static final int NUMBERS_SKIPPED_MAX = 10_000_000;

    /**
     * At most one in this many of the remaining numbers is skipped. So numbers remain however often a state is
     * restored.
     */
    private static final int SHARE_SKIPPED = 100;

    private final RocksFolder staged;
    private long eventsBytes;

    NewClusterDatabase(RocksFolder staged) {
        this.staged = staged;
    }

    /** Returns how many numbers are skipped. The next number is {@code last} + 1 + this. */
    static int skippedAfter(int last) {
        return Math.min(NUMBERS_SKIPPED_MAX, (Integer.MAX_VALUE - last) / SHARE_SKIPPED);
    }

    /** @throws DiskException if it can't be written */
    void take(SnapshotChunk chunk) {
        Batch batch = staged.batch();
        new StagedParts(staged, this::put).put(batch, chunk.parts());
        staged.write(batch);
    }

    private void put(Batch batch, ColumnFamily family, byte[] key, byte[] record) {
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
                // The old cluster may have sent these messages after the backup.
                if (!MetaKey.isOfMessages(key)) {
                    batch.put(family, key, record);
                }
            }
            case LOG, USERS, SEATS, LIVE, PAST, WAITLIST -> batch.put(family, key, record);
        }
    }

    /**
     * Completes the new cluster's database after all chunks were taken.
     *
     * @param expected last entry that the state must have applied
     * @return base of the new cluster's log
     * @throws CorruptDataException if the state ends elsewhere
     */
    LogBase finish(LogBase expected, ClusterRecord cluster) {
        LogPosition applied = AppliedRecords.read(staged).position();
        if (!applied.equals(expected.position())
                || staged.get(ColumnFamily.META, MetaKey.STAGING_PART).isPresent()) {
            throw new CorruptDataException("the state ends at " + applied + ", expected " + expected.position());
        }
        Batch batch = staged.batch();
        batch.put(ColumnFamily.META, MetaKey.CLUSTER, cluster);
        staged.get(ColumnFamily.META, MetaKey.APPLIED)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.APPLIED, record, AppliedRecord.parser()))
                .ifPresent(
                        record -> batch.put(ColumnFamily.META, MetaKey.APPLIED, AppliedRecords.framed(later(record))));
        staged.get(ColumnFamily.META, MetaKey.OUTBOX)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.OUTBOX, record, OutboxRecord.parser()))
                .ifPresent(record -> batch.put(ColumnFamily.META, MetaKey.OUTBOX, later(record)));
        staged.write(batch);
        return new LogBase(new LogPosition(applied.term(), applied.index() + INDEXES_SKIPPED), expected.chain());
    }

    // Modifies the record itself instead of its decoded form, so that fields of later releases are preserved.
    private static AppliedRecord later(AppliedRecord applied) {
        return applied.toBuilder()
                .setIndex(applied.getIndex() + INDEXES_SKIPPED)
                .setLastUserId(later(applied.getLastUserId()))
                .setLastSeatId(later(applied.getLastSeatId()))
                .setLastReservationId(later(applied.getLastReservationId()))
                .setLastWaitlistId(later(applied.getLastWaitlistId()))
                .build();
    }

    private static int later(int last) {
        return last + skippedAfter(last);
    }

    private OutboxRecord later(OutboxRecord outbox) {
        return outbox.toBuilder()
                .setCompleteAfter(outbox.getCompleteAfter() + INDEXES_SKIPPED)
                .setBytes(eventsBytes)
                .build();
    }

    /** Creates the record with the new cluster's id. Its new secret makes all tokens of the old cluster invalid. */
    static ClusterRecord cluster(String id, byte[] tokenSecret) {
        return ClusterRecord.newBuilder()
                .setClusterId(id)
                .setTokenSecret(ByteString.copyFrom(tokenSecret))
                .build();
    }
}
