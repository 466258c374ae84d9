package dlsms.engine.node;

import dlsms.engine.raft.SnapshotMeta;

/** Collects the chunks of a received snapshot beside the live state. Not thread-safe, and not for the loop's thread. */
public interface SnapshotStaging {

    /**
     * Returns the number of the next expected chunk: 0, or more if an earlier transfer of the same snapshot broke off.
     * Chunks of another snapshot are dropped.
     */
    long begin(SnapshotMeta meta);

    /**
     * Accepts the next expected chunk.
     *
     * @throws IllegalArgumentException if its bytes or its number are wrong
     */
    void take(long number, byte[] bytes);

    /** Marks the snapshot as complete. {@link Disk#install} may follow, also after the stream was restarted. */
    void complete(long chunks);
}
