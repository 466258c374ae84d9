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
 * Writes committed events to PostgreSQL, exactly once and in order, while this node is the leader. Each transaction
 * begins with a compare-and-set on the position and then writes the rows, so if two nodes both believe they are the
 * leader, only one succeeds. After any failure the position is reread to find out what was committed. Runs on its own
 * thread.
 */
final class Projector implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Projector.class);

    private static final Duration BACKOFF_MIN = Duration.ofMillis(100);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** After this many transactions, some rows from old epochs are deleted, even if more entries are pending. */
    private static final int BATCHES_PER_SWEEP = 16;

    private final Tools tools;
    private final Thread thread;
    private final Semaphore wake = new Semaphore(0);
    private final CountDownLatch closing = new CountDownLatch(1);

    // This field and the non-volatile ones below are confined to the projector's thread.
    private Optional<Position> known = Optional.empty();
    private long knownSince;
    private long movedSince;
    private Optional<Stop> stop = Optional.empty();
    private Optional<Long> failingSince = Optional.empty();
    private boolean swept;
    private int batches;
    private Duration backoff = BACKOFF_MIN;
    private long lastLoggedNanos = System.nanoTime() - REPEAT_NANOS;

    private volatile Situation standing =
            new Situation(ProjectionState.STANDBY, Optional.empty(), Optional.empty(), Optional.empty(), "");

    /**
     * A snapshot of the projector's status, for other threads.
     *
     * @param position the position last read or written; empty if this node is not the leader
     * @param waitsSince the time stamp of the oldest known pending entry
     * @param failingSince the time of the first failure after the last success, by {@link System#nanoTime}
     * @param problem the current error; empty if there is none
     */
    record Situation(
            ProjectionState state,
            Optional<Position> position,
            Optional<Instant> waitsSince,
            Optional<Long> failingSince,
            String problem) {}

    /**
     * Records that PostgreSQL rejected overlapping reservations for a seat. Only a rebuild can resume the projection.
     *
     * @param epoch the epoch that readers see
     * @param building the epoch that a rebuild was writing; a new rebuild request removes it from the position
     */
    private record Stop(long epoch, Optional<Long> building, String problem) {

        /** Returns whether the projector must stay stopped, because no rebuild has been requested since. */
        boolean holds(Position position) {
            return position.epoch() == epoch
                    && (building.isEmpty()
                            ? !position.rebuildWanted()
                            : position.rebuilding().equals(building));
        }
    }

    Projector(Tools tools) {
        this.tools = tools;
        this.thread = Threads.named("projector").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /** Wakes the projector to check for work. Thread-safe and non-blocking. */
    void wake() {
        if (wake.availablePermits() == 0) {
            wake.release();
        }
    }

    /** Returns the latest status. Thread-safe. */
    Situation standing() {
        return standing;
    }

    private void run() {
        try {
            while (!isClosing()) {
                attempt();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void attempt() throws InterruptedException {
        try {
            if (!runOnce() && !isClosing()) {
                wake.tryAcquire(tools.limits().poll().toMillis(), TimeUnit.MILLISECONDS);
            }
            wake.drainPermits();
        } catch (Superseded e) {
            LOG.info("event=projection-superseded why=\"{}\"", e.getMessage());
            known = Optional.empty();
            sleep(BACKOFF_MIN);
        } catch (RuntimeException | Error e) {
            if (!isClosing()) {
                failed(e);
                sleep(backoff);
                backoff = min(backoff.multipliedBy(2), tools.limits().backoffMax());
            }
        }
    }

    /** @return whether more work may be available immediately */
    private boolean runOnce() throws InterruptedException {
        Optional<String> cluster = tools.source().cluster().get();
        if (cluster.isEmpty() || !tools.source().leads().getAsBoolean()) {
            known = Optional.empty();
            failingSince = Optional.empty();
            setState(ProjectionState.STANDBY, "");
            return false;
        }
        Position position = position(cluster.get());
        backoff = BACKOFF_MIN;
        failingSince = Optional.empty();
        if (!position.clusterId().equals(cluster.get())) {
            refuse(position, cluster.get());
            return false;
        }
        stop = stop.filter(found -> found.holds(position));
        if (stop.isPresent()) {
            setState(ProjectionState.STOPPED, stop.get().problem());
            return false;
        }
        if (tools.source().applied().getAsLong() < Math.max(position.applied(), position.audited())) {
            setState(ProjectionState.WAITING, "");
            return false;
        }
        return position.rebuildWanted() ? rebuild(position) : project(position);
    }

    private Position position(String clusterId) {
        if (known.isEmpty()
                || System.nanoTime() - knownSince > tools.limits().poll().toNanos()) {
            rememberPosition(tools.database().inTransaction(handle -> {
                Optional<Position> found = Positions.read(handle);
                if (found.isEmpty()) {
                    Positions.begin(handle, clusterId);
                }
                return found.or(() -> Positions.read(handle)).orElseThrow();
            }));
        }
        return known.orElseThrow();
    }

    private void rememberPosition(Position position) {
        swept = swept && known.filter(old -> old.epoch() == position.epoch()).isPresent();
        known = Optional.of(position);
        knownSince = System.nanoTime();
    }

    private void refuse(Position position, String ours) {
        String problem = "the database holds the rows of cluster " + position.clusterId() + ", this is cluster " + ours;
        if (standing.state() != ProjectionState.REFUSED || isTimeToRepeat()) {
            lastLoggedNanos = System.nanoTime();
            LOG.error("event=projection-refused {}: see bin/dlsms projection rebuild --adopt", problem);
        }
        setState(ProjectionState.REFUSED, problem);
    }

    private boolean rebuild(Position position) {
        setState(ProjectionState.REBUILDING, "");
        known = Optional.empty();
        var rebuild = new Rebuild(tools, position);
        try {
            rebuild.run();
        } catch (RuntimeException e) {
            stopAtOverlap(e, position, rebuild::overlap);
            throw e;
        }
        return true;
    }

    private boolean project(Position position) throws InterruptedException {
        var limits = tools.limits();
        long applied = tools.source().applied().getAsLong();
        Outbox.Batch batch = tools.source().outbox().after(position.applied(), limits.entriesMax(), limits.bytesMax());
        if (batch.through() < position.applied()) {
            setState(ProjectionState.WAITING, "");
            return false;
        }
        if (batch.after() > position.applied()) {
            LOG.warn("event=projection-missed from={} to={}", position.applied() + 1, batch.after());
            known = Optional.empty();
            if (!tools.database().inTransaction(handle -> Positions.wantRebuild(handle, position))) {
                throw new Superseded("the position is no longer " + position.applied());
            }
            return true;
        }
        projecting(batch.entries().stream().findFirst().map(OutboxEntry::stamp));
        // Entries without events also advance the position, but at most once per poll interval.
        if (!batch.entries().isEmpty() || batch.through() > position.applied() && isTimeToMove()) {
            commit(position, batch);
            if (++batches % BATCHES_PER_SWEEP == 0) {
                sweep(position);
            }
            boolean full = batch.through() < applied;
            sleep(full ? Duration.ZERO : limits.pace());
            return true;
        }
        return sweep(position);
    }

    private void projecting(Optional<Instant> waitsSince) {
        standing = new Situation(ProjectionState.PROJECTING, known, waitsSince, Optional.empty(), "");
    }

    private boolean isTimeToMove() {
        return System.nanoTime() - movedSince > tools.limits().poll().toNanos();
    }

    private void commit(Position position, Outbox.Batch batch) {
        Delta delta = Delta.of(batch.entries(), position.applied());
        Optional<Instant> stamp = batch.entries().isEmpty()
                ? Optional.empty()
                : Optional.of(batch.entries().getLast().stamp());
        Position next = position.at(batch.through(), stamp);
        try {
            SortedMap<String, Long> branches = tools.database().inTransaction(handle -> {
                if (!Positions.advance(handle, position, next)) {
                    throw new Superseded("the position is no longer " + position.applied());
                }
                new RowWriter(handle, position.epoch()).write(delta);
                new HistoryWriter(handle, position.cluster(), tools.source().seal()).write(batch.entries());
                return Tools.branches(handle, position.epoch(), delta);
            });
            rememberPosition(next);
            swept &= OldNames.droppedBefore(batch.entries()).isEmpty();
            movedSince = System.nanoTime();
            tools.figures().batches.incrementAndGet();
            tools.figures()
                    .events
                    .addAndGet(batch.entries().stream()
                            .mapToLong(entry -> entry.events().size())
                            .sum());
            projecting(Optional.empty());
            tools.committed(branches);
        } catch (RuntimeException e) {
            stopAtOverlap(e, position, () -> new Overlap(position.epoch(), Optional.empty(), delta.reservations()));
            throw e;
        }
    }

    private void stopAtOverlap(RuntimeException error, Position position, Supplier<Overlap> overlap) {
        SqlTrouble.of(error).filter(SqlTrouble::isOverlap).ifPresent(trouble -> {
            Overlap found = overlap.get();
            String problem = "a seat is held twice: " + found.rows(tools.database())
                    + trouble.detail().map(d -> "; " + d).orElse("");
            LOG.error("event=projection-stopped index={} {}", position.applied(), problem);
            stop = Optional.of(new Stop(position.epoch(), found.building(), problem));
            setState(ProjectionState.STOPPED, problem);
        });
    }

    private boolean sweep(Position position) {
        if (!swept) {
            Optional<AuditSeal> seal = tools.source().seal();
            int rowsMax = tools.limits().rowsMax();
            swept = !tools.database()
                    .inTransaction(handle -> Sweep.some(handle, 0, position.epoch(), rowsMax)
                            || new OldNames(handle, position.cluster(), seal).dropSome()
                            || ErasedGroups.dropSome(handle, position.cluster(), seal));
        }
        return !swept;
    }

    private void failed(Throwable error) {
        known = Optional.empty();
        failingSince = failingSince.or(() -> Optional.of(System.nanoTime()));
        tools.figures().failures.incrementAndGet();
        if (error instanceof Error) {
            LOG.error("event=projection-failed", error);
        }
        if (stop.isPresent()) {
            return;
        }
        String problem = SqlTrouble.of(error).map(SqlTrouble::toString).orElseGet(error::toString);
        if (standing.state() != ProjectionState.AWAY || isTimeToRepeat()) {
            lastLoggedNanos = System.nanoTime();
            LOG.warn("event=projection-failed {}", problem);
            LOG.debug("event=projection-failed", error);
        }
        setState(ProjectionState.AWAY, problem);
        tools.database().beginAnew();
    }

    private boolean isTimeToRepeat() {
        return System.nanoTime() - lastLoggedNanos > REPEAT_NANOS;
    }

    private void setState(ProjectionState state, String problem) {
        boolean leads = state != ProjectionState.STANDBY;
        standing = new Situation(
                state,
                leads ? known.or(standing::position) : Optional.empty(),
                leads ? standing.waitsSince() : Optional.empty(),
                failingSince,
                problem);
    }

    private void sleep(Duration length) throws InterruptedException {
        if (closing.await(length.toMillis(), TimeUnit.MILLISECONDS)) {
            wake.drainPermits();
        }
    }

    private boolean isClosing() {
        return closing.getCount() == 0;
    }

    private static Duration min(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    /** Waits briefly for the current transaction, then aborts it. Its events are projected later. */
    @Override
    public void close() {
        closing.countDown();
        wake();
        try {
            if (!thread.join(CLOSE_LIMIT)) {
                tools.database().close();
                thread.join(CLOSE_LIMIT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
