package dlsms.engine.transport;

import com.google.protobuf.ByteString;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.SnapshotMeta;
import dlsms.wire.raft.SnapshotBegin;
import dlsms.wire.raft.SnapshotChunk;
import dlsms.wire.raft.SnapshotRequest;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Converts the parts of a snapshot to and from the wire format. Decoding methods throw
 * {@link IllegalArgumentException}.
 */
final class WireSnapshots {

    private WireSnapshots() {}

    static SnapshotRequest convertHeader(SnapshotMeta meta) {
        LogPosition last = meta.base().position();
        return SnapshotRequest.newBuilder()
                .setBegin(SnapshotBegin.newBuilder()
                        .setId(meta.id())
                        .setLastIndex(last.index())
                        .setLastTerm(last.term())
                        .setLastChain(meta.base().chain())
                        .setMembershipIndex(meta.membership().index())
                        .setMembership(ByteString.copyFrom(
                                meta.membership().membership().encode())))
                .build();
    }

    static SnapshotMeta convertHeader(SnapshotBegin wire) {
        boolean isInRange = wire.getLastIndex() > 0
                && wire.getLastTerm() > 0
                && wire.getMembershipIndex() >= 0
                && wire.getMembershipIndex() <= wire.getLastIndex();
        if (!isInRange) {
            throw new IllegalArgumentException("no snapshot is of entry " + wire.getLastIndex() + " of term "
                    + wire.getLastTerm() + " with members of entry " + wire.getMembershipIndex());
        }
        var base = new LogBase(new LogPosition(wire.getLastTerm(), wire.getLastIndex()), wire.getLastChain());
        Membership members = Membership.decode(wire.getMembership().toByteArray());
        return new SnapshotMeta(wire.getId(), base, new MembershipAt(wire.getMembershipIndex(), members));
    }

    static SnapshotRequest encodeChunk(long number, byte[] bytes) {
        return SnapshotRequest.newBuilder()
                .setChunk(SnapshotChunk.newBuilder()
                        .setNumber(number)
                        .setData(WireMessages.wrap(bytes))
                        .setChecksum(checksum(bytes)))
                .build();
    }

    /** Returns the bytes if their checksum is correct. */
    static Optional<byte[]> decodeChunk(SnapshotChunk wire) {
        byte[] bytes = wire.getData().toByteArray();
        return Optional.of(bytes).filter(each -> checksum(each) == wire.getChecksum());
    }

    static SnapshotRequest encodeEnd(long chunkCount) {
        return SnapshotRequest.newBuilder().setChunks(chunkCount).build();
    }

    private static int checksum(byte[] bytes) {
        var crc = new CRC32C();
        crc.update(bytes, 0, bytes.length);
        return (int) crc.getValue();
    }
}
