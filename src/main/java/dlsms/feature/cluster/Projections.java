package dlsms.feature.cluster;

import dlsms.core.model.value.UserId;
import dlsms.integration.projection.AuditEntry;
import dlsms.integration.projection.AuditQuery;
import dlsms.integration.projection.PersonalAuditRow;
import dlsms.integration.projection.Projection;
import dlsms.integration.projection.ProjectionStatus;
import dlsms.integration.projection.VerificationReport;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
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
    public CompletableFuture<Result<Inputs.Success>> rebuild(boolean adoptForeignRows) {
        return withProjection(database -> {
            database.rebuild(adoptForeignRows);
            return new Inputs.Success();
        });
    }

    /** Returns whether the node was started with PostgreSQL. */
    public boolean hasDatabase() {
        return projection.isPresent();
    }

    /** Returns the audit log entries that match the query. */
    public CompletableFuture<Result<List<AuditEntry>>> audit(AuditQuery query) {
        return withProjection(database -> database.searchAudit(query));
    }

    public CompletableFuture<Result<PersonalAuditRow.Rows>> auditOf(UserId user, int rowsMax) {
        return withProjection(database -> database.findAuditRowsOfUser(user, rowsMax));
    }

    /**
     * Compares PostgreSQL with this node's state, row by row. Fails with Busy if {@link #VERIFICATIONS_MAX}
     * verifications are running.
     *
     * @param wholeHistory whether to check the whole audit log for tampering, rather than only its newest rows
     */
    public CompletableFuture<Result<VerificationReport>> verify(boolean wholeHistory) {
        if (!verificationPermits.tryAcquire()) {
            return CompletableFuture.completedFuture(Result.failed(new Failure.Busy("verificationsMax")));
        }
        return withProjection(database -> database.verify(CATCH_UP_TIMEOUT, wholeHistory))
                .whenComplete((result, error) -> verificationPermits.release());
    }

    private <R> CompletableFuture<Result<R>> withProjection(Function<Projection, R> work) {
        return projection
                .map(Result::ok)
                .orElseGet(() -> Result.failed(new Failure.NotNow("this node was started without --postgres")))
                .then(database -> gateway.runAsync(() -> runCatchingErrors(() -> work.apply(database))));
    }

    // Runs the work, and reports a PostgreSQL error as a temporary failure rather than as a fault of the node.
    private <R> Result<R> runCatchingErrors(Supplier<R> work) {
        try {
            return new Result.Ok<>(work.get(), gateway.appliedIndex());
        } catch (IllegalStateException | IllegalArgumentException e) {
            return Result.failed(new Failure.NotNow(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.warn("event=projection-call-failed {}", Projection.describe(e));
            return Result.failed(new Failure.NotNow("PostgreSQL: " + Projection.describe(e)));
        }
    }
}
