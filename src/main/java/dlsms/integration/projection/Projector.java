package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.storage.Outbox;
import dlsms.threads.Threads;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes committed events to PostgreSQL, exactly once and in order, while this node is the leader. Runs on its own
 * thread.
 *
 * <p>Progress is recorded in the {@link ProjectionPosition} row. Each transaction first advances that row with a
 * compare-and-set, so if two nodes both believe they are the leader, only one succeeds. After any failure, the row is
 * reread to find out what was committed.
 *
 * <p>A transaction begins every 50 ms, or sooner when a batch is full: 2,000 entries, 1 MiB, or 5,000 rows of a
 * rebuild. It is retried after waiting 5 s for a connection or a lock, 25 s for a statement or 30 s for an answer, or
 * after idling for 5 s. A batch that fails is retried at half its size, and the state stays {@code AWAY} meanwhile.
 */
final class Projector implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Projector.class);

    private static final Duration BACKOFF_MIN = Duration.ofMillis(100);
    private static final Duration SUPERSEDED_BACKOFF_MAX = Duration.ofSeconds(30);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * The number of transactions after which the projector deletes some of the obsolete rows that rebuilds have left
     * behind. This happens even if more entries are waiting.
     */
    private static final int BATCHES_PER_CLEANUP = 16;

    private final ProjectorContext context;
    private final Thread thread;
    private final Semaphore wakeSignal = new Semaphore(0);
    private final CountDownLatch closeSignal = new CountDownLatch(1);

    // This field and the non-volatile ones below are confined to the projector's thread.
    private Optional<ProjectionPosition> cachedPosition = Optional.empty();
    private long cachedAtNanos;
    private long lastCommitNanos;
    private Optional<OverlapStop> overlapStop = Optional.empty();
    private Optional<Long> failingSinceNanos = Optional.empty();
    private boolean isCleanupDone;
    private int projectedBatchCount;
    private int batchEntriesMax;
    private Duration backoff = BACKOFF_MIN;
    private long lastLoggedNanos = System.nanoTime() - LOG_INTERVAL_NANOS;

    private volatile StatusSnapshot status =
            new StatusSnapshot(ProjectionState.STANDBY, Optional.empty(), Optional.empty(), Optional.empty(), "");

    /**
     * A snapshot of the projector's status, for other threads.
     *
     * @param position the position last read or written; empty if this node is not the leader
     * @param oldestPendingTime the time stamp of the oldest known pending entry
     * @param failingSinceNanos the time of the first failure after the last success, by {@link System#nanoTime}
     * @param problem the current error; empty if there is none
     */
    record StatusSnapshot(
            ProjectionState state,
            Optional<ProjectionPosition> position,
            Optional<Instant> oldestPendingTime,
            Optional<Long> failingSinceNanos,
            String problem) {}

    /**
     * Records that the projector stopped because PostgreSQL rejected overlapping reservations for a seat. Only a new
     * rebuild can resume the projection.
     *
     * @param epoch the epoch (generation of rows) that readers see
     * @param rebuildEpoch the epoch that was being rebuilt when the error occurred, or empty if no rebuild was running.
     *     Used to tell the failed rebuild from a newly requested one
     */
    private record OverlapStop(long epoch, Optional<Long> rebuildEpoch, String problem) {

        /** Returns whether the projector must stay stopped, because no rebuild has been requested since. */
        boolean stillApplies(ProjectionPosition position) {
            return position.epoch() == epoch
                    && (rebuildEpoch.isEmpty()
                            ? !position.isRebuildRequested()
                            : position.rebuildEpoch().equals(rebuildEpoch));
        }
    }

    Projector(ProjectorContext context) {
        this.context = context;
        this.batchEntriesMax = context.limits().entriesMax();
        this.thread = Threads.named("projector").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /** Wakes the projector to check for work. Thread-safe and non-blocking. */
    void wake() {
        if (wakeSignal.availablePermits() == 0) {
            wakeSignal.release();
        }
    }

    /** Returns the latest status. Thread-safe. */
    StatusSnapshot status() {
        return status;
    }

    private void run() {
        try {
            while (!isClosing()) {
                runOnceOrBackOff();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void runOnceOrBackOff() throws InterruptedException {
        try {
            boolean hasMoreWork = runOnce();
            // Reset the backoff only after a whole run has succeeded. A successful read is not enough, because a
            // read-only or full database still answers reads.
            backoff = BACKOFF_MIN;
            failingSinceNanos = Optional.empty();
            if (status.state() == ProjectionState.AWAY) {
                setProjecting(status.oldestPendingTime());
            }
            if (!hasMoreWork && !isClosing()) {
                wakeSignal.tryAcquire(context.limits().pollInterval().toMillis(), TimeUnit.MILLISECONDS);
            }
            wakeSignal.drainPermits();
        } catch (SupersededException e) {
            LOG.info("event=projection-superseded why=\"{}\"", e.getMessage());
            cachedPosition = Optional.empty();
            // Starting again supersedes the other node's rebuild, so the pause must grow until one of them can finish.
            backOff(SUPERSEDED_BACKOFF_MAX);
        } catch (UnsuitableDatabaseException e) {
            refuse(e.getMessage(), "");
            backOff(context.limits().backoffMax());
        } catch (RuntimeException | Error e) {
            if (!isClosing()) {
                onFailure(e);
                backOff(context.limits().backoffMax());
            }
        }
    }

    private void backOff(Duration max) throws InterruptedException {
        Duration pause = min(backoff, max);
        sleep(pause);
        backoff = pause.multipliedBy(2);
    }

    /** @return whether more work may be available immediately */
    private boolean runOnce() throws InterruptedException {
        Optional<String> cluster = context.source().clusterId().get();
        if (cluster.isEmpty() || !context.source().isLeader().getAsBoolean()) {
            cachedPosition = Optional.empty();
            setState(ProjectionState.STANDBY, "");
            return false;
        }
        ProjectionPosition position = loadPosition(cluster.get());
        if (!position.clusterId().equals(cluster.get())) {
            refuse(
                    "the database holds the rows of cluster " + position.clusterId() + ", this is cluster "
                            + cluster.get(),
                    ": see bin/dlsms projection rebuild --adopt");
            return false;
        }
        overlapStop = overlapStop.filter(found -> found.stillApplies(position));
        if (overlapStop.isPresent()) {
            setState(ProjectionState.STOPPED, overlapStop.get().problem());
            return false;
        }
        if (context.source().appliedIndex().getAsLong() < Math.max(position.appliedIndex(), position.auditedIndex())) {
            setState(ProjectionState.WAITING, "");
            return false;
        }
        return position.isRebuildRequested() ? rebuild(position) : projectNextBatch(position);
    }

    private ProjectionPosition loadPosition(String clusterId) {
        if (cachedPosition.isEmpty()
                || System.nanoTime() - cachedAtNanos
                        > context.limits().pollInterval().toNanos()) {
            cachePosition(context.database().inTransaction(handle -> {
                Optional<ProjectionPosition> found = PositionTable.read(handle);
                if (found.isEmpty()) {
                    PositionTable.initialize(handle, clusterId);
                }
                return found.or(() -> PositionTable.read(handle)).orElseThrow();
            }));
        }
        return cachedPosition.orElseThrow();
    }

    private void cachePosition(ProjectionPosition position) {
        isCleanupDone = isCleanupDone
                && cachedPosition.filter(old -> old.epoch() == position.epoch()).isPresent();
        cachedPosition = Optional.of(position);
        cachedAtNanos = System.nanoTime();
    }

    private void refuse(String problem, String logHint) {
        if (status.state() != ProjectionState.REFUSED || isLogDue()) {
            lastLoggedNanos = System.nanoTime();
            LOG.error("event=projection-refused {}{}", problem, logHint);
        }
        setState(ProjectionState.REFUSED, problem);
    }

    private boolean rebuild(ProjectionPosition position) {
        setState(ProjectionState.REBUILDING, "");
        cachedPosition = Optional.empty();
        var rebuild = new Rebuild(context, position);
        try {
            rebuild.run();
        } catch (RuntimeException e) {
            stopIfOverlap(e, position, rebuild::overlapDiagnosis);
            throw e;
        }
        return true;
    }

    private boolean projectNextBatch(ProjectionPosition position) throws InterruptedException {
        var limits = context.limits();
        long appliedIndex = context.source().appliedIndex().getAsLong();
        Outbox.Batch batch =
                context.source().outbox().after(position.appliedIndex(), batchEntriesMax, limits.bytesMax());
        if (batch.through() < position.appliedIndex()) {
            setState(ProjectionState.WAITING, "");
            return false;
        }
        if (batch.after() > position.appliedIndex()) {
            LOG.warn("event=projection-missed from={} to={}", position.appliedIndex() + 1, batch.after());
            cachedPosition = Optional.empty();
            if (!context.database().inTransaction(handle -> PositionTable.requestRebuild(handle, position))) {
                throw new SupersededException("the position is no longer " + position.appliedIndex());
            }
            return true;
        }
        setProjecting(batch.entries().stream().findFirst().map(OutboxEntry::stamp));
        // Entries without events also advance the position, but at most once per poll interval.
        if (!batch.entries().isEmpty() || batch.through() > position.appliedIndex() && isPositionUpdateDue()) {
            commit(position, batch);
            if (++projectedBatchCount % BATCHES_PER_CLEANUP == 0) {
                cleanUp(position);
            }
            boolean isBatchFull = batch.through() < appliedIndex;
            sleep(isBatchFull ? Duration.ZERO : limits.batchDelay());
            return true;
        }
        return cleanUp(position);
    }

    // A retry is no progress, so a failure is shown until a whole run has succeeded.
    private void setProjecting(Optional<Instant> oldestPendingTime) {
        boolean isFailing = failingSinceNanos.isPresent() && status.state() == ProjectionState.AWAY;
        status = new StatusSnapshot(
                isFailing ? ProjectionState.AWAY : ProjectionState.PROJECTING,
                cachedPosition,
                oldestPendingTime,
                failingSinceNanos,
                isFailing ? status.problem() : "");
    }

    private boolean isPositionUpdateDue() {
        return System.nanoTime() - lastCommitNanos
                > context.limits().pollInterval().toNanos();
    }

    private void commit(ProjectionPosition position, Outbox.Batch batch) {
        RowChanges changes = RowChanges.of(batch.entries(), position.appliedIndex());
        Optional<Instant> lastEntryTime = batch.entries().isEmpty()
                ? Optional.empty()
                : Optional.of(batch.entries().getLast().stamp());
        ProjectionPosition nextPosition = position.advancedTo(batch.through(), lastEntryTime);
        try {
            SortedMap<String, Long> branches = context.database().inTransaction(handle -> {
                if (!PositionTable.advance(handle, position, nextPosition)) {
                    throw new SupersededException("the position is no longer " + position.appliedIndex());
                }
                new RowWriter(handle, position.epoch()).write(changes);
                new HistoryWriter(
                                handle,
                                position.clusterNumber(),
                                context.source().createSealer())
                        .write(batch.entries());
                return ProjectorContext.findChangedBranches(handle, position.epoch(), changes);
            });
            cachePosition(nextPosition);
            isCleanupDone &= AuditAnonymizer.latestCutoff(batch.entries()).isEmpty()
                    && AuditEraser.erasedAccounts(batch.entries()).isEmpty();
            batchEntriesMax =
                    (int) Math.min(2L * batchEntriesMax, context.limits().entriesMax());
            lastCommitNanos = System.nanoTime();
            context.counters().batchCount.incrementAndGet();
            context.counters()
                    .eventCount
                    .addAndGet(batch.entries().stream()
                            .mapToLong(entry -> entry.events().size())
                            .sum());
            setProjecting(Optional.empty());
            context.notifyCommitted(branches);
        } catch (RuntimeException e) {
            batchEntriesMax = Math.max(1, batch.entries().size() / 2);
            stopIfOverlap(
                    e,
                    position,
                    () -> new OverlapDiagnosis(position.epoch(), Optional.empty(), changes.reservations()));
            throw e;
        }
    }

    private void stopIfOverlap(
            RuntimeException error, ProjectionPosition position, Supplier<OverlapDiagnosis> diagnosis) {
        SqlError.of(error).filter(SqlError::isOverlap).ifPresent(sqlError -> {
            OverlapDiagnosis found = diagnosis.get();
            String problem = "a seat is held twice: " + found.describe(context.database())
                    + sqlError.detail().map(d -> "; " + d).orElse("");
            LOG.error("event=projection-stopped index={} {}", position.appliedIndex(), problem);
            overlapStop = Optional.of(new OverlapStop(position.epoch(), found.rebuildEpoch(), problem));
            setState(ProjectionState.STOPPED, problem);
        });
    }

    private boolean cleanUp(ProjectionPosition position) {
        if (!isCleanupDone) {
            AuditSealer sealer = context.source().createSealer();
            int rowsMax = context.limits().rowsMax();
            isCleanupDone = !context.database().inTransaction(handle -> {
                PositionTable.lock(handle);
                return new AuditEraser(handle, position.clusterNumber(), sealer).eraseBatch()
                        || EpochCleanup.deleteBatch(handle, 0, position.epoch(), rowsMax)
                        || new AuditAnonymizer(handle, position.clusterNumber(), sealer).anonymizeBatch()
                        || ErasedAccountCleanup.cleanBatch(handle, position.clusterNumber(), sealer);
            });
        }
        return !isCleanupDone;
    }

    private void onFailure(Throwable error) {
        cachedPosition = Optional.empty();
        boolean isFirstFailure = failingSinceNanos.isEmpty();
        failingSinceNanos = failingSinceNanos.or(() -> Optional.of(System.nanoTime()));
        context.counters().failureCount.incrementAndGet();
        if (error instanceof Error) {
            LOG.error("event=projection-failed", error);
        }
        if (overlapStop.isPresent()) {
            return;
        }
        String problem = SqlError.of(error).map(SqlError::toString).orElseGet(error::toString);
        if (isFirstFailure || isLogDue()) {
            lastLoggedNanos = System.nanoTime();
            LOG.warn("event=projection-failed {}", problem);
            LOG.debug("event=projection-failed", error);
        }
        setState(ProjectionState.AWAY, problem);
        context.database().reset();
    }

    private boolean isLogDue() {
        return System.nanoTime() - lastLoggedNanos > LOG_INTERVAL_NANOS;
    }

    private void setState(ProjectionState state, String problem) {
        boolean isLeader = state != ProjectionState.STANDBY;
        status = new StatusSnapshot(
                state,
                isLeader ? cachedPosition.or(status::position) : Optional.empty(),
                isLeader ? status.oldestPendingTime() : Optional.empty(),
                failingSinceNanos,
                problem);
    }

    private void sleep(Duration duration) throws InterruptedException {
        if (closeSignal.await(duration.toMillis(), TimeUnit.MILLISECONDS)) {
            wakeSignal.drainPermits();
        }
    }

    private boolean isClosing() {
        return closeSignal.getCount() == 0;
    }

    private static Duration min(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    /** Waits briefly for the current transaction, then aborts it. Its events are projected later. */
    @Override
    public void close() {
        closeSignal.countDown();
        wake();
        try {
            if (!thread.join(CLOSE_TIMEOUT)) {
                context.database().close();
                thread.join(CLOSE_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
