package dlsms.integration.projection;

import java.util.concurrent.atomic.AtomicLong;

/** The projector's counters since the process started. Thread-safe. */
final class ProjectionCounters {

    final AtomicLong batches = new AtomicLong();
    final AtomicLong events = new AtomicLong();
    final AtomicLong failures = new AtomicLong();
    final AtomicLong rebuilds = new AtomicLong();
    final AtomicLong rowsRebuilt = new AtomicLong();

    ProjectionStatistics snapshot() {
        return new ProjectionStatistics(batches.get(), events.get(), failures.get(), rebuilds.get(), rowsRebuilt.get());
    }
}
