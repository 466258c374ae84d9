package dlsms.engine.node;

import dlsms.engine.raft.NodeId;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a loop that hangs in a write. Then it logs that, and answers the callers whose deadline has passed. It has a
 * thread of its own; a simulated node has no watchdog.
 */
final class Watchdog implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

    private static final long LOOK_EVERY_MILLIS = AwakeTime.LOOK_EVERY.toMillis();

    private final NodeId node;
    private final long hangsNanos;
    private final NodeLoop loop;
    private final Counters counters;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("watchdog").daemon().factory());
    private volatile boolean hangs;

    Watchdog(NodeSettings settings, NodeLoop loop, Counters counters) {
        this.node = settings.raft().self();
        this.hangsNanos = settings.upkeep().diskSlowMax().toNanos();
        this.loop = loop;
        this.counters = counters;
    }

    void start() {
        thread.scheduleWithFixedDelay(this::look, LOOK_EVERY_MILLIS, LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Whether the current turn has lasted longer than a write may take. Any thread. */
    boolean hangs() {
        return hangs;
    }

    /** Stops the watchdog, so that it neither logs nor answers any more. */
    @Override
    public void close() {
        thread.shutdownNow();
    }

    private void look() {
        loop.awake().look();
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
