package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.seat.User;
import dlsms.core.seat.value.UserId;
import dlsms.engine.node.DiskException;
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
 * Finds the accounts that were erased after a backup was made, using a newer data folder of the same cluster. A file in
 * the restored folder lists their ids until the new cluster has erased them again.
 */
public final class LaterErasures {

    private static final String FILE = "erase-again";

    private final int lastUser;
    private final SortedSet<Integer> unerased;

    private LaterErasures(int lastUser, SortedSet<Integer> unerased) {
        this.lastUser = lastUser;
        this.unerased = unerased;
    }

    /**
     * Reads the folder of a stopped node. Returns empty if the folder has no data, belongs to another cluster, or is
     * older than the backup. A restored or recovered cluster counts as another cluster, because it may lack accounts
     * that were never erased.
     *
     * @throws DataFolderLockedException if a node is running there
     * @throws CorruptDataException if the folder can't be read
     */
    public static Optional<LaterErasures> knownTo(Path dataDir, BackupInfo backup) {
        if (!LiveFolder.holdsData(dataDir)) {
            return Optional.empty();
        }
        return reading(dataDir, folder -> {
            AppliedState applied = AppliedRecords.read(folder);
            boolean isSameCluster = StoppedNode.cluster(folder)
                    .filter(cluster -> cluster.getClusterId().equals(backup.cluster()))
                    .isPresent();
            return isSameCluster && applied.position().index() >= backup.base().index()
                    ? Optional.of(new LaterErasures(applied.lastIds().user(), unerased(folder)))
                    : Optional.empty();
        });
    }

    /** Reads from the folder of a stopped node without changing it. */
    static <R> R reading(Path dataDir, Function<RocksFolder, R> question) {
        return FolderLock.whileHeld(dataDir, () -> {
            Path messages = FolderVerification.temporary();
            try (RocksFolder folder =
                    RocksFolder.readOnly(LiveFolder.asItIs(dataDir).live(), messages)) {
                return question.apply(folder);
            } finally {
                FolderFiles.delete(messages);
            }
        });
    }

    private static SortedSet<Integer> unerased(RocksFolder folder) {
        return Credentials.users(folder).values().stream()
                .filter(user -> !user.isErased())
                .map(User::number)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Writes the list of accounts that must be erased again to a restored folder, and returns the number of accounts.
     */
    public int noteIn(Path restored) {
        List<String> numbers = reading(restored, LaterErasures::unerased).stream()
                .filter(number -> number <= lastUser && !unerased.contains(number))
                .map(Object::toString)
                .toList();
        if (!numbers.isEmpty()) {
            Path file = restored.resolve(FILE);
            FolderFiles.move(FolderFiles.prepare(file, String.join("\n", numbers) + "\n"), file);
            FolderFiles.syncFolder(restored);
        }
        return numbers.size();
    }

    /** Returns the accounts that the cluster must still erase again. */
    public static List<UserId> pending(Path dataDir) {
        try {
            return Files.readAllLines(dataDir.resolve(FILE)).stream()
                    .map(line -> new UserId(Integer.parseInt(line)))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException | NumberFormatException e) {
            throw new DiskException(dataDir.resolve(FILE) + " can't be read: " + e, e);
        }
    }

    /** Deletes the list of accounts to erase again. */
    public static void forget(Path dataDir) {
        FolderFiles.discard(dataDir.resolve(FILE));
    }
}
