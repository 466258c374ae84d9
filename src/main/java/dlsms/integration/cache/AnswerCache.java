package dlsms.integration.cache;

import dlsms.core.model.Cluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * A cache of query answers, held in this process and optionally shared through Redis. On a miss, the answer is computed
 * once for all concurrent callers with the same key. Thread-safe. Lookups block, so they must not run on the main loop.
 */
public final class AnswerCache<T> implements AutoCloseable {

    /** How long a caller waits for another caller's computation of the same answer before starting its own. */
    private static final Duration PENDING_LOAD_TIMEOUT = Duration.ofSeconds(1);

    /** The memory overhead of a cache entry, in addition to its answer. */
    private static final long ENTRY_OVERHEAD_BYTES = 400;

    private final AnswerCodec<T> codec;
    private final CacheCounters counters;
    private final LocalCache<T> localCache;
    private final Optional<SharedCache<T>> sharedCache;

    /** The answers that are being loaded. A failed load completes with an empty result. */
    private final ConcurrentHashMap<CacheKey, CompletableFuture<Optional<CachedAnswer<T>>>> pendingLoads =
            new ConcurrentHashMap<>();

    /**
     * @param cluster empty until the cluster is initialized
     * @param latencyRecorder receives the duration of each lookup in Redis; must be quick
     */
    public AnswerCache(
            Settings config, AnswerCodec<T> codec, Supplier<Optional<Cluster>> cluster, LongConsumer latencyRecorder) {
        this.codec = codec;
        this.counters = new CacheCounters(latencyRecorder);
        this.localCache = new LocalCache<>(config.settings().localBytesMax());
        this.sharedCache = config.redis()
                .map(redis -> new SharedCache<>(
                        new SharedCache.RedisSettings(redis, config.settings()),
                        codec,
                        cluster,
                        counters,
                        localCache::evictOlderThan));
    }

    /**
     * The cache's Redis address and limits.
     *
     * @param redis empty to cache only in this process
     */
    public record Settings(Optional<RedisAddress> redis, CacheSettings settings) {}

    /** Starts connecting to Redis in the background. */
    public void start() {
        sharedCache.ifPresent(SharedCache::start);
    }

    /**
     * Returns the answer for a key and a time. Waits for Redis no longer than its timeout.
     *
     * @param now the caller's time
     * @param loader computes the answer on a cache miss
     */
    public CachedAnswer<T> get(CacheKey key, Instant now, Supplier<CachedAnswer<T>> loader) {
        Optional<CachedAnswer<T>> cached = findLocal(key, now);
        if (cached.isPresent()) {
            return cached.get();
        }
        var load = new CompletableFuture<Optional<CachedAnswer<T>>>();
        var pendingLoad = pendingLoads.putIfAbsent(key, load);
        if (pendingLoad != null) {
            return awaitPendingLoad(pendingLoad, now, loader);
        }
        Optional<CachedAnswer<T>> answer = Optional.empty();
        try {
            answer = Optional.of(fetch(key, now, loader));
            return answer.get();
        } finally {
            pendingLoads.remove(key, load);
            load.complete(answer);
        }
    }

    /** Returns the answer if this process has it. Doesn't block. */
    public Optional<CachedAnswer<T>> findLocal(CacheKey key, Instant now) {
        Optional<CachedAnswer<T>> cached = localCache.get(key, now);
        cached.ifPresent(found -> counters.localHits.increment());
        return cached;
    }

    // Waits for another caller's computation of the same key. Recomputes if that answer is not valid at {@code now}.
    private CachedAnswer<T> awaitPendingLoad(
            CompletableFuture<Optional<CachedAnswer<T>>> pendingLoad, Instant now, Supplier<CachedAnswer<T>> loader) {
        Optional<CachedAnswer<T>> valid = pendingLoad
                .copy()
                .completeOnTimeout(Optional.empty(), PENDING_LOAD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join()
                .filter(answer -> answer.isValidAt(now));
        (valid.isPresent() ? counters.coalescedLookups : counters.misses).increment();
        return valid.orElseGet(loader);
    }

    private CachedAnswer<T> fetch(CacheKey key, Instant now, Supplier<CachedAnswer<T>> loader) {
        // Another caller may have finished since the first look-up.
        Optional<CachedAnswer<T>> cached = findLocal(key, now);
        if (cached.isPresent()) {
            return cached.get();
        }
        Optional<SharedCache<T>> redis = sharedCache.filter(shared -> shared.isStable(key));
        Optional<CachedAnswer<T>> found =
                redis.flatMap(shared -> shared.get(key, now).join());
        if (found.isPresent()) {
            counters.redisHits.increment();
            storeLocally(key, found.get());
            return found.get();
        }
        counters.misses.increment();
        CachedAnswer<T> answer = reuseIfUnchanged(key, loader.get());
        storeLocally(key, answer);
        redis.ifPresent(shared -> shared.put(key, answer));
        return answer;
    }

    // Returns the previous instance if the new answer equals it, so that callers can skip re-encoding. This is common,
    // because most changes don't affect a list's contents.
    private CachedAnswer<T> reuseIfUnchanged(CacheKey key, CachedAnswer<T> answer) {
        return localCache
                .lastValue(key)
                .filter(answer.value()::equals)
                .map(before -> new CachedAnswer<>(before, answer.version(), answer.validFrom(), answer.validUntil()))
                .orElse(answer);
    }

    private void storeLocally(CacheKey key, CachedAnswer<T> answer) {
        localCache.put(
                key,
                answer,
                codec.heapBytes(answer.value())
                        + ENTRY_OVERHEAD_BYTES
                        + 2L * key.query().length());
    }

    /**
     * Reports the branches that have changed, each with the index of the newest change. Redis and the other nodes then
     * drop older answers. This only saves memory and isn't needed for correct answers. Doesn't wait.
     */
    public void invalidate(SortedMap<String, Long> branches) {
        sharedCache.ifPresent(redis -> redis.invalidate(branches));
    }

    public CacheStatistics statistics() {
        return new CacheStatistics(
                counters.localHits.sum(),
                counters.redisHits.sum(),
                counters.coalescedLookups.sum(),
                counters.misses.sum(),
                localCache.usedBytes(),
                sharedCache.map(SharedCache::statistics).orElse(CacheStatistics.Redis.NONE));
    }

    @Override
    public void close() {
        sharedCache.ifPresent(SharedCache::close);
    }
}
