package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.NameRetentionEvent;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Anonymizes audit log rows older than {@code keep_names_days}, and deletes equally old notifications. The events
 * remain, as do the names of staff who changed seats, rules and settings. Confined to one thread and one transaction.
 */
final class AuditAnonymizer {

    private static final int BATCH_ROWS_MAX = 2_000;

    /**
     * Advances the time before which rows must be anonymized, for every cluster that has written to this database.
     * Restoring a backup creates a new cluster, which must also anonymize the rows from before the restore.
     */
    private static final String ADVANCE_CUTOFF =
            "UPDATE projection.clusters SET names_dropped_before = greatest(names_dropped_before, :before)";

    private static final String SELECT_CLUSTERS = """
            SELECT number, nameless_index FROM projection.clusters WHERE names_dropped_before IS NOT NULL
            ORDER BY number FOR NO KEY UPDATE""";
    /**
     * Selects the next audit rows, each with a flag that says whether it is old enough to be anonymized. "Gap" rows are
     * skipped: they stand for missing events, and their time stamp only tells when the gap was detected.
     */
    private static final String SELECT_NEXT_BATCH = """
            SELECT log_index, at < (SELECT names_dropped_before FROM projection.clusters WHERE number = :cluster)
            FROM projection.audit_log WHERE cluster = :cluster AND log_index > :after AND event <> 'Gap'
            ORDER BY log_index LIMIT :rows""";

    private static final String RANGE_CONDITION =
            " cluster = :cluster AND log_index > :after AND log_index <= :through ";
    /** Matches the rows of log entries that changed an account, or a record that belongs to a user. */
    private static final String PERSONAL_ROWS_CONDITION = RANGE_CONDITION
            + "AND log_index IN (SELECT log_index FROM projection.audit_log WHERE" + RANGE_CONDITION + """
            AND (jsonb_exists(coalesce(after, before), 'user_id')
                OR jsonb_exists(coalesce(after, before), 'staff')))""";

    private static final String SELECT_SEALED_ROWS = "SELECT number, seal, " + AuditSealer.SEALED_COLUMNS
            + " FROM projection.audit_log WHERE number IS NOT NULL AND" + PERSONAL_ROWS_CONDITION;
    /** Removes the personal data. Account records, recognized by their "staff" field, are emptied completely. */
    private static final String ANONYMIZE_ROWS = """
            UPDATE projection.audit_log SET actor_user_id = 0, actor = '', reason = '',
                before = CASE WHEN jsonb_exists(before, 'staff') THEN '{}' ELSE before - '{user_id,party}'::text[] END,
                after = CASE WHEN jsonb_exists(after, 'staff') THEN '{}' ELSE after - '{user_id,party}'::text[] END
            WHERE""" + PERSONAL_ROWS_CONDITION;

    private static final String DELETE_NOTIFICATIONS = "DELETE FROM projection.notifications WHERE" + RANGE_CONDITION;
    private static final String UPDATE_PROGRESS = "UPDATE projection.clusters SET nameless_index = :through "
            + "WHERE number = :cluster AND nameless_index = :after";

    private final Handle handle;
    private final int ownClusterNumber;
    private final AuditSealer auditSealer;

    /**
     * @param auditSealer computes the seals (HMACs) of this cluster's rows. The seals of earlier clusters are never
     *     checked
     */
    AuditAnonymizer(Handle handle, int ownClusterNumber, AuditSealer auditSealer) {
        this.handle = handle;
        this.ownClusterNumber = ownClusterNumber;
        this.auditSealer = auditSealer;
    }

    private record Progress(int cluster, long afterIndex) {}

    private record Row(long index, boolean isExpired) {}

    /**
     * Returns the latest time up to which these entries have removed users' names from the history, or empty if they
     * contain no {@code NamesDropped} event.
     */
    static Optional<Instant> latestCutoff(List<OutboxEntry> entries) {
        return entries.stream()
                .flatMap(entry -> entry.events().stream())
                .flatMap(event -> event instanceof NameRetentionEvent.NamesDropped dropped
                        ? Stream.of(dropped.before())
                        : Stream.empty())
                .max(Comparator.naturalOrder());
    }

    /** Records that rows older than {@code cutoff} must be anonymized. */
    static void advanceCutoff(Handle handle, Instant cutoff) {
        handle.createUpdate(ADVANCE_CUTOFF)
                .bind("before", SqlValues.toTimestamp(cutoff))
                .execute();
    }

    /** Returns the log index up to which a cluster's rows have been anonymized. */
    static long readAnonymizedIndex(Handle handle, int cluster) {
        return handle.createQuery("SELECT nameless_index FROM projection.clusters WHERE number = :cluster")
                .bind("cluster", cluster)
                .mapTo(Long.class)
                .one();
    }

    /** Anonymizes the next batch of expired rows, and returns whether there were any. */
    boolean anonymizeBatch() {
        List<Progress> clusters = handle.createQuery(SELECT_CLUSTERS)
                .map((row, context) -> new Progress(row.getInt(1), row.getLong(2)))
                .list();
        for (Progress progress : clusters) {
            Optional<Long> throughIndex = findLastExpiredIndex(progress);
            if (throughIndex.isPresent()) {
                anonymize(progress, throughIndex.get());
                return true;
            }
        }
        return false;
    }

    /** Anonymizes the expired ones among this cluster's rows that were added out of order. */
    void anonymizeExpired(long afterIndex, long throughIndex) {
        var progress = new Progress(ownClusterNumber, afterIndex);
        while (progress.afterIndex() < throughIndex) {
            Optional<Long> lastExpired = findLastExpiredIndex(progress);
            if (lastExpired.isEmpty()) {
                return;
            }
            anonymize(progress, Math.min(lastExpired.get(), throughIndex));
            progress = new Progress(ownClusterNumber, lastExpired.get());
        }
    }

    private Optional<Long> findLastExpiredIndex(Progress progress) {
        return handle
                .createQuery(SELECT_NEXT_BATCH)
                .bind("cluster", progress.cluster())
                .bind("after", progress.afterIndex())
                .bind("rows", BATCH_ROWS_MAX)
                .map((row, context) -> new Row(row.getLong(1), row.getBoolean(2)))
                .list()
                .stream()
                .takeWhile(Row::isExpired)
                .map(Row::index)
                .max(Comparator.naturalOrder());
    }

    // Anonymizes a range of rows. A row that was tampered with gets no new seal, so the tampering stays detectable.
    private void anonymize(Progress progress, long throughIndex) {
        Map<String, Number> range =
                Map.of("cluster", progress.cluster(), "after", progress.afterIndex(), "through", throughIndex);
        Optional<AuditSealWriter> sealWriter = progress.cluster() == ownClusterNumber
                ? Optional.of(new AuditSealWriter(handle, ownClusterNumber, auditSealer))
                : Optional.empty();
        List<Long> intactRowNumbers = sealWriter
                .map(sealer -> sealer.findIntactRows(
                        handle.createQuery(SELECT_SEALED_ROWS).bindMap(range)))
                .orElse(List.of());
        for (String sql : List.of(ANONYMIZE_ROWS, DELETE_NOTIFICATIONS, UPDATE_PROGRESS)) {
            handle.createUpdate(sql).bindMap(range).execute();
        }
        sealWriter.ifPresent(sealer -> sealer.reseal(intactRowNumbers));
    }
}
