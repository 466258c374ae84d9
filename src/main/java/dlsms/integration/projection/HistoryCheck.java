package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.storage.Outbox;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Checks that the tables audit_log and notifications contain each outbox event exactly once. Gaps recorded in the audit
 * log are reported as a whole. Confined to one thread and one transaction.
 */
final class HistoryCheck {

    private static final int BATCH_ENTRIES_MAX = 1_000;
    private static final long BATCH_BYTES_MAX = 4 << 20;

    /** A gap may be beyond repair, so it is reported only for as long as nightly backups are kept by default. */
    private static final Duration GAP_REPORT_PERIOD = Duration.ofDays(14);

    private static final String SELECT_AUDIT_ROWS = """
            SELECT log_index, ordinal, term, at, actor_user_id, event, '' FROM projection.audit_log
            WHERE cluster = :cluster AND log_index > :after AND log_index <= :through AND event <> 'Gap'""";

    private static final String SELECT_NOTIFICATIONS = """
            SELECT log_index, ordinal, at, waitlist_id, user_id, seat_id, message FROM projection.notifications
            WHERE cluster = :cluster AND log_index > :after AND log_index <= :through""";

    private final Handle handle;
    private final ProjectionPosition position;
    private final Consumer<String> onDifference;
    private final List<AuditGap> gaps;
    private long rowsChecked;

    HistoryCheck(Handle handle, ProjectionPosition position, Consumer<String> onDifference) {
        this.handle = handle;
        this.position = position;
        this.onDifference = onDifference;
        this.gaps = AuditGap.readAll(handle, position.clusterNumber());
    }

    /** @param includeOld whether to report the gaps that are older than {@link #GAP_REPORT_PERIOD} too */
    void reportGaps(boolean includeOld) {
        Instant since = position.appliedAt().orElse(Instant.EPOCH).minus(GAP_REPORT_PERIOD);
        gaps.stream()
                .filter(gap -> !gap.isEmpty() && (includeOld || gap.detectedAt().isAfter(since)))
                .forEach(gap -> onDifference.accept("audit_log: a gap: the log entries " + gap.firstEntry() + " to "
                        + gap.to() + " are missing. Restore them from a backup with --activity-only"));
    }

    /** @return the number of rows checked */
    long run(Outbox outbox) {
        long checkedIndex = AuditAnonymizer.readAnonymizedIndex(handle, position.clusterNumber());
        while (checkedIndex < position.appliedIndex()) {
            Outbox.Batch batch = outbox.after(checkedIndex, BATCH_ENTRIES_MAX, BATCH_BYTES_MAX);
            long throughIndex = Math.min(batch.through(), position.appliedIndex());
            if (throughIndex <= batch.after()) {
                return rowsChecked;
            }
            check(
                    batch.entries().stream()
                            .filter(entry -> entry.position().index() <= throughIndex)
                            .filter(this::isOutsideGaps)
                            .toList(),
                    batch.after(),
                    throughIndex);
            checkedIndex = throughIndex;
        }
        return rowsChecked;
    }

    private boolean isOutsideGaps(OutboxEntry entry) {
        long index = entry.position().index();
        return gaps.stream().noneMatch(gap -> gap.contains(index));
    }

    private void check(List<OutboxEntry> entries, long afterIndex, long throughIndex) {
        Map<String, String> auditRows = new HashMap<>();
        Map<String, String> notifications = new HashMap<>();
        for (AuditRow row : AuditRow.of(entries)) {
            auditRows.put(format(row), "");
        }
        entries.forEach(entry -> collectNotifications(entry, notifications));
        compare("audit_log", SELECT_AUDIT_ROWS, auditRows, afterIndex, throughIndex);
        compare("notifications", SELECT_NOTIFICATIONS, notifications, afterIndex, throughIndex);
    }

    /**
     * @param sql a query whose last column is the message
     * @param expectedRows the messages by the other columns. An erasure empties a message at different times in the
     *     outbox and in PostgreSQL, so an empty one matches any
     */
    private void compare(
            String table, String sql, Map<String, String> expectedRows, long afterIndex, long throughIndex) {
        List<Map.Entry<String, String>> actualRows = new ArrayList<>();
        handle.createQuery(sql)
                .bind("cluster", position.clusterNumber())
                .bind("after", afterIndex)
                .bind("through", throughIndex)
                .map((row, context) -> {
                    var cells = new ArrayList<String>();
                    for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                        boolean isTime = row.getMetaData().getColumnName(i).equals("at");
                        cells.add(
                                isTime
                                        ? row.getObject(i, OffsetDateTime.class)
                                                .toInstant()
                                                .toString()
                                        : row.getString(i));
                    }
                    String message = cells.removeLast();
                    return Map.entry(String.join("|", cells), message);
                })
                .forEach(actualRows::add);
        rowsChecked += actualRows.size();
        for (Map.Entry<String, String> row : actualRows) {
            String expected = expectedRows.remove(row.getKey());
            String actual = row.getValue();
            if (expected == null || !expected.isEmpty() && !actual.isEmpty() && !expected.equals(actual)) {
                onDifference.accept(table + ": not as in the outbox: " + row.getKey());
            }
        }
        expectedRows.keySet().stream().sorted().forEach(row -> onDifference.accept(table + ": missing: " + row));
    }

    private static String format(AuditRow row) {
        return String.join(
                "|",
                Long.toString(row.position().index()),
                Integer.toString(row.ordinal()),
                Long.toString(row.position().term()),
                SqlValues.clamp(row.time()).toString(),
                Integer.toString(row.actor().user().value()),
                row.event().name());
    }

    private static void collectNotifications(OutboxEntry entry, Map<String, String> into) {
        int ordinal = 0;
        for (LibraryEvent event : entry.events()) {
            if (event instanceof LibraryEvent.WaiterNotified notified) {
                into.put(
                        String.join(
                                "|",
                                Long.toString(entry.position().index()),
                                Integer.toString(ordinal),
                                SqlValues.clamp(entry.stamp()).toString(),
                                notified.entry().id().toString(),
                                notified.entry().user().toString(),
                                notified.seat().toString()),
                        SqlValues.sanitize(notified.message()));
            }
            ordinal++;
        }
    }
}
