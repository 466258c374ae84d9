package dlsms.feature.doctor;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Diagnoses the cluster once a day and emails new findings to the operator. No leader is needed: the task falls to the
 * first node by name that is reachable and can send emails. One thread calls {@link #runIfDue} at each {@link
 * #INTERVAL}.
 */
public final class DailyChecks {

    public static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final Duration HEALTHY_INTERVAL = Duration.ofDays(1);
    private static final Duration UNHEALTHY_INTERVAL = Duration.ofHours(1);
    private static final Duration EMAIL_RETRY_DELAY = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(DailyChecks.class);

    private final String self;
    private final Cluster cluster;
    private final HealthHistory history;
    private final HealthFile file;
    private final Optional<Operator> operator;
    private boolean hasRun;
    /**
     * The keys of the last diagnosis's findings if a new finding must be confirmed by a second run; otherwise empty.
     */
    private Set<String> unconfirmedKeys = Set.of();

    private Instant emailFailedAt = Instant.EPOCH;

    /** The cluster as this node sees it. The methods block. */
    public interface Cluster {

        Diagnosis diagnose();

        /** Returns the records of the other members that answer, by name. */
        SortedMap<String, Health> peerHealth();

        boolean isMember();

        /** Returns whether the cluster's level allows the file in the data folder. */
        boolean allowsHealthFile();
    }

    /** The recipient of the findings. */
    public interface Operator {

        /** Sends an email, and returns the error if the mail server didn't accept it. */
        Optional<String> email(String subject, List<String> paragraphs);
    }

    public DailyChecks(
            String self, Cluster cluster, HealthHistory history, Path data, Optional<Operator> operator, Instant now) {
        this.self = self;
        this.cluster = cluster;
        this.history = history;
        this.file = new HealthFile(data);
        this.operator = operator;
        history.merge(file.read(), now);
        history.setCanSend(operator.isPresent());
    }

    public void runIfDue(Instant now) {
        SortedMap<String, Health> peers = cluster.peerHealth();
        peers.values().forEach(record -> history.merge(record, now));
        if (!cluster.isMember() || !isResponsible(peers) || isWaitingToRetry(now)) {
            // A node becomes responsible again after another node or an email has failed, so it should then diagnose at
            // once.
            hasRun = false;
            unconfirmedKeys = Set.of();
        } else if (isDue(now)) {
            run(now);
        }
        history.setCanSend(operator.isPresent() && !isWaitingToRetry(now));
        if (cluster.allowsHealthFile()) {
            file.writeIfChanged(history.current());
        }
    }

    /**
     * Returns whether this node is the first by name that can send emails. If no node can, the first node is
     * responsible, so that the staff pages still show a diagnosis.
     */
    private boolean isResponsible(SortedMap<String, Health> peers) {
        SortedMap<String, Health> earlier = peers.headMap(self);
        return history.current().canSend()
                ? earlier.values().stream().noneMatch(Health::canSend)
                : earlier.isEmpty() && peers.values().stream().noneMatch(Health::canSend);
    }

    /**
     * Returns whether an email failed recently. Uses the absolute difference, because the clock may have been set back.
     */
    private boolean isWaitingToRetry(Instant now) {
        return Duration.between(emailFailedAt, now).abs().compareTo(EMAIL_RETRY_DELAY) < 0;
    }

    private boolean isDue(Instant now) {
        Duration interval = history.current().hasProblem() ? UNHEALTHY_INTERVAL : HEALTHY_INTERVAL;
        return !hasRun
                || !unconfirmedKeys.isEmpty()
                || history.current().scheduledAge(now).compareTo(interval) >= 0;
    }

    private void run(Instant now) {
        Diagnosis diagnosis = cluster.diagnose();
        if (Thread.currentThread().isInterrupted()) {
            return; // this node is stopping, which makes checks fail
        }
        var found = new NewFindings(diagnosis, history.current().reportedKeys());
        hasRun = true;
        // A new finding is checked again at the next call, because a node may only be restarting.
        boolean isFirstCheck = unconfirmedKeys.isEmpty();
        NewFindings confirmed = found.confirmedBy(unconfirmedKeys);
        unconfirmedKeys = confirmed.lines().equals(found.lines()) ? Set.of() : found.currentKeys();
        if (isFirstCheck && !unconfirmedKeys.isEmpty()) {
            return;
        }
        history.recordDiagnosis(diagnosis, now);
        SortedSet<String> reported = found.stillReportedKeys();
        if (!confirmed.lines().isEmpty() && operator.isPresent()) {
            Optional<String> failure = operator.get().email(confirmed.subject(), confirmed.paragraphs(self));
            if (failure.isPresent()) {
                LOG.warn("event=operator-email-failed why=\"{}\"", failure.get());
                emailFailedAt = now;
                hasRun = false;
            } else {
                reported.addAll(confirmed.keysOfLines());
            }
        }
        history.recordReported(reported, now);
        LOG.info(
                "event=health-checked findings={} new={}",
                found.currentKeys().size(),
                confirmed.lines().size());
    }
}
