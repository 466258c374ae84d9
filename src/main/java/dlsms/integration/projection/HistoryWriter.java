package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.WaitlistEntry;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * Writes the tables audit_log and notifications. Existing rows change only when a user is erased, or when
 * {@link AuditAnonymizer} removes old names and notifications. Confined to one thread and one transaction.
 */
final class HistoryWriter {

    private static final String INSERT_AUDIT_ROW = """
            INSERT INTO projection.audit_log
                (cluster, log_index, ordinal, term, at, actor_user_id, actor_staff, actor, event, before, after,
                 reason, number, seal)
            VALUES (:cluster, :index, :ordinal, :term, :at, :user, :staff, :actor, :event,
                :before::jsonb, :after::jsonb, :reason, :number, :seal)
            ON CONFLICT (cluster, log_index, ordinal) DO NOTHING""";

    private static final String INSERT_NOTIFICATION = """
            INSERT INTO projection.notifications
                (cluster, log_index, ordinal, at, waitlist_id, user_id, seat_id, message)
            VALUES (:cluster, :index, :ordinal, :at, :entry, :user, :seat, :message)
            ON CONFLICT (cluster, log_index, ordinal) DO NOTHING""";

    /** Removes the personal fields from the users' account records, which are recognized by their student_id. */
    private static final String ERASE_PERSONAL_FIELDS = """
            UPDATE projection.audit_log
            SET before = before - '{%1$s}'::text[], after = after - '{%1$s}'::text[]
            WHERE cluster = :cluster AND (after->>'id')::integer = ANY(:users)
                AND jsonb_exists(after, 'student_id')""".formatted(String.join(",", AuditEntry.PERSONAL_FIELDS));

    private static final String ERASE_ACTOR =
            "UPDATE projection.audit_log SET actor = '' WHERE cluster = :cluster AND actor_user_id = ANY(:users)";

    /** Clears staff-entered reasons, which may identify the user. A log entry's reason is repeated in all its rows. */
    private static final String ERASE_REASONS = """
            UPDATE projection.audit_log SET reason = '' WHERE cluster = :cluster AND reason <> '' AND log_index IN (
                SELECT log_index FROM projection.audit_log WHERE cluster = :cluster AND reason <> '' AND (
                    (after->>'user_id')::integer = ANY(:users)
                    OR (after->>'id')::integer = ANY(:users) AND jsonb_exists(after, 'student_id')))""";

    private final Handle handle;
    private final int cluster;
    private final AuditSealWriter sealWriter;

    HistoryWriter(Handle handle, int cluster, AuditSealer auditSealer) {
        this.handle = handle;
        this.cluster = cluster;
        this.sealWriter = new AuditSealWriter(handle, cluster, auditSealer);
    }

    /** @return the number of audit log rows for these entries */
    int write(List<OutboxEntry> entries) {
        List<AuditRow> rows = AuditRow.of(entries);
        writeAuditRows(rows);
        writeNotifications(entries);
        AuditAnonymizer.latestCutoff(entries).ifPresent(before -> AuditAnonymizer.advanceCutoff(handle, before));
        erase(entries.stream()
                .flatMap(entry -> entry.events().stream())
                .flatMap(event -> event.recordChange().stream())
                .filter(changed -> changed.cause() == Cause.USER_ERASED)
                .map(changed -> changed.record().number())
                .toList());
        return rows.size();
    }

    /**
     * Removes the users' personal data but keeps the events. Each statement scans the whole log, so users are batched.
     */
    private void erase(List<Integer> userIds) {
        if (userIds.isEmpty()) {
            return;
        }
        List<Long> intactRowNumbers = sealWriter.findIntactRowsOfUsers(userIds);
        for (String sql : List.of(ERASE_REASONS, ERASE_PERSONAL_FIELDS, ERASE_ACTOR)) {
            handle.createUpdate(sql)
                    .bind("cluster", cluster)
                    .bindArray("users", Integer.class, userIds)
                    .execute();
        }
        sealWriter.reseal(intactRowNumbers);
    }

    void writeAuditRows(List<AuditRow> rows) {
        if (rows.isEmpty()) {
            return;
        }
        sealWriter.prepare(rows);
        try (PreparedBatch batch = handle.prepareBatch(INSERT_AUDIT_ROW)) {
            for (AuditRow row : rows) {
                Optional<AuditSealWriter.NumberedSeal> numberedSeal = sealWriter.sealNewRow(row);
                batch.bind("number", numberedSeal.map(AuditSealWriter.NumberedSeal::number))
                        .bind(
                                "seal",
                                numberedSeal
                                        .map(AuditSealWriter.NumberedSeal::seal)
                                        .orElse(null))
                        .bind("cluster", cluster)
                        .bind("index", row.position().index())
                        .bind("ordinal", row.ordinal())
                        .bind("term", row.position().term())
                        .bind("at", SqlValues.toTimestamp(row.time()))
                        .bind("user", row.actor().user().value())
                        .bind("staff", row.actor().isStaff())
                        .bind("actor", SqlValues.sanitize(row.actor().name()))
                        .bind("reason", SqlValues.sanitize(row.actor().reason()))
                        .bind("event", row.event().name())
                        .bind("before", row.event().before())
                        .bind("after", row.event().after())
                        .add();
                if (batch.size() == RowWriter.BATCH_ROWS_MAX) {
                    batch.execute();
                }
            }
            if (batch.size() > 0) {
                batch.execute();
            }
        }
    }

    private void writeNotifications(List<OutboxEntry> entries) {
        try (PreparedBatch batch = handle.prepareBatch(INSERT_NOTIFICATION)) {
            for (OutboxEntry entry : entries) {
                int ordinal = 0;
                for (LibraryEvent event : entry.events()) {
                    if (event instanceof LibraryEvent.WaiterNotified notified) {
                        bind(batch, entry, notified.entry());
                        batch.bind("ordinal", ordinal)
                                .bind("seat", notified.seat().value())
                                .bind("message", SqlValues.sanitize(notified.message()))
                                .add();
                    }
                    ordinal++;
                }
            }
            if (batch.size() > 0) {
                batch.execute();
            }
        }
    }

    private void bind(PreparedBatch batch, OutboxEntry entry, WaitlistEntry waitlistEntry) {
        batch.bind("cluster", cluster)
                .bind("index", entry.position().index())
                .bind("at", SqlValues.toTimestamp(entry.stamp()))
                .bind("entry", waitlistEntry.id().value())
                .bind("user", waitlistEntry.user().value());
    }
}
