package dlsms.core.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dlsms.core.model.value.Micros;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.wire.command.BackupHeader;
import java.time.Instant;

/**
 * Describes a backup.
 *
 * @param clusterId id of the cluster
 * @param node the node that made the backup
 * @param snapshotId the snapshot id that all its chunks carry
 * @param base the last log entry that the backup includes
 * @param createdAt when it was made, by the node's clock
 * @param members the cluster's members at that time
 */
public record BackupInfo(
        String clusterId, String node, long snapshotId, LogBase base, Instant createdAt, Membership members) {

    byte[] encode() {
        return BackupHeader.newBuilder()
                .setClusterId(clusterId)
                .setNodeId(node)
                .setIndex(base.index())
                .setTerm(base.position().term())
                .setChain(base.chain())
                .setMade(Micros.of(createdAt))
                .setSnapshotId(snapshotId)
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
