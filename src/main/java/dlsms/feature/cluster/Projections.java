package dlsms.feature.cluster;

import dlsms.core.model.value.UserId;
import dlsms.integration.projection.ActivityExport;
import dlsms.integration.projection.AuditEntry;
import dlsms.integration.projection.AuditQuery;
import dlsms.integration.projection.PersonalAuditRow;
import dlsms.integration.projection.Projection;
import dlsms.integration.projection.ProjectionStatus;
import dlsms.integration.projection.VerificationReport;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Inspects, verifies and rebuilds the PostgreSQL projection, and queries its audit log. Thread-safe. */
public final class Projections {

    /** The maximum number of concurrent verifications per node. Each verification reads all rows. */
    public static final int VERIFICATIONS_MAX = 1;

    private static final Logger LOG = LoggerFactory.getLogger(Projections.class);

    /** How long a verification waits for PostgreSQL and the state to reach the same log index. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);

    private final Gateway gateway;
    private final Optional<Projection> projection;
    private final Semaphore verificationPermits = new Semaphore(VERIFICATIONS_MAX);

    /** @param projection empty if the node runs without PostgreSQL */
    public Projections(Gateway gateway, Optional<Projection> projection) {
        this.gateway = gateway;
        this.projection = projection;
    }

    /** Returns the projection's status, or empty if the node runs without PostgreSQL. */
    public Optional<ProjectionStatus> status() {
        return projection.map(database -> database.status(gateway::now));
    }

    /**
     * Asks the current leader to rewrite all rows.
     *
     * @param adoptForeignRows whether to rebuild even if the database holds another cluster's rows
     */
    public void rebuild(boolean adoptForeignRows) {
        withProjection(database -> {
            database.rebuild(adoptForeignRows);
            return database;
        });
    }

    /** Returns whether the node was started with PostgreSQL. */
    public boolean hasDatabase() {
        return projection.isPresent();
    }

    /** Returns the audit log entries that match the query. */
    public List<AuditEntry> audit(AuditQuery query) {
        return withProjection(database -> database.searchAudit(query));
    }

    public PersonalAuditRow.Rows auditOf(UserId user, int rowsMax) {
        return withProjection(database -> database.findAuditRowsOfUser(user, rowsMax));
    }

    /** Returns the next block of the activity log for a backup, or empty at its end. */
    public Optional<String> exportNextBlock(ActivityExport export) {
        return withProjection(database -> database.exportNextBlock(export));
    }

    /**
     * Compares PostgreSQL with this node's state, row by row. Fails with Busy if {@link #VERIFICATIONS_MAX}
     * verifications are running.
     *
     * @param wholeHistory whether to check the whole audit log for tampering, rather than only its newest rows
     */
    public VerificationReport verify(boolean wholeHistory) {
        if (!verificationPermits.tryAcquire()) {
            throw new FailureException(new Failure.Busy("verificationsMax"));
        }
        try {
            return withProjection(database -> database.verify(CATCH_UP_TIMEOUT, wholeHistory));
        } finally {
            verificationPermits.release();
        }
    }

    // Runs the work, and reports a PostgreSQL error as a temporary failure rather than as a fault of the node.
    private <R> R withProjection(Function<Projection, R> work) {
        Projection database = projection.orElseThrow(
                () -> new FailureException(new Failure.NotNow("this node was started without --postgres")));
        try {
            return work.apply(database);
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw new FailureException(new Failure.NotNow(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.warn("event=projection-call-failed {}", Projection.describe(e));
            throw new FailureException(new Failure.NotNow("PostgreSQL: " + Projection.describe(e)));
        }
    }
}
