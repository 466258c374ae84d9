package dlsms.engine.port;

import dlsms.engine.raft.SnapshotMeta;
import java.util.Optional;

/** Reads a point-in-time snapshot of the whole state, in chunks. Not thread-safe. */
public interface SnapshotReader extends AutoCloseable {

    /** Describes the snapshot. */
    SnapshotMeta meta();

    /**
     * Returns a chunk by its number, starting at 0; empty after the last chunk. Only the next chunk or an earlier one
     * may be requested. The bytes include a checksum.
     */
    Optional<byte[]> chunk(long number);

    /** Releases the snapshot. */
    @Override
    void close();
}
