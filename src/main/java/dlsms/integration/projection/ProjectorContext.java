package dlsms.integration.projection;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The dependencies that {@link Projector} and {@link Rebuild} share. */
record ProjectorContext(
        ProjectionSource source,
        Database database,
        ProjectionLimits limits,
        ProjectionCounters counters,
        Consumer<SortedMap<String, Long>> afterCommit) {

    private static final Logger LOG = LoggerFactory.getLogger(ProjectorContext.class);

    private static final String SELECT_BRANCHES = """
            SELECT id, branch FROM projection.seats WHERE epoch = :epoch AND id IN (%s)""";

    /** Returns the branches that {@code delta} changes, each with the index of its last change. */
    static SortedMap<String, Long> changedBranches(Handle handle, long epoch, RowChanges delta) {
        SortedMap<String, Long> newest = new TreeMap<>();
        if (!delta.changedSeats().isEmpty()) {
            String ids =
                    delta.changedSeats().keySet().stream().map(Object::toString).collect(Collectors.joining(","));
            handle.createQuery(SELECT_BRANCHES.formatted(ids))
                    .bind("epoch", epoch)
                    .map((row, context) -> newest.merge(
                            row.getString("branch"), delta.changedSeats().get(row.getInt("id")), Long::max))
                    .list();
        }
        return newest;
    }

    /** Calls the after-commit callback. Its failure is only logged, because the transaction is already committed. */
    void notifyCommitted(SortedMap<String, Long> branches) {
        try {
            if (!branches.isEmpty()) {
                afterCommit.accept(branches);
            }
        } catch (RuntimeException e) {
            LOG.warn("event=projection-callback-failed", e);
        }
    }
}
