package dlsms.feature.privacy;

import dlsms.core.seat.User;
import dlsms.core.seat.value.UserId;
import dlsms.feature.audit.AuditLog;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Result;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Joins what the nodes and PostgreSQL store about one person. Any thread. */
public final class PersonalFiles {

    /** The most rows of the audit log in one file. */
    public static final int AUDIT_ROWS_MAX = 10_000;

    /**
     * Each file searches the disk and the whole audit log. A node therefore makes one at a time for people themselves
     * and one for staff, so that students can't keep staff from answering a request.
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
        Semaphore turns = call.actor().staff() ? forStaff : forPeople;
        return StoredData.permitted(call, user).then(fine -> {
            if (!turns.tryAcquire()) {
                return CompletableFuture.completedFuture(
                        Result.failed(new Failure.Busy("personalFilesMax", RETRY_MILLIS)));
            }
            return CompletableFuture.completedFuture(user)
                    .thenCompose(any -> collect(call, user))
                    .whenComplete((result, error) -> turns.release());
        });
    }

    private CompletableFuture<Result<File>> collect(Call call, UserId user) {
        return stored.of(call, user)
                .thenCompose(result -> result.then(found -> audit(call, found.user())
                        .thenApply(audit -> new Result.Ok<>(new File(found, audit), result.basis()))));
    }

    /** The outbox still has the name of somebody who was erased, so it isn't searched for them. */
    private CompletableFuture<AuditLog.PersonalRows> audit(Call call, User user) {
        return auditLog.of(user.id(), user.isErased() ? 0 : StoredData.searchedMax(call), AUDIT_ROWS_MAX);
    }
}
