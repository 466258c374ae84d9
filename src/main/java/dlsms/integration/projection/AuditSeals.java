package dlsms.integration.projection;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.Query;

/** Numbers and seals the rows of one cluster's audit log. Confined to one thread and one transaction. */
final class AuditSeals {

    private static final String PRESENT = """
            SELECT log_index, ordinal FROM projection.audit_log
            WHERE cluster = :cluster AND log_index BETWEEN :first AND :last""";

    private static final String NEWEST =
            "SELECT coalesce(max(number), 0) FROM projection.audit_log WHERE cluster = :cluster";

    /** Selects all rows caused by the given users, and all rows from log entries that concern them. */
    private static final String OF_USER = "SELECT number, seal, " + AuditSeal.COLUMNS + """
             FROM projection.audit_log WHERE cluster = :cluster AND number IS NOT NULL AND (
                actor_user_id = ANY(:users) OR log_index IN (
                    SELECT log_index FROM projection.audit_log WHERE cluster = :cluster AND (
                        (after->>'user_id')::integer = ANY(:users)
                        OR (after->>'id')::integer = ANY(:users) AND jsonb_exists(after, 'student_id'))))""";

    private static final String NUMBERED = "SELECT number, " + AuditSeal.COLUMNS
            + " FROM projection.audit_log WHERE cluster = :cluster AND number = ANY(:numbers)";

    private static final String RENEW =
            "UPDATE projection.audit_log SET seal = :seal WHERE cluster = :cluster AND number = :number";

    private final Handle handle;
    private final int cluster;
    private final AuditSeal seal;
    private Set<LogPosition> present = Set.of();
    private long number;

    AuditSeals(Handle handle, int cluster, AuditSeal seal) {
        this.handle = handle;
        this.cluster = cluster;
        this.seal = seal;
    }

    private record LogPosition(long index, int ordinal) {}

    record Sealed(long number, byte[] seal) {}

    /**
     * Prepares to write these rows. Some may already exist, because the other tables can be older than the audit log.
     */
    void prepare(List<AuditRow> rows) {
        present = new HashSet<>(handle.createQuery(PRESENT)
                .bind("cluster", cluster)
                .bind("first", rows.getFirst().position().index())
                .bind("last", rows.getLast().position().index())
                .map((row, context) -> new LogPosition(row.getLong(1), row.getInt(2)))
                .list());
        number = newest(handle, cluster);
    }

    /** Returns the highest row number, or 0 if no row is numbered. */
    static long newest(Handle handle, int cluster) {
        return handle.createQuery(NEWEST)
                .bind("cluster", cluster)
                .mapTo(Long.class)
                .one();
    }

    /** Returns the number and the seal for a new row, or empty if the row already exists. */
    Optional<Sealed> next(AuditRow row) {
        if (present.contains(new LogPosition(row.position().index(), row.ordinal()))) {
            return Optional.empty();
        }
        number++;
        return Optional.of(new Sealed(number, seal.of(number, AuditSeal.texts(row))));
    }

    /** Returns the row numbers of these users' rows that have intact seals. */
    List<Long> soundOf(List<Integer> users) {
        return sound(handle.createQuery(OF_USER).bind("cluster", cluster).bindArray("users", Integer.class, users));
    }

    /** Returns the row numbers of the selected rows that have intact seals. */
    List<Long> sound(Query rows) {
        return rows
                .map((row, context) -> seal.isSound(row) ? Optional.of(row.getLong("number")) : Optional.<Long>empty())
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Recomputes the seals of these rows after personal data was removed from them. */
    void renew(List<Long> numbers) {
        if (numbers.isEmpty()) {
            return;
        }
        List<Sealed> renewed = handle.createQuery(NUMBERED)
                .bind("cluster", cluster)
                .bindArray("numbers", Long.class, numbers)
                .map((row, context) -> new Sealed(row.getLong("number"), seal.of(row)))
                .list();
        try (PreparedBatch batch = handle.prepareBatch(RENEW)) {
            for (Sealed each : renewed) {
                batch.bind("cluster", cluster)
                        .bind("number", each.number())
                        .bind("seal", each.seal())
                        .add();
            }
            batch.execute();
        }
    }
}
