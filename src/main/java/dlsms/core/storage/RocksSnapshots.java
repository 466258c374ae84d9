package dlsms.core.storage;

import dlsms.engine.port.SnapshotReader;
import dlsms.engine.port.SnapshotStaging;
import dlsms.engine.port.Snapshots;

/** Snapshots of the state, based on RocksDB's own snapshots: creating one writes nothing. Thread-safe. */
public final class RocksSnapshots implements Snapshots {

    /** The maximum number of open snapshots. Each one prevents deleted data from being removed from disk. */
    static final int READERS_MAX = 16;

    private final RocksDatabase database;

    public RocksSnapshots(RocksDatabase database) {
        this.database = database;
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalStateException if {@value #READERS_MAX} snapshots are open
     */
    @Override
    public SnapshotReader open() {
        return RocksSnapshotReader.open(database);
    }

    /**
     * Like {@link #open}, but without the erased users' data that {@link HistoryScrubber} has not reached yet. The
     * outbox's recorded size may then be too large, so only a restore, which computes it again, may read the result.
     */
    public SnapshotReader openForBackup() {
        return RocksSnapshotReader.open(database).withoutErasedData();
    }

    @Override
    public SnapshotStaging staging() {
        return database.staging();
    }
}
