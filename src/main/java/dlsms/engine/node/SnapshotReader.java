package dlsms.engine.node;

import dlsms.engine.raft.SnapshotMeta;
import java.util.Optional;

/** Reads the whole state as it was at one moment, in chunks. Not thread-safe. */
public interface SnapshotReader extends AutoCloseable {

    /** Describes the snapshot. */
    SnapshotMeta meta();

    /**
     * Returns a chunk by its number, starting at 0: the next one, or one that was read before. Empty after the last
     * one. The bytes contain a checksum.
     */
    Optional<byte[]> chunk(long number);

    /** Releases the snapshot. */
    @Override
    void close();
}
