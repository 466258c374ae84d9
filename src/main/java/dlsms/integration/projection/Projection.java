package dlsms.integration.projection;

import dlsms.core.seat.value.UserId;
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

    private final Source source;
    private final PostgresUrl url;
    private final Database database;
    private final Figures figures = new Figures();
    private final Projector projector;

    /**
     * Creates the projection without connecting.
     *
     * @param afterCommit called on the projector's thread after each known commit, with the changed branches and the
     *     index of each one's last change
     */
    public Projection(
            PostgresUrl url, Source source, ProjectionLimits limits, Consumer<SortedMap<String, Long>> afterCommit) {
        this.source = source;
        this.url = url;
        this.database = new Database(url, source.node());
        this.projector = new Projector(new Tools(source, database, limits, figures, afterCommit));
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
        Projector.Situation standing = projector.standing();
        Optional<Long> index = standing.position().map(Position::applied);
        long lag =
                index.map(at -> Math.max(0, source.applied().getAsLong() - at)).orElse(0L);
        Duration waited = index.isPresent() && lag == 0 ? Duration.ZERO : waited(standing, clock.instant());
        return new ProjectionStatus(
                standing.state(),
                url.toString(),
                index,
                lag,
                waited,
                standing.position().map(Position::epoch).orElse(0L),
                figures.rowsRebuilt.get(),
                standing.problem());
    }

    // Returns the lag. If the oldest pending entry is unknown, the time since the first failure is a lower bound.
    private static Duration waited(Projector.Situation standing, Instant now) {
        Optional<Instant> since = standing.waitsSince();
        if (since.isEmpty() && standing.state() == ProjectionState.AWAY) {
            return standing.failingSince()
                    .map(nanos -> Duration.ofNanos(System.nanoTime() - nanos))
                    .orElse(Duration.ZERO);
        }
        if (since.isEmpty() && standing.state() != ProjectionState.PROJECTING) {
            since = standing.position().flatMap(Position::appliedAt);
        }
        return since.map(from -> Duration.between(from, now))
                .filter(length -> !length.isNegative())
                .orElse(Duration.ZERO);
    }

    public ProjectionFigures figures() {
        return figures.now();
    }

    /**
     * Makes the leader's projector rewrite all rows. A rebuild in progress is restarted.
     *
     * @param adopt true to rebuild even if the database has another cluster's rows or an impossible position
     */
    public void rebuild(boolean adopt) {
        String cluster = source.cluster().get().orElseThrow(() -> new IllegalStateException("no cluster yet"));
        database.inTransaction(handle -> {
            Position position = Positions.read(handle).orElseGet(() -> {
                Positions.begin(handle, cluster);
                return Positions.read(handle).orElseThrow();
            });
            boolean ours = position.clusterId().equals(cluster);
            long applied = source.applied().getAsLong();
            if (ours && (!adopt || Math.max(position.applied(), position.audited()) <= applied)) {
                Positions.wantRebuild(handle);
            } else if (adopt) {
                Positions.adopt(handle, cluster, applied);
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
     * @param patience how long to wait for both to reach the same log index
     * @param wholeHistory true to check the seals of the whole audit log, false for its newest rows only
     * @throws IllegalStateException if no comparison is possible; the message says why
     */
    public VerificationReport verify(Duration patience, boolean wholeHistory) {
        return new Verification(source, database, patience, wholeHistory).run();
    }

    /** Compares PostgreSQL with this node's state, checking the seals of only the newest audit log rows. */
    public VerificationReport verify(Duration patience) {
        return verify(patience, false);
    }

    /** Searches the audit log. */
    public List<AuditEntry> audit(AuditQuery query) {
        return database.inTransaction(handle -> AuditSearch.find(handle, query));
    }

    /** Returns the newest audit log rows about one user. Scans the whole log. */
    public PersonalAudit.Rows auditOf(UserId user, int rowsMax) {
        return database.inTransaction(handle -> PersonalAudit.find(handle, user, rowsMax));
    }

    /** Describes an error in one line that contains no row data. */
    public static String describe(Throwable error) {
        return SqlTrouble.of(error).map(SqlTrouble::toString).orElseGet(error::toString);
    }

    @Override
    public void close() {
        projector.close();
        database.close();
    }
}
