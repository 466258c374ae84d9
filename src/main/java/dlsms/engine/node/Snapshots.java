package dlsms.engine.node;

/** Snapshots of the state, to be sent and received. Thread-safe. */
public interface Snapshots {

    /** Opens a snapshot of the current state. The caller must close it. */
    SnapshotReader open();

    /** Returns the staging area for incoming snapshots, which holds one snapshot at a time. */
    SnapshotStaging staging();
}
