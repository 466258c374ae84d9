package dlsms.server;

import dlsms.engine.port.HeapUsage;
import dlsms.engine.port.HeapUsage.Threshold;
import dlsms.service.HeapGuard;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the live data in the heap, and keeps the heap's size proportional to it. Both need explicit full
 * collections, because the serial collector runs one only when the heap is at its maximum. Thread-safe.
 *
 * <p>Counting records would be wrong by a large factor, because an account's size depends on its history. Nodes
 * exchange the measurement in their state reports. Cost: a filling heap has more pauses, and a stopped member is not
 * protected.
 */
final class HeapMonitor implements HeapGuard.LocalHeap {

    private static final Logger LOG = LoggerFactory.getLogger(HeapMonitor.class);

    /** The estimate of the live data until the first full GC has measured it. Typical of a small, busy node. */
    private static final long INITIAL_LIVE_BYTES = 40L << 20;

    /** How often a node that refuses work checks whether memory has been freed. */
    private static final Duration REFUSAL_RECHECK_INTERVAL = Duration.ofSeconds(30);

    private static final Duration WARNING_RECHECK_INTERVAL = Duration.ofMinutes(10);

    /**
     * The minimum growth that triggers a full GC. Randomized, because all nodes produce the same garbage and would
     * otherwise pause at the same moment.
     */
    private final long growthBytesMin = ThreadLocalRandom.current().nextLong(48L << 20, 64L << 20);

    private long lastMeasurementNanos = System.nanoTime();

    /** Returns the latest measurement, or takes a new one if it is outdated. */
    @Override
    public synchronized HeapUsage usage() {
        HeapUsage measured = lastMeasurement();
        long used = OldGeneration.POOL.getUsage().getUsed();
        long live = measured.liveBytes();
        if (OldGeneration.IS_SERIAL && hasDoubled(live == 0 ? INITIAL_LIVE_BYTES : live, used)
                || isOutdated(measured, used, Duration.ofNanos(System.nanoTime() - lastMeasurementNanos))) {
            return measure();
        }
        return live == 0 ? measured.plus(used) : measured;
    }

    @Override
    public synchronized HeapUsage measure() {
        long before = OldGeneration.POOL.getUsage().getUsed();
        long startNanos = System.nanoTime();
        System.gc();
        lastMeasurementNanos = System.nanoTime();
        HeapUsage after = lastMeasurement();
        LOG.info(
                "event=heap-collected before={} after={} millis={}",
                before,
                after.liveBytes(),
                (lastMeasurementNanos - startNanos) / 1_000_000);
        return after;
    }

    static HeapUsage lastMeasurement() {
        MemoryUsage afterCollection = OldGeneration.POOL.getCollectionUsage();
        return new HeapUsage(
                afterCollection.getUsed(), OldGeneration.POOL.getUsage().getMax());
    }

    /** @param liveBytes the size of the old generation after the last full collection */
    boolean hasDoubled(long liveBytes, long usedBytes) {
        return usedBytes - liveBytes >= Math.max(growthBytesMin, liveBytes);
    }

    /** Returns whether a threshold may have been crossed. A fuller heap is measured more often. */
    static boolean isOutdated(HeapUsage measured, long usedBytes, Duration age) {
        long room = measured.capacityBytes() - measured.liveBytes();
        boolean mayHaveGrown =
                usedBytes > measured.bytesAt(Threshold.WARNING) && usedBytes - measured.liveBytes() > room / 3;
        return mayHaveGrown && !measured.exceeds(Threshold.FULL)
                || measured.exceeds(Threshold.NO_IMPORTS) && age.compareTo(REFUSAL_RECHECK_INTERVAL) > 0
                || measured.exceeds(Threshold.WARNING) && age.compareTo(WARNING_RECHECK_INTERVAL) > 0;
    }

    /** Loaded lazily to keep startup fast. */
    private static final class OldGeneration {
        // Young generations don't support usage thresholds.
        static final MemoryPoolMXBean POOL = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .findFirst()
                .orElseThrow();
        static final boolean IS_SERIAL = POOL.getName().equals("Tenured Gen");
    }
}
