package dlsms.cli;

import dlsms.server.ExitCode;
import dlsms.server.FatalCondition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A backup file that is written under a temporary name and renamed when it is complete. Only its owner can read it,
 * because it contains password hashes.
 */
final class BackupFile implements AutoCloseable {

    private static final String UNFINISHED = ".unfinished";

    private final Path file;
    private final Path unfinished;
    private final FileChannel channel;
    private final FolderSync folderSync;
    private long bytes;

    /** @throws FatalCondition if the file exists and {@code replace} is false, or if the file can't be written */
    BackupFile(Path file, boolean replace) {
        this(file, replace, BackupFile::sync);
    }

    /** Fsyncs a folder, so that its new directory entries survive a power failure. */
    interface FolderSync {

        void sync(Path folder) throws IOException;
    }

    BackupFile(Path file, boolean replace, FolderSync folderSync) {
        this.file = file;
        this.folderSync = folderSync;
        this.unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
        if (!replace && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new FatalCondition(ExitCode.ALREADY_THERE, file + " is there already (--force replaces it)");
        }
        try {
            Files.deleteIfExists(unfinished);
            channel = FileChannel.open(
                    unfinished,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    void write(ByteBuffer piece) {
        try {
            while (piece.hasRemaining()) {
                bytes += channel.write(piece);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /**
     * Syncs the file and moves it to its final path.
     *
     * @param check throws if the content is invalid, in which case the file is not kept
     * @return the size of the file in bytes
     */
    long keep(Consumer<Path> check) {
        try {
            channel.force(true);
            check.accept(unfinished);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            folderSync.sync(file.toAbsolutePath().getParent());
            return bytes;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private static void sync(Path folder) throws IOException {
        try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    private FatalCondition failed(IOException why) {
        return new FatalCondition(ExitCode.DISK_FAILED, "can't write " + file + ": " + why, why);
    }

    /** Deletes the temporary file, unless {@link #keep} has moved it to its final path. */
    @Override
    public void close() {
        try {
            channel.close();
            Files.deleteIfExists(unfinished);
        } catch (IOException e) {
            throw failed(e);
        }
    }
}
