package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.seat.NamesEvent;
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
final class OldNames {

    private static final int ROWS_AT_ONCE = 2_000;

    /** Updates all clusters, so that a restored cluster also anonymizes the rows of its predecessors. */
    private static final String ADVANCE =
            "UPDATE projection.clusters SET names_dropped_before = greatest(names_dropped_before, :before)";

    private static final String CLUSTERS = """
            SELECT number, nameless_index FROM projection.clusters WHERE names_dropped_before IS NOT NULL
            ORDER BY number FOR NO KEY UPDATE""";
    /**
     * Selects the next rows and whether they have expired. Skips gap rows, whose time stamp is only the detection time.
     */
    private static final String NEXT = """
            SELECT log_index, at < (SELECT names_dropped_before FROM projection.clusters WHERE number = :cluster)
            FROM projection.audit_log WHERE cluster = :cluster AND log_index > :after AND event <> 'Gap'
            ORDER BY log_index LIMIT :rows""";

    private static final String RANGE = " cluster = :cluster AND log_index > :after AND log_index <= :through ";
    /** Matches the rows of log entries that changed an account, or a record that belongs to a user. */
    private static final String ABOUT_PEOPLE =
            RANGE + "AND log_index IN (SELECT log_index FROM projection.audit_log WHERE" + RANGE + """
            AND (jsonb_exists(coalesce(after, before), 'user_id')
                OR jsonb_exists(coalesce(after, before), 'staff')))""";

    private static final String SEALED = "SELECT number, seal, " + AuditSeal.COLUMNS
            + " FROM projection.audit_log WHERE number IS NOT NULL AND" + ABOUT_PEOPLE;
    /** Removes the personal data. Account records, recognized by their "staff" field, are emptied completely. */
    private static final String FORGET = """
            UPDATE projection.audit_log SET actor_user_id = 0, actor = '', reason = '',
                before = CASE WHEN jsonb_exists(before, 'staff') THEN '{}' ELSE before - '{user_id,party}'::text[] END,
                after = CASE WHEN jsonb_exists(after, 'staff') THEN '{}' ELSE after - '{user_id,party}'::text[] END
            WHERE""" + ABOUT_PEOPLE;

    private static final String NOTIFICATIONS = "DELETE FROM projection.notifications WHERE" + RANGE;
    private static final String DONE = "UPDATE projection.clusters SET nameless_index = :through "
            + "WHERE number = :cluster AND nameless_index = :after";

    private final Handle handle;
    private final int ownCluster;
    private final Optional<AuditSeal> seal;

    /** @param seal this cluster's seal. The seals of earlier clusters are never checked */
    OldNames(Handle handle, int ownCluster, Optional<AuditSeal> seal) {
        this.handle = handle;
        this.ownCluster = ownCluster;
        this.seal = seal;
    }

    private record Progress(int cluster, long after) {}

    private record Row(long index, boolean isOld) {}

    /** Returns the latest name-deletion cutoff in these entries, if any. */
    static Optional<Instant> droppedBefore(List<OutboxEntry> entries) {
        return entries.stream()
                .flatMap(entry -> entry.events().stream())
                .flatMap(event ->
                        event instanceof NamesEvent.NamesDropped dropped ? Stream.of(dropped.before()) : Stream.empty())
                .max(Comparator.naturalOrder());
    }

    /** Records that rows from before that moment must be anonymized. */
    static void advance(Handle handle, Instant before) {
        handle.createUpdate(ADVANCE).bind("before", Cells.time(before)).execute();
    }

    /** Returns the log index up to which a cluster's rows have been anonymized. */
    static long namelessIndex(Handle handle, int cluster) {
        return handle.createQuery("SELECT nameless_index FROM projection.clusters WHERE number = :cluster")
                .bind("cluster", cluster)
                .mapTo(Long.class)
                .one();
    }

    /** Anonymizes the next batch of expired rows, and returns whether there were any. */
    boolean dropSome() {
        List<Progress> clusters = handle.createQuery(CLUSTERS)
                .map((row, context) -> new Progress(row.getInt(1), row.getLong(2)))
                .list();
        for (Progress progress : clusters) {
            Optional<Long> through = lastOld(progress);
            if (through.isPresent()) {
                drop(progress, through.get());
                return true;
            }
        }
        return false;
    }

    private Optional<Long> lastOld(Progress progress) {
        return handle
                .createQuery(NEXT)
                .bind("cluster", progress.cluster())
                .bind("after", progress.after())
                .bind("rows", ROWS_AT_ONCE)
                .map((row, context) -> new Row(row.getLong(1), row.getBoolean(2)))
                .list()
                .stream()
                .takeWhile(Row::isOld)
                .map(Row::index)
                .max(Comparator.naturalOrder());
    }

    // Anonymizes a range of rows. A row that was tampered with gets no new seal, so the tampering stays detectable.
    private void drop(Progress progress, long through) {
        Map<String, Number> range =
                Map.of("cluster", progress.cluster(), "after", progress.after(), "through", through);
        Optional<AuditSeals> seals = progress.cluster() == ownCluster
                ? seal.map(own -> new AuditSeals(handle, ownCluster, own))
                : Optional.empty();
        List<Long> sound = seals.map(own -> own.sound(handle.createQuery(SEALED).bindMap(range)))
                .orElse(List.of());
        for (String sql : List.of(FORGET, NOTIFICATIONS, DONE)) {
            handle.createUpdate(sql).bindMap(range).execute();
        }
        seals.ifPresent(own -> own.renew(sound));
    }
}
