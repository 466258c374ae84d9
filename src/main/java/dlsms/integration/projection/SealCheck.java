package dlsms.integration.projection;

import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Checks that the audit log contains exactly the rows that the cluster wrote, unchanged. Confined to one thread and one
 * transaction.
 */
final class SealCheck {

    /** The number of newest rows checked by default, which takes a few seconds. */
    private static final long DEFAULT_CHECKED_ROWS = 1_000_000;

    private static final int FETCH_SIZE = 1_000;

    private static final String SELECT_SEALED_ROWS = "SELECT number, seal, " + AuditSealer.SEALED_COLUMNS + """
             FROM projection.audit_log WHERE cluster = :cluster AND number > :after ORDER BY number""";

    private static final String SELECT_UNSEALED_ROWS = """
            SELECT log_index, ordinal FROM projection.audit_log
            WHERE cluster = :cluster AND log_index > :after AND number IS NULL ORDER BY log_index, ordinal""";

    private final Handle handle;
    private final int cluster;
    private final AuditSealer sealer;
    private final Consumer<String> onDifference;

    private long lastRowNumber;
    private long firstSealedIndex;
    private long rowsChecked;

    SealCheck(Handle handle, int cluster, AuditSealer sealer, Consumer<String> onDifference) {
        this.handle = handle;
        this.cluster = cluster;
        this.sealer = sealer;
        this.onDifference = onDifference;
    }

    private record Row(long number, long index, int ordinal, boolean isIntact) {}

    /** @return the number of rows checked */
    long run(boolean checkWholeHistory) {
        lastRowNumber = checkWholeHistory
                ? 0
                : Math.max(0, AuditSealWriter.readLastRowNumber(handle, cluster) - DEFAULT_CHECKED_ROWS);
        handle.createQuery(SELECT_SEALED_ROWS)
                .bind("cluster", cluster)
                .bind("after", lastRowNumber)
                .setFetchSize(FETCH_SIZE)
                .map((row, context) -> new Row(
                        row.getLong("number"), row.getLong("log_index"), row.getInt("ordinal"), sealer.isIntact(row)))
                .useStream(rows -> rows.forEach(this::checkRow));
        // Once the cluster has started sealing rows, it seals all of them. An unsealed row after the first sealed row
        // was therefore not written by the cluster.
        handle.createQuery(SELECT_UNSEALED_ROWS)
                .bind("cluster", cluster)
                .bind("after", firstSealedIndex)
                .setFetchSize(FETCH_SIZE)
                .map((row, context) -> row.getLong(1) + "/" + row.getInt(2))
                .useStream(rows -> rows.forEach(
                        location -> onDifference.accept("audit_log " + location + ": not written by the cluster")));
        return rowsChecked;
    }

    private void checkRow(Row row) {
        rowsChecked++;
        firstSealedIndex = firstSealedIndex == 0 ? row.index() : firstSealedIndex;
        String location = "audit_log " + row.index() + "/" + row.ordinal();
        if (row.number() > lastRowNumber + 1) {
            onDifference.accept(location + ": missing before it: " + (row.number() - lastRowNumber - 1));
        }
        if (!row.isIntact()) {
            onDifference.accept(location + ": changed since it was written");
        }
        lastRowNumber = row.number();
    }
}
