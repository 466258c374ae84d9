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
    static ReadView now(RocksDatabase database) {
        return database.reading(folder -> {
            if (folder.pins() >= RocksSnapshots.READERS_MAX) {
                throw new IllegalStateException(RocksSnapshots.READERS_MAX + " snapshots are being read already");
            }
            return new ReadView(database, folder);
        });
    }

    Optional<byte[]> get(ColumnFamily family, byte[] key) {
        return withOpenFolder(open -> open.get(family, key, snapshot));
    }

    /** Runs {@code question}, which must be quick, with a cursor over the column family. */
    <R> R over(ColumnFamily family, Function<Cursor, R> question) {
        return withOpenFolder(open -> {
            try (Cursor cursor = open.cursor(family, snapshot)) {
                return question.apply(cursor);
            }
        });
    }

    private <R> R withOpenFolder(Function<RocksFolder, R> question) {
        return database.watched(() -> database.reading(open -> {
            if (open != folder) {
                throw new IllegalStateException("the database was opened anew: the moment that was read is gone");
            }
            return question.apply(open);
        }));
    }

    /** Releases the snapshot. Closing twice has no effect. */
    @Override
    public void close() {
        database.release(folder, snapshot);
    }
}
