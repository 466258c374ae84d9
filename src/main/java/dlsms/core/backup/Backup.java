package dlsms.core.backup;

import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksSnapshots;
import dlsms.core.storage.SnapshotChunk;
import dlsms.engine.hash.Sha256;
import dlsms.engine.port.SnapshotReader;
import dlsms.engine.raft.SnapshotMeta;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.Optional;

/**
 * A backup of a running node's whole state, as of the moment when it was opened. It is read piece by piece, as the
 * bytes of a file. Not thread-safe; must not be used on the main loop's thread, because it reads from disk.
 */
public final class Backup implements AutoCloseable {

    /** The size of the largest piece; most are far smaller. */
    public static final int PIECE_BYTES_MAX = SnapshotChunk.BYTES_MAX + 2 * Integer.BYTES;

    private final SnapshotReader reader;
    private final BackupInfo info;
    private final MessageDigest digest = Sha256.digest();
    private long chunkCount;
    private boolean isHeaderSent;
    private boolean isTrailerSent;

    private Backup(SnapshotReader reader, BackupInfo info) {
        this.reader = reader;
        this.info = info;
    }

    /**
     * Opens a backup of the current state.
     *
     * @throws IllegalStateException if there is no cluster yet, or too many snapshots are being read
     */
    public static Backup open(RocksDatabase database, InstantSource clock) {
        String cluster = database.clusterId()
                .orElseThrow(() -> new IllegalStateException("there is nothing to back up: no cluster was founded"));
        SnapshotReader reader = new RocksSnapshots(database).openForBackup();
        SnapshotMeta meta = reader.meta();
        var info = new BackupInfo(
                cluster,
                database.ownerName(),
                meta.id(),
                meta.base(),
                clock.instant(),
                meta.membership().membership());
        return new Backup(reader, info);
    }

    public BackupInfo info() {
        return info;
    }

    /**
     * Returns the next piece of the file; empty at the end.
     *
     * @throws CorruptDataException if a record can't be read
     */
    public Optional<byte[]> nextPiece() {
        if (!isHeaderSent) {
            isHeaderSent = true;
            return Optional.of(addToDigest(encodeHeader()));
        }
        if (isTrailerSent) {
            return Optional.empty();
        }
        Optional<byte[]> chunk = reader.chunk(chunkCount);
        if (chunk.isPresent()) {
            chunkCount += 1;
            return chunk.map(Backup::encodeBlock).map(this::addToDigest);
        }
        isTrailerSent = true;
        byte[] end = addToDigest(ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                .putInt(0)
                .putLong(chunkCount)
                .array());
        return Optional.of(ByteBuffer.allocate(end.length + BackupFormat.DIGEST_BYTES)
                .put(end)
                .put(digest.digest())
                .array());
    }

    private byte[] addToDigest(byte[] piece) {
        digest.update(piece);
        return piece;
    }

    private byte[] encodeHeader() {
        byte[] header = info.encode();
        return ByteBuffer.allocate(BackupFormat.MAGIC.length + 1 + Integer.BYTES + header.length)
                .put(BackupFormat.MAGIC)
                .put(BackupFormat.FORMAT_VERSION)
                .putInt(header.length)
                .put(header)
                .array();
    }

    private static byte[] encodeBlock(byte[] chunk) {
        byte[] compressed = BackupFormat.compress(chunk);
        return ByteBuffer.allocate(2 * Integer.BYTES + compressed.length)
                .putInt(chunk.length)
                .putInt(compressed.length)
                .put(compressed)
                .array();
    }

    @Override
    public void close() {
        reader.close();
    }
}
