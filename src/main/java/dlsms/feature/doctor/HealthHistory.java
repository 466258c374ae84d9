package dlsms.feature.doctor;

import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * Holds this node's {@link Health} record. Nodes exchange these records directly instead of replicating them through
 * the log, because the operator must be notified even when the cluster has no majority. Thread-safe.
 */
public final class HealthHistory {

    private volatile Health current = Health.UNKNOWN;

    Health current() {
        return current;
    }

    synchronized void recordDiagnosis(Diagnosis diagnosis, Instant now) {
        current =
                new Health(diagnosis, now, current.reportedKeys(), current.lastScheduledRun(), current.canSendEmail());
    }

    synchronized void recordReportedKeys(Collection<String> keys, Instant now) {
        current = new Health(
                current.diagnosis(), current.diagnosisTime(), List.copyOf(keys), now, current.canSendEmail());
    }

    synchronized void setCanSendEmail(boolean canSendEmail) {
        current = new Health(
                current.diagnosis(),
                current.diagnosisTime(),
                current.reportedKeys(),
                current.lastScheduledRun(),
                canSendEmail);
    }

    synchronized void merge(Health other, Instant now) {
        current = current.merge(other, now);
    }
}
