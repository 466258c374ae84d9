package dlsms.integration.projection;

import java.util.List;
import org.jdbi.v3.core.Handle;

/** Removes the user group from those audit rows of erased accounts that still have it. */
final class ErasedAccountCleanup {

    private static final int BATCH_ROWS_MAX = 2_000;

    /** The condition must match that of the index audit_log_erased_groups, or each call scans the whole log. */
    private static final String SELECT_NEXT_BATCH = """
            SELECT ctid::text FROM projection.audit_log
            WHERE jsonb_exists(after, 'staff') AND jsonb_exists(after, 'user_group')
                AND NOT jsonb_exists(after, 'student_id')
            ORDER BY cluster, log_index, ordinal LIMIT :rows FOR NO KEY UPDATE""";

    private static final String SELECT_SEALED_ROWS = "SELECT number, seal, " + AuditSealer.SEALED_COLUMNS + """
             FROM projection.audit_log
            WHERE ctid = ANY(CAST(:rows AS tid[])) AND cluster = :cluster AND number IS NOT NULL""";

    private static final String REMOVE_GROUP = """
            UPDATE projection.audit_log SET before = before - 'user_group', after = after - 'user_group'
            WHERE ctid = ANY(CAST(:rows AS tid[]))""";

    private ErasedAccountCleanup() {}

    /**
     * Cleans the next batch of rows, and returns whether there were any. A row that was tampered with gets no new seal.
     *
     * @param auditSealer computes the seals (HMACs) of this cluster's rows. The seals of earlier clusters are never
     *     checked
     */
    static boolean cleanBatch(Handle handle, int cluster, AuditSealer auditSealer) {
        // The rows are locked, so their physical addresses stay valid until the update.
        List<String> rowAddresses = handle.createQuery(SELECT_NEXT_BATCH)
                .bind("rows", BATCH_ROWS_MAX)
                .mapTo(String.class)
                .list();
        if (rowAddresses.isEmpty()) {
            return false;
        }
        var sealWriter = new AuditSealWriter(handle, cluster, auditSealer);
        List<Long> intactRowNumbers = sealWriter.findIntactRows(handle.createQuery(SELECT_SEALED_ROWS)
                .bind("cluster", cluster)
                .bindArray("rows", String.class, rowAddresses));
        handle.createUpdate(REMOVE_GROUP)
                .bindArray("rows", String.class, rowAddresses)
                .execute();
        sealWriter.reseal(intactRowNumbers);
        return true;
    }
}
