package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.port.DiskException;
import dlsms.engine.port.SnapshotStaging;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.SnapshotMeta;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Stores an incoming snapshot in a separate database alongside the live one. The progress is written in the same batch
 * as the data, so a transfer resumes correctly after a restart. Only one snapshot is staged at a time; a new snapshot
 * replaces it. Thread-safe.
 */
final class RocksStaging implements SnapshotStaging, AutoCloseable {

    /** The free space below which no snapshot data is accepted, because the live state and its log need that space. */
    static final long FREE_BYTES_MIN = 64L << 20;

    private final Path dataDir;
    private final LiveFolder folders;
    private Optional<RocksFolder> openFolder = Optional.empty();
    private Optional<StagingRecord> progress = Optional.empty();
    private boolean isClosed;

    RocksStaging(Path dataDir, LiveFolder folders) {
        this.dataDir = dataDir;
        this.folders = folders;
    }

    @Override
    public synchronized long begin(SnapshotMeta meta) {
        checkSpace();
        Optional<StagingRecord> existing =
                loadProgress().filter(each -> each.meta().equals(meta));
        if (existing.isEmpty()) {
            deleteStaged();
            withStaged(folder -> writeWithProgress(folder, folder.batch(), new StagingRecord(meta, 0, false)));
        }
        return loadProgress().orElseThrow().nextChunk();
    }

    @Override
    public synchronized void write(long number, byte[] bytes) {
        StagingRecord currentProgress =
                loadProgress().orElseThrow(() -> new IllegalArgumentException("no snapshot was begun"));
        if (currentProgress.complete() || number != currentProgress.nextChunk()) {
            throw new IllegalArgumentException(
                    "chunk " + number + " came, wanted next is " + currentProgress.nextChunk());
        }
        SnapshotChunk chunk = SnapshotChunk.decode(bytes);
        if (chunk.snapshotId() != currentProgress.meta().id() || chunk.number() != number) {
            throw new IllegalArgumentException(
                    "chunk " + chunk.number() + " of snapshot " + chunk.snapshotId() + " came as chunk " + number
                            + " of " + currentProgress.meta().id());
        }
        checkSpace();
        withStaged(folder -> {
            RocksBatch batch = folder.batch();
            new RecordAssembler(folder).put(batch, chunk.parts());
            writeWithProgress(folder, batch, currentProgress.withNextChunk());
        });
    }

    // Writes a batch together with the progress record. No sync is needed: if a power cut loses the data, it also loses
    // the progress, so the chunks are requested again.
    private void writeWithProgress(RocksFolder stagedFolder, RocksBatch batch, StagingRecord newProgress) {
        batch.put(ColumnFamily.META, MetaKey.STAGING, newProgress.encode());
        stagedFolder.write(batch);
        progress = Optional.of(newProgress);
    }

    /** @throws IllegalArgumentException if chunks are missing, or the state doesn't match the snapshot's description */
    @Override
    public synchronized void complete(long chunkCount) {
        StagingRecord currentProgress =
                loadProgress().orElseThrow(() -> new IllegalArgumentException("no snapshot was begun"));
        if (chunkCount != currentProgress.nextChunk()) {
            throw new IllegalArgumentException(
                    chunkCount + " chunks were sent, " + currentProgress.nextChunk() + " came");
        }
        if (currentProgress.complete()) {
            return;
        }
        withStaged(folder -> complete(folder, currentProgress));
    }

    private void complete(RocksFolder stagedFolder, StagingRecord currentProgress) {
        LogPosition applied = AppliedRecords.read(stagedFolder).position();
        LogPosition expected = currentProgress.meta().base().position();
        if (!applied.equals(expected)
                || stagedFolder.get(ColumnFamily.META, MetaKey.STAGING_PART).isPresent()) {
            throw new IllegalArgumentException(
                    "the snapshot ends at " + applied + ", or in a record, expected is " + expected);
        }
        RocksBatch batch = stagedFolder.batch();
        batch.put(
                ColumnFamily.META, MetaKey.STAGING, currentProgress.asComplete().encode());
        stagedFolder.writeSynced(batch);
        progress = Optional.of(currentProgress.asComplete());
        close(stagedFolder);
    }

    /**
     * Makes the staged database live.
     *
     * <ol>
     *   <li>Term, vote, name, disk, base and members are written into it and synced. If the snapshot ends in a later
     *       term, the node adopts that term without a vote.
     *   <li>{@code current.new} is written, synced and renamed to {@code current}. Nothing else is written meanwhile,
     *       so the staged term is the newest.
     *   <li>The folder is synced. If that fails, the content of {@code current} is unknown, so all writes fail until
     *       reopening rewrites it.
     *   <li>{@code openLive} opens the new database while readers wait, and the old one is deleted.
     * </ol>
     *
     * @throws DiskException if this snapshot is not staged any more
     */
    synchronized void makeLive(SnapshotMeta meta, NodeMetadata metadata, Runnable openLive) {
        prepareForSwitch(meta, metadata);
        progress = Optional.empty();
        folders.switchOver();
        openLive.run();
    }

    /** Durably adds this node's own records to the staged database and closes it, ready for the switch. */
    synchronized void prepareForSwitch(SnapshotMeta meta, NodeMetadata metadata) {
        if (loadProgress()
                .filter(each -> each.complete() && each.meta().equals(meta))
                .isEmpty()) {
            throw new DiskException("snapshot " + meta.id() + " is not staged any more");
        }
        withStaged(folder -> {
            metadata.writeTo(folder);
            close(folder);
        });
    }

    private interface FolderAction {
        void run(RocksFolder stagedFolder);
    }

    /**
     * Runs an operation on the staged database.
     *
     * <p>If a write fails, the database is closed, because it accepts no more writes until it is reopened. The next
     * operation reopens it and reads the transfer's progress again.
     *
     * <p>If the database is damaged, it is deleted. Nothing is lost, because the sender still has the snapshot.
     */
    private void withStaged(FolderAction action) {
        try {
            action.run(ensureOpen());
        } catch (DiskException e) {
            closeStaged();
            throw e;
        } catch (CorruptDataException e) {
            deleteStaged();
            throw new DiskException("what was staged can't be read and is dropped: " + e.getMessage(), e);
        }
    }

    /**
     * Closes the staged database and clears the cached progress of the transfer. The next operation reads the progress
     * from disk again.
     */
    synchronized void closeStaged() {
        openFolder.ifPresent(this::close);
        progress = Optional.empty();
    }

    /**
     * Deletes a staged snapshot left by an earlier process. The snapshot is kept if it is newer than
     * {@code appliedIndex}.
     */
    synchronized void deleteIfOutdated(long appliedIndex) {
        if (loadProgress()
                .filter(each -> each.meta().base().index() > appliedIndex)
                .isEmpty()) {
            deleteStaged();
        }
    }

    private Optional<StagingRecord> loadProgress() {
        if (isClosed) {
            throw new IllegalStateException("the data folder " + dataDir + " is closed");
        }
        if (progress.isEmpty() && Files.isDirectory(folders.staged())) {
            progress = readProgress();
        }
        return progress;
    }

    // Reads the progress of the staged snapshot. An unreadable snapshot is deleted, because the sender still has it.
    private Optional<StagingRecord> readProgress() {
        try {
            return ensureOpen().get(ColumnFamily.META, MetaKey.STAGING).map(StagingRecord::decode);
        } catch (CorruptDataException e) {
            deleteStaged();
            return Optional.empty();
        } catch (DiskException e) {
            closeStaged();
            throw e;
        }
    }

    private RocksFolder ensureOpen() {
        if (openFolder.isEmpty()) {
            RocksFolder stagedFolder = RocksFolder.open(folders.staged(), new RocksOptions());
            openFolder = Optional.of(stagedFolder);
            stagedFolder.flush(); // after a failed sync, recovered data may exist only in memory
        }
        return openFolder.get();
    }

    private void close(RocksFolder stagedFolder) {
        stagedFolder.close();
        openFolder = Optional.empty();
    }

    private void deleteStaged() {
        closeStaged();
        FolderFiles.discard(folders.staged());
    }

    private void checkSpace() {
        long freeBytes = FolderFiles.usableBytes(dataDir);
        if (freeBytes < FREE_BYTES_MIN) {
            throw new DiskException("a snapshot needs more room: " + freeBytes + " bytes are free, at least "
                    + FREE_BYTES_MIN + " wanted");
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        openFolder.ifPresent(this::close);
    }
}
