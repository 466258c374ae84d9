package dlsms.engine.node;

import java.time.Duration;

/**
 * A clock that stops while the whole process is stopped (SIGSTOP, a frozen container, a virtual machine that is being
 * moved). On the node's clock a write during such a stop would seem to take as long as the stop, and the disk would be
 * blamed. A thread that doesn't use the disk reads the clock regularly; if it didn't for a while, nothing in this
 * process ran. Before its first reading this clock equals the node's. One thread calls {@link #look}; any thread may
 * call {@link #nanos}.
 */
final class AwakeTime {

    /** The longest time between two readings. */
    static final Duration LOOK_EVERY = Duration.ofMillis(50);

    /** The most that is counted between two readings. Allows for small delays on a busy processor. */
    static final Duration COUNTED_MAX = Duration.ofMillis(4 * LOOK_EVERY.toMillis());

    /**
     * @param nanos on the node's clock
     * @param asleepNanos time until then that was not counted
     */
    private record Look(long nanos, long asleepNanos) {}

    private final Clock clock;
    private volatile Look last;

    AwakeTime(Clock clock) {
        this.clock = clock;
    }

    void look() {
        long now = clock.nanos();
        last = new Look(now, asleepNanos(now));
    }

    /** Like {@link Clock#nanos}, without the time in which this process was stopped. */
    long nanos() {
        long now = clock.nanos();
        return now - asleepNanos(now);
    }

    private long asleepNanos(long now) {
        Look before = last;
        return before == null ? 0 : before.asleepNanos() + Math.max(0, now - before.nanos() - COUNTED_MAX.toNanos());
    }
}
