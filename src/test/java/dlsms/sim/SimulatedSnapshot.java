package dlsms.sim;

import dlsms.core.storage.StateChange;
import dlsms.engine.raft.SnapshotMeta;
import java.util.List;

/** A node's complete state at one moment, as the list of all changes that were written to it. */
record SimulatedSnapshot(SnapshotMeta meta, List<StateChange> changes) {
    private static final int CHANGES_PER_CHUNK = 8;

    SimulatedSnapshot {
        changes = List.copyOf(changes);
    }

    int chunks() {
        return 1 + changes.size() / CHANGES_PER_CHUNK;
    }
}
