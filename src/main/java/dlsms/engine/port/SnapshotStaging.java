package dlsms.engine.port;

import dlsms.engine.raft.SnapshotMeta;

/**
 * Stores the chunks of an incoming snapshot separately from the live state. Not thread-safe; must not be used on the
 * main loop's thread.
 */
public interface SnapshotStaging {

    /**
     * Returns the number of the next expected chunk: 0, or more if an earlier transfer of the same snapshot was
     * interrupted. Chunks of any other snapshot are discarded.
     */
    long begin(SnapshotMeta meta);

    /**
     * Accepts the next expected chunk.
     *
     * @throws IllegalArgumentException if its bytes or its number are wrong
     */
    void write(long number, byte[] bytes);

    /**
     * Marks the snapshot as complete. {@link Disk#install} may then be called, even if the stream was restarted in
     * between.
     */
    void complete(long chunkCount);
}
