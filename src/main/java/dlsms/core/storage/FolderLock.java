package dlsms.core.storage;

import dlsms.engine.node.DiskException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Locks a data folder for one process. The operating system releases the lock when the process ends, even after a
 * crash.
 */
final class FolderLock implements AutoCloseable {

    private static final String FILE = "lock";

    // The folders that this process has locked. The operating system releases a process's lock when any of its channels
    // to the file is closed, so the lock file of such a folder must not even be opened again.
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path held;
    private final FileChannel channel;

    /**
     * Creates the folder if necessary and locks it.
     *
     * @throws DataFolderLockedException if it is already locked
     * @throws DiskException if the folder can't be created or written
     */
    FolderLock(Path folder) {
        held = made(folder);
        if (!HELD.add(held)) {
            throw new DataFolderLockedException(folder);
        }
        try {
            channel = locked(folder);
        } catch (RuntimeException e) {
            HELD.remove(held);
            throw FolderOwner.explain(folder, e);
        }
    }

    private static Path made(Path folder) {
        try {
            return Files.createDirectories(folder).toRealPath();
        } catch (IOException e) {
            throw FolderOwner.explain(folder, unwritable(folder, e));
        }
    }

    private static FileChannel locked(Path folder) {
        try {
            var channel = FileChannel.open(folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() == null) {
                channel.close();
                throw new DataFolderLockedException(folder);
            }
            return channel;
        } catch (IOException e) {
            throw unwritable(folder, e);
        }
    }

    private static DiskException unwritable(Path folder, IOException e) {
        return new DiskException("data folder " + folder + " can't be written: " + e, e);
    }

    /** Runs {@code work} while the folder is locked. Throws the same exceptions as the constructor. */
    static <R> R whileHeld(Path folder, Supplier<R> work) {
        FolderLock lock = new FolderLock(folder);
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw FolderOwner.explain(folder, e);
        } finally {
            lock.close();
        }
    }

    /** Transfers the files that this process created to the folder's owner, then releases the lock. */
    @Override
    public void close() {
        FolderOwner.keep(held);
        try {
            channel.close();
        } catch (IOException e) {
            throw new DiskException("the data folder's lock can't be given back: " + e, e);
        } finally {
            HELD.remove(held);
        }
    }
}
