package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.storage.Outbox;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Checks that the tables audit_log and notifications contain each outbox event exactly once. Gaps recorded in the audit
 * log are skipped. Confined to one thread and one transaction.
 */
final class HistoryCheck {

    private static final int BATCH_ENTRIES_MAX = 1_000;
    private static final long BATCH_BYTES_MAX = 4 << 20;

    private static final String SELECT_GAPS = """
            SELECT (after->>'from')::bigint, (after->>'to')::bigint FROM projection.audit_log
            WHERE cluster = :cluster AND event = 'Gap'""";

    private static final String SELECT_AUDIT_ROWS = """
            SELECT log_index, ordinal, term, at, actor_user_id, event FROM projection.audit_log
            WHERE cluster = :cluster AND log_index > :after AND log_index <= :through AND event <> 'Gap'""";

    private static final String SELECT_NOTIFICATIONS = """
            SELECT log_index, ordinal, at, waitlist_id, user_id, seat_id, message FROM projection.notifications
            WHERE cluster = :cluster AND log_index > :after AND log_index <= :through""";

    private final Handle handle;
    private final ProjectionPosition position;
    private final Consumer<String> onDifference;
    private final List<Gap> gaps;
    private long rowsChecked;

    private record Gap(long from, long to) {}

    HistoryCheck(Handle handle, ProjectionPosition position, Consumer<String> onDifference) {
        this.handle = handle;
        this.position = position;
        this.onDifference = onDifference;
        this.gaps = handle.createQuery(SELECT_GAPS)
                .bind("cluster", position.clusterNumber())
                .map((row, context) -> new Gap(row.getLong(1), row.getLong(2)))
                .list();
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
        return gaps.stream().noneMatch(gap -> gap.from() <= index && index <= gap.to());
    }

    private void check(List<OutboxEntry> entries, long afterIndex, long throughIndex) {
        Set<String> auditRows = new HashSet<>();
        Set<String> notifications = new HashSet<>();
        for (AuditRow row : AuditRow.of(entries)) {
            auditRows.add(format(row));
        }
        entries.forEach(entry -> collectNotifications(entry, notifications));
        compare("audit_log", SELECT_AUDIT_ROWS, auditRows, afterIndex, throughIndex);
        compare("notifications", SELECT_NOTIFICATIONS, notifications, afterIndex, throughIndex);
    }

    private void compare(String table, String sql, Set<String> expectedRows, long afterIndex, long throughIndex) {
        List<String> actualRows = new ArrayList<>();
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
                    return String.join("|", cells);
                })
                .forEach(actualRows::add);
        rowsChecked += actualRows.size();
        for (String row : actualRows) {
            if (!expectedRows.remove(row)) {
                onDifference.accept(table + ": not as in the outbox: " + row);
            }
        }
        expectedRows.stream().sorted().forEach(row -> onDifference.accept(table + ": missing: " + row));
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

    private static void collectNotifications(OutboxEntry entry, Set<String> into) {
        int ordinal = 0;
        for (LibraryEvent event : entry.events()) {
            if (event instanceof LibraryEvent.WaiterNotified notified) {
                into.add(String.join(
                        "|",
                        Long.toString(entry.position().index()),
                        Integer.toString(ordinal),
                        SqlValues.clamp(entry.stamp()).toString(),
                        notified.entry().id().toString(),
                        notified.entry().user().toString(),
                        notified.seat().toString(),
                        SqlValues.sanitize(notified.message())));
            }
            ordinal++;
        }
    }
}
