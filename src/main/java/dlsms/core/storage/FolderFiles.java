package dlsms.core.storage;

import dlsms.engine.port.DiskException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Durable operations on files and folders. Failures are reported as {@link DiskException}. Thread-safe. */
public final class FolderFiles {

    /** The name prefix of folders that are being deleted. */
    static final String DISCARDED_PREFIX = "discarded-";

    private FolderFiles() {}

    /** Tests whether the disk accepts writes, by syncing a small file and deleting it. */
    static void checkWritable(Path folder) {
        delete(writeTemporary(folder.resolve("probe"), "probe\n"));
    }

    /** Durably writes a new version of {@code file} under a temporary name. {@link #move} then replaces the file. */
    public static Path writeTemporary(Path file, String text) {
        Path tempFile = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.writeString(tempFile, text, StandardCharsets.US_ASCII);
            sync(tempFile, StandardOpenOption.WRITE);
            return tempFile;
        } catch (IOException e) {
            throw new DiskException(tempFile + " can't be written: " + e, e);
        }
    }

    /** Copies a file, and syncs the copy. */
    static void copy(Path file, Path target) throws IOException {
        Files.copy(file, target);
        sync(target, StandardOpenOption.WRITE);
    }

    /** Replaces {@code file} by {@code tempFile}. This is durable only after {@link #syncFolder}. */
    public static void move(Path tempFile, Path file) {
        try {
            Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new DiskException(file + " can't be replaced: " + e, e);
        }
    }

    /** Syncs the folder itself, which makes its directory entries durable. */
    public static void syncFolder(Path folder) {
        try {
            sync(folder, StandardOpenOption.READ);
        } catch (IOException e) {
            throw new DiskException(folder + " can't be synced: " + e, e);
        }
    }

    private static void sync(Path path, StandardOpenOption option) throws IOException {
        try (FileChannel channel = FileChannel.open(path, option)) {
            channel.force(true);
        }
    }

    /**
     * Deletes a folder, if it exists. The folder is durably renamed first, so that a crash can't leave a partly deleted
     * folder under the original name.
     */
    public static void discard(Path folder) {
        if (Files.notExists(folder)) {
            return;
        }
        Path renamedFolder = folder.resolveSibling(DISCARDED_PREFIX + folder.getFileName());
        delete(renamedFolder);
        move(folder, renamedFolder);
        syncFolder(folder.toAbsolutePath().getParent());
        delete(renamedFolder);
    }

    /** Deletes a folder with its contents. Does nothing if it doesn't exist. */
    public static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (NoSuchFileException e) {
            return;
        } catch (IOException e) {
            throw new DiskException(folder + " can't be deleted: " + e, e);
        }
    }

    /** Lists the files in a folder, sorted by name. */
    public static List<Path> list(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new DiskException(folder + " can't be listed: " + e, e);
        }
    }

    /** Returns the free space of the folder's file system, in bytes. */
    static long usableBytes(Path folder) {
        try {
            return Files.getFileStore(folder).getUsableSpace();
        } catch (IOException e) {
            throw new DiskException("the free space of " + folder + " can't be asked for: " + e, e);
        }
    }
}
