package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.WaitlistEntry;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * Writes the tables audit_log and notifications. Existing rows change only when {@link AuditEraser} or
 * {@link AuditAnonymizer} removes personal data. Confined to one thread and one transaction.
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

    private final Handle handle;
    private final int cluster;
    private final AuditSealWriter sealWriter;
    private final AuditEraser eraser;

    HistoryWriter(Handle handle, int cluster, AuditSealer auditSealer) {
        this.handle = handle;
        this.cluster = cluster;
        this.sealWriter = new AuditSealWriter(handle, cluster, auditSealer);
        this.eraser = new AuditEraser(handle, cluster, auditSealer);
    }

    /** @return the number of audit log rows for these entries */
    int write(List<OutboxEntry> entries) {
        List<AuditRow> rows = AuditRow.of(entries);
        writeAuditRows(rows);
        writeNotifications(entries);
        AuditAnonymizer.latestCutoff(entries).ifPresent(before -> AuditAnonymizer.advanceCutoff(handle, before));
        eraser.begin(AuditEraser.erasedAccounts(entries));
        return rows.size();
    }

    void writeGap(AuditGap gap) {
        if (!gap.isEmpty()) {
            writeAuditRows(List.of(AuditRow.gap(gap.from(), gap.to(), gap.detectedAt())));
        }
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
