package dlsms.core.storage;

import dlsms.engine.port.DiskException;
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
public final class FolderLock implements AutoCloseable {

    private static final String LOCK_FILE = "lock";

    // The folders that this process has locked. Their lock files must not be opened a second time, because closing any
    // channel to a file makes the operating system release the process's lock on that file.
    private static final Set<Path> LOCKED_FOLDERS = ConcurrentHashMap.newKeySet();

    private final Path lockedFolder;
    private final FileChannel channel;

    /**
     * Creates the folder if necessary and locks it.
     *
     * @throws DataFolderLockedException if it is already locked
     * @throws DiskException if the folder can't be created or written
     */
    FolderLock(Path folder) {
        lockedFolder = createFolder(folder);
        if (!LOCKED_FOLDERS.add(lockedFolder)) {
            throw new DataFolderLockedException(folder);
        }
        try {
            channel = acquire(folder);
        } catch (RuntimeException e) {
            LOCKED_FOLDERS.remove(lockedFolder);
            throw FolderOwner.explain(folder, e);
        }
    }

    private static Path createFolder(Path folder) {
        try {
            return Files.createDirectories(folder).toRealPath();
        } catch (IOException e) {
            throw FolderOwner.explain(folder, notWritableException(folder, e));
        }
    }

    private static FileChannel acquire(Path folder) {
        try {
            var channel =
                    FileChannel.open(folder.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() == null) {
                channel.close();
                throw new DataFolderLockedException(folder);
            }
            return channel;
        } catch (IOException e) {
            throw notWritableException(folder, e);
        }
    }

    private static DiskException notWritableException(Path folder, IOException e) {
        return new DiskException("data folder " + folder + " can't be written: " + e, e);
    }

    /** Runs {@code work} while the folder is locked. Throws the same exceptions as the constructor. */
    public static <R> R withLock(Path folder, Supplier<R> work) {
        FolderLock lock = new FolderLock(folder);
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw FolderOwner.explain(folder, e);
        } finally {
            lock.close();
        }
    }

    /** Makes the folder's owner the owner of the files that this process created, then releases the lock. */
    @Override
    public void close() {
        FolderOwner.restoreOwnership(lockedFolder);
        try {
            channel.close();
        } catch (IOException e) {
            throw new DiskException("the data folder's lock can't be given back: " + e, e);
        } finally {
            LOCKED_FOLDERS.remove(lockedFolder);
        }
    }
}
