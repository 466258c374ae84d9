package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.port.Disk;
import dlsms.engine.port.DiskException;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.SnapshotMeta;
import dlsms.wire.command.ClusterRecord;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.rocksdb.Snapshot;
import org.rocksdb.Statistics;

/**
 * A node's open and locked data folder. Any thread may read and close it; only the main loop's thread may write and
 * call the methods of {@link Disk}. After a failed write, all further writes fail until {@link #reopen}.
 */
public final class RocksDatabase implements Disk, AutoCloseable {

    private final Path dataDir;
    private final NodeId ownerName;
    private final Optional<Statistics> statistics;
    private final FolderLock lock;
    private final LiveFolder folders;
    private final RocksStaging staging;
    private final List<Runnable> openListeners = new ArrayList<>();

    private final CompletableFuture<Void> corruptionSignal = new CompletableFuture<>();

    // Prevents the database from being closed while it is in use (see {@link RocksFolder}). Every access holds the read
    // lock.
    private final ReadWriteLock openLock = new ReentrantReadWriteLock();
    private Optional<RocksFolder> liveFolder = Optional.empty();
    private boolean isClosed;
    private volatile boolean hasWriteFailed;
    private volatile long diskId;

    /**
     * Opens the folder or creates it.
     *
     * @throws DataFolderLockedException if another process has it open
     * @throws WrongDataFolderException if it belongs to another node
     * @throws CorruptDataException if it can't be read
     * @throws DiskException if it can't be written
     */
    public RocksDatabase(Path dataDir, NodeId ownerName) {
        this(dataDir, ownerName, Optional.empty());
    }

    RocksDatabase(Path dataDir, NodeId ownerName, Optional<Statistics> statistics) {
        this.dataDir = dataDir;
        this.ownerName = ownerName;
        this.statistics = statistics;
        lock = new FolderLock(dataDir);
        folders = new LiveFolder(dataDir);
        staging = new RocksStaging(dataDir, folders);
        try {
            open();
            staging.deleteIfOutdated(withFolder(AppliedRecords::read).position().index());
        } catch (RuntimeException e) {
            close();
            throw FolderOwner.explain(dataDir, e);
        }
    }

    private void open() {
        folders.resolveAndSync();
        boolean isReopening = diskId != 0;
        var options = new RocksOptions();
        // When reopening, fail if the database is missing instead of creating an empty one. The state in memory depends
        // on the data that was there.
        options.dbOptions().setCreateIfMissing(!isReopening);
        statistics.ifPresent(options.dbOptions()::setStatistics);
        RocksFolder openedFolder = RocksFolder.open(folders.live(), options);
        FolderIdentity storedIdentity = checkIdentity(openedFolder, isReopening);
        liveFolder = Optional.of(openedFolder);
        // Flush everything that was recovered from the write-ahead log to new files. After a failed sync, in this
        // process or an earlier one, that data may exist only in the page cache: it can be read, but a power cut would
        // lose it.
        openedFolder.flush();
        FolderFiles.syncFolder(dataDir);
        hasWriteFailed = false;
        folders.deleteLeftovers();
        diskId = storedIdentity.disk().orElseGet(RocksDatabase::newDiskId);
        writeIdentityIfMissing(storedIdentity);
        deleteStagingRecord();
        openListeners.forEach(Runnable::run);
    }

    /**
     * Reads and checks the folder's identity. Must run before anything is changed, because the folder may belong to
     * another node.
     */
    private FolderIdentity checkIdentity(RocksFolder openedFolder, boolean isReopening) {
        try {
            FolderIdentity storedIdentity = FolderIdentity.read(openedFolder);
            storedIdentity.requireOwner(ownerName, dataDir);
            if (isReopening) {
                storedIdentity.requireDiskId(diskId, dataDir);
            }
            return storedIdentity;
        } catch (RuntimeException e) {
            openedFolder.close();
            throw e;
        }
    }

    private void writeIdentityIfMissing(FolderIdentity storedIdentity) {
        if (storedIdentity.isComplete()) {
            return;
        }
        var identity = new FolderIdentity(Optional.of(ownerName.value()), Optional.of(diskId));
        RocksBatch batch = batch();
        identity.put(batch);
        writeSynced(batch);
    }

    // Deletes the staging record that remains after a staged database has become live.
    private void deleteStagingRecord() {
        if (get(ColumnFamily.META, MetaKey.STAGING).isPresent()) {
            RocksBatch batch = batch();
            batch.delete(ColumnFamily.META, MetaKey.STAGING);
            write(batch);
        }
    }

    public static long newDiskId() {
        return new SecureRandom().nextLong(1, Long.MAX_VALUE);
    }

    /**
     * Returns the folder's disk id, chosen at random when the folder was created. If a node's data folder is replaced,
     * the node therefore gets a new disk id. Thread-safe.
     */
    public long disk() {
        return diskId;
    }

    /**
     * Returns a future that completes exceptionally when any thread detects corrupt data. The process must then exit.
     * Thread-safe.
     */
    public CompletableFuture<Void> damaged() {
        return corruptionSignal.copy();
    }

    /**
     * Runs a read and reports corrupt data through {@link #damaged}. Needed outside the main loop's thread, where an
     * exception would fail only that read.
     */
    <R> R readOrReportCorruption(Supplier<R> query) {
        try {
            return query.get();
        } catch (CorruptDataException e) {
            corruptionSignal.completeExceptionally(e);
            throw e;
        }
    }

    /** Returns the name of the node that owns the folder. */
    public String ownerName() {
        return ownerName.value();
    }

    /** Returns the node that owns the folder. */
    public NodeId owner() {
        return ownerName;
    }

    /**
     * Runs {@code listener} now, and again whenever the database is reopened or replaced. The later calls run on the
     * thread that reopens or replaces the database.
     */
    void onOpen(Runnable listener) {
        openListeners.add(listener);
        listener.run();
    }

    /** Returns the id of the cluster to which this state belongs; empty until the cluster is founded. Thread-safe. */
    public Optional<String> clusterId() {
        return get(ColumnFamily.META, MetaKey.CLUSTER)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.CLUSTER, record, ClusterRecord.parser()))
                .map(ClusterRecord::getClusterId);
    }

    /**
     * Returns this cluster's former ids. A cluster gets a new id when it is recovered after losing most of its nodes.
     * Thread-safe.
     */
    public List<String> formerClusterIds() {
        return withFolder(StoppedNodeSummary::readClusterRecord)
                .map(StoppedNodeSummary::formerIds)
                .orElse(List.of());
    }

    /** @throws WrongDataFolderException if the state belongs to another cluster */
    public void requireCluster(String expected) {
        clusterId().filter(storedIdentity -> !storedIdentity.equals(expected)).ifPresent(storedIdentity -> {
            throw new WrongDataFolderException("data folder " + dataDir + " belongs to cluster " + storedIdentity
                    + ", not to cluster " + expected);
        });
    }

    /** Returns the staging area for incoming snapshots. Thread-safe. */
    RocksStaging staging() {
        return staging;
    }

    /** Runs {@code query}, which must be quick, and keeps the database open until it returns. */
    public <R> R withFolder(Function<RocksFolder, R> query) {
        RocksFolder folder = acquireFolder();
        try {
            return query.apply(folder);
        } finally {
            releaseLock();
        }
    }

    public Optional<byte[]> get(ColumnFamily family, byte[] key) {
        return withFolder(folder -> folder.get(family, key));
    }

    /** Opens a cursor, which must be closed by the same thread. */
    Cursor cursor(ColumnFamily family) {
        return acquireFolder().cursor(family, this::releaseLock);
    }

    /** See {@link RocksFolder#cursorBefore}. */
    Cursor cursorBefore(ColumnFamily family, byte[] end) {
        return acquireFolder().cursorBefore(family, end, this::releaseLock);
    }

    /** Creates an empty batch, which must be written before the live database is replaced. */
    public RocksBatch batch() {
        return withFolder(RocksFolder::batch);
    }

    /** See {@link RocksFolder#writeSynced}. */
    public void writeSynced(RocksBatch batch) {
        runWrite(folder -> folder.writeSynced(batch));
    }

    /** See {@link RocksFolder#write}. */
    void write(RocksBatch batch) {
        runWrite(folder -> folder.write(batch));
    }

    /** See {@link RocksFolder#deleteFiles}. */
    void deleteFiles(ColumnFamily family, byte[] from, byte[] to) {
        runWrite(folder -> folder.deleteFiles(family, from, to));
    }

    /** See {@link RocksFolder#flush}. */
    void flush() {
        runWrite(RocksFolder::flush);
    }

    /** Releases a snapshot of {@code folder} if that database is still open. */
    void releaseSnapshot(RocksFolder folder, Snapshot snapshot) {
        openLock.readLock().lock();
        try {
            if (liveFolder.filter(open -> open == folder).isPresent()) {
                folder.releaseSnapshot(snapshot);
            }
        } finally {
            openLock.readLock().unlock();
        }
    }

    private interface FolderAction {
        void run(RocksFolder folder);
    }

    private void useFolder(FolderAction action) {
        withFolder(folder -> {
            action.run(folder);
            return folder;
        });
    }

    // Runs a write, unless an earlier write has failed. A failed write may be only partly on disk, so later writes
    // could depend on missing data.
    private void runWrite(FolderAction write) {
        if (hasWriteFailed) {
            throw new DiskException("an earlier write to " + dataDir + " has failed");
        }
        try {
            useFolder(write);
        } catch (DiskException e) {
            hasWriteFailed = true;
            throw e;
        }
    }

    private RocksFolder acquireFolder() {
        openLock.readLock().lock();
        if (isClosed || liveFolder.isEmpty()) {
            openLock.readLock().unlock();
            throw isClosed
                    ? new IllegalStateException("the data folder " + dataDir + " is closed")
                    : new DiskException("the data folder " + dataDir + " could not be opened anew");
        }
        return liveFolder.get();
    }

    private void releaseLock() {
        openLock.readLock().unlock();
    }

    @Override
    public void probe() {
        RocksBatch batch = batch();
        batch.put(ColumnFamily.META, MetaKey.PROBE, MetaRecords.encodeNumber(MetaKey.PROBE, diskId));
        writeSynced(batch);
    }

    /**
     * Reopens the database after waiting for readers. If the disk still refuses writes, the database stays open for
     * readers.
     *
     * @throws WrongDataFolderException if the folder's disk id has changed since this process opened it
     * @throws CorruptDataException if the database has disappeared or can't be read
     */
    @Override
    public void reopen() {
        folders.requireLive();
        FolderFiles.checkWritable(dataDir);
        staging.closeStaged();
        runExclusively(() -> {
            closeLive();
            open();
        });
    }

    /**
     * Makes the staged snapshot the live database. {@link RocksStaging#makeLive} has the order of the steps.
     *
     * @throws DiskException if the disk fails or the snapshot is not staged
     */
    @Override
    public void install(SnapshotMeta meta) {
        try {
            staging.makeLive(
                    meta,
                    withFolder(folder -> NodeMetadata.from(folder, meta)),
                    () -> runExclusively(() -> {
                        closeLive();
                        open();
                    }));
        } catch (DiskException e) {
            hasWriteFailed = true; // the pointer file may now name either database
            throw e;
        }
    }

    /** See {@link RocksFolder#purge}. Must not be called on the main loop's thread. */
    void purge() {
        useFolder(RocksFolder::purge);
    }

    // Takes the write lock. A running purge is cancelled first, because it holds the read lock for a long time.
    private void lockExclusively() {
        openLock.readLock().lock();
        liveFolder.ifPresent(RocksFolder::cancelPurge);
        openLock.readLock().unlock();
        openLock.writeLock().lock();
    }

    private void runExclusively(Runnable work) {
        lockExclusively();
        try {
            if (isClosed) {
                throw new IllegalStateException("the data folder " + dataDir + " is closed");
            }
            work.run();
        } finally {
            openLock.writeLock().unlock();
        }
    }

    private void closeLive() {
        liveFolder.ifPresent(RocksFolder::close);
        liveFolder = Optional.empty();
    }

    /** Waits for readers, then closes everything in reverse order. Closing twice has no effect. */
    @Override
    public void close() {
        staging.close();
        lockExclusively();
        try {
            if (!isClosed) {
                isClosed = true;
                closeLive();
                lock.close();
            }
        } finally {
            openLock.writeLock().unlock();
        }
    }
}
