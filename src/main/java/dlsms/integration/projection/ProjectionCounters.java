package dlsms.integration.projection;

import java.util.concurrent.atomic.AtomicLong;

/** The projector's counters since the process started. Thread-safe. */
final class ProjectionCounters {

    final AtomicLong batchCount = new AtomicLong();
    final AtomicLong eventCount = new AtomicLong();
    final AtomicLong failureCount = new AtomicLong();
    final AtomicLong rebuildCount = new AtomicLong();
    final AtomicLong rowsRebuilt = new AtomicLong();

    ProjectionStatistics snapshot() {
        return new ProjectionStatistics(
                batchCount.get(), eventCount.get(), failureCount.get(), rebuildCount.get(), rowsRebuilt.get());
    }
}
