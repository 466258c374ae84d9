package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.node.DiskException;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Creates a data folder from a backup: the first node of a new cluster with the old cluster's state. The new cluster
 * gets a new id, because the old cluster may still be running, and a new secret, so that old tokens are invalid.
 * Whatever the old cluster did after the backup is lost, but its ids are not reused; see {@link NewClusterDatabase}.
 */
public final class Restore {

    private static final int SECRET_BYTES = 32;

    private Restore() {}

    /**
     * The node to create.
     *
     * @param address address of its peer port, {@code HOST:PORT}; empty for a cluster of one node
     * @param overExisting whether existing data in the folder may be replaced
     */
    public record Target(Path dataDir, NodeId self, String address, boolean overExisting) {}

    /**
     * The result of a restore.
     *
     * @param backup description of the backup
     * @param cluster id of the new cluster
     * @param disk the folder's new disk id
     * @param applied the new cluster's applied state, which skips the ids and indexes that the old cluster may have
     *     used
     */
    public record Done(BackupInfo backup, String cluster, long disk, AppliedState applied) {}

    /**
     * Restores the backup into a separate database, and makes it live only after full verification. A crash therefore
     * leaves either the old or the new data.
     *
     * @throws WrongDataFolderException if there is data that may not be replaced
     * @throws DataFolderLockedException if a node is running there
     * @throws CorruptDataException if the backup is damaged
     * @throws DiskException if the disk can't be written or the backup can't be read
     */
    public static Done into(Target target, InputStream backup) {
        return FolderLock.whileHeld(target.dataDir(), () -> replace(target, backup));
    }

    private static Done replace(Target target, InputStream backup) {
        Path dataDir = target.dataDir();
        if (!target.overExisting() && LiveFolder.holdsData(dataDir)) {
            throw new WrongDataFolderException("data folder " + dataDir + " holds data already");
        }
        LiveFolder folders = LiveFolder.forReplacing(dataDir);
        FolderFiles.discard(folders.staged());
        try {
            Done done = stage(folders.staged(), target, backup);
            LaterErasures.forget(dataDir); // the listed ids may refer to other people in this backup
            folders.switchOver();
            folders.clean();
            return done;
        } catch (CorruptDataException e) {
            FolderFiles.discard(folders.staged());
            throw e;
        }
    }

    private static Done stage(Path folder, Target target, InputStream backup) {
        var reader = new BackupReader(backup);
        BackupInfo info = reader.info();
        try (RocksFolder staged = RocksFolder.open(folder, new RocksOptions())) {
            var successor = new NewClusterDatabase(staged);
            reader.read(successor::take);
            String cluster = UUID.randomUUID().toString();
            LogBase base = successor.finish(info.base(), NewClusterDatabase.cluster(cluster, newSecret()));
            long disk = RocksDatabase.newDisk();
            metadata(target, base, disk).writeTo(staged);
            staged.flush();
            return new Done(info, cluster, disk, AppliedRecords.read(staged));
        }
    }

    private static byte[] newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return secret;
    }

    private static NodeMetadata metadata(Target target, LogBase base, long disk) {
        var self = new Member(target.self(), target.address(), Member.Role.VOTER, disk);
        return new NodeMetadata(
                Optional.of(target.self().value()),
                disk,
                new HardState(base.position().term(), Optional.empty()),
                base,
                new MembershipAt(base.index(), new Membership(List.of(self))));
    }
}
