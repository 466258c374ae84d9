package dlsms.integration.projection;

import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Checks that the audit log contains exactly the rows that the cluster wrote, unchanged. Confined to one thread and one
 * transaction.
 */
final class SealCheck {

    /** The number of newest rows checked by default, which takes a few seconds. */
    private static final long ROWS_DEFAULT = 1_000_000;

    private static final int ROWS_AT_ONCE = 1_000;

    private static final String SEALED = "SELECT number, seal, " + AuditSeal.COLUMNS + """
             FROM projection.audit_log WHERE cluster = :cluster AND number > :after ORDER BY number""";

    private static final String UNSEALED = """
            SELECT log_index, ordinal FROM projection.audit_log
            WHERE cluster = :cluster AND log_index > :after AND number IS NULL ORDER BY log_index, ordinal""";

    private final Handle handle;
    private final int cluster;
    private final AuditSeal seal;
    private final Consumer<String> differs;

    private long last;
    private long firstIndex;
    private long rows;

    SealCheck(Handle handle, int cluster, AuditSeal seal, Consumer<String> differs) {
        this.handle = handle;
        this.cluster = cluster;
        this.seal = seal;
        this.differs = differs;
    }

    private record Row(long number, long index, int ordinal, boolean isSound) {}

    /** @return the number of rows checked */
    long run(boolean whole) {
        last = whole ? 0 : Math.max(0, AuditSeals.newest(handle, cluster) - ROWS_DEFAULT);
        handle.createQuery(SEALED)
                .bind("cluster", cluster)
                .bind("after", last)
                .setFetchSize(ROWS_AT_ONCE)
                .map((row, context) -> new Row(
                        row.getLong("number"), row.getLong("log_index"), row.getInt("ordinal"), seal.isSound(row)))
                .useStream(found -> found.forEach(this::checkRow));
        // The cluster seals every row after the first sealed one, so a later unsealed row came from elsewhere.
        handle.createQuery(UNSEALED)
                .bind("cluster", cluster)
                .bind("after", firstIndex)
                .setFetchSize(ROWS_AT_ONCE)
                .map((row, context) -> row.getLong(1) + "/" + row.getInt(2))
                .useStream(found ->
                        found.forEach(place -> differs.accept("audit_log " + place + ": not written by the cluster")));
        return rows;
    }

    private void checkRow(Row row) {
        rows++;
        firstIndex = firstIndex == 0 ? row.index() : firstIndex;
        String place = "audit_log " + row.index() + "/" + row.ordinal();
        if (row.number() > last + 1) {
            differs.accept(place + ": missing before it: " + (row.number() - last - 1));
        }
        if (!row.isSound()) {
            differs.accept(place + ": changed since it was written");
        }
        last = row.number();
    }
}
