package dlsms.integration.projection;

import java.time.Instant;
import java.util.Optional;

/**
 * The row that records the projection's progress.
 *
 * @param clusterNumber the number that stands for {@code clusterId} in the history tables
 * @param appliedIndex the log index up to which the tables are current
 * @param appliedAt the time stamp of the newest projected entry that had events
 * @param auditedIndex the log index up to which the history tables are current; ahead of {@code appliedIndex} only
 *     during a rebuild
 * @param epoch the epoch of the rows that readers see
 * @param isRebuildRequested true if normal projection is stopped until a rebuild has finished
 * @param rebuildEpoch the epoch that a rebuild is writing
 */
record ProjectionPosition(
        String clusterId,
        int clusterNumber,
        long appliedIndex,
        Optional<Instant> appliedAt,
        long auditedIndex,
        long epoch,
        boolean isRebuildRequested,
        Optional<Long> rebuildEpoch) {

    /** Returns the position after all entries up to {@code throughIndex} have been projected. */
    ProjectionPosition advancedTo(long throughIndex, Optional<Instant> timestamp) {
        return new ProjectionPosition(
                clusterId,
                clusterNumber,
                throughIndex,
                timestamp.or(() -> appliedAt),
                throughIndex,
                epoch,
                isRebuildRequested,
                rebuildEpoch);
    }
}
