package dlsms.integration.projection;

import java.time.Instant;
import java.util.Optional;

/**
 * The row that records the projection's progress.
 *
 * @param cluster the number that stands for {@code clusterId} in the history tables
 * @param applied the log index up to which the tables are current
 * @param appliedAt the time stamp of the newest projected entry that had events
 * @param audited the log index up to which the history tables are current; ahead of {@code applied} only during a
 *     rebuild
 * @param epoch the epoch of the rows that readers see
 * @param rebuildWanted true if only a rebuild may continue from this position
 * @param rebuilding the epoch that a rebuild is writing
 */
record Position(
        String clusterId,
        int cluster,
        long applied,
        Optional<Instant> appliedAt,
        long audited,
        long epoch,
        boolean rebuildWanted,
        Optional<Long> rebuilding) {

    /** Returns the position after all entries up to {@code through} have been projected. */
    Position at(long through, Optional<Instant> stamp) {
        return new Position(
                clusterId, cluster, through, stamp.or(() -> appliedAt), through, epoch, rebuildWanted, rebuilding);
    }
}
