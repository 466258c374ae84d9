package dlsms.integration.projection;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Reads and updates the {@link Position} row. Updates use compare-and-set, so only one concurrent writer succeeds. */
final class Positions {

    private static final String READ = """
            SELECT c.cluster_id, p.* FROM projection.position p JOIN projection.clusters c ON c.number = p.cluster""";

    private static final String NAME = """
            INSERT INTO projection.clusters (cluster_id) VALUES (:id) ON CONFLICT (cluster_id) DO NOTHING""";

    private static final String BEGIN = """
            INSERT INTO projection.position (cluster, applied_index, audited_index, epoch)
            SELECT number, 0, 0, nextval('projection.epochs') FROM projection.clusters WHERE cluster_id = :id
            ON CONFLICT (one) DO NOTHING""";

    private static final String ADVANCE = """
            UPDATE projection.position
            SET applied_index = :to, audited_index = :to, applied_at = coalesce(:at, applied_at), updated_at = now()
            WHERE cluster = :cluster AND epoch = :epoch AND applied_index = :from AND audited_index = :from
                AND NOT rebuild_wanted""";

    private static final String WANT_REBUILD = """
            UPDATE projection.position SET rebuild_wanted = true, rebuilding = NULL, updated_at = now()""";

    private static final String WANT_REBUILD_FROM = WANT_REBUILD
            + " WHERE cluster = :cluster AND epoch = :epoch AND applied_index = :applied AND NOT rebuild_wanted";

    // Switches the position to this cluster. Its existing audit log rows count as audited, so they cause no gap.
    private static final String ADOPT = """
            UPDATE projection.position
            SET cluster = c.number, applied_index = 0, rebuild_wanted = true, rebuilding = NULL, updated_at = now(),
                audited_index = (SELECT coalesce(max(a.log_index), 0) FROM projection.audit_log a
                    WHERE a.cluster = c.number AND a.log_index <= :applied)
            FROM projection.clusters c WHERE c.cluster_id = :id""";

    private static final String BEGIN_REBUILD = """
            UPDATE projection.position SET rebuilding = :building, updated_at = now()
            WHERE cluster = :cluster AND epoch = :epoch AND applied_index = :applied AND audited_index = :audited
                AND rebuild_wanted""";

    private static final String HOLD_REBUILD = """
            SELECT count(*) FROM (SELECT 1 FROM projection.position WHERE rebuilding = :building FOR SHARE) held""";

    private static final String ADVANCE_REBUILD = """
            UPDATE projection.position SET audited_index = :to, updated_at = now()
            WHERE rebuilding = :building AND audited_index = :from""";

    private static final String FINISH_REBUILD = """
            UPDATE projection.position
            SET epoch = rebuilding, applied_index = audited_index, applied_at = :at, rebuild_wanted = false,
                rebuilding = NULL, updated_at = now()
            WHERE rebuilding = :building AND audited_index = :audited""";

    private Positions() {}

    /** Returns the position, or empty if nothing was ever projected to this database. */
    static Optional<Position> read(Handle handle) {
        return handle.createQuery(READ).map((row, context) -> position(row)).findOne();
    }

    private static Position position(ResultSet row) throws SQLException {
        long building = row.getLong("rebuilding");
        Optional<Long> rebuilding = row.wasNull() ? Optional.empty() : Optional.of(building);
        return new Position(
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

    /** Creates the position row, pointing before the first entry, unless the row already exists. */
    static void begin(Handle handle, String clusterId) {
        handle.createUpdate(NAME).bind("id", clusterId).execute();
        handle.createUpdate(BEGIN).bind("id", clusterId).execute();
    }

    /** @return false if another writer has changed the position */
    static boolean advance(Handle handle, Position from, Position to) {
        return 1
                == handle.createUpdate(ADVANCE)
                        .bind("to", to.applied())
                        .bindByType("at", to.appliedAt().map(Cells::time).orElse(null), OffsetDateTime.class)
                        .bind("cluster", from.cluster())
                        .bind("epoch", from.epoch())
                        .bind("from", from.applied())
                        .execute();
    }

    /** Requests a rebuild. This stops normal projection and any rebuild in progress. */
    static void wantRebuild(Handle handle) {
        handle.createUpdate(WANT_REBUILD).execute();
    }

    /**
     * Requests a rebuild because the position is older than the outbox.
     *
     * @return false if another writer has changed the position
     */
    static boolean wantRebuild(Handle handle, Position from) {
        return 1
                == handle.createUpdate(WANT_REBUILD_FROM)
                        .bind("cluster", from.cluster())
                        .bind("epoch", from.epoch())
                        .bind("applied", from.applied())
                        .execute();
    }

    /**
     * Takes the database over for this cluster and requests a rebuild. Readers see the old rows until it finishes.
     *
     * @param applied the state's applied index; audit log rows beyond it are ignored
     */
    static void adopt(Handle handle, String clusterId, long applied) {
        handle.createUpdate(NAME).bind("id", clusterId).execute();
        handle.createUpdate(ADOPT)
                .bind("id", clusterId)
                .bind("applied", applied)
                .execute();
    }

    static long nextEpoch(Handle handle) {
        return handle.createQuery("SELECT nextval('projection.epochs')")
                .mapTo(Long.class)
                .one();
    }

    /** @return false if another writer has changed the position */
    static boolean beginRebuild(Handle handle, Position from, long building) {
        return 1
                == handle.createUpdate(BEGIN_REBUILD)
                        .bind("building", building)
                        .bind("cluster", from.cluster())
                        .bind("epoch", from.epoch())
                        .bind("applied", from.applied())
                        .bind("audited", from.audited())
                        .execute();
    }

    /** Returns whether this rebuild is still the current one, and locks the position until the transaction ends. */
    static boolean holdRebuild(Handle handle, long building) {
        return 1
                == handle.createQuery(HOLD_REBUILD)
                        .bind("building", building)
                        .mapTo(Integer.class)
                        .one();
    }

    /** @return false if this rebuild has been superseded */
    static boolean advanceRebuild(Handle handle, long building, long from, long to) {
        return 1
                == handle.createUpdate(ADVANCE_REBUILD)
                        .bind("building", building)
                        .bind("from", from)
                        .bind("to", to)
                        .execute();
    }

    /**
     * Switches readers atomically from the old rows to the new ones.
     *
     * @return false if this rebuild has been superseded
     */
    static boolean finishRebuild(Handle handle, long building, long audited, Instant at) {
        return 1
                == handle.createUpdate(FINISH_REBUILD)
                        .bind("building", building)
                        .bind("audited", audited)
                        .bind("at", Cells.time(at))
                        .execute();
    }
}
