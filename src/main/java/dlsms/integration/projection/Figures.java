package dlsms.integration.projection;

import java.util.concurrent.atomic.AtomicLong;

/** The projector's counters since the process started. Thread-safe. */
final class Figures {

    final AtomicLong batches = new AtomicLong();
    final AtomicLong events = new AtomicLong();
    final AtomicLong failures = new AtomicLong();
    final AtomicLong rebuilds = new AtomicLong();
    final AtomicLong rowsRebuilt = new AtomicLong();

    ProjectionFigures now() {
        return new ProjectionFigures(batches.get(), events.get(), failures.get(), rebuilds.get(), rowsRebuilt.get());
    }
}
