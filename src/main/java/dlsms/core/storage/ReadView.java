package dlsms.core.storage;

import java.util.Optional;
import java.util.function.Function;
import org.rocksdb.Snapshot;

/**
 * An open RocksDB snapshot. The database can be closed or reopened while the snapshot is open, but any later use of the
 * snapshot throws an exception. Not thread-safe.
 */
final class ReadView implements AutoCloseable {

    private final RocksDatabase database;
    private final RocksFolder folder;
    private final Snapshot snapshot;

    private ReadView(RocksDatabase database, RocksFolder folder) {
        this.database = database;
        this.folder = folder;
        this.snapshot = folder.openSnapshot();
    }

    /**
     * Opens a snapshot of the current data.
     *
     * @throws IllegalStateException if {@link RocksSnapshots#READERS_MAX} snapshots are open
     */
    static ReadView open(RocksDatabase database) {
        return database.withFolder(folder -> {
            if (folder.openSnapshotCount() >= RocksSnapshots.READERS_MAX) {
                throw new IllegalStateException(RocksSnapshots.READERS_MAX + " snapshots are being read already");
            }
            return new ReadView(database, folder);
        });
    }

    Optional<byte[]> get(ColumnFamily family, byte[] key) {
        return withOpenFolder(currentFolder -> currentFolder.get(family, key, snapshot));
    }

    /** Runs {@code query}, which must be quick, with a cursor over the column family. */
    <R> R withCursor(ColumnFamily family, Function<Cursor, R> query) {
        return withOpenFolder(currentFolder -> {
            try (Cursor cursor = currentFolder.cursor(family, snapshot)) {
                return query.apply(cursor);
            }
        });
    }

    private <R> R withOpenFolder(Function<RocksFolder, R> query) {
        return database.readOrReportCorruption(() -> database.withFolder(currentFolder -> {
            if (currentFolder != folder) {
                throw new IllegalStateException("the database was opened anew: the moment that was read is gone");
            }
            return query.apply(currentFolder);
        }));
    }

    /** Releases the snapshot. Closing twice has no effect. */
    @Override
    public void close() {
        database.releaseSnapshot(folder, snapshot);
    }
}
