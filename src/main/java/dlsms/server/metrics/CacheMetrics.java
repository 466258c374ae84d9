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
        counter("dlsms.cache.hits.local", cache, CacheStatistics::localHits);
        counter("dlsms.cache.hits.redis", cache, CacheStatistics::redisHits);
        counter("dlsms.cache.joined", cache, CacheStatistics::joined);
        counter("dlsms.cache.misses", cache, CacheStatistics::misses);
        gauge("dlsms.cache.local.bytes", cache, CacheStatistics::localBytes);
        registerRedis(cache);
    }

    private void registerRedis(Supplier<CacheStatistics> cache) {
        gauge("dlsms.cache.redis.connected", cache, redisValue(r -> r.connected() ? 1 : 0));
        gauge("dlsms.cache.redis.reads.breaker", cache, redisValue(r -> r.readsBreaker()));
        gauge("dlsms.cache.redis.stores.breaker", cache, redisValue(r -> r.storesBreaker()));
        counter("dlsms.cache.redis.not.asked", cache, redisValue(r -> r.lookupsSkipped()));
        counter("dlsms.cache.redis.errors", cache, redisValue(r -> r.errors()));
        counter("dlsms.cache.redis.bad.values", cache, redisValue(r -> r.invalidValues()));
        counter("dlsms.cache.redis.stores", cache, redisValue(r -> r.stores()));
        counter("dlsms.cache.redis.stores.dropped", cache, redisValue(r -> r.storesDropped()));
        counter("dlsms.cache.redis.unlinked", cache, redisValue(r -> r.keysDeleted()));
        counter("dlsms.cache.invalidations.heard", cache, redisValue(r -> r.invalidationsReceived()));
    }

    private static ToDoubleFunction<CacheStatistics> redisValue(ToDoubleFunction<CacheStatistics.Redis> value) {
        return figures -> value.applyAsDouble(figures.redis());
    }

    private void gauge(String name, Supplier<CacheStatistics> cache, ToDoubleFunction<CacheStatistics> value) {
        Gauge.builder(name, () -> value.applyAsDouble(cache.get())).register(registry);
    }

    private void counter(String name, Supplier<CacheStatistics> cache, ToDoubleFunction<CacheStatistics> value) {
        FunctionCounter.builder(name, cache, each -> value.applyAsDouble(each.get()))
                .register(registry);
    }
}
