package dlsms.feature.doctor;

import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * Holds this node's {@link Health}. Nodes copy it from each other instead of using the log, because the operator must
 * also hear of a cluster without a majority. Thread-safe.
 */
public final class HealthHistory {

    private volatile Health current = Health.UNKNOWN;

    Health current() {
        return current;
    }

    synchronized void diagnosed(Diagnosis diagnosis, Instant now) {
        current = new Health(diagnosis, now, current.reported(), current.scheduled(), current.canSend());
    }

    synchronized void reported(Collection<String> keys, Instant now) {
        current = new Health(current.diagnosis(), current.diagnosed(), List.copyOf(keys), now, current.canSend());
    }

    synchronized void setCanSend(boolean canSend) {
        current =
                new Health(current.diagnosis(), current.diagnosed(), current.reported(), current.scheduled(), canSend);
    }

    synchronized void merge(Health other, Instant now) {
        current = current.merged(other, now);
    }
}
