package dlsms.net.gate;

import java.util.concurrent.atomic.AtomicInteger;

/** A counter with a limit. Thread-safe. */
final class BoundedCount {

    private final Limit limit;
    private final int max;
    private final AtomicInteger taken = new AtomicInteger();

    BoundedCount(Limit limit) {
        this(limit, limit.max());
    }

    /** @param max overrides the limit's default maximum with a lower value */
    BoundedCount(Limit limit, int max) {
        this.limit = limit;
        this.max = max;
    }

    /** Increments the counter. Returns false, without incrementing, if the limit is reached. */
    boolean take() {
        int before = taken.getAndUpdate(now -> now < max ? now + 1 : now);
        return before < max;
    }

    void giveBack() {
        taken.decrementAndGet();
    }

    Limit limit() {
        return limit;
    }

    int taken() {
        return taken.get();
    }

    boolean isFull() {
        return taken.get() >= max;
    }
}
