package dlsms.cli;

import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A backup file that is written under a temporary name and renamed when it is complete. Only its owner can read it,
 * because it contains password hashes.
 */
final class BackupFile implements AutoCloseable {

    private static final String TEMPORARY_SUFFIX = ".unfinished";

    private final Path file;
    private final Path temporaryFile;
    private final FileChannel channel;
    private final FolderSync folderSync;
    private long bytesWritten;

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
        this.temporaryFile = file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX);
        if (!replace && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new FatalCondition(ExitCode.ALREADY_THERE, file + " is there already (--force replaces it)");
        }
        try {
            Files.deleteIfExists(temporaryFile);
            channel = FileChannel.open(
                    temporaryFile,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    FilePermissions.OWNER_ONLY);
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }

    void write(ByteBuffer chunk) {
        try {
            while (chunk.hasRemaining()) {
                bytesWritten += channel.write(chunk);
            }
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }

    /**
     * Syncs the file and moves it to its final path.
     *
     * @param check throws if the content is invalid, in which case the file is not kept
     * @return the size of the file in bytes
     */
    long commit(Consumer<Path> check) {
        try {
            channel.force(true);
            check.accept(temporaryFile);
            Files.move(temporaryFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            folderSync.sync(file.toAbsolutePath().getParent());
            return bytesWritten;
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }

    private static void sync(Path folder) throws IOException {
        try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
            directory.force(true);
        }
    }

    private FatalCondition writeFailure(IOException cause) {
        return new FatalCondition(ExitCode.DISK_FAILED, "can't write " + file + ": " + cause, cause);
    }

    /** Deletes the temporary file, unless {@link #commit} has moved it to its final path. */
    @Override
    public void close() {
        try {
            channel.close();
            Files.deleteIfExists(temporaryFile);
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }
}
