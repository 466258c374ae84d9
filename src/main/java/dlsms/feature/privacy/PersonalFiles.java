package dlsms.feature.privacy;

import dlsms.core.seat.User;
import dlsms.core.seat.value.Permission;
import dlsms.core.seat.value.UserId;
import dlsms.feature.audit.AuditLog;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Combines what the nodes and PostgreSQL store about one person into an export. Thread-safe. */
public final class PersonalFiles {

    /** The maximum number of audit log rows in one export. */
    public static final int AUDIT_ROWS_MAX = 10_000;

    /**
     * The limit of concurrent exports per node, because each searches the disk and the whole audit log. It applies
     * separately to users and to staff, so that students cannot prevent staff from answering a request.
     */
    private static final int PERSONAL_FILES_MAX = 1;

    private static final long RETRY_MILLIS = 2_000;

    private final StoredData stored;
    private final AuditLog auditLog;
    private final Semaphore forPeople = new Semaphore(PERSONAL_FILES_MAX);
    private final Semaphore forStaff = new Semaphore(PERSONAL_FILES_MAX);

    public PersonalFiles(StoredData stored, AuditLog auditLog) {
        this.stored = stored;
        this.auditLog = auditLog;
    }

    public record File(StoredData.Found found, AuditLog.PersonalRows audit) {}

    public CompletableFuture<Result<File>> of(Call call, UserId user) {
        Semaphore permits = call.actor().rights().has(Permission.ADMINISTER) ? forStaff : forPeople;
        return Inputs.check(Inputs.mayAskFor(call, user)).then(valid -> {
            if (!permits.tryAcquire()) {
                return CompletableFuture.completedFuture(
                        Result.failed(new Failure.Busy("personalFilesMax", RETRY_MILLIS)));
            }
            return CompletableFuture.completedFuture(user)
                    .thenCompose(any -> collect(call, user))
                    .whenComplete((result, error) -> permits.release());
        });
    }

    private CompletableFuture<Result<File>> collect(Call call, UserId user) {
        return stored.of(call, user)
                .thenCompose(result -> result.then(found -> audit(call, found.user())
                        .thenApply(audit -> new Result.Ok<>(new File(found, audit), result.basis()))));
    }

    /** Returns the user's audit rows. The outbox is not searched for an erased user, because it still has the name. */
    private CompletableFuture<AuditLog.PersonalRows> audit(Call call, User user) {
        return auditLog.of(user.id(), user.isErased() ? 0 : StoredData.searchedMax(call), AUDIT_ROWS_MAX);
    }
}
