package dlsms.engine.node;

/** Snapshots of the state, to be sent and received. Thread-safe. */
public interface Snapshots {

    /** Opens a snapshot of the present state. The caller must close it. */
    SnapshotReader open();

    /** The single place for a snapshot from another node. */
    SnapshotStaging staging();
}
