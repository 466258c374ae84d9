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
 * Diagnoses the cluster once a day and emails new findings to the operator. No leader is needed: of the nodes that are
 * reachable and can send emails, the one whose name sorts first runs the checks. A single thread calls
 * {@link #runIfDue} once per {@link #INTERVAL}.
 */
public final class DailyChecks {

    public static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final Duration INTERVAL_WHEN_HEALTHY = Duration.ofDays(1);
    private static final Duration INTERVAL_WHEN_UNHEALTHY = Duration.ofHours(1);
    private static final Duration EMAIL_RETRY_DELAY = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(DailyChecks.class);

    private final String self;
    private final Cluster cluster;
    private final HealthHistory history;
    private final HealthFile file;
    private final Optional<Operator> operator;
    private boolean hasRun;
    /**
     * A new finding is emailed only after a second diagnosis confirms it. While such a confirmation is pending, this
     * set holds the keys of all findings of the last diagnosis. Otherwise it is empty.
     */
    private Set<String> unconfirmedFindingKeys = Set.of();

    private Instant lastEmailFailure = Instant.EPOCH;

    /** The cluster as this node sees it. The methods block. */
    public interface Cluster {

        Diagnosis diagnose();

        /** Returns the other members' {@link Health} records, by node name. Members that don't answer are omitted. */
        SortedMap<String, Health> fetchPeerHealth();

        boolean isMember();
    }

    /** The recipient of the findings. */
    public interface Operator {

        /** Sends an email, and returns the error if the mail server didn't accept it. */
        Optional<String> sendEmail(String subject, List<String> paragraphs);
    }

    public DailyChecks(
            String self,
            Cluster cluster,
            HealthHistory history,
            Path dataFolder,
            Optional<Operator> operator,
            Instant now) {
        this.self = self;
        this.cluster = cluster;
        this.history = history;
        this.file = new HealthFile(dataFolder);
        this.operator = operator;
        history.merge(file.read(), now);
        history.setCanSendEmail(operator.isPresent());
    }

    public void runIfDue(Instant now) {
        SortedMap<String, Health> peers = cluster.fetchPeerHealth();
        peers.values().forEach(record -> history.merge(record, now));
        if (!cluster.isMember() || !isResponsible(peers) || isWaitingToRetry(now)) {
            // This node is not responsible now, or is waiting to retry a failed email. Forget the last run, so that
            // this node runs the checks at once when its turn comes again. That happens after another node or an email
            // has failed, so there is probably something to report.
            hasRun = false;
            unconfirmedFindingKeys = Set.of();
        } else if (isDue(now)) {
            run(now);
        }
        history.setCanSendEmail(operator.isPresent() && !isWaitingToRetry(now));
        file.writeIfChanged(history.current());
    }

    /**
     * Returns whether this node should run the checks. Of the nodes that can send emails, the one whose name sorts
     * first is responsible. If no node can send emails, the first of all nodes is responsible, so that the staff pages
     * still show a diagnosis.
     */
    private boolean isResponsible(SortedMap<String, Health> peers) {
        SortedMap<String, Health> precedingPeers = peers.headMap(self);
        return history.current().canSendEmail()
                ? precedingPeers.values().stream().noneMatch(Health::canSendEmail)
                : precedingPeers.isEmpty() && peers.values().stream().noneMatch(Health::canSendEmail);
    }

    /**
     * Returns whether an email failed recently. Uses the absolute difference, because the clock may have been set back.
     */
    private boolean isWaitingToRetry(Instant now) {
        return Duration.between(lastEmailFailure, now).abs().compareTo(EMAIL_RETRY_DELAY) < 0;
    }

    private boolean isDue(Instant now) {
        Duration interval = history.current().hasProblem() ? INTERVAL_WHEN_UNHEALTHY : INTERVAL_WHEN_HEALTHY;
        return !hasRun
                || !unconfirmedFindingKeys.isEmpty()
                || history.current().timeSinceScheduledRun(now).compareTo(interval) >= 0;
    }

    private void run(Instant now) {
        Diagnosis diagnosis = cluster.diagnose();
        if (Thread.currentThread().isInterrupted()) {
            return; // this node is stopping, which makes checks fail
        }
        var newFindings = new NewFindings(diagnosis, history.current().reportedKeys());
        hasRun = true;
        // A new finding is reported only if the next run confirms it, because the cause may be temporary, such as a
        // node that is restarting.
        boolean isFirstCheck = unconfirmedFindingKeys.isEmpty();
        NewFindings confirmedFindings = newFindings.confirmedBy(unconfirmedFindingKeys);
        unconfirmedFindingKeys = confirmedFindings.unreportedLines().equals(newFindings.unreportedLines())
                ? Set.of()
                : newFindings.currentKeys();
        if (isFirstCheck && !unconfirmedFindingKeys.isEmpty()) {
            return;
        }
        history.recordDiagnosis(diagnosis, now);
        SortedSet<String> reportedKeys = newFindings.stillReportedKeys();
        if (!confirmedFindings.unreportedLines().isEmpty() && operator.isPresent()) {
            Optional<String> failure =
                    operator.get().sendEmail(confirmedFindings.emailSubject(), confirmedFindings.emailParagraphs(self));
            if (failure.isPresent()) {
                LOG.warn("event=operator-email-failed why=\"{}\"", failure.get());
                lastEmailFailure = now;
                hasRun = false;
            } else {
                reportedKeys.addAll(confirmedFindings.unreportedKeys());
            }
        }
        history.recordReportedKeys(reportedKeys, now);
        LOG.info(
                "event=health-checked findings={} new={}",
                newFindings.currentKeys().size(),
                confirmedFindings.unreportedLines().size());
    }
}
