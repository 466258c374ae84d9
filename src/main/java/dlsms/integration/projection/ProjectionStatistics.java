package dlsms.integration.projection;

/**
 * The projector's counters since the process started.
 *
 * @param batches the number of committed batches
 * @param events the number of events in those batches
 * @param failures the number of failed transactions
 * @param rebuilds the number of rebuilds started
 * @param rowsRebuilt the number of rows written by the latest rebuild
 */
public record ProjectionStatistics(long batches, long events, long failures, long rebuilds, long rowsRebuilt) {}
