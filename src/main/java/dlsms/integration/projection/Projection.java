package dlsms.integration.projection;

import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * Copies committed data to PostgreSQL. A background thread writes the events while this node is the leader. PostgreSQL
 * may be unreachable for any length of time. Thread-safe.
 */
public final class Projection implements AutoCloseable {

    private final ProjectionSource source;
    private final PostgresUrl url;
    private final Database database;
    private final ProjectionCounters counters = new ProjectionCounters();
    private final Projector projector;

    /**
     * Creates the projection without connecting.
     *
     * @param afterCommit called on the projector's thread after PostgreSQL has confirmed a commit. Its argument maps
     *     each changed branch to the log index of the branch's last change
     */
    public Projection(
            PostgresUrl url,
            ProjectionSource source,
            ProjectionLimits limits,
            Consumer<SortedMap<String, Long>> afterCommit) {
        this.source = source;
        this.url = url;
        this.database = new Database(url, source.nodeName());
        this.projector = new Projector(new ProjectorContext(source, database, limits, counters, afterCommit));
    }

    public void start() {
        projector.start();
    }

    /** Signals that there are new events. Doesn't block. */
    public void wake() {
        projector.wake();
    }

    /**
     * Returns the status that the projector last observed, without querying PostgreSQL.
     *
     * @param clock used to measure the lag
     */
    public ProjectionStatus status(InstantSource clock) {
        Projector.StatusSnapshot status = projector.status();
        Optional<Long> index = status.position().map(ProjectionPosition::appliedIndex);
        long lagEntries = index.map(at -> Math.max(0, source.appliedIndex().getAsLong() - at))
                .orElse(0L);
        Duration lagTime =
                index.isPresent() && lagEntries == 0 ? Duration.ZERO : computeLagTime(status, clock.instant());
        return new ProjectionStatus(
                status.state(),
                url.toString(),
                index,
                lagEntries,
                lagTime,
                status.position().map(ProjectionPosition::epoch).orElse(0L),
                counters.rowsRebuilt.get(),
                status.problem());
    }

    // Returns how long the oldest pending entry has waited. If PostgreSQL is unavailable and that entry is unknown,
    // returns the time since the first failure instead, as a lower bound.
    private static Duration computeLagTime(Projector.StatusSnapshot status, Instant now) {
        Optional<Instant> pendingSince = status.oldestPendingTime();
        if (pendingSince.isEmpty() && status.state() == ProjectionState.AWAY) {
            return status.failingSinceNanos()
                    .map(nanos -> Duration.ofNanos(System.nanoTime() - nanos))
                    .orElse(Duration.ZERO);
        }
        if (pendingSince.isEmpty() && status.state() != ProjectionState.PROJECTING) {
            pendingSince = status.position().flatMap(ProjectionPosition::appliedAt);
        }
        return pendingSince
                .map(from -> Duration.between(from, now))
                .filter(length -> !length.isNegative())
                .orElse(Duration.ZERO);
    }

    public ProjectionStatistics statistics() {
        return counters.snapshot();
    }

    /**
     * Makes the leader's projector rewrite all rows. A rebuild in progress is restarted.
     *
     * @param adopt true to rebuild even if the database has another cluster's rows or is ahead of this node's state
     */
    public void rebuild(boolean adopt) {
        String clusterId = source.clusterId().get().orElseThrow(() -> new IllegalStateException("no cluster yet"));
        database.inTransaction(handle -> {
            ProjectionPosition position = PositionTable.read(handle).orElseGet(() -> {
                PositionTable.initialize(handle, clusterId);
                return PositionTable.read(handle).orElseThrow();
            });
            boolean isOwnCluster = position.clusterId().equals(clusterId);
            long appliedIndex = source.appliedIndex().getAsLong();
            if (isOwnCluster
                    && (!adopt || Math.max(position.appliedIndex(), position.auditedIndex()) <= appliedIndex)) {
                PositionTable.requestRebuild(handle);
            } else if (adopt) {
                PositionTable.adoptDatabase(handle, clusterId, appliedIndex);
            } else {
                throw new IllegalArgumentException(
                        "the database holds the rows of cluster " + position.clusterId() + ": --adopt gives them up");
            }
            return position;
        });
        projector.wake();
    }

    /**
     * Compares PostgreSQL with this node's state, row by row, without pausing either. Takes seconds per million rows.
     *
     * @param timeout how long to wait for both to reach the same log index
     * @param checkWholeHistory true to check the seals of the whole audit log, false for its newest rows only
     * @throws IllegalStateException if no comparison is possible; the message says why
     */
    public VerificationReport verify(Duration timeout, boolean checkWholeHistory) {
        return new Verification(source, database, timeout, checkWholeHistory).run();
    }

    /** Compares PostgreSQL with this node's state, checking the seals of only the newest audit log rows. */
    public VerificationReport verify(Duration timeout) {
        return verify(timeout, false);
    }

    /** Searches the audit log. */
    public List<AuditEntry> searchAudit(AuditQuery query) {
        return database.inTransaction(handle -> AuditSearch.find(handle, query));
    }

    /** Returns the newest audit log rows about one user. */
    public PersonalAuditRow.Rows findAuditRowsOfUser(UserId user, int rowsMax) {
        return database.inTransaction(handle -> PersonalAuditRow.find(handle, user, rowsMax));
    }

    /** Returns the next block of the audit log for a backup, or empty at its end. */
    public Optional<String> exportNextBlock(ActivityExport export) {
        return database.inSnapshot(export::readNextBlock).map(export::encode);
    }

    /** Fills gaps in the audit log from a block of a backup. Returns false if it must be repeated later. */
    public boolean importBlock(ActivityImport activity, String block) {
        long outboxStart = source.outbox().completeAfter();
        return database.inTransaction(handle -> activity.write(handle, block, outboxStart));
    }

    /** Describes an error in one line that contains no row data. */
    public static String describe(Throwable error) {
        return SqlError.of(error).map(SqlError::toString).orElseGet(error::toString);
    }

    @Override
    public void close() {
        projector.close();
        database.close();
    }
}
