package dlsms.engine.node;

import dlsms.engine.raft.SnapshotMeta;

/** The disk below the log and the state. Only for the loop's thread. */
public interface Disk {

    /** Writes a small record and waits until it is durable. Throws like {@link LogStore#append}. */
    void probe();

    /** Opens everything again after a failed write. Data that was not durable is lost, as after a kill. */
    void reopen();

    /**
     * Replaces log and state by the staged snapshot {@code meta}; term, vote and identity stay. The change is atomic:
     * after a crash either the old or the new data is complete.
     */
    void install(SnapshotMeta meta);
}
