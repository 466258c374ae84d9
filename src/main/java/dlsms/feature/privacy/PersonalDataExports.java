package dlsms.feature.privacy;

import dlsms.core.model.User;
import dlsms.core.model.value.Permission;
import dlsms.core.model.value.UserId;
import dlsms.feature.audit.AuditLog;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Exports one person's data from the nodes and from PostgreSQL. Thread-safe. */
public final class PersonalDataExports {

    /** The maximum number of audit log rows in one export. */
    public static final int AUDIT_ROWS_MAX = 10_000;

    /**
     * The limit of concurrent exports per node, because each searches the disk and the whole audit log. It applies
     * separately to users and to staff, so that students cannot prevent staff from answering a request.
     */
    private static final int CONCURRENT_EXPORTS_MAX = 1;

    private static final long RETRY_MILLIS = 2_000;

    private final PersonalDataCollector collector;
    private final AuditLog auditLog;
    private final Semaphore userPermits = new Semaphore(CONCURRENT_EXPORTS_MAX);
    private final Semaphore staffPermits = new Semaphore(CONCURRENT_EXPORTS_MAX);

    public PersonalDataExports(PersonalDataCollector collector, AuditLog auditLog) {
        this.collector = collector;
        this.auditLog = auditLog;
    }

    public record Export(PersonalDataCollector.PersonalRecords records, AuditLog.PersonalRows audit) {}

    public CompletableFuture<Result<Export>> export(Call call, UserId user) {
        Semaphore permits = call.actor().rights().has(Permission.ADMINISTER) ? staffPermits : userPermits;
        return Inputs.check(Inputs.checkMayQueryUser(call, user)).then(valid -> {
            if (!permits.tryAcquire()) {
                return CompletableFuture.completedFuture(
                        Result.failed(new Failure.Busy("personalFilesMax", RETRY_MILLIS)));
            }
            return CompletableFuture.completedFuture(user)
                    .thenCompose(any -> collect(call, user))
                    .whenComplete((result, error) -> permits.release());
        });
    }

    private CompletableFuture<Result<Export>> collect(Call call, UserId user) {
        return collector
                .collect(call, user)
                .thenCompose(result -> result.then(found -> readAuditRows(call, found.user())
                        .thenApply(audit -> new Result.Ok<>(new Export(found, audit), result.basis()))));
    }

    /** Returns the user's audit rows. The outbox is not searched for an erased user, because it still has the name. */
    private CompletableFuture<AuditLog.PersonalRows> readAuditRows(Call call, User user) {
        return auditLog.findRowsAbout(
                user.id(), user.isErased() ? 0 : PersonalDataCollector.scanLimitFor(call), AUDIT_ROWS_MAX);
    }
}
