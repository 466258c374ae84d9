package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.node.DiskException;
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
final class RocksFolder implements AutoCloseable {

    private final Path folder;
    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final Map<ColumnFamily, ColumnFamilyHandle> handles = new EnumMap<>(ColumnFamily.class);
    private final int[] familyIds = new int[ColumnFamily.values().length];
    private final Set<Snapshot> pinned = ConcurrentHashMap.newKeySet();
    private final RocksDB database;
    private final WriteOptions synced;
    private final WriteOptions unsynced;
    private final CompactRangeOptions purging;

    private interface Opener {
        RocksDB open(RocksOptions options, List<ColumnFamilyHandle> opened) throws RocksDBException;
    }

    private RocksFolder(Path folder, RocksOptions options, Opener opener) {
        this.folder = folder;
        closers.push(options::close);
        try {
            JournalCheck.check(folder);
            database = open(options, opener);
            synced = new WriteOptions().setSync(true);
            closers.push(synced::close);
            unsynced = new WriteOptions();
            closers.push(unsynced::close);
            purging = new CompactRangeOptions()
                    .setCanceled(false)
                    .setExclusiveManualCompaction(false)
                    .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
            closers.push(purging::close);
            closers.push(() -> List.copyOf(pinned).forEach(this::unpin));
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
    static RocksFolder open(Path folder, RocksOptions options) {
        return new RocksFolder(
                folder,
                options,
                (set, opened) -> RocksDB.open(set.database(), folder.toString(), set.families(), opened));
    }

    /** Opens an existing database without changing it. RocksDB's log messages go to {@code messages}. */
    static RocksFolder readOnly(Path folder, Path messages) {
        return new RocksFolder(folder, new RocksOptions(), (set, opened) -> {
            set.database().setDbLogDir(messages.toString());
            return RocksDB.openReadOnly(set.database(), folder.toString(), set.families(), opened);
        });
    }

    private RocksDB open(RocksOptions options, Opener opener) {
        var opened = new ArrayList<ColumnFamilyHandle>();
        try {
            RocksDB result = opener.open(options, opened);
            closers.push(result::close);
            opened.forEach(handle -> closers.push(handle::close));
            for (ColumnFamily family : ColumnFamily.values()) {
                ColumnFamilyHandle handle = opened.get(family.ordinal());
                handles.put(family, handle);
                familyIds[family.ordinal()] = handle.getID();
            }
            return result;
        } catch (RocksDBException e) {
            throw RocksFailures.reading("data folder " + folder, e);
        }
    }

    Path path() {
        return folder;
    }

    Optional<byte[]> get(ColumnFamily family, byte[] key) {
        try {
            return Optional.ofNullable(database.get(handles.get(family), key));
        } catch (RocksDBException e) {
            throw RocksFailures.reading(family.label(), e);
        }
    }

    Cursor cursor(ColumnFamily family) {
        return cursor(family, () -> {});
    }

    Cursor cursor(ColumnFamily family, Runnable whenClosed) {
        return new Cursor(family, database.newIterator(handles.get(family)), whenClosed);
    }

    /**
     * Opens a cursor that sees only the keys before {@code end}, so that it doesn't scan the deleted keys after them.
     */
    Cursor cursorBefore(ColumnFamily family, byte[] end, Runnable whenClosed) {
        var bound = new Slice(end);
        ReadOptions options = new ReadOptions().setIterateUpperBound(bound);
        return new Cursor(family, database.newIterator(handles.get(family), options), () -> {
            options.close();
            bound.close();
            whenClosed.run();
        });
    }

    /** Opens a snapshot, which stays readable until it is released or the database is closed. */
    Snapshot pin() {
        Snapshot moment = database.getSnapshot();
        pinned.add(moment);
        return moment;
    }

    /** Releases a snapshot. Releasing twice has no effect. */
    void unpin(Snapshot moment) {
        if (pinned.remove(moment)) {
            database.releaseSnapshot(moment);
        }
    }

    /** Returns the number of open snapshots. */
    int pins() {
        return pinned.size();
    }

    Optional<byte[]> get(ColumnFamily family, byte[] key, Snapshot moment) {
        try (var options = new ReadOptions().setSnapshot(moment)) {
            return Optional.ofNullable(database.get(handles.get(family), options, key));
        } catch (RocksDBException e) {
            throw RocksFailures.reading(family.label(), e);
        }
    }

    Cursor cursor(ColumnFamily family, Snapshot moment) {
        // The data is read once, sequentially, so it must not evict useful blocks from the cache.
        ReadOptions options = new ReadOptions().setSnapshot(moment).setFillCache(false);
        return new Cursor(family, database.newIterator(handles.get(family), options), options::close);
    }

    /** Creates an empty batch for this database. */
    Batch batch() {
        return new Batch(familyIds);
    }

    /** Writes a batch atomically. When this method returns, the batch and all earlier writes survive a power cut. */
    void writeSynced(Batch batch) {
        write(batch, synced);
    }

    /**
     * Writes a batch atomically, without a sync. The data survives a process crash, but survives a power cut only after
     * the next synced write.
     */
    void write(Batch batch) {
        write(batch, unsynced);
    }

    private void write(Batch batch, WriteOptions options) {
        try (var encoded = new WriteBatch(batch.encoded())) {
            database.write(options, encoded);
        } catch (RocksDBException e) {
            throw RocksFailures.writing(e);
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
            throw RocksFailures.writing(e);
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
            throw RocksFailures.reading("tables", e);
        }
    }

    /** Durably writes the in-memory write buffers to new files, as RocksDB does when a buffer is full. */
    void flush() {
        try (var options = new FlushOptions().setWaitForFlush(true)) {
            database.flush(options, List.copyOf(handles.values()));
        } catch (RocksDBException e) {
            throw RocksFailures.writing(e);
        }
    }

    /**
     * Rewrites all tables, so that neither they nor the write-ahead log contain deleted records. This may take minutes.
     */
    void purge() {
        flush();
        try {
            for (ColumnFamilyHandle handle : handles.values()) {
                database.compactRange(handle, null, null, purging);
            }
        } catch (RocksDBException e) {
            throw RocksFailures.writing(e);
        }
    }

    /** Cancels a running {@link #purge} and all future ones, so that the database can be closed. */
    void cancelPurge() {
        purging.setCanceled(true);
    }

    /** Closes everything in reverse order. Closing twice has no effect. */
    @Override
    public void close() {
        while (!closers.isEmpty()) {
            closers.pop().run();
        }
    }
}
