package dlsms.engine.port;

/** Provides access to outgoing and incoming state snapshots. Thread-safe. */
public interface Snapshots {

    /** Opens a snapshot of the current state. The caller must close it. */
    SnapshotReader open();

    /** Returns the staging area for incoming snapshots, which holds one snapshot at a time. */
    SnapshotStaging staging();
}
