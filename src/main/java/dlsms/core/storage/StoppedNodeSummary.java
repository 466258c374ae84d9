package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.ValueCodec;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.wire.command.ClusterRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A summary of a stopped node's data.
 *
 * @param node the node's name
 * @param cluster id of its cluster; empty if the cluster was never founded
 * @param formerClusterIds ids of the clusters from which its cluster was recovered
 * @param lastPosition newest entry of its log
 * @param members newest membership in its log
 */
public record StoppedNodeSummary(
        String node,
        Optional<String> cluster,
        List<String> formerClusterIds,
        LogPosition lastPosition,
        Membership members) {

    /**
     * Reads the data without changing anything.
     *
     * @throws WrongDataFolderException if there is no data
     * @throws DataFolderLockedException if a node is running there
     * @throws CorruptDataException if it can't be read
     */
    public static StoppedNodeSummary of(Path dataDir) {
        LiveFolder.requireData(dataDir);
        return FolderLock.withLock(dataDir, () -> read(LiveFolder.inspect(dataDir)));
    }

    /** Returns how far the node has applied its log. The caller must have locked the folder. */
    public static AppliedState readApplied(LiveFolder folders) {
        try (RocksFolder folder = RocksFolder.readOnly(folders.live())) {
            return AppliedRecords.read(folder);
        }
    }

    /** Returns the id that the node's library keeps through restores and recoveries, or empty if it has none yet. */
    public static Optional<String> readLibraryId(Path dataDir) {
        return FolderLock.withLock(dataDir, () -> {
            try (RocksFolder folder =
                    RocksFolder.readOnly(LiveFolder.inspect(dataDir).live())) {
                return readClusterRecord(folder)
                        .map(record -> ValueCodec.decode(record).firstId());
            }
        });
    }

    /** The caller must have locked the folder. */
    public static StoppedNodeSummary read(LiveFolder folders) {
        try (RocksFolder folder = RocksFolder.readOnly(folders.live())) {
            return read(folder);
        }
    }

    private static StoppedNodeSummary read(RocksFolder folder) {
        LogSummary log = LogSummaryRecords.read(folder);
        Optional<ClusterRecord> cluster = readClusterRecord(folder);
        return new StoppedNodeSummary(
                FolderIdentity.read(folder).owner().orElse(""),
                cluster.map(ClusterRecord::getClusterId),
                cluster.map(StoppedNodeSummary::formerIds).orElse(List.of()),
                new LogPosition(log.termAt(log.lastIndex()), log.lastIndex()),
                log.membership().map(MembershipAt::membership).orElse(Membership.NONE));
    }

    public static Optional<ClusterRecord> readClusterRecord(RocksFolder folder) {
        return folder.get(ColumnFamily.META, MetaKey.CLUSTER)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.CLUSTER, record, ClusterRecord.parser()));
    }

    static List<String> formerIds(ClusterRecord cluster) {
        return List.copyOf(cluster.getFormerClusterIdsList());
    }
}
