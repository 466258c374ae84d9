package dlsms.core.storage;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dlsms.core.seat.value.Micros;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.wire.command.BackupHeader;
import java.time.Instant;

/**
 * Describes a backup.
 *
 * @param cluster id of the cluster
 * @param node the node that made the backup
 * @param snapshot the snapshot id that all its chunks carry
 * @param base last entry that it contains
 * @param made when it was made, by the node's clock
 * @param members the cluster's members at that time
 */
public record BackupInfo(String cluster, String node, long snapshot, LogBase base, Instant made, Membership members) {

    byte[] encode() {
        return BackupHeader.newBuilder()
                .setClusterId(cluster)
                .setNodeId(node)
                .setIndex(base.index())
                .setTerm(base.position().term())
                .setChain(base.chain())
                .setMade(Micros.of(made))
                .setSnapshotId(snapshot)
                .setMembers(ByteString.copyFrom(members.encode()))
                .build()
                .toByteArray();
    }

    static BackupInfo decode(byte[] bytes) throws InvalidProtocolBufferException {
        BackupHeader header = BackupHeader.parseFrom(bytes);
        return new BackupInfo(
                header.getClusterId(),
                header.getNodeId(),
                header.getSnapshotId(),
                new LogBase(new LogPosition(header.getTerm(), header.getIndex()), header.getChain()),
                Micros.toInstant(header.getMade()),
                Membership.decode(header.getMembers().toByteArray()));
    }
}
