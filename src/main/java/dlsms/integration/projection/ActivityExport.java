package dlsms.integration.projection;

import dlsms.core.model.Cluster;
import dlsms.engine.raft.LogPosition;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jdbi.v3.core.Handle;

/** Reads a cluster's audit log for a backup, one {@link ActivityBlock} in each transaction. Not thread-safe. */
public final class ActivityExport {

    /** A block is longer only to complete its last log entry. */
    private static final int BLOCK_ROWS_MAX = 2_000;

    private static final String SELECT_BLOCK_END = """
            SELECT log_index FROM projection.audit_log WHERE cluster = :cluster AND log_index > :after
            ORDER BY log_index OFFSET :rows - 1 LIMIT 1""";

    private static final String SELECT_ROWS = "SELECT number, seal, " + AuditSealer.SEALED_COLUMNS + """
             FROM projection.audit_log WHERE cluster = :cluster AND log_index > :after AND log_index <= :through
            ORDER BY log_index, ordinal""";

    private final Cluster cluster;
    private final long lastIndex;
    private final Predicate<Integer> isErased;
    private long exportedIndex;
    private boolean hasSeenSeal;

    /**
     * @param lastIndex the last log entry to export
     * @param isErased the users to leave unnamed, even if their erasure hasn't reached PostgreSQL yet
     */
    public ActivityExport(Cluster cluster, long lastIndex, Predicate<Integer> isErased) {
        this.cluster = cluster;
        this.lastIndex = lastIndex;
        this.isErased = isErased;
    }

    /** Returns the next block, or empty at the end. The transaction must read from a single snapshot. */
    Optional<ActivityBlock> readNextBlock(Handle handle) {
        Optional<ProjectionPosition> position =
                PositionTable.read(handle).filter(found -> found.clusterId().equals(cluster.id()));
        if (position.isEmpty()) {
            return Optional.empty();
        }
        int number = position.get().clusterNumber();
        long through = Math.min(lastIndex, position.get().auditedIndex());
        for (AuditGap gap : AuditGap.readAll(handle, number)) {
            if (gap.contains(exportedIndex + 1)) {
                exportedIndex = gap.to();
            } else if (gap.from() > exportedIndex) {
                through = Math.min(through, gap.from() - 1);
            }
        }
        return exportedIndex < through ? Optional.of(readBlock(handle, number, through)) : Optional.empty();
    }

    private ActivityBlock readBlock(Handle handle, int clusterNumber, long lastIndexMax) {
        long after = exportedIndex;
        exportedIndex = handle.createQuery(SELECT_BLOCK_END)
                .bind("cluster", clusterNumber)
                .bind("after", after)
                .bind("rows", BLOCK_ROWS_MAX)
                .mapTo(Long.class)
                .findOne()
                .filter(end -> end < lastIndexMax)
                .orElse(lastIndexMax);
        var sealer = new AuditSealer(cluster.tokenSecret());
        List<ActivityBlock.Row> rows = handle.createQuery(SELECT_ROWS)
                .bind("cluster", clusterNumber)
                .bind("after", after)
                .bind("through", exportedIndex)
                .map((row, _) -> new ActivityBlock.Row(toAuditRow(row), isIntact(row, sealer)))
                .list();
        return new ActivityBlock(cluster.lineage(), after + 1, exportedIndex, rows);
    }

    // Rows from before the first seal have none.
    private boolean isIntact(ResultSet row, AuditSealer sealer) throws SQLException {
        hasSeenSeal |= row.getObject("number") != null;
        return !hasSeenSeal || sealer.isIntact(row);
    }

    private static AuditRow toAuditRow(ResultSet row) throws SQLException {
        return new AuditRow(
                new LogPosition(row.getLong("term"), row.getLong("log_index")),
                row.getInt("ordinal"),
                row.getObject("at", OffsetDateTime.class).toInstant(),
                ActivityBlock.toActor(
                        row.getInt("actor_user_id"),
                        row.getBoolean("actor_staff"),
                        row.getString("actor"),
                        row.getString("reason")),
                new AuditEvent(
                        row.getString("event"),
                        Optional.ofNullable(row.getString("before")),
                        Optional.ofNullable(row.getString("after"))));
    }

    String encode(ActivityBlock block) {
        return block.withoutErasedUsers(isErased).encode();
    }
}
