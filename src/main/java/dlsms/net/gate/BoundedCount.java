package dlsms.net.gate;

import java.util.concurrent.atomic.AtomicInteger;

/** A counter with a limit. Thread-safe. */
final class BoundedCount {

    private final Limit limit;
    private final int max;
    private final AtomicInteger count = new AtomicInteger();

    BoundedCount(Limit limit) {
        this(limit, limit.max());
    }

    /** @param max overrides the limit's default maximum with a lower value */
    BoundedCount(Limit limit, int max) {
        this.limit = limit;
        this.max = max;
    }

    /** Increments the counter. Returns false, without incrementing, if the limit is reached. */
    boolean tryAcquire() {
        int previousCount = count.getAndUpdate(current -> current < max ? current + 1 : current);
        return previousCount < max;
    }

    void release() {
        count.decrementAndGet();
    }

    Limit limit() {
        return limit;
    }

    int count() {
        return count.get();
    }

    boolean isFull() {
        return count.get() >= max;
    }
}
