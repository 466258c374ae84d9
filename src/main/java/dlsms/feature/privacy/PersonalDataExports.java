package dlsms.feature.privacy;

import dlsms.core.model.value.Permission;
import dlsms.core.model.value.UserId;
import dlsms.feature.audit.AuditLog;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Inputs;
import java.util.concurrent.Semaphore;

/** Exports one person's data from the nodes and from PostgreSQL. Thread-safe. */
public final class PersonalDataExports {

    /** The maximum number of audit log rows in one export. */
    public static final int AUDIT_ROWS_MAX = 10_000;

    /**
     * The maximum number of concurrent exports per node. It is low because the first export after a start reads the
     * whole history. Students and staff have separate limits, so that students cannot block the staff's exports.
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

    public Export export(Call call, UserId user) {
        Semaphore permits = call.actor().rights().has(Permission.ADMINISTER) ? staffPermits : userPermits;
        Inputs.check(Inputs.checkMayQueryUser(call, user));
        if (!permits.tryAcquire()) {
            throw new FailureException(new Failure.Busy("personalFilesMax", RETRY_DELAY_MILLIS));
        }
        try {
            PersonalDataCollector.PersonalRecords records = collector.collect(call, user);
            return new Export(records, auditLog.findRowsAbout(records.user(), AUDIT_ROWS_MAX));
        } finally {
            permits.release();
        }
    }
}
