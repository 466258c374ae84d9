package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.port.DiskException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * An open RocksDB database. Thread-safe, but callers must ensure that it isn't used after it is closed, because access
 * to freed native memory crashes the process.
 */
public final class RocksFolder implements AutoCloseable {

    private final Path folder;
    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final Map<ColumnFamily, ColumnFamilyHandle> handles = new EnumMap<>(ColumnFamily.class);
    private final int[] familyIds = new int[ColumnFamily.values().length];
    private final Set<Snapshot> openSnapshots = ConcurrentHashMap.newKeySet();
    private final RocksDB database;
    private final WriteOptions syncedOptions;
    private final WriteOptions unsyncedOptions;
    private final CompactRangeOptions purgeOptions;

    private interface Opener {
        RocksDB open(RocksOptions options, List<ColumnFamilyHandle> openedHandles) throws RocksDBException;
    }

    private RocksFolder(Path folder, RocksOptions options, Opener opener) {
        this.folder = folder;
        closers.push(options::close);
        try {
            JournalCheck.check(folder);
            database = open(options, opener);
            syncedOptions = new WriteOptions().setSync(true);
            closers.push(syncedOptions::close);
            unsyncedOptions = new WriteOptions();
            closers.push(unsyncedOptions::close);
            purgeOptions = new CompactRangeOptions()
                    .setCanceled(false)
                    .setExclusiveManualCompaction(false)
                    .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
            closers.push(purgeOptions::close);
            closers.push(() -> List.copyOf(openSnapshots).forEach(this::releaseSnapshot));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Opens or creates a database. Closing it also closes {@code options}.
     *
     * @throws CorruptDataException if it can't be read
     * @throws DiskException if it can't be written
     */
    public static RocksFolder open(Path folder, RocksOptions options) {
        return new RocksFolder(
                folder,
                options,
                (rocksOptions, openedHandles) -> RocksDB.open(
                        rocksOptions.dbOptions(), folder.toString(), rocksOptions.families(), openedHandles));
    }

    /** Opens an existing database without changing it. It writes no file anywhere. */
    public static RocksFolder readOnly(Path folder) {
        return new RocksFolder(folder, new RocksOptions(), (rocksOptions, openedHandles) -> {
            rocksOptions.discardInfoLog();
            return RocksDB.openReadOnly(
                    rocksOptions.dbOptions(), folder.toString(), rocksOptions.families(), openedHandles);
        });
    }

    private RocksDB open(RocksOptions options, Opener opener) {
        var openedHandles = new ArrayList<ColumnFamilyHandle>();
        try {
            RocksDB result = opener.open(options, openedHandles);
            closers.push(result::close);
            openedHandles.forEach(handle -> closers.push(handle::close));
            for (ColumnFamily family : ColumnFamily.values()) {
                ColumnFamilyHandle handle = openedHandles.get(family.ordinal());
                handles.put(family, handle);
                familyIds[family.ordinal()] = handle.getID();
            }
            return result;
        } catch (RocksDBException e) {
            throw RocksFailures.readFailure("data folder " + folder, e);
        }
    }

    Path path() {
        return folder;
    }

    public Optional<byte[]> get(ColumnFamily family, byte[] key) {
        try {
            return Optional.ofNullable(database.get(handles.get(family), key));
        } catch (RocksDBException e) {
            throw RocksFailures.readFailure(family.label(), e);
        }
    }

    public Cursor cursor(ColumnFamily family) {
        return cursor(family, () -> {});
    }

    Cursor cursor(ColumnFamily family, Runnable onClose) {
        return new Cursor(family, database.newIterator(handles.get(family)), onClose);
    }

    /**
     * Opens a cursor that sees only the keys before {@code end}. The bound saves RocksDB from scanning deleted keys
     * beyond {@code end}.
     */
    Cursor cursorBefore(ColumnFamily family, byte[] end, Runnable onClose) {
        var bound = new Slice(end);
        ReadOptions options = new ReadOptions().setIterateUpperBound(bound);
        return new Cursor(family, database.newIterator(handles.get(family), options), () -> {
            options.close();
            bound.close();
            onClose.run();
        });
    }

    /** Opens a snapshot, which stays readable until it is released or the database is closed. */
    Snapshot openSnapshot() {
        Snapshot snapshot = database.getSnapshot();
        openSnapshots.add(snapshot);
        return snapshot;
    }

    /** Releases a snapshot. Releasing twice has no effect. */
    void releaseSnapshot(Snapshot snapshot) {
        if (openSnapshots.remove(snapshot)) {
            database.releaseSnapshot(snapshot);
        }
    }

    /** Returns the number of open snapshots. */
    int openSnapshotCount() {
        return openSnapshots.size();
    }

    Optional<byte[]> get(ColumnFamily family, byte[] key, Snapshot snapshot) {
        try (var options = new ReadOptions().setSnapshot(snapshot)) {
            return Optional.ofNullable(database.get(handles.get(family), options, key));
        } catch (RocksDBException e) {
            throw RocksFailures.readFailure(family.label(), e);
        }
    }

    Cursor cursor(ColumnFamily family, Snapshot snapshot) {
        // The data is read once, sequentially, so it must not evict useful blocks from the cache.
        ReadOptions options = new ReadOptions().setSnapshot(snapshot).setFillCache(false);
        return new Cursor(family, database.newIterator(handles.get(family), options), options::close);
    }

    /** Creates an empty batch for this database. */
    public RocksBatch batch() {
        return new RocksBatch(familyIds);
    }

    /** Writes a batch atomically. When this method returns, the batch and all earlier writes survive a power cut. */
    void writeSynced(RocksBatch batch) {
        write(batch, syncedOptions);
    }

    /**
     * Writes a batch atomically, without a sync. The data survives a process crash, but survives a power cut only after
     * the next synced write.
     */
    public void write(RocksBatch batch) {
        write(batch, unsyncedOptions);
    }

    private void write(RocksBatch batch, WriteOptions options) {
        try (var encoded = new WriteBatch(batch.toByteArray())) {
            database.write(options, encoded);
        } catch (RocksDBException e) {
            throw RocksFailures.writeFailure(e);
        }
    }

    /**
     * Deletes files that contain only keys from {@code from} (inclusive) to {@code to} (exclusive), even if open
     * snapshots could still read them. The keys must already have been deleted durably.
     */
    void deleteFiles(ColumnFamily family, byte[] from, byte[] to) {
        try {
            database.deleteFilesInRanges(handles.get(family), List.of(from, to), false);
        } catch (RocksDBException e) {
            throw RocksFailures.writeFailure(e);
        }
    }

    /**
     * Returns the approximate size of the records from {@code from} (inclusive) to {@code to} (exclusive), in memory
     * and in files.
     */
    long approximateBytes(ColumnFamily family, byte[] from, byte[] to) {
        try (var first = new Slice(from);
                var end = new Slice(to)) {
            long[] sizes = database.getApproximateSizes(
                    handles.get(family),
                    List.of(new Range(first, end)),
                    SizeApproximationFlag.INCLUDE_FILES,
                    SizeApproximationFlag.INCLUDE_MEMTABLES);
            return sizes[0];
        }
    }

    /**
     * Reads every table.
     *
     * @throws CorruptDataException if the checksum of a block doesn't match
     */
    void verifyChecksums() {
        try {
            database.verifyChecksum();
        } catch (RocksDBException e) {
            throw RocksFailures.readFailure("tables", e);
        }
    }

    /** Durably writes the in-memory write buffers to new files, as RocksDB does when a buffer is full. */
    public void flush() {
        try (var options = new FlushOptions().setWaitForFlush(true)) {
            database.flush(options, List.copyOf(handles.values()));
        } catch (RocksDBException e) {
            throw RocksFailures.writeFailure(e);
        }
    }

    /**
     * Rewrites all tables, so that neither they nor the write-ahead log contain deleted records. This may take minutes.
     */
    void purge() {
        flush();
        try {
            for (ColumnFamilyHandle handle : handles.values()) {
                database.compactRange(handle, null, null, purgeOptions);
            }
        } catch (RocksDBException e) {
            throw RocksFailures.writeFailure(e);
        }
    }

    /** Cancels a running {@link #purge} and all future ones, so that the database can be closed. */
    void cancelPurge() {
        purgeOptions.setCanceled(true);
    }

    /** Closes everything in reverse order. Closing twice has no effect. */
    @Override
    public void close() {
        while (!closers.isEmpty()) {
            closers.pop().run();
        }
    }
}
