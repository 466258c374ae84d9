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
     * The maximum number of concurrent exports per node. Exports are expensive, because each one searches the disk and
     * the whole audit log. Users and staff have separate limits, so that students' exports cannot block an export by
     * staff.
     */
    private static final int CONCURRENT_EXPORTS_MAX = 1;

    private static final long RETRY_DELAY_MILLIS = 2_000;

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
                        Result.failed(new Failure.Busy("personalFilesMax", RETRY_DELAY_MILLIS)));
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

    /**
     * Returns the audit log rows about the user. If the user has been erased, the outbox is skipped, because the events
     * there still contain the user's name.
     */
    private CompletableFuture<AuditLog.PersonalRows> readAuditRows(Call call, User user) {
        return auditLog.findRowsAbout(
                user.id(), user.isErased() ? 0 : PersonalDataCollector.scanLimitFor(call), AUDIT_ROWS_MAX);
    }
}
