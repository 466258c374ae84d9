package dlsms.integration.projection;

import java.time.Duration;

/**
 * The projector's batch sizes and intervals.
 *
 * @param entriesMax the maximum number of log entries per transaction
 * @param bytesMax the maximum size of those entries in the outbox
 * @param rowsMax the maximum number of rows that a rebuild writes, or a cleanup deletes, per transaction
 * @param batchDelay the delay between transactions when less than a full batch is pending
 * @param pollInterval how often the position is reread while idle
 * @param backoffMax the longest delay after failures
 */
public record ProjectionLimits(
        int entriesMax, long bytesMax, int rowsMax, Duration batchDelay, Duration pollInterval, Duration backoffMax) {

    /** The limits used in production. */
    public static final ProjectionLimits DEFAULT = new ProjectionLimits(
            2_000, 1 << 20, 5_000, Duration.ofMillis(50), Duration.ofSeconds(1), Duration.ofSeconds(5));
}
