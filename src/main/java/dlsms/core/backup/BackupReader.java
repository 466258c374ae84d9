package dlsms.core.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.storage.SnapshotChunk;
import dlsms.engine.hash.Sha256;
import dlsms.engine.port.DiskException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.util.Arrays;
import java.util.zip.DataFormatException;

/** Reads and verifies a backup. Single use; not thread-safe. */
public final class BackupReader {

    private static final String AGE_ENCRYPTED_BINARY_PREFIX = "age-encryption.org/";
    private static final String AGE_ENCRYPTED_TEXT_PREFIX = "-----BEGIN AGE ENCRYPTED FILE-----";

    private final DigestInputStream digestStream;
    private final DataInputStream input;
    private final BackupInfo info;

    /** Receives the chunks in order. Throwing an exception for an invalid chunk rejects the whole backup. */
    public interface ChunkConsumer {
        void accept(SnapshotChunk chunk);
    }

    /**
     * Reads the header.
     *
     * @throws CorruptDataException if this is not a backup, or its format is unknown
     * @throws DiskException if it can't be read
     */
    public BackupReader(InputStream file) {
        digestStream = new DigestInputStream(file, Sha256.digest());
        input = new DataInputStream(digestStream);
        info = translateFailures(this::readInfo);
    }

    /** Returns the backup's description, which is unverified until {@link #verify} has returned. */
    public BackupInfo info() {
        return info;
    }

    /**
     * Reads and verifies the whole backup without storing anything.
     *
     * @return the number of chunks
     * @throws CorruptDataException if any byte differs from what was written
     * @throws DiskException if it can't be read
     */
    public long verify() {
        return read(chunk -> {});
    }

    /**
     * Like {@link #verify}, but also passes each chunk to {@code consumer}, before the whole backup has been verified.
     */
    public long read(ChunkConsumer consumer) {
        return translateFailures(() -> {
            long chunkCount = readChunks(consumer);
            ActivityArchive.read(input, _ -> {});
            return chunkCount;
        });
    }

    /** Verifies the state, and leaves the file where an {@link ActivityArchive} may begin. */
    void skipState() {
        translateFailures(() -> readChunks(_ -> {}));
    }

    interface ReadOperation<R> {
        R read() throws IOException, DataFormatException;
    }

    static <R> R translateFailures(ReadOperation<R> operation) {
        try {
            return operation.read();
        } catch (EOFException e) {
            throw new CorruptDataException("the backup ends before its end", e);
        } catch (InvalidProtocolBufferException | DataFormatException | IllegalArgumentException e) {
            throw new CorruptDataException("the backup can't be decoded: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new DiskException("the backup can't be read: " + e, e);
        }
    }

    private BackupInfo readInfo() throws IOException {
        byte[] magic = input.readNBytes(BackupFormat.MAGIC.length);
        if (!Arrays.equals(magic, BackupFormat.MAGIC)) {
            String start = new String(magic, StandardCharsets.US_ASCII)
                    + new String(input.readNBytes(AGE_ENCRYPTED_TEXT_PREFIX.length()), StandardCharsets.US_ASCII);
            throw new CorruptDataException(
                    start.startsWith(AGE_ENCRYPTED_BINARY_PREFIX) || start.startsWith(AGE_ENCRYPTED_TEXT_PREFIX)
                            ? "this file is encrypted with age. Decrypt it first:"
                                    + " age --decrypt --identity KEY_FILE --output lib.backup FILE"
                            : "this is no backup of DL-SMS");
        }
        byte format = input.readByte();
        if (format != BackupFormat.FORMAT_VERSION) {
            throw new CorruptDataException(
                    "the backup has format " + format + ", expected " + BackupFormat.FORMAT_VERSION);
        }
        return BackupInfo.decode(readBytes(input.readInt(), BackupFormat.HEADER_BYTES_MAX));
    }

    private long readChunks(ChunkConsumer consumer) throws IOException, DataFormatException {
        long chunkCount = 0;
        for (int length = input.readInt(); length != 0; length = input.readInt()) {
            require(length > 0 && length <= SnapshotChunk.BYTES_MAX, "a chunk of " + length + " bytes");
            byte[] bytes = BackupFormat.decompress(readBytes(input.readInt(), length), length);
            SnapshotChunk chunk = SnapshotChunk.decode(bytes);
            require(
                    chunk.snapshotId() == info.snapshotId() && chunk.number() == chunkCount,
                    "chunk " + chunkCount + " is another");
            consumer.accept(chunk);
            chunkCount += 1;
        }
        long declaredCount = input.readLong();
        require(declaredCount == chunkCount, chunkCount + " chunks are there, " + declaredCount + " were written");
        byte[] computedDigest = digestStream.getMessageDigest().digest();
        digestStream.on(false);
        byte[] storedDigest = readBytes(BackupFormat.DIGEST_BYTES, BackupFormat.DIGEST_BYTES);
        require(Arrays.equals(storedDigest, computedDigest), "the checksum does not match");
        return chunkCount;
    }

    private byte[] readBytes(int length, int max) throws IOException {
        require(length >= 0 && length <= max, "a part of " + length + " bytes");
        byte[] bytes = new byte[length];
        input.readFully(bytes);
        return bytes;
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new CorruptDataException("the backup is damaged: " + message);
        }
    }
}
