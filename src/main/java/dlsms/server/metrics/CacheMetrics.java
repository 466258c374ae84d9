package dlsms.server.metrics;

import dlsms.integration.cache.CacheStatistics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Prometheus metrics for the cache; see {@link MetricDescriptions}. The Redis metrics are 0 if Redis is not configured.
 */
public final class CacheMetrics {

    private final MeterRegistry registry;
    private final Timer redisTimer;

    public CacheMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.redisTimer = Timer.builder("dlsms.cache.redis").register(registry);
    }

    /** Returns a consumer that records the duration of each Redis lookup. */
    public LongConsumer latencyRecorder() {
        return nanos -> redisTimer.record(nanos, TimeUnit.NANOSECONDS);
    }

    public void register(Supplier<CacheStatistics> cache) {
        registerCounter("dlsms.cache.hits.local", cache, CacheStatistics::localHits);
        registerCounter("dlsms.cache.hits.redis", cache, CacheStatistics::redisHits);
        registerCounter("dlsms.cache.joined", cache, CacheStatistics::coalescedLookups);
        registerCounter("dlsms.cache.misses", cache, CacheStatistics::misses);
        registerGauge("dlsms.cache.local.bytes", cache, CacheStatistics::localBytes);
        registerRedis(cache);
    }

    private void registerRedis(Supplier<CacheStatistics> cache) {
        registerGauge("dlsms.cache.redis.connected", cache, redisValue(r -> r.isConnected() ? 1 : 0));
        registerGauge("dlsms.cache.redis.reads.breaker", cache, redisValue(r -> r.readBreakerState()));
        registerGauge("dlsms.cache.redis.stores.breaker", cache, redisValue(r -> r.writeBreakerState()));
        registerCounter("dlsms.cache.redis.not.asked", cache, redisValue(r -> r.lookupsSkipped()));
        registerCounter("dlsms.cache.redis.errors", cache, redisValue(r -> r.errors()));
        registerCounter("dlsms.cache.redis.bad.values", cache, redisValue(r -> r.invalidValues()));
        registerCounter("dlsms.cache.redis.stores", cache, redisValue(r -> r.writes()));
        registerCounter("dlsms.cache.redis.stores.dropped", cache, redisValue(r -> r.writesDropped()));
        registerCounter("dlsms.cache.redis.unlinked", cache, redisValue(r -> r.keysDeleted()));
        registerCounter("dlsms.cache.invalidations.heard", cache, redisValue(r -> r.invalidationsReceived()));
    }

    private static ToDoubleFunction<CacheStatistics> redisValue(ToDoubleFunction<CacheStatistics.Redis> value) {
        return statistics -> value.applyAsDouble(statistics.redis());
    }

    private void registerGauge(String name, Supplier<CacheStatistics> cache, ToDoubleFunction<CacheStatistics> value) {
        Gauge.builder(name, () -> value.applyAsDouble(cache.get())).register(registry);
    }

    private void registerCounter(
            String name, Supplier<CacheStatistics> cache, ToDoubleFunction<CacheStatistics> value) {
        FunctionCounter.builder(name, cache, each -> value.applyAsDouble(each.get()))
                .register(registry);
    }
}
