package dlsms.integration.projection;

import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Whether the rows of the audit log are those that the cluster has written: all of them, each unchanged. One thread,
 * within a transaction.
 */
final class SealCheck {

    /** Of the newest rows, where not all are asked for: it takes some seconds. */
    private static final long ROWS_USUAL = 1_000_000;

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

    /** @return how many rows were looked at */
    long run(boolean whole) {
        last = whole ? 0 : Math.max(0, AuditSeals.newest(handle, cluster) - ROWS_USUAL);
        handle.createQuery(SEALED)
                .bind("cluster", cluster)
                .bind("after", last)
                .setFetchSize(ROWS_AT_ONCE)
                .map((row, context) -> new Row(
                        row.getLong("number"), row.getLong("log_index"), row.getInt("ordinal"), seal.isSound(row)))
                .useStream(found -> found.forEach(this::look));
        // Since the first of them nobody else has written here.
        handle.createQuery(UNSEALED)
                .bind("cluster", cluster)
                .bind("after", firstIndex)
                .setFetchSize(ROWS_AT_ONCE)
                .map((row, context) -> row.getLong(1) + "/" + row.getInt(2))
                .useStream(found ->
                        found.forEach(place -> differs.accept("audit_log " + place + ": not written by the cluster")));
        return rows;
    }

    private void look(Row row) {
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
