package dlsms.core.backup;

import com.google.protobuf.ByteString;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.ValueCodec;
import dlsms.core.model.value.Micros;
import dlsms.core.storage.AppliedRecords;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.FolderFiles;
import dlsms.core.storage.FolderLock;
import dlsms.core.storage.LiveFolder;
import dlsms.core.storage.NodeMetadata;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksFolder;
import dlsms.core.storage.RocksOptions;
import dlsms.core.storage.WrongDataFolderException;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import dlsms.wire.command.ClusterRecord;
import dlsms.wire.command.PredecessorRecord;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Creates a data folder from a backup: the first node of a new cluster with the old cluster's state. The new cluster
 * gets a new id, because the old cluster may still be running, and a new secret for signing. The old secret is kept
 * to verify the keys of the accounts in the backup.
 *
 * <p>The old cluster's changes after the backup are lost, but the ids that they used are not reused; see
 * {@link NewClusterDatabase}.
 */
public final class Restore {

    private static final int SECRET_BYTES = 32;

    /** The maximum number of earlier secrets that a cluster keeps. */
    static final int PREDECESSORS_MAX = 100;

    private Restore() {}

    /**
     * The node to create.
     *
     * @param address address of its peer port, {@code HOST:PORT}; empty for a cluster of one node
     * @param overwrite whether existing data in the folder may be replaced
     */
    public record Target(Path dataDir, NodeId self, String address, boolean overwrite) {}

    /**
     * Selects which of the old cluster's keys are withdrawn.
     *
     * @param withdrawAll whether all keys are withdrawn
     * @param newerFolders the data folders that may record later withdrawals; unreadable or unrelated ones are ignored
     */
    public record KeyOptions(boolean withdrawAll, List<Path> newerFolders) {}

    /**
     * The changes of access that a restore causes. Accounts are identified by their student IDs.
     *
     * @param isComplete whether a newer state of the same cluster was available; if not, the lists may lack entries
     * @param withdrawnAccounts the accounts whose keys were withdrawn
     * @param missingAccounts the accounts that were created after the backup
     * @param revertedAccounts the accounts whose password, second factor, rights or block changed after the backup
     * @param disabledWebhooks the names of the webhooks that were disabled
     */
    public record AccessChanges(
            boolean isComplete,
            List<String> withdrawnAccounts,
            List<String> missingAccounts,
            List<String> revertedAccounts,
            List<String> disabledWebhooks) {}

    /**
     * The result of a restore.
     *
     * @param backup description of the backup
     * @param clusterId id of the new cluster
     * @param diskId the folder's new disk id
     * @param appliedState the new cluster's applied state, which skips the ids and indexes that the old cluster may
     *     have used
     */
    public record Summary(
            BackupInfo backup, String clusterId, long diskId, AppliedState appliedState, AccessChanges accessChanges) {

        public Summary(BackupInfo backup, String clusterId, long diskId, AppliedState appliedState) {
            this(
                    backup,
                    clusterId,
                    diskId,
                    appliedState,
                    new AccessChanges(false, List.of(), List.of(), List.of(), List.of()));
        }
    }

    /**
     * Restores the backup into a separate database, and makes it live only after full verification. A crash therefore
     * leaves either the old or the new data.
     *
     * @throws WrongDataFolderException if there is data that may not be replaced
     * @throws dlsms.core.storage.DataFolderLockedException if a node is running there
     * @throws CorruptDataException if the backup is damaged
     * @throws DiskException if the disk can't be written or the backup can't be read
     */
    public static Summary into(Target target, InputStream backup) {
        return into(target, backup, new KeyOptions(false, List.of()));
    }

    /** Like {@link #into(Target, InputStream)}, but also withdraws keys. */
    public static Summary into(Target target, InputStream backup, KeyOptions keyOptions) {
        List<CredentialState> newerStates = keyOptions.newerFolders().stream()
                .map(Restore::readCredentials)
                .flatMap(Optional::stream)
                .toList();
        return FolderLock.withLock(
                target.dataDir(),
                () -> replaceData(
                        target, folder -> stageBackup(folder, target, backup, newerStates, keyOptions.withdrawAll())));
    }

    private static Optional<CredentialState> readCredentials(Path dataDir) {
        try {
            return Optional.of(dataDir)
                    .filter(LiveFolder::hasData)
                    .map(folder -> PostBackupErasures.readFolder(folder, CredentialState::read));
        } catch (RuntimeException e) {
            return Optional.empty(); // corruption is a common reason for a restore
        }
    }

    private static Summary replaceData(Target target, Function<Path, Summary> staging) {
        Path dataDir = target.dataDir();
        if (!target.overwrite() && LiveFolder.hasData(dataDir)) {
            throw new WrongDataFolderException("data folder " + dataDir + " holds data already");
        }
        LiveFolder folders = LiveFolder.forReplacing(dataDir);
        FolderFiles.discard(folders.staged());
        try {
            Summary summary = staging.apply(folders.staged());
            PostBackupErasures.clearPending(dataDir); // the listed ids may refer to other people in this backup
            ActivityArchive.clearPending(dataDir);
            folders.switchOver();
            folders.deleteLeftovers();
            return summary;
        } catch (CorruptDataException e) {
            FolderFiles.discard(folders.staged());
            throw e;
        }
    }

    private static Summary stageBackup(
            Path folder, Target target, InputStream backup, List<CredentialState> newerStates, boolean renewSecrets) {
        var reader = new BackupReader(backup);
        BackupInfo info = reader.info();
        try (RocksFolder staged = RocksFolder.open(folder, new RocksOptions())) {
            var successor = new NewClusterDatabase(staged);
            reader.read(successor::addChunk);
            CredentialState backupState = CredentialState.read(staged);
            Instant now = Instant.now();
            ClusterRecord cluster = newClusterRecord(backupState, renewSecrets, now);
            LogBase base = successor.finish(info.base(), cluster);
            List<CredentialState> descendants = newerStates.stream()
                    .filter(state -> state.descendsFrom(backupState))
                    .toList();
            AccessChanges accessChanges =
                    new KeyWithdrawals(backupState, descendants, renewSecrets, now).writeTo(staged);
            long disk = RocksDatabase.newDiskId();
            createMetadata(target, base, disk).writeTo(staged);
            staged.flush();
            return new Summary(info, cluster.getClusterId(), disk, AppliedRecords.read(staged), accessChanges);
        }
    }

    private static ClusterRecord newClusterRecord(CredentialState backupState, boolean renewSecrets, Instant now) {
        var cluster = ClusterRecord.newBuilder()
                .setClusterId(UUID.randomUUID().toString())
                .setTokenSecret(ByteString.copyFrom(newSecret()))
                .setFirstClusterId(ValueCodec.decode(backupState.cluster()).firstId());
        // Normally the old token secret is kept, so that existing keys stay valid.
        if (renewSecrets) {
            return cluster.build();
        }
        cluster.addAllPredecessors(backupState.cluster().getPredecessorsList())
                .addPredecessors(PredecessorRecord.newBuilder()
                        .setTokenSecret(backupState.cluster().getTokenSecret())
                        .setLastUserId(backupState.appliedState().lastIds().user())
                        .setRestored(Micros.of(now))
                        .setIndex(backupState.appliedState().position().index()));
        if (cluster.getPredecessorsCount() > PREDECESSORS_MAX) {
            cluster.removePredecessors(1); // keep the first secret, which push subscriptions depend on
        }
        return cluster.build();
    }

    private static byte[] newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return secret;
    }

    private static NodeMetadata createMetadata(Target target, LogBase base, long disk) {
        var self = new Member(target.self(), target.address(), Member.Role.VOTER, disk);
        return new NodeMetadata(
                Optional.of(target.self().value()),
                disk,
                new HardState(base.position().term(), Optional.empty()),
                base,
                new MembershipAt(base.index(), new Membership(List.of(self))));
    }
}
