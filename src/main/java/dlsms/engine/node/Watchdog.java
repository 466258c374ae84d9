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

    private static final long CHECK_INTERVAL_MILLIS = PauseAwareClock.SAMPLE_INTERVAL.toMillis();

    private final NodeId node;
    private final long hangThresholdNanos;
    private final NodeLoop loop;
    private final Counters counters;
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(Threads.named("watchdog").factory());
    private volatile boolean isHung;

    Watchdog(NodeSettings settings, NodeLoop loop, Counters counters) {
        this.node = settings.raft().self();
        this.hangThresholdNanos = settings.maintenance().writeLatencyMax().toNanos();
        this.loop = loop;
        this.counters = counters;
    }

    void start() {
        executor.scheduleWithFixedDelay(
                this::checkLoop, CHECK_INTERVAL_MILLIS, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns whether the current turn has exceeded the time limit for a write. Thread-safe. */
    boolean isHung() {
        return isHung;
    }

    /** Stops the watchdog's thread. */
    @Override
    public void close() {
        executor.shutdownNow();
    }

    private void checkLoop() {
        loop.pauseAwareClock().sample();
        NodeLoop.Turn turn = loop.currentTurn();
        long elapsedNanos = loop.pauseAwareClock().nanos() - turn.startNanos();
        if (turn != NodeLoop.Turn.NONE && elapsedNanos > hangThresholdNanos) {
            if (!isHung) {
                isHung = true;
                counters.recordLoopHang();
                LOG.warn("event=loop-hangs node={} millis={}", node, elapsedNanos / 1_000_000);
            }
            loop.answerOverdue();
        } else if (isHung) {
            isHung = false;
            LOG.info("event=loop-goes-on node={}", node);
        }
    }
}
