package dlsms.engine.port;

import dlsms.engine.raft.SnapshotMeta;

/** The disk that stores the log and the state. Confined to the main loop's thread. */
public interface Disk {

    /** Writes a small record and waits until it is durable. Throws like {@link LogStore#append}. */
    void probe();

    /** Reopens the storage after a failed write. Data that was not durable is lost, as after a crash. */
    void reopen();

    /**
     * Replaces log and state by the staged snapshot {@code meta}; term, vote and identity are kept. The change is
     * atomic: after a crash either the old or the new data is complete.
     */
    void install(SnapshotMeta meta);
}
