package dlsms.core.backup;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.storage.FolderFiles;
import dlsms.engine.port.DiskException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The activity log from PostgreSQL, which may follow the state in a backup file. A restore puts it into the data
 * folder, from where the node copies it back to PostgreSQL.
 *
 * <p>It starts with "DLSMS-ACTIVITY-1". Each block of text then has its length (4 bytes) and its data, in the format
 * gzip, which has a checksum. A length of 0 ends it.
 */
public final class ActivityArchive {

    private static final byte[] MAGIC = "DLSMS-ACTIVITY-1".getBytes(StandardCharsets.US_ASCII);
    private static final String PENDING_FOLDER = "old-activity";
    private static final String COMPLETE_SUFFIX = ".activity";

    private ActivityArchive() {}

    public static byte[] header() {
        return MAGIC.clone();
    }

    public static byte[] encodeBlock(String text) {
        var compressed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(compressed)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ByteBuffer.allocate(Integer.BYTES + compressed.size())
                .putInt(compressed.size())
                .put(compressed.toByteArray())
                .array();
    }

    public static byte[] trailer() {
        return new byte[Integer.BYTES];
    }

    /** Passes each block to the consumer. Returns false if the input has ended, and so has no archive. */
    static boolean read(DataInputStream input, Consumer<String> blocks) throws IOException {
        byte[] magic = input.readNBytes(MAGIC.length);
        if (magic.length == 0) {
            return false;
        }
        BackupReader.require(Arrays.equals(magic, MAGIC), "something follows its end");
        for (int length = input.readInt(); length != 0; length = input.readInt()) {
            blocks.accept(decompress(input.readNBytes(length)));
        }
        BackupReader.require(input.read() < 0, "something follows its end");
        return true;
    }

    private static String decompress(byte[] block) {
        try (var gzip = new GZIPInputStream(new ByteArrayInputStream(block))) {
            return new String(gzip.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new CorruptDataException("the backup's activity log is damaged: " + e.getMessage(), e);
        }
    }

    /** Copies a backup's archive into a data folder, whose node may be running. Returns false if there is none. */
    public static boolean writePending(InputStream backup, Path dataDir) {
        new BackupReader(backup).skipState();
        Path folder = dataDir.resolve(PENDING_FOLDER);
        try {
            byte[] start = backup.readNBytes(MAGIC.length);
            if (start.length == 0) {
                return false;
            }
            Path partial = Files.createTempFile(Files.createDirectories(folder), "", "");
            try (var output = new FileOutputStream(partial.toFile())) {
                output.write(start);
                backup.transferTo(output);
                output.getFD().sync();
                readPending(partial, _ -> {});
                FolderFiles.move(partial, Path.of(partial + COMPLETE_SUFFIX));
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException e) {
            throw new DiskException(folder + " can't be written: " + e, e);
        }
        FolderFiles.syncFolder(folder);
        FolderFiles.syncFolder(dataDir);
        return true;
    }

    /** Returns the archives that the node must still copy to PostgreSQL. */
    public static List<Path> listPending(Path dataDir) {
        Path folder = dataDir.resolve(PENDING_FOLDER);
        return Files.isDirectory(folder)
                ? FolderFiles.list(folder).stream()
                        .filter(file -> file.toString().endsWith(COMPLETE_SUFFIX))
                        .toList()
                : List.of();
    }

    /** Passes each block of a pending archive to the consumer. */
    public static void readPending(Path file, Consumer<String> blocks) {
        BackupReader.translateFailures(() -> {
            try (var input = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
                return read(input, blocks);
            }
        });
    }

    static void clearPending(Path dataDir) {
        FolderFiles.delete(dataDir.resolve(PENDING_FOLDER));
    }
}
