package dlsms.integration.projection;

import dlsms.core.backup.NewClusterDatabase;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** The log entries {@code from} to {@code to}, inclusive, whose events the audit log lacks. */
record AuditGap(long from, long to, Instant detectedAt) {

    private static final String SELECT_GAPS = """
            SELECT (after->>'from')::bigint, (after->>'to')::bigint, at FROM projection.audit_log
            WHERE cluster = :cluster AND event = 'Gap' ORDER BY log_index""";

    static List<AuditGap> readAll(Handle handle, int cluster) {
        return handle.createQuery(SELECT_GAPS)
                .bind("cluster", cluster)
                .map((row, _) -> new AuditGap(
                        row.getLong(1),
                        row.getLong(2),
                        row.getObject(3, OffsetDateTime.class).toInstant()))
                .list();
    }

    /** Returns the amount by which restores have moved an index, and with it the cluster's whole history. */
    static long shiftOf(long index) {
        return index - index % NewClusterDatabase.SKIPPED_INDEX_COUNT;
    }

    /** Returns the first missing entry. The indexes that restores have skipped never had one. */
    long firstEntry() {
        return Math.max(from, shiftOf(to) + 1);
    }

    boolean isEmpty() {
        return firstEntry() > to;
    }

    boolean contains(long index) {
        return from <= index && index <= to;
    }
}
