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

    /** Returns the branches affected by {@code changes}, each with the log index of its last change. */
    static SortedMap<String, Long> findChangedBranches(Handle handle, long epoch, RowChanges changes) {
        SortedMap<String, Long> lastChangeByBranch = new TreeMap<>();
        if (!changes.changedSeats().isEmpty()) {
            String ids = changes.changedSeats().keySet().stream()
                    .map(Object::toString)
                    .collect(Collectors.joining(","));
            handle.createQuery(SELECT_BRANCHES.formatted(ids))
                    .bind("epoch", epoch)
                    .map((row, context) -> lastChangeByBranch.merge(
                            row.getString("branch"), changes.changedSeats().get(row.getInt("id")), Long::max))
                    .list();
        }
        return lastChangeByBranch;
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
