package dlsms.integration.projection;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Reads and updates the {@link ProjectionPosition} row. Updates use compare-and-set, so only one concurrent writer
 * succeeds.
 */
final class PositionTable {

    private static final String SELECT_POSITION = """
            SELECT c.cluster_id, p.* FROM projection.position p JOIN projection.clusters c ON c.number = p.cluster""";

    private static final String INSERT_CLUSTER = """
            INSERT INTO projection.clusters (cluster_id) VALUES (:id) ON CONFLICT (cluster_id) DO NOTHING""";

    private static final String INSERT_POSITION = """
            INSERT INTO projection.position (cluster, applied_index, audited_index, epoch)
            SELECT number, 0, 0, nextval('projection.epochs') FROM projection.clusters WHERE cluster_id = :id
            ON CONFLICT (one) DO NOTHING""";

    private static final String ADVANCE_POSITION = """
            UPDATE projection.position
            SET applied_index = :to, audited_index = :to, applied_at = coalesce(:at, applied_at), updated_at = now()
            WHERE cluster = :cluster AND epoch = :epoch AND applied_index = :from AND audited_index = :from
                AND NOT rebuild_wanted""";

    private static final String REQUEST_REBUILD = """
            UPDATE projection.position SET rebuild_wanted = true, rebuilding = NULL, updated_at = now()""";

    private static final String REQUEST_REBUILD_IF_UNCHANGED = REQUEST_REBUILD
            + " WHERE cluster = :cluster AND epoch = :epoch AND applied_index = :applied AND NOT rebuild_wanted";

    // Makes this cluster the owner of the database. If the cluster has written audit rows here before, audited_index is
    // set to the last of them, so that their events are not reported as missing.
    private static final String ADOPT_DATABASE = """
            UPDATE projection.position
            SET cluster = c.number, applied_index = 0, rebuild_wanted = true, rebuilding = NULL, updated_at = now(),
                audited_index = (SELECT coalesce(max(a.log_index), 0) FROM projection.audit_log a
                    WHERE a.cluster = c.number AND a.log_index <= :applied)
            FROM projection.clusters c WHERE c.cluster_id = :id""";

    private static final String BEGIN_REBUILD = """
            UPDATE projection.position SET rebuilding = :building, updated_at = now()
            WHERE cluster = :cluster AND epoch = :epoch AND applied_index = :applied AND audited_index = :audited
                AND rebuild_wanted""";

    private static final String LOCK_REBUILD = """
            SELECT count(*) FROM (SELECT 1 FROM projection.position WHERE rebuilding = :building FOR SHARE) held""";

    private static final String ADVANCE_REBUILD = """
            UPDATE projection.position SET audited_index = :to, updated_at = now()
            WHERE rebuilding = :building AND audited_index = :from""";

    private static final String FINISH_REBUILD = """
            UPDATE projection.position
            SET epoch = rebuilding, applied_index = audited_index, applied_at = :at, rebuild_wanted = false,
                rebuilding = NULL, updated_at = now()
            WHERE rebuilding = :building AND audited_index = :audited""";

    private PositionTable() {}

    /** Returns the position, or empty if nothing was ever projected to this database. */
    static Optional<ProjectionPosition> read(Handle handle) {
        return handle.createQuery(SELECT_POSITION)
                .map((row, context) -> toPosition(row))
                .findOne();
    }

    private static ProjectionPosition toPosition(ResultSet row) throws SQLException {
        long rebuildEpoch = row.getLong("rebuilding");
        Optional<Long> rebuilding = row.wasNull() ? Optional.empty() : Optional.of(rebuildEpoch);
        return new ProjectionPosition(
                row.getString("cluster_id"),
                row.getInt("cluster"),
                row.getLong("applied_index"),
                Optional.ofNullable(row.getObject("applied_at", OffsetDateTime.class))
                        .map(OffsetDateTime::toInstant),
                row.getLong("audited_index"),
                row.getLong("epoch"),
                row.getBoolean("rebuild_wanted"),
                rebuilding);
    }

    /** Waits for all other writers, and keeps them waiting until the transaction ends. */
    static void lock(Handle handle) {
        handle.execute("SELECT FROM projection.position FOR NO KEY UPDATE");
    }

    /** Creates the position row, pointing before the first entry, unless the row already exists. */
    static void initialize(Handle handle, String clusterId) {
        handle.createUpdate(INSERT_CLUSTER).bind("id", clusterId).execute();
        handle.createUpdate(INSERT_POSITION).bind("id", clusterId).execute();
    }

    /** @return false if another writer has changed the position */
    static boolean advance(Handle handle, ProjectionPosition from, ProjectionPosition to) {
        return 1
                == handle.createUpdate(ADVANCE_POSITION)
                        .bind("to", to.appliedIndex())
                        .bindByType(
                                "at", to.appliedAt().map(SqlValues::toTimestamp).orElse(null), OffsetDateTime.class)
                        .bind("cluster", from.clusterNumber())
                        .bind("epoch", from.epoch())
                        .bind("from", from.appliedIndex())
                        .execute();
    }

    /** Requests a rebuild. This stops normal projection and any rebuild in progress. */
    static void requestRebuild(Handle handle) {
        handle.createUpdate(REQUEST_REBUILD).execute();
    }

    /**
     * Requests a rebuild because entries that PostgreSQL still needs have been deleted from the outbox.
     *
     * @return false if another writer has changed the position
     */
    static boolean requestRebuild(Handle handle, ProjectionPosition from) {
        return 1
                == handle.createUpdate(REQUEST_REBUILD_IF_UNCHANGED)
                        .bind("cluster", from.clusterNumber())
                        .bind("epoch", from.epoch())
                        .bind("applied", from.appliedIndex())
                        .execute();
    }

    /**
     * Takes the database over for this cluster and requests a rebuild. Readers see the old rows until it finishes.
     *
     * @param appliedIndex the state's applied index; audit log rows beyond it are ignored
     */
    static void adoptDatabase(Handle handle, String clusterId, long appliedIndex) {
        handle.createUpdate(INSERT_CLUSTER).bind("id", clusterId).execute();
        handle.createUpdate(ADOPT_DATABASE)
                .bind("id", clusterId)
                .bind("applied", appliedIndex)
                .execute();
    }

    static long allocateEpoch(Handle handle) {
        return handle.createQuery("SELECT nextval('projection.epochs')")
                .mapTo(Long.class)
                .one();
    }

    /** @return false if another writer has changed the position */
    static boolean beginRebuild(Handle handle, ProjectionPosition from, long rebuildEpoch) {
        return 1
                == handle.createUpdate(BEGIN_REBUILD)
                        .bind("building", rebuildEpoch)
                        .bind("cluster", from.clusterNumber())
                        .bind("epoch", from.epoch())
                        .bind("applied", from.appliedIndex())
                        .bind("audited", from.auditedIndex())
                        .execute();
    }

    /** Returns whether this rebuild is still the current one, and locks the position until the transaction ends. */
    static boolean lockRebuild(Handle handle, long rebuildEpoch) {
        return 1
                == handle.createQuery(LOCK_REBUILD)
                        .bind("building", rebuildEpoch)
                        .mapTo(Integer.class)
                        .one();
    }

    /** @return false if this rebuild has been superseded */
    static boolean advanceRebuild(Handle handle, long rebuildEpoch, long from, long to) {
        return 1
                == handle.createUpdate(ADVANCE_REBUILD)
                        .bind("building", rebuildEpoch)
                        .bind("from", from)
                        .bind("to", to)
                        .execute();
    }

    /**
     * Switches readers atomically from the old rows to the new ones.
     *
     * @return false if this rebuild has been superseded
     */
    static boolean finishRebuild(Handle handle, long rebuildEpoch, long auditedIndex, Instant appliedAt) {
        return 1
                == handle.createUpdate(FINISH_REBUILD)
                        .bind("building", rebuildEpoch)
                        .bind("audited", auditedIndex)
                        .bind("at", SqlValues.toTimestamp(appliedAt))
                        .execute();
    }
}
