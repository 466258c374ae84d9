package dlsms.integration.projection;

import java.time.Duration;
import java.util.Optional;

/**
 * The status of the projection, as this node sees it.
 *
 * @param index the log index up to which PostgreSQL is current; empty if this node is not the leader or could not read
 *     it
 * @param lagEntries the number of entries waiting to be projected
 * @param lag how long the oldest known pending entry has waited
 * @param rowsRebuilt the number of rows written by the current or the latest rebuild
 * @param problem the current error; empty if there is none
 */
public record ProjectionStatus(
        ProjectionState state,
        String database,
        Optional<Long> index,
        long lagEntries,
        Duration lag,
        long epoch,
        long rowsRebuilt,
        String problem) {}
