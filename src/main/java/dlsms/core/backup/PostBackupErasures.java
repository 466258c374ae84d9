package dlsms.core.backup;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.model.User;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.AppliedRecords;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.FolderFiles;
import dlsms.core.storage.FolderLock;
import dlsms.core.storage.LiveFolder;
import dlsms.core.storage.RocksFolder;
import dlsms.core.storage.StoppedNodeSummary;
import dlsms.engine.port.DiskException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the accounts that were erased after a backup was made, by reading a newer data folder of the same cluster. A
 * restore brings these accounts back, so the new cluster must erase them again. Until it has done so, their ids are
 * kept in a file in the restored folder.
 */
public final class PostBackupErasures {

    private static final String PENDING_FILE = "erase-again";

    private final int lastUserNumber;
    private final SortedSet<Integer> unerasedUserIds;

    private PostBackupErasures(int lastUserNumber, SortedSet<Integer> unerasedUserIds) {
        this.lastUserNumber = lastUserNumber;
        this.unerasedUserIds = unerasedUserIds;
    }

    /**
     * Finds the accounts erased after the backup by reading a stopped node's data folder. Returns empty if the folder
     * has no data, belongs to another cluster, or is older than the backup.
     *
     * <p>A restored or recovered cluster counts as another cluster: an account that is missing there may have been lost
     * rather than erased.
     *
     * @throws dlsms.core.storage.DataFolderLockedException if a node is running in the folder
     * @throws CorruptDataException if the folder can't be read
     */
    public static Optional<PostBackupErasures> find(Path dataDir, BackupInfo backup) {
        if (!LiveFolder.hasData(dataDir)) {
            return Optional.empty();
        }
        return readFolder(dataDir, folder -> {
            AppliedState applied = AppliedRecords.read(folder);
            boolean isSameCluster = StoppedNodeSummary.readClusterRecord(folder)
                    .filter(cluster -> cluster.getClusterId().equals(backup.clusterId()))
                    .isPresent();
            return isSameCluster && applied.position().index() >= backup.base().index()
                    ? Optional.of(new PostBackupErasures(applied.lastIds().user(), readUnerasedUserIds(folder)))
                    : Optional.empty();
        });
    }

    /** Reads from the folder of a stopped node without changing it. */
    static <R> R readFolder(Path dataDir, Function<RocksFolder, R> query) {
        return FolderLock.withLock(dataDir, () -> {
            try (RocksFolder folder =
                    RocksFolder.readOnly(LiveFolder.inspect(dataDir).live())) {
                return query.apply(folder);
            }
        });
    }

    private static SortedSet<Integer> readUnerasedUserIds(RocksFolder folder) {
        return CredentialState.readUsers(folder).values().stream()
                .filter(user -> !user.isErased())
                .map(User::number)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Writes the list of accounts that must be erased again to a restored folder, and returns the number of accounts.
     */
    public int writePending(Path restoredFolder) {
        List<String> numbers = readFolder(restoredFolder, PostBackupErasures::readUnerasedUserIds).stream()
                .filter(number -> number <= lastUserNumber && !unerasedUserIds.contains(number))
                .map(Object::toString)
                .toList();
        if (!numbers.isEmpty()) {
            Path file = restoredFolder.resolve(PENDING_FILE);
            FolderFiles.move(FolderFiles.writeTemporary(file, String.join("\n", numbers) + "\n"), file);
            FolderFiles.syncFolder(restoredFolder);
        }
        return numbers.size();
    }

    /** Returns the accounts that the cluster must still erase again. */
    public static List<UserId> readPending(Path dataDir) {
        try {
            return Files.readAllLines(dataDir.resolve(PENDING_FILE)).stream()
                    .map(line -> new UserId(Integer.parseInt(line)))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException | NumberFormatException e) {
            throw new DiskException(dataDir.resolve(PENDING_FILE) + " can't be read: " + e, e);
        }
    }

    /** Deletes the list of accounts to erase again. */
    public static void clearPending(Path dataDir) {
        FolderFiles.discard(dataDir.resolve(PENDING_FILE));
    }
}
