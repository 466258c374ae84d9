package dlsms.engine.node;

import dlsms.engine.raft.NodeId;
import dlsms.threads.Threads;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the main loop hangs in a write, logs this, and answers the callers whose deadline has passed. Runs on
 * its own thread; a simulated node has no watchdog.
 */
final class Watchdog implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

    private static final long CHECK_INTERVAL_MILLIS = AwakeTime.LOOK_EVERY.toMillis();

    private final NodeId node;
    private final long hangsNanos;
    private final NodeLoop loop;
    private final Counters counters;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Threads.named("watchdog").factory());
    private volatile boolean hangs;

    Watchdog(NodeSettings settings, NodeLoop loop, Counters counters) {
        this.node = settings.raft().self();
        this.hangsNanos = settings.upkeep().diskSlowMax().toNanos();
        this.loop = loop;
        this.counters = counters;
    }

    void start() {
        thread.scheduleWithFixedDelay(
                this::checkLoop, CHECK_INTERVAL_MILLIS, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns whether the current turn has exceeded the time limit for a write. Thread-safe. */
    boolean hangs() {
        return hangs;
    }

    /** Stops the watchdog's thread. */
    @Override
    public void close() {
        thread.shutdownNow();
    }

    private void checkLoop() {
        loop.awake().sample();
        NodeLoop.Turn now = loop.turnUnderWay();
        long tookNanos = loop.awake().nanos() - now.beganNanos();
        if (now != NodeLoop.Turn.NONE && tookNanos > hangsNanos) {
            if (!hangs) {
                hangs = true;
                counters.loopHung();
                LOG.warn("event=loop-hangs node={} millis={}", node, tookNanos / 1_000_000);
            }
            loop.answerLate();
        } else if (hangs) {
            hangs = false;
            LOG.info("event=loop-goes-on node={}", node);
        }
    }
}
