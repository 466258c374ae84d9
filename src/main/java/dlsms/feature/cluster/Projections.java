package dlsms.feature.cluster;

import dlsms.core.seat.value.UserId;
import dlsms.integration.projection.AuditEntry;
import dlsms.integration.projection.AuditQuery;
import dlsms.integration.projection.PersonalAudit;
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

/** What operators look at and do about PostgreSQL. Any thread. */
public final class Projections {

    /** At one time on one node: each reads all rows. */
    public static final int VERIFICATIONS_MAX = 1;

    private static final Logger LOG = LoggerFactory.getLogger(Projections.class);

    /** For PostgreSQL and the state to come equally far. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Gateway gateway;
    private final Optional<Projection> projection;
    private final Semaphore verifications = new Semaphore(VERIFICATIONS_MAX);

    /** @param projection absent: the node knows of no PostgreSQL */
    public Projections(Gateway gateway, Optional<Projection> projection) {
        this.gateway = gateway;
        this.projection = projection;
    }

    /** Absent: the node knows of no PostgreSQL. */
    Optional<ProjectionStatus> status() {
        return projection.map(known -> known.status(gateway::now));
    }

    /**
     * Has all rows written anew, by whichever node leads.
     *
     * @param adopt also where the database holds another cluster's rows
     */
    public CompletableFuture<Result<Inputs.Fine>> rebuild(boolean adopt) {
        return with(known -> {
            known.rebuild(adopt);
            return new Inputs.Fine();
        });
    }

    /** Whether the node was started with PostgreSQL. */
    public boolean hasDatabase() {
        return projection.isPresent();
    }

    /** Entries of the audit log. */
    public CompletableFuture<Result<List<AuditEntry>>> audit(AuditQuery query) {
        return with(known -> known.audit(query));
    }

    public CompletableFuture<Result<PersonalAudit.Rows>> auditOf(UserId user, int rowsMax) {
        return with(known -> known.auditOf(user, rowsMax));
    }

    /**
     * Compares PostgreSQL with this node's state, row by row; Busy where {@link #VERIFICATIONS_MAX} are under way.
     *
     * @param wholeHistory looks whether somebody has changed the audit log in all of it, not in its newest rows
     */
    public CompletableFuture<Result<VerificationReport>> verify(boolean wholeHistory) {
        if (!verifications.tryAcquire()) {
            return CompletableFuture.completedFuture(Result.failed(new Failure.Busy("verificationsMax")));
        }
        return with(known -> known.verify(PATIENCE, wholeHistory))
                .whenComplete((result, error) -> verifications.release());
    }

    private <R> CompletableFuture<Result<R>> with(Function<Projection, R> work) {
        return projection
                .map(Result::ok)
                .orElseGet(() -> Result.failed(new Failure.NotNow("this node was started without --postgres")))
                .then(known -> gateway.aside(() -> tried(() -> work.apply(known))));
    }

    // PostgreSQL's trouble is nothing that is wrong with the node.
    private <R> Result<R> tried(Supplier<R> work) {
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
