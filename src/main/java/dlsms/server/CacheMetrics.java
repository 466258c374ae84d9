package dlsms.server;

import dlsms.integration.cache.CacheFigures;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Prometheus metrics for the cache; see {@link MetricTexts}. The Redis metrics are 0 if Redis is not configured. */
final class CacheMetrics {

    private final MeterRegistry registry;
    private final Timer redis;

    CacheMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.redis = Timer.builder("dlsms.cache.redis").register(registry);
    }

    /** Returns a consumer that records the duration of each Redis lookup. */
    LongConsumer tookNanos() {
        return nanos -> redis.record(nanos, TimeUnit.NANOSECONDS);
    }

    void watch(Supplier<CacheFigures> cache) {
        counter("dlsms.cache.hits.local", cache, CacheFigures::localHits);
        counter("dlsms.cache.hits.redis", cache, CacheFigures::redisHits);
        counter("dlsms.cache.joined", cache, CacheFigures::joined);
        counter("dlsms.cache.misses", cache, CacheFigures::misses);
        gauge("dlsms.cache.local.bytes", cache, CacheFigures::localBytes);
        watchRedis(cache);
    }

    private void watchRedis(Supplier<CacheFigures> cache) {
        gauge("dlsms.cache.redis.connected", cache, of(r -> r.connected() ? 1 : 0));
        gauge("dlsms.cache.redis.reads.breaker", cache, of(r -> r.readsBreaker()));
        gauge("dlsms.cache.redis.stores.breaker", cache, of(r -> r.storesBreaker()));
        counter("dlsms.cache.redis.not.asked", cache, of(r -> r.notAsked()));
        counter("dlsms.cache.redis.errors", cache, of(r -> r.errors()));
        counter("dlsms.cache.redis.bad.values", cache, of(r -> r.badValues()));
        counter("dlsms.cache.redis.stores", cache, of(r -> r.stores()));
        counter("dlsms.cache.redis.stores.dropped", cache, of(r -> r.storesDropped()));
        counter("dlsms.cache.redis.unlinked", cache, of(r -> r.unlinked()));
        counter("dlsms.cache.invalidations.heard", cache, of(r -> r.invalidationsHeard()));
    }

    private static ToDoubleFunction<CacheFigures> of(ToDoubleFunction<CacheFigures.Redis> value) {
        return figures -> value.applyAsDouble(figures.redis());
    }

    private void gauge(String name, Supplier<CacheFigures> cache, ToDoubleFunction<CacheFigures> value) {
        Gauge.builder(name, () -> value.applyAsDouble(cache.get())).register(registry);
    }

    private void counter(String name, Supplier<CacheFigures> cache, ToDoubleFunction<CacheFigures> value) {
        FunctionCounter.builder(name, cache, each -> value.applyAsDouble(each.get()))
                .register(registry);
    }
}
