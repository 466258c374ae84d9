package dlsms.core.backup;

import dlsms.core.storage.AppliedRecords;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.ColumnFamily;
import dlsms.core.storage.FolderFiles;
import dlsms.core.storage.FolderLock;
import dlsms.core.storage.LiveFolder;
import dlsms.core.storage.MetaKey;
import dlsms.core.storage.MetaRecords;
import dlsms.core.storage.NodeMetadata;
import dlsms.core.storage.RocksBatch;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksFolder;
import dlsms.core.storage.RocksOptions;
import dlsms.core.storage.RocksSnapshots;
import dlsms.core.storage.SnapshotChunk;
import dlsms.core.storage.StoppedNodeSummary;
import dlsms.core.storage.WrongDataFolderException;
import dlsms.engine.port.SnapshotReader;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import dlsms.wire.command.ClusterRecord;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Recovers a cluster after most of its nodes were lost: the surviving nodes continue as a new cluster with their own
 * disks. The lost nodes may still be running, so the new cluster has another id, and the two ignore each other. See
 * docs/contributing/raft.md.
 */
public final class Recovery {

    private static final String COPY_FOLDER = "recovery.new"; // a node deletes files ending in ".new" at startup

    private Recovery() {}

    /**
     * Makes this node the only voter of the new cluster. Its whole log counts as committed. The new database is built
     * alongside the old one and replaces it at the end, so after a crash the folder has either the old or the new data.
     *
     * @param expected contents that the folder must still have
     * @param clusterId id of the new cluster
     * @param members members of the new cluster
     * @param applier applies the whole log to the state in a copy of the database
     * @return the new cluster's applied state, which skips the ids and indexes that lost nodes may have used
     * @throws WrongDataFolderException if the folder's contents have changed
     */
    public static AppliedState recoverAsLeader(
            Path dataDir,
            StoppedNodeSummary expected,
            String clusterId,
            Membership members,
            Consumer<RocksDatabase> applier) {
        return FolderLock.withLock(dataDir, () -> {
            LiveFolder folders = LiveFolder.inspect(dataDir);
            requireUnchanged(dataDir, expected, StoppedNodeSummary.read(folders));
            Path copy = dataDir.resolve(COPY_FOLDER);
            FolderFiles.delete(copy);
            FolderFiles.discard(folders.staged());
            folders.copyLiveInto(copy);
            AppliedState applied;
            try (var database = new RocksDatabase(copy, new NodeId(expected.node()))) {
                applier.accept(database);
                applied = stageNewDatabase(folders.staged(), database, clusterId, members);
            }
            folders.switchOver();
            folders.deleteLeftovers();
            return applied;
        });
    }

    private static void requireUnchanged(Path dataDir, StoppedNodeSummary expected, StoppedNodeSummary actual) {
        if (!actual.equals(expected)) {
            throw new WrongDataFolderException("data folder " + dataDir + " has changed meanwhile: its log ends at "
                    + actual.lastPosition() + " now, not at " + expected.lastPosition());
        }
    }

    private static AppliedState stageNewDatabase(
            Path folder, RocksDatabase database, String clusterId, Membership members) {
        try (SnapshotReader reader = new RocksSnapshots(database).open();
                RocksFolder staged = RocksFolder.open(folder, new RocksOptions())) {
            var successor = new NewClusterDatabase(staged);
            long chunkNumber = 0;
            for (Optional<byte[]> chunk = reader.chunk(0); chunk.isPresent(); chunk = reader.chunk(chunkNumber)) {
                successor.addChunk(SnapshotChunk.decode(chunk.get()));
                chunkNumber += 1;
            }
            ClusterRecord oldCluster =
                    database.withFolder(StoppedNodeSummary::readClusterRecord).orElseThrow();
            LogBase base = successor.finish(reader.meta().base(), withClusterId(oldCluster, clusterId));
            HardState stored = database.get(ColumnFamily.META, MetaKey.HARD_STATE)
                    .map(MetaRecords::decodeHardState)
                    .orElse(HardState.INITIAL);
            new NodeMetadata(
                            Optional.of(database.ownerName()),
                            database.disk(),
                            new HardState(stored.term() + 1, Optional.empty()),
                            base,
                            new MembershipAt(base.index(), members))
                    .writeTo(staged);
            staged.flush();
            return AppliedRecords.read(staged);
        }
    }

    /**
     * Prepares this node to join the new cluster as a follower. The node keeps its data until the new leader has sent
     * it the whole state. It can't become leader in the meantime, because its log still lists the members of the old
     * cluster.
     */
    public static void recoverAsFollower(Path dataDir, StoppedNodeSummary expected, String clusterId) {
        try (var database = new RocksDatabase(dataDir, new NodeId(expected.node()))) {
            ClusterRecord oldCluster = database.withFolder(StoppedNodeSummary::readClusterRecord)
                    .filter(record -> expected.cluster().equals(Optional.of(record.getClusterId())))
                    .orElseThrow(
                            () -> new WrongDataFolderException("data folder " + dataDir + " has changed meanwhile"));
            RocksBatch batch = database.batch();
            batch.put(ColumnFamily.META, MetaKey.CLUSTER, withClusterId(oldCluster, clusterId));
            database.writeSynced(batch);
        }
    }

    private static ClusterRecord withClusterId(ClusterRecord oldCluster, String clusterId) {
        return oldCluster.toBuilder()
                .addFormerClusterIds(oldCluster.getClusterId())
                .setClusterId(clusterId)
                .build();
    }
}
