package dlsms.core.storage;

import java.util.Optional;
import java.util.function.Function;
import org.rocksdb.Snapshot;

/**
 * An open RocksDB snapshot. It doesn't block closing or reopening the database; after that each use throws an
 * exception. Not thread-safe.
 */
final class ReadView implements AutoCloseable {

    private final RocksDatabase database;
    private final RocksFolder folder;
    private final Snapshot snapshot;

    private ReadView(RocksDatabase database, RocksFolder folder) {
        this.database = database;
        this.folder = folder;
        this.snapshot = folder.pin();
    }

    /**
     * Opens a snapshot of the current data.
     *
     * @throws IllegalStateException if {@link RocksSnapshots#READERS_MAX} snapshots are open
     */
    static ReadView open(RocksDatabase database) {
        return database.withFolder(folder -> {
            if (folder.pinCount() >= RocksSnapshots.READERS_MAX) {
                throw new IllegalStateException(RocksSnapshots.READERS_MAX + " snapshots are being read already");
            }
            return new ReadView(database, folder);
        });
    }

    Optional<byte[]> get(ColumnFamily family, byte[] key) {
        return withOpenFolder(current -> current.get(family, key, snapshot));
    }

    /** Runs {@code query}, which must be quick, with a cursor over the column family. */
    <R> R withCursor(ColumnFamily family, Function<Cursor, R> query) {
        return withOpenFolder(current -> {
            try (Cursor cursor = current.cursor(family, snapshot)) {
                return query.apply(cursor);
            }
        });
    }

    private <R> R withOpenFolder(Function<RocksFolder, R> query) {
        return database.reportingCorruption(() -> database.withFolder(current -> {
            if (current != folder) {
                throw new IllegalStateException("the database was opened anew: the moment that was read is gone");
            }
            return query.apply(current);
        }));
    }

    /** Releases the snapshot. Closing twice has no effect. */
    @Override
    public void close() {
        database.release(folder, snapshot);
    }
}
