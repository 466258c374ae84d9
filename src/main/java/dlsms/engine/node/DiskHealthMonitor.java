package dlsms.engine.node;

import dlsms.engine.port.Clock;
import dlsms.engine.port.Disk;
import dlsms.engine.port.DiskException;
import dlsms.engine.port.NodePorts;
import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.Input;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the health of the disk from the main loop's own writes and from external reports. Confined to the main
 * loop's thread, unless a method says otherwise.
 */
final class DiskHealthMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(DiskHealthMonitor.class);

    /** The time between two probes of a slow or failed disk. */
    private static final long PROBE_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final String node;
    private final long slowThresholdNanos;
    private final Disk disk;
    private final Clock clock;
    private final PauseAwareClock pauseAwareClock;
    private final Counters counters;

    /** The health reported by a check outside the main loop. */
    private volatile DiskHealth reportedHealth = DiskHealth.GOOD;

    private volatile boolean isSlow;
    private volatile boolean hasFailed;
    private DiskHealth lastPublishedHealth = DiskHealth.GOOD; // the health last passed to Raft
    private long nextProbeNanos;

    /** @param pauseAwareClock the clock that times the writes */
    DiskHealthMonitor(NodeSettings settings, NodePorts ports, Counters counters, PauseAwareClock pauseAwareClock) {
        this.pauseAwareClock = pauseAwareClock;
        this.node = settings.raft().self().value();
        this.slowThresholdNanos = settings.maintenance().writeLatencyMax().toNanos();
        this.disk = ports.disk();
        this.clock = ports.clock();
        this.counters = counters;
    }

    /** Records the result of an external disk check. Thread-safe. */
    void report(DiskHealth health) {
        reportedHealth = health;
    }

    /** Returns the worse of the reported and the observed health. Thread-safe. */
    DiskHealth health() {
        return isSlow || hasFailed ? DiskHealth.SICK : reportedHealth;
    }

    /** Returns whether a write has failed and the storage has not been reopened since. Thread-safe. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** Runs an operation that may wait for the disk, and marks the disk as unhealthy if that took too long. */
    <T> T runTimed(Supplier<T> write) {
        long startNanos = pauseAwareClock.nanos();
        T result = write.get();
        long elapsedNanos = pauseAwareClock.nanos() - startNanos;
        if (elapsedNanos > slowThresholdNanos && !isSlow) {
            isSlow = true;
            counters.recordDiskFault();
            nextProbeNanos = clock.nanos() + PROBE_INTERVAL_NANOS;
            LOG.warn("event=disk-sick node={} why=slow millis={}", node, elapsedNanos / 1_000_000);
        }
        return result;
    }

    void runTimed(Runnable write) {
        runTimed(() -> {
            write.run();
            return true;
        });
    }

    /** Records a failed write. From now on, the in-memory state may differ from the data on disk. */
    void recordFailure(DiskException e) {
        if (!hasFailed) {
            hasFailed = true;
            counters.recordDiskFault();
            LOG.warn("event=disk-sick node={} why=failed: {}", node, e.getMessage());
        } else {
            LOG.warn("event=disk-still-sick node={} why={}", node, e.getMessage());
        }
        nextProbeNanos = clock.nanos() + PROBE_INTERVAL_NANOS;
    }

    /** Records that the storage was reopened. The new Raft instance starts out assuming a healthy disk. */
    void onRecovered() {
        hasFailed = false;
        lastPublishedHealth = DiskHealth.GOOD;
        LOG.info("event=disk-well node={} after=failed", node);
    }

    /** Returns whether it is time to probe the slow or failed disk again. */
    boolean isProbeDue() {
        return (isSlow || hasFailed) && clock.nanos() - nextProbeNanos >= 0;
    }

    /** Tests a slow disk by writing a small record, if a probe is due. */
    void probeIfDue() {
        if (!isProbeDue()) {
            return;
        }
        long startNanos = pauseAwareClock.nanos();
        disk.probe();
        long elapsedNanos = pauseAwareClock.nanos() - startNanos;
        nextProbeNanos = clock.nanos() + PROBE_INTERVAL_NANOS;
        if (elapsedNanos <= slowThresholdNanos) {
            isSlow = false;
            LOG.info("event=disk-well node={} after=slow", node);
        }
    }

    /** Returns an input for Raft if the health has changed. */
    Optional<Input> pollChange() {
        DiskHealth currentHealth = health();
        if (currentHealth == lastPublishedHealth) {
            return Optional.empty();
        }
        LOG.info("event=disk-health node={} health={}", node, currentHealth);
        lastPublishedHealth = currentHealth;
        return Optional.of(new Input.DiskHealthChanged(currentHealth));
    }
}
