package dlsms.integration.cache;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;

/** The cache's counters. Thread-safe. */
final class CacheCounters {

    final LongAdder localHits = new LongAdder();
    final LongAdder redisHits = new LongAdder();
    final LongAdder coalescedLookups = new LongAdder();
    final LongAdder misses = new LongAdder();
    final LongAdder lookupsSkipped = new LongAdder();
    final LongAdder errors = new LongAdder();
    final LongAdder invalidValues = new LongAdder();
    final LongAdder redisWrites = new LongAdder();
    final LongAdder redisWritesDropped = new LongAdder();
    final LongAdder keysDeleted = new LongAdder();
    final LongAdder invalidationsReceived = new LongAdder();

    private final LongConsumer latencyRecorder;

    /** @param latencyRecorder receives the duration of each look-up in Redis; must be quick */
    CacheCounters(LongConsumer latencyRecorder) {
        this.latencyRecorder = latencyRecorder;
    }

    void recordRedisLatency(long nanos) {
        latencyRecorder.accept(nanos);
    }
}
