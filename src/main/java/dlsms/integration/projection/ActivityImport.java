package dlsms.integration.projection;

import dlsms.core.model.Cluster;
import dlsms.core.model.User;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Fills the gaps of the audit log from a backup, one {@link ActivityBlock} in each transaction. Names that were erased
 * or have expired since the backup never become visible. Other rows stay as they are, so a block can be repeated. Not
 * thread-safe.
 */
public final class ActivityImport {

    private static final String SELECT_EXISTING_USERS = """
            SELECT id FROM projection.users WHERE epoch = :epoch AND id = ANY(:ids) AND student_id <> :erased || id""";

    private static final String DELETE_GAP = """
            DELETE FROM projection.audit_log WHERE cluster = :cluster AND log_index = :index AND event = 'Gap'
            RETURNING coalesce(number, 0)""";

    private static final String BREAK_SEAL = """
            UPDATE projection.audit_log SET seal = ''
            WHERE cluster = :cluster AND log_index = :index AND ordinal = :ordinal""";

    private final Cluster cluster;
    private long restoredRowCount;

    public ActivityImport(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Thrown if a backup's activity log can never be imported. */
    public static final class RefusedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        public RefusedException(String message) {
            super(message);
        }
    }

    public long restoredRowCount() {
        return restoredRowCount;
    }

    /**
     * Returns false, without any change, until the projector has found the gaps and the table of users is current.
     *
     * @param outboxStart the log index after which this node's outbox is complete
     */
    boolean write(Handle handle, String text, long outboxStart) {
        // The lock keeps the projector from numbering rows or applying an erasure meanwhile.
        PositionTable.lock(handle);
        Optional<ProjectionPosition> current = PositionTable.read(handle)
                .filter(position -> position.clusterId().equals(cluster.id()))
                .filter(position -> !position.isRebuildRequested() && position.appliedIndex() >= outboxStart);
        if (current.isEmpty()) {
            return false;
        }
        ProjectionPosition position = current.get();
        ActivityBlock block = ActivityBlock.decode(text, position.appliedIndex())
                .sharedWith(cluster)
                .orElseThrow(() -> new RefusedException("the backup is of another library"));
        for (AuditGap gap : AuditGap.readAll(handle, position.clusterNumber())) {
            if (!gap.isEmpty() && Math.max(gap.from(), block.first()) <= Math.min(gap.to(), block.last())) {
                fill(handle, position.clusterNumber(), gap, withoutErasedUsers(handle, position.epoch(), block));
            }
        }
        return true;
    }

    private static ActivityBlock withoutErasedUsers(Handle handle, long epoch, ActivityBlock block) {
        Set<Integer> existingUsers = handle.createQuery(SELECT_EXISTING_USERS)
                .bind("epoch", epoch)
                .bind("erased", User.ERASED_ID_PREFIX)
                .bindArray(
                        "ids",
                        Integer.class,
                        block.rows().stream()
                                .flatMap(ActivityBlock.Row::userIds)
                                .collect(Collectors.toSet()))
                .mapTo(Integer.class)
                .set();
        return block.withoutErasedUsers(user -> user > 0 && !existingUsers.contains(user));
    }

    private void fill(Handle handle, int clusterNumber, AuditGap gap, ActivityBlock block) {
        var sealer = new AuditSealer(cluster.tokenSecret());
        handle.createQuery(DELETE_GAP)
                .bind("cluster", clusterNumber)
                .bind("index", gap.to())
                .mapTo(Long.class)
                .list()
                .forEach(new AuditSealWriter(handle, clusterNumber, sealer)::reuseNumber);
        List<ActivityBlock.Row> rows =
                block.rows().stream().filter(row -> gap.contains(row.index())).toList();
        var writer = new HistoryWriter(handle, clusterNumber, sealer);
        writer.writeAuditRows(rows.stream().map(ActivityBlock.Row::content).toList());
        Stream.of(
                        new AuditGap(gap.from(), block.first() - 1, gap.detectedAt()),
                        new AuditGap(block.last() + 1, gap.to(), gap.detectedAt()))
                .forEach(writer::writeGap);
        rows.stream()
                .filter(row -> !row.isIntact())
                .forEach(row -> handle.createUpdate(BREAK_SEAL)
                        .bind("cluster", clusterNumber)
                        .bind("index", row.index())
                        .bind("ordinal", row.content().ordinal())
                        .execute());
        new AuditAnonymizer(handle, clusterNumber, sealer)
                .anonymizeExpired(Math.max(gap.from(), block.first()) - 1, Math.min(gap.to(), block.last()));
        restoredRowCount += rows.size();
    }
}
