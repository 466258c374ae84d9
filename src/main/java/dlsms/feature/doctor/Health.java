package dlsms.feature.doctor;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The latest diagnosis, and the findings that were already emailed to the operator.
 *
 * @param diagnosisTime the time of the diagnosis, whether it was scheduled or somebody asked for it
 * @param reportedKeys the {@linkplain NewFindings keys} of the emailed findings, as of {@code lastScheduledRun}
 * @param lastScheduledRun the time of the latest scheduled diagnosis
 * @param canSendEmail whether the node that holds this record has the operator's address, and no email has failed
 *     lately
 */
public record Health(
        Diagnosis diagnosis,
        Instant diagnosisTime,
        List<String> reportedKeys,
        Instant lastScheduledRun,
        boolean canSendEmail) {

    static final Health UNKNOWN = new Health(new Diagnosis(List.of()), Instant.EPOCH, List.of(), Instant.EPOCH, false);

    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(10);

    /**
     * Merges two records. The diagnosis and the reported keys are each taken from the record in which they are newer.
     */
    Health merge(Health other, Instant now) {
        Health newerDiagnosis = age(other.diagnosisTime, now).compareTo(age(diagnosisTime, now)) < 0 ? other : this;
        Health newerReport = other.timeSinceScheduledRun(now).compareTo(timeSinceScheduledRun(now)) < 0 ? other : this;
        return new Health(
                newerDiagnosis.diagnosis,
                newerDiagnosis.diagnosisTime,
                newerReport.reportedKeys,
                newerReport.lastScheduledRun,
                canSendEmail);
    }

    Duration timeSinceScheduledRun(Instant now) {
        return age(lastScheduledRun, now);
    }

    boolean hasProblem() {
        return diagnosis.lines().stream().anyMatch(line -> line.finding().severity() == Finding.Severity.PROBLEM);
    }

    /**
     * Returns the age of a timestamp. A future one counts as very old, so that a wrong clock can't suspend the checks.
     */
    private static Duration age(Instant time, Instant now) {
        return Duration.between(time.isAfter(now.plus(CLOCK_SKEW_MAX)) ? Instant.EPOCH : time, now);
    }
}
