package dlsms.integration.cache;

import dlsms.core.seat.Cluster;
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
 * once for all concurrent callers with the same key. Thread-safe, but must not be used on the main loop.
 */
public final class AnswerCache<T> implements AutoCloseable {

    /** How long a caller waits for another caller's computation of the same answer before starting its own. */
    private static final Duration JOINED_MAX = Duration.ofSeconds(1);

    /** The memory overhead of a cache entry, in addition to its answer. */
    private static final long ENTRY_BYTES = 400;

    private final Codec<T> codec;
    private final CacheCounters counters;
    private final LocalAnswers<T> local;
    private final Optional<SharedAnswers<T>> shared;
    private final ConcurrentHashMap<CacheKey, CompletableFuture<CachedAnswer<T>>> inFlight = new ConcurrentHashMap<>();

    /**
     * @param cluster empty until the cluster is initialized
     * @param tookNanos receives the duration of each lookup in Redis; must be quick
     */
    public AnswerCache(Settings place, Codec<T> codec, Supplier<Optional<Cluster>> cluster, LongConsumer tookNanos) {
        this.codec = codec;
        this.counters = new CacheCounters(tookNanos);
        this.local = new LocalAnswers<>(place.settings().localBytesMax());
        this.shared = place.redis()
                .map(redis -> new SharedAnswers<>(
                        new SharedAnswers.RedisSettings(redis, place.settings()),
                        codec,
                        cluster,
                        counters,
                        local::drop));
    }

    /**
     * The cache's Redis address and limits.
     *
     * @param redis empty to cache only in this process
     */
    public record Settings(Optional<RedisAddress> redis, CacheSettings settings) {}

    /** Starts connecting to Redis in the background. */
    public void start() {
        shared.ifPresent(SharedAnswers::start);
    }

    /**
     * Returns the answer for a key and a time. Waits for Redis no longer than its timeout.
     *
     * @param now the caller's time
     * @param make computes the answer on a cache miss
     */
    public CompletableFuture<CachedAnswer<T>> answer(
            CacheKey key, Instant now, Supplier<CompletableFuture<CachedAnswer<T>>> make) {
        Optional<CachedAnswer<T>> held = held(key, now);
        if (held.isPresent()) {
            return CompletableFuture.completedFuture(held.get());
        }
        var mine = new CompletableFuture<CachedAnswer<T>>();
        var others = inFlight.putIfAbsent(key, mine);
        if (others != null) {
            return join(others, now, make);
        }
        fetch(key, now, make).whenComplete((answer, error) -> {
            inFlight.remove(key, mine);
            if (error == null) {
                mine.complete(answer);
            } else {
                mine.completeExceptionally(error);
            }
        });
        return mine.copy();
    }

    private Optional<CachedAnswer<T>> held(CacheKey key, Instant now) {
        Optional<CachedAnswer<T>> held = local.get(key, now);
        held.ifPresent(found -> counters.localHits.increment());
        return held;
    }

    // Waits for another caller's computation of the same key. Recomputes if that answer is not valid at {@code now}.
    private CompletableFuture<CachedAnswer<T>> join(
            CompletableFuture<CachedAnswer<T>> others, Instant now, Supplier<CompletableFuture<CachedAnswer<T>>> make) {
        return others.thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), JOINED_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failed -> Optional.empty())
                .thenCompose(found -> {
                    var fitting = found.filter(answer -> answer.holdsAt(now));
                    (fitting.isPresent() ? counters.joined : counters.misses).increment();
                    return fitting.map(CompletableFuture::completedFuture).orElseGet(make);
                });
    }

    private CompletableFuture<CachedAnswer<T>> fetch(
            CacheKey key, Instant now, Supplier<CompletableFuture<CachedAnswer<T>>> make) {
        // Another caller may have finished since the first look-up.
        Optional<CachedAnswer<T>> held = held(key, now);
        if (held.isPresent()) {
            return CompletableFuture.completedFuture(held.get());
        }
        return shared.filter(redis -> redis.isStable(key))
                .map(redis -> fetch(redis, key, now, make))
                .orElseGet(() -> compute(key, make));
    }

    private CompletableFuture<CachedAnswer<T>> fetch(
            SharedAnswers<T> redis, CacheKey key, Instant now, Supplier<CompletableFuture<CachedAnswer<T>>> make) {
        return redis.get(key, now).thenCompose(found -> {
            if (found.isPresent()) {
                counters.redisHits.increment();
                keep(key, found.get());
                return CompletableFuture.completedFuture(found.get());
            }
            return compute(key, make).thenApply(answer -> {
                redis.put(key, answer);
                return answer;
            });
        });
    }

    private CompletableFuture<CachedAnswer<T>> compute(
            CacheKey key, Supplier<CompletableFuture<CachedAnswer<T>>> make) {
        counters.misses.increment();
        return make.get().thenApply(answer -> {
            CachedAnswer<T> kept = sameAsBefore(key, answer);
            keep(key, kept);
            return kept;
        });
    }

    // Returns the previous instance if the new answer equals it, so that callers can skip re-encoding. This is common,
    // because most changes don't affect a list's contents.
    private CachedAnswer<T> sameAsBefore(CacheKey key, CachedAnswer<T> answer) {
        return local.last(key)
                .filter(answer.value()::equals)
                .map(before -> new CachedAnswer<>(before, answer.version(), answer.from(), answer.until()))
                .orElse(answer);
    }

    private void keep(CacheKey key, CachedAnswer<T> answer) {
        local.put(
                key,
                answer,
                codec.heapBytes(answer.value()) + ENTRY_BYTES + 2L * key.query().length());
    }

    /**
     * Reports the branches that have changed, each with the index of the newest change. Redis and the other nodes then
     * drop older answers. This only saves memory and isn't needed for correct answers. Doesn't wait.
     */
    public void changed(SortedMap<String, Long> branches) {
        shared.ifPresent(redis -> redis.changed(branches));
    }

    public CacheFigures figures() {
        return new CacheFigures(
                counters.localHits.sum(),
                counters.redisHits.sum(),
                counters.joined.sum(),
                counters.misses.sum(),
                local.bytes(),
                shared.map(SharedAnswers::figures).orElse(CacheFigures.Redis.NONE));
    }

    @Override
    public void close() {
        shared.ifPresent(SharedAnswers::close);
    }
}
