package dlsms.feature.doctor;

import com.google.protobuf.InvalidProtocolBufferException;
import dlsms.wire.raft.HealthRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;

/**
 * The latest diagnosis, and what the operator has been told. Nodes copy it from each other instead of using the log,
 * because the operator must also hear of a cluster without a majority. Thread-safe.
 */
public final class HealthHistory {

    private static final Duration CLOCK_DIFFERENCE_MAX = Duration.ofMinutes(10);

    private volatile HealthRecord current = HealthRecord.getDefaultInstance();

    public HealthRecord current() {
        return current;
    }

    dlsms.wire.v1.Diagnosis latest() {
        try {
            return dlsms.wire.v1.Diagnosis.parseFrom(current.getDiagnosis());
        } catch (InvalidProtocolBufferException e) {
            return dlsms.wire.v1.Diagnosis.getDefaultInstance(); // the next diagnosis replaces a damaged one
        }
    }

    synchronized void diagnosed(Diagnosis diagnosis, Instant now) {
        current = current.toBuilder()
                .setDiagnosis(DoctorMessages.diagnosis(diagnosis).toByteString())
                .setDiagnosedMillis(now.toEpochMilli())
                .build();
    }

    synchronized void reported(Collection<String> keys, Instant now) {
        current = current.toBuilder()
                .clearReported()
                .addAllReported(keys)
                .setScheduledMillis(now.toEpochMilli())
                .build();
    }

    /** Takes those halves of another record that are newer. */
    synchronized void merge(HealthRecord other, Instant now) {
        var merged = current.toBuilder();
        if (age(other.getDiagnosedMillis(), now).compareTo(age(current.getDiagnosedMillis(), now)) < 0) {
            merged.setDiagnosis(other.getDiagnosis()).setDiagnosedMillis(other.getDiagnosedMillis());
        }
        if (age(other.getScheduledMillis(), now).compareTo(scheduledAge(now)) < 0) {
            merged.clearReported()
                    .addAllReported(other.getReportedList())
                    .setScheduledMillis(other.getScheduledMillis());
        }
        current = merged.build();
    }

    /** Returns the time since the latest scheduled diagnosis. */
    Duration scheduledAge(Instant now) {
        return age(current.getScheduledMillis(), now);
    }

    /** A time in the future counts as the oldest, so that a wrong clock can't suspend the checks. */
    private static Duration age(long millis, Instant now) {
        Instant time = Instant.ofEpochMilli(millis);
        return Duration.between(time.isAfter(now.plus(CLOCK_DIFFERENCE_MAX)) ? Instant.EPOCH : time, now);
    }
}
