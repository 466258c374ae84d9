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

/**
 * Finds the people who were erased after a backup was made, in a newer data folder of the same cluster. A file in the
 * restored folder lists their numbers until the new cluster has erased them again.
 */
public final class LaterErasures {

    private static final String FILE = "erase-again";

    private final int lastUser;
    private final SortedSet<Integer> living;

    private LaterErasures(int lastUser, SortedSet<Integer> living) {
        this.lastUser = lastUser;
        this.living = living;
    }

    /**
     * Reads the folder of a stopped node. The result is absent if the folder is empty, belongs to another cluster, or
     * is older than the backup. A restored or recovered cluster counts as another one: it may lack accounts that nobody
     * has erased.
     *
     * @throws DataFolderLockedException if a node is running there
     * @throws CorruptDataException if it can't be read
     */
    public static Optional<LaterErasures> knownTo(Path dataDir, BackupInfo backup) {
        if (!LiveFolder.holdsData(dataDir)) {
            return Optional.empty();
        }
        return reading(dataDir, folder -> {
            AppliedState applied = AppliedRecords.read(folder);
            return StoppedNode.cluster(folder)
                    .filter(cluster -> cluster.getClusterId().equals(backup.cluster()))
                    .filter(cluster ->
                            applied.position().index() >= backup.base().index())
                    .map(cluster -> new LaterErasures(applied.lastIds().user(), living(folder)));
        });
    }

    private static <R> R reading(Path dataDir, Function<RocksFolder, R> question) {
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

    private static SortedSet<Integer> living(RocksFolder folder) {
        var numbers = new TreeSet<Integer>();
        try (Cursor cursor = folder.cursor(ColumnFamily.USERS).first()) {
            for (; cursor.valid(); cursor.next()) {
                User user = RecordKind.USER.read(cursor.key(), cursor.value());
                if (!user.isErased()) {
                    numbers.add(user.number());
                }
            }
        }
        return numbers;
    }

    /** Lists in a restored folder whom it has to erase again, and returns how many people these are. */
    public int noteIn(Path restored) {
        List<String> numbers = reading(restored, LaterErasures::living).stream()
                .filter(number -> number <= lastUser && !living.contains(number))
                .map(Object::toString)
                .toList();
        if (!numbers.isEmpty()) {
            Path file = restored.resolve(FILE);
            FolderFiles.move(FolderFiles.prepare(file, String.join("\n", numbers) + "\n"), file);
            FolderFiles.syncFolder(restored);
        }
        return numbers.size();
    }

    /** Returns whom the cluster still has to erase again. */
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

    /** Deletes the list. */
    public static void forget(Path dataDir) {
        FolderFiles.discard(dataDir.resolve(FILE));
    }
}
