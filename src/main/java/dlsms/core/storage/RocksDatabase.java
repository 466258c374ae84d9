package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.node.Disk;
import dlsms.engine.node.DiskException;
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
 * A node's opened and locked data folder. Any thread may read and close; only the loop's thread may write and call the
 * methods of {@link Disk}. After a failed write all further ones fail until {@link #reopen}.
 */
public final class RocksDatabase implements Disk, AutoCloseable {

    private final Path dataDir;
    private final NodeId self;
    private final Optional<Statistics> statistics;
    private final FolderLock lock;
    private final LiveFolder folders;
    private final RocksStaging staging;
    private final List<Runnable> rereads = new ArrayList<>();

    private final CompletableFuture<Void> damaged = new CompletableFuture<>();

    // Readers hold the read lock, because the database must not be closed while it is used: see RocksFolder.
    private final ReadWriteLock closing = new ReentrantReadWriteLock();
    private Optional<RocksFolder> live = Optional.empty();
    private boolean closed;
    private volatile boolean failed;
    private volatile long disk;

    /**
     * Opens the folder or creates it.
     *
     * @throws DataFolderLockedException if another process has it open
     * @throws WrongDataFolderException if it belongs to another node
     * @throws CorruptDataException if it can't be read
     * @throws DiskException if it can't be written
     */
    public RocksDatabase(Path dataDir, NodeId self) {
        this(dataDir, self, Optional.empty());
    }

    RocksDatabase(Path dataDir, NodeId self, Optional<Statistics> statistics) {
        this.dataDir = dataDir;
        this.self = self;
        this.statistics = statistics;
        lock = new FolderLock(dataDir);
        folders = new LiveFolder(dataDir);
        staging = new RocksStaging(dataDir, folders);
        try {
            open();
            staging.dropUnlessAheadOf(reading(AppliedRecords::read).position().index());
        } catch (RuntimeException e) {
            close();
            throw FolderOwner.explain(dataDir, e);
        }
    }

    private void open() {
        folders.confirm();
        boolean again = disk != 0;
        var options = new RocksOptions();
        // If the database has disappeared, it must not be created again while this process continues with data that it
        // read before.
        options.database().setCreateIfMissing(!again);
        statistics.ifPresent(options.database()::setStatistics);
        RocksFolder opened = RocksFolder.open(folders.live(), options);
        FolderIdentity found = identified(opened, again);
        live = Optional.of(opened);
        // Writes everything that was recovered from the journals to new files. After a failed sync, in this process or
        // an earlier one, that data may exist only in the system's memory: it can be read, but a power cut would lose
        // it.
        opened.flush();
        FolderFiles.syncFolder(dataDir);
        failed = false;
        folders.clean();
        disk = found.disk().orElseGet(RocksDatabase::newDisk);
        sign(found);
        forgetStaging();
        rereads.forEach(Runnable::run);
    }

    /** Called before anything in the folder is changed, because it may belong to another node. */
    private FolderIdentity identified(RocksFolder opened, boolean again) {
        try {
            FolderIdentity found = FolderIdentity.read(opened);
            found.requireOwner(self, dataDir);
            if (again) {
                found.requireDisk(disk, dataDir);
            }
            return found;
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    private void sign(FolderIdentity found) {
        if (found.isWhole()) {
            return;
        }
        var signed = new FolderIdentity(Optional.of(self.value()), Optional.of(disk));
        Batch batch = batch();
        signed.put(batch);
        writeSynced(batch);
    }

    // This database was staged once and is now the live one.
    private void forgetStaging() {
        if (get(ColumnFamily.META, MetaKey.STAGING).isPresent()) {
            Batch batch = batch();
            batch.delete(ColumnFamily.META, MetaKey.STAGING);
            write(batch);
        }
    }

    static long newDisk() {
        return new SecureRandom().nextLong(1, Long.MAX_VALUE);
    }

    /**
     * The folder's own number, chosen at random when it was created. So two folders of one node count as two disks. Any
     * thread.
     */
    public long disk() {
        return disk;
    }

    /** Completes exceptionally with the first damage that any thread detects. Then the process must end. Any thread. */
    public CompletableFuture<Void> damaged() {
        return damaged.copy();
    }

    /**
     * Runs a read outside the loop's thread, where an exception would end only that read, and reports damage through
     * {@link #damaged}.
     */
    <R> R watched(Supplier<R> question) {
        try {
            return question.get();
        } catch (CorruptDataException e) {
            damaged.completeExceptionally(e);
            throw e;
        }
    }

    /** The owner's name. */
    String self() {
        return self.value();
    }

    /** The owner of the folder. */
    public NodeId owner() {
        return self;
    }

    /** Runs {@code reread} now and whenever the database was reopened or replaced, on the thread that did it. */
    void whenOpened(Runnable reread) {
        rereads.add(reread);
        reread.run();
    }

    /** The id of the cluster to which this state belongs; empty until the cluster is founded. Any thread. */
    public Optional<String> clusterId() {
        return get(ColumnFamily.META, MetaKey.CLUSTER)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.CLUSTER, record, ClusterRecord.parser()))
                .map(ClusterRecord::getClusterId);
    }

    /** The ids of clusters from which this one was recovered after most of their nodes were lost. Any thread. */
    public List<String> formerClusterIds() {
        return reading(StoppedNode::cluster).map(StoppedNode::formerIds).orElse(List.of());
    }

    /** @throws WrongDataFolderException if the state belongs to another cluster */
    public void requireCluster(String expected) {
        clusterId().filter(found -> !found.equals(expected)).ifPresent(found -> {
            throw new WrongDataFolderException(
                    "data folder " + dataDir + " belongs to cluster " + found + ", not to cluster " + expected);
        });
    }

    /** The place for a snapshot from another node. Any thread. */
    RocksStaging staging() {
        return staging;
    }

    /** Runs {@code question} and keeps the database open until it returns. It must be quick. */
    <R> R reading(Function<RocksFolder, R> question) {
        RocksFolder folder = hold();
        try {
            return question.apply(folder);
        } finally {
            letGo();
        }
    }

    Optional<byte[]> get(ColumnFamily family, byte[] key) {
        return reading(folder -> folder.get(family, key));
    }

    /** The cursor must be closed by the thread that opened it. */
    Cursor cursor(ColumnFamily family) {
        return hold().cursor(family, this::letGo);
    }

    /** See {@link RocksFolder#cursorBefore}. */
    Cursor cursorBefore(ColumnFamily family, byte[] end) {
        return hold().cursorBefore(family, end, this::letGo);
    }

    /** Creates an empty batch. It must be written before another database becomes the live one. */
    Batch batch() {
        return reading(RocksFolder::batch);
    }

    /** See {@link RocksFolder#writeSynced}. */
    void writeSynced(Batch batch) {
        writing(folder -> folder.writeSynced(batch));
    }

    /** See {@link RocksFolder#write}. */
    void write(Batch batch) {
        writing(folder -> folder.write(batch));
    }

    /** See {@link RocksFolder#deleteFiles}. */
    void deleteFiles(ColumnFamily family, byte[] from, byte[] to) {
        writing(folder -> folder.deleteFiles(family, from, to));
    }

    /** See {@link RocksFolder#flush}. */
    void flush() {
        writing(RocksFolder::flush);
    }

    /** Releases a snapshot of {@code folder} if that database is still open. */
    void release(RocksFolder folder, Snapshot moment) {
        closing.readLock().lock();
        try {
            if (live.filter(open -> open == folder).isPresent()) {
                folder.unpin(moment);
            }
        } finally {
            closing.readLock().unlock();
        }
    }

    private interface Use {
        void of(RocksFolder folder);
    }

    private void using(Use use) {
        reading(folder -> {
            use.of(folder);
            return folder;
        });
    }

    // After a failed write it is unknown how much of it is on disk. A later write could succeed although data on which
    // it depends is missing.
    private void writing(Use write) {
        if (failed) {
            throw new DiskException("an earlier write to " + dataDir + " has failed");
        }
        try {
            using(write);
        } catch (DiskException e) {
            failed = true;
            throw e;
        }
    }

    private RocksFolder hold() {
        closing.readLock().lock();
        if (closed || live.isEmpty()) {
            closing.readLock().unlock();
            throw closed
                    ? new IllegalStateException("the data folder " + dataDir + " is closed")
                    : new DiskException("the data folder " + dataDir + " could not be opened anew");
        }
        return live.get();
    }

    private void letGo() {
        closing.readLock().unlock();
    }

    @Override
    public void probe() {
        Batch batch = batch();
        batch.put(ColumnFamily.META, MetaKey.PROBE, MetaRecords.ofNumber(MetaKey.PROBE, disk));
        writeSynced(batch);
    }

    /**
     * Waits for readers. If the disk still refuses writes, the database stays open for readers.
     *
     * @throws WrongDataFolderException if the folder has another disk number than when this process opened it
     * @throws CorruptDataException if the database has disappeared or can't be read
     */
    @Override
    public void reopen() {
        folders.requireLive();
        FolderFiles.tryWrite(dataDir);
        staging.letGo();
        exclusively(() -> {
            closeLive();
            open();
        });
    }

    /**
     * docs/contributing/storage.md explains the order of the steps.
     *
     * @throws DiskException also if the snapshot is not staged
     */
    @Override
    public void install(SnapshotMeta meta) {
        try {
            staging.handOver(
                    meta,
                    reading(folder -> NodeMetadata.from(folder, meta)),
                    () -> exclusively(() -> {
                        closeLive();
                        open();
                    }));
        } catch (DiskException e) {
            failed = true; // the pointer may select either database
            throw e;
        }
    }

    /** See {@link RocksFolder#purge}. Any thread but the loop's. */
    void purge() {
        using(RocksFolder::purge);
    }

    // A purge holds the read lock for long, so it is cancelled first.
    private void lockExclusively() {
        closing.readLock().lock();
        live.ifPresent(RocksFolder::cancelPurge);
        closing.readLock().unlock();
        closing.writeLock().lock();
    }

    private void exclusively(Runnable work) {
        lockExclusively();
        try {
            if (closed) {
                throw new IllegalStateException("the data folder " + dataDir + " is closed");
            }
            work.run();
        } finally {
            closing.writeLock().unlock();
        }
    }

    private void closeLive() {
        live.ifPresent(RocksFolder::close);
        live = Optional.empty();
    }

    /** Waits for readers, then closes everything in reverse order. Closing twice has no effect. */
    @Override
    public void close() {
        staging.close();
        lockExclusively();
        try {
            if (!closed) {
                closed = true;
                closeLive();
                lock.close();
            }
        } finally {
            closing.writeLock().unlock();
        }
    }
}
