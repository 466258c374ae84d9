package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.SnapshotMeta;
import java.nio.ByteBuffer;

/**
 * The progress of a snapshot that is being received.
 *
 * @param nextChunk number of the next expected chunk; all earlier ones are stored
 * @param complete whether all chunks are stored
 */
record StagingRecord(SnapshotMeta meta, long nextChunk, boolean complete) {

    private static final int FIXED_BYTES = 6 * Long.BYTES + 1;

    byte[] encode() {
        byte[] members = meta.membership().membership().encode();
        LogBase base = meta.base();
        byte[] payload = ByteBuffer.allocate(FIXED_BYTES + members.length)
                .putLong(meta.id())
                .putLong(base.position().term())
                .putLong(base.index())
                .putLong(base.chain())
                .putLong(nextChunk)
                .put((byte) (complete ? 1 : 0))
                .putLong(meta.membership().index())
                .put(members)
                .array();
        return Frame.wrap(MetaKey.STAGING, payload);
    }

    /** @throws CorruptDataException if it can't be read */
    static StagingRecord decode(byte[] record) {
        ByteBuffer payload = Frame.verifyAndGetPayload(ColumnFamily.META, MetaKey.STAGING, record);
        if (payload.remaining() < FIXED_BYTES) {
            throw new CorruptDataException("the record of a staged snapshot has " + payload.remaining() + " bytes");
        }
        long id = payload.getLong();
        var base = new LogBase(new LogPosition(payload.getLong(), payload.getLong()), payload.getLong());
        long next = payload.getLong();
        boolean complete = payload.get() != 0;
        long index = payload.getLong();
        byte[] members = new byte[payload.remaining()];
        payload.get(members);
        var membership = new MembershipAt(index, Membership.decode(members));
        return new StagingRecord(new SnapshotMeta(id, base, membership), next, complete);
    }

    StagingRecord withNextChunk() {
        return new StagingRecord(meta, nextChunk + 1, false);
    }

    StagingRecord asComplete() {
        return new StagingRecord(meta, nextChunk, true);
    }
}
