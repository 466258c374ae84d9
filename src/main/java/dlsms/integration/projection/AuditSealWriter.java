package dlsms.integration.projection;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.Query;

/**
 * Gives each row of one cluster's audit log a sequence number and a seal (an HMAC). Confined to one thread and one
 * transaction.
 */
final class AuditSealWriter {

    private static final String SELECT_EXISTING_KEYS = """
            SELECT log_index, ordinal FROM projection.audit_log
            WHERE cluster = :cluster AND log_index BETWEEN :first AND :last""";

    private static final String SELECT_LAST_NUMBER =
            "SELECT coalesce(max(number), 0) FROM projection.audit_log WHERE cluster = :cluster";

    private static final String SELECT_BY_NUMBERS = "SELECT number, seal, " + AuditSealer.SEALED_COLUMNS
            + " FROM projection.audit_log WHERE cluster = :cluster AND number = ANY(:numbers)";

    private static final String UPDATE_SEAL =
            "UPDATE projection.audit_log SET seal = :seal WHERE cluster = :cluster AND number = :number";

    private static final String UPDATE_NUMBER =
            "UPDATE projection.audit_log SET number = :new WHERE cluster = :cluster AND number = :old";

    private final Handle handle;
    private final int cluster;
    private final AuditSealer sealer;
    private Set<RowKey> existingRowKeys = Set.of();
    private long lastRowNumber;

    AuditSealWriter(Handle handle, int cluster, AuditSealer seal) {
        this.handle = handle;
        this.cluster = cluster;
        this.sealer = seal;
    }

    private record RowKey(long index, int ordinal) {}

    record NumberedSeal(long number, byte[] seal) {}

    /**
     * Prepares to seal these rows by finding out which of them are already in the audit log. Rows can already exist if
     * the other tables lag behind the audit log, because catching up processes the same events again.
     */
    void prepare(List<AuditRow> rows) {
        existingRowKeys = new HashSet<>(handle.createQuery(SELECT_EXISTING_KEYS)
                .bind("cluster", cluster)
                .bind("first", rows.getFirst().position().index())
                .bind("last", rows.getLast().position().index())
                .map((row, context) -> new RowKey(row.getLong(1), row.getInt(2)))
                .list());
        lastRowNumber = readLastRowNumber(handle, cluster);
    }

    /** Returns the highest row number, or 0 if no row is numbered. */
    static long readLastRowNumber(Handle handle, int cluster) {
        return handle.createQuery(SELECT_LAST_NUMBER)
                .bind("cluster", cluster)
                .mapTo(Long.class)
                .one();
    }

    /** Returns the number and the seal for a new row, or empty if the row already exists. */
    Optional<NumberedSeal> sealNewRow(AuditRow row) {
        if (existingRowKeys.contains(new RowKey(row.position().index(), row.ordinal()))) {
            return Optional.empty();
        }
        lastRowNumber++;
        return Optional.of(
                new NumberedSeal(lastRowNumber, sealer.computeHmac(lastRowNumber, AuditSealer.sealedValues(row))));
    }

    /** Gives a deleted row's number to the last row, so that the deletion doesn't look like tampering. */
    void reuseNumber(long freeNumber) {
        long lastNumber = readLastRowNumber(handle, cluster);
        if (freeNumber == 0 || freeNumber > lastNumber) {
            return;
        }
        boolean isIntact = !findIntactRows(handle.createQuery(SELECT_BY_NUMBERS)
                        .bind("cluster", cluster)
                        .bindArray("numbers", Long.class, List.of(lastNumber)))
                .isEmpty();
        handle.createUpdate(UPDATE_NUMBER)
                .bind("cluster", cluster)
                .bind("old", lastNumber)
                .bind("new", freeNumber)
                .execute();
        reseal(isIntact ? List.of(freeNumber) : List.of());
    }

    /** Returns the row numbers of the selected rows that have intact seals. */
    List<Long> findIntactRows(Query rows) {
        return rows
                .map((row, context) ->
                        sealer.isIntact(row) ? Optional.of(row.getLong("number")) : Optional.<Long>empty())
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Recomputes the seals of these rows after personal data was removed from them. */
    void reseal(List<Long> rowNumbers) {
        if (rowNumbers.isEmpty()) {
            return;
        }
        List<NumberedSeal> newSeals = handle.createQuery(SELECT_BY_NUMBERS)
                .bind("cluster", cluster)
                .bindArray("numbers", Long.class, rowNumbers)
                .map((row, context) -> new NumberedSeal(row.getLong("number"), sealer.computeHmac(row)))
                .list();
        try (PreparedBatch batch = handle.prepareBatch(UPDATE_SEAL)) {
            for (NumberedSeal each : newSeals) {
                batch.bind("cluster", cluster)
                        .bind("number", each.number())
                        .bind("seal", each.seal())
                        .add();
            }
            batch.execute();
        }
    }
}
