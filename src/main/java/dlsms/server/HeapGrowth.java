package dlsms.server;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the heap in proportion to the state. The serial collector removes old garbage only when the heap has reached
 * its maximum, so a node with a small state would use all of it in the end. This check asks for a full collection when
 * the old generation has doubled, and has grown by at least 48 to 64 MiB. Confined to one thread.
 */
final class HeapGrowth {

    private static final Logger LOG = LoggerFactory.getLogger(HeapGrowth.class);
    private static final String SERIAL_OLD_GENERATION = "Tenured Gen";

    /** Randomized, because all nodes produce the same garbage and would otherwise pause at the same moment. */
    private final long growthBytesMin = ThreadLocalRandom.current().nextLong(48L << 20, 64L << 20);

    void collectIfDue() {
        for (MemoryPoolMXBean pool : Pools.OLD) {
            long used = pool.getUsage().getUsed();
            if (isDue(pool.getCollectionUsage().getUsed(), used)) {
                long began = System.nanoTime();
                System.gc();
                LOG.info(
                        "event=heap-collected before={} after={} millis={}",
                        used,
                        pool.getUsage().getUsed(),
                        (System.nanoTime() - began) / 1_000_000);
            }
        }
    }

    /** @param liveBytes the size of the old generation after the last full collection */
    boolean isDue(long liveBytes, long usedBytes) {
        return usedBytes - liveBytes >= Math.max(growthBytesMin, liveBytes);
    }

    /** Loaded at the first check, so that the start doesn't wait for it. Other collectors have no such pool. */
    private static final class Pools {
        static final List<MemoryPoolMXBean> OLD = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(SERIAL_OLD_GENERATION))
                .toList();
    }
}
