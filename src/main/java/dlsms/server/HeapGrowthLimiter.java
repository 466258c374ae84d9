package dlsms.server;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the heap size proportional to the state. The serial collector collects the old generation only when the heap
 * reaches its maximum size, so even a node with little state would eventually use the whole heap. This class requests a
 * full GC when the old generation has doubled and has grown by a minimum amount (48 to 64 MiB). Confined to one thread.
 */
final class HeapGrowthLimiter {

    private static final Logger LOG = LoggerFactory.getLogger(HeapGrowthLimiter.class);
    private static final String SERIAL_OLD_GENERATION = "Tenured Gen";

    /**
     * The minimum growth that triggers a full GC. Randomized, because all nodes produce the same garbage and would
     * otherwise pause at the same moment.
     */
    private final long growthBytesMin = ThreadLocalRandom.current().nextLong(48L << 20, 64L << 20);

    /** The estimate of the live data until the first full GC has measured it. Typical of a small, busy node. */
    private static final long INITIAL_LIVE_BYTES = 40L << 20;

    void collectIfDue() {
        for (MemoryPoolMXBean pool : Pools.OLD_GENERATION) {
            long used = pool.getUsage().getUsed();
            long live = pool.getCollectionUsage().getUsed();
            if (isDue(live == 0 ? INITIAL_LIVE_BYTES : live, used)) {
                long startNanos = System.nanoTime();
                System.gc();
                LOG.info(
                        "event=heap-collected before={} after={} millis={}",
                        used,
                        pool.getUsage().getUsed(),
                        (System.nanoTime() - startNanos) / 1_000_000);
            }
        }
    }

    /** @param liveBytes the size of the old generation after the last full collection */
    boolean isDue(long liveBytes, long usedBytes) {
        return usedBytes - liveBytes >= Math.max(growthBytesMin, liveBytes);
    }

    /**
     * Holds the serial collector's old-generation pool; empty with other collectors. Loaded lazily to keep startup
     * fast.
     */
    private static final class Pools {
        static final List<MemoryPoolMXBean> OLD_GENERATION = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(SERIAL_OLD_GENERATION))
                .toList();
    }
}
