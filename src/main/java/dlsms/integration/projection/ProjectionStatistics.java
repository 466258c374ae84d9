package dlsms.integration.projection;

/**
 * The projector's counters since the process started.
 *
 * @param batchCount the number of committed batches
 * @param eventCount the number of events in those batches
 * @param failureCount the number of failed transactions
 * @param rebuildCount the number of rebuilds started
 * @param rowsRebuilt the number of rows written by the latest rebuild
 */
public record ProjectionStatistics(
        long batchCount, long eventCount, long failureCount, long rebuildCount, long rowsRebuilt) {}
