package dlsms.integration.cache;

import dlsms.core.seat.Cluster;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * A typed view of the answers that nodes share through Redis. The key alone determines the correct answer, so a Redis
 * failure can't cause a wrong answer. Thread-safe, but must not be used on the main loop.
 */
final class SharedAnswers<T> implements AutoCloseable {

    private final Codec<T> codec;
    private final Supplier<Optional<Cluster>> cluster;
    private final CacheCounters counters;
    private final StableScopes stableScopes;
    private final RedisLink link;
    private final RedisAnswers redis;
    private final Invalidator invalidator;
    private final BiConsumer<String, Long> changed;
    private final AtomicReference<Optional<SignedAnswerCodec>> signedCodec = new AtomicReference<>(Optional.empty());

    /** The Redis address and the cache limits. */
    record RedisSettings(RedisAddress redis, CacheSettings settings) {}

    /** @param changed receives each changed scope with the index of the change; must be quick */
    SharedAnswers(
            RedisSettings place,
            Codec<T> codec,
            Supplier<Optional<Cluster>> cluster,
            CacheCounters counters,
            BiConsumer<String, Long> changed) {
        this.codec = codec;
        this.cluster = cluster;
        this.counters = counters;
        this.changed = changed;
        this.stableScopes = new StableScopes(place.settings().settle(), System::nanoTime);
        this.link = new RedisLink(place.redis(), Invalidation.CHANNEL, (channel, message) -> onInvalidation(message));
        this.redis = new RedisAnswers(link, place.settings(), counters);
        this.invalidator = new Invalidator(link, () -> cluster.get().map(Cluster::id), counters);
    }

    /** Starts connecting in the background. */
    void start() {
        link.start();
    }

    /**
     * Returns whether a lookup in Redis is worthwhile. A scope that has just changed may change again before anybody
     * could use the stored answer.
     */
    boolean isStable(CacheKey key) {
        boolean is = stableScopes.is(key);
        if (!is) {
            counters.notAsked.increment();
        }
        return is;
    }

    /** Returns the answer, or empty if no cached answer is valid at {@code now} or Redis times out. */
    CompletableFuture<Optional<CachedAnswer<T>>> get(CacheKey key, Instant now) {
        return redis.get(key.text())
                .thenApply(bytes -> bytes.flatMap(some -> open(key, some)).filter(answer -> answer.holdsAt(now)));
    }

    /** Stores an answer for the other nodes, asynchronously and on a best-effort basis. */
    void put(CacheKey key, CachedAnswer<T> answer) {
        signedCodec()
                .ifPresent(made -> redis.put(key, () -> {
                    byte[] bytes = codec.encode(answer.value());
                    return made.close(key, new CachedAnswer<>(bytes, answer.version(), answer.from(), answer.until()));
                }));
    }

    private Optional<CachedAnswer<T>> open(CacheKey key, byte[] bytes) {
        Optional<CachedAnswer<byte[]>> opened = signedCodec().flatMap(made -> made.open(key, bytes));
        if (opened.isEmpty()) {
            counters.badValues.increment();
            return Optional.empty();
        }
        CachedAnswer<byte[]> answer = opened.get();
        try {
            T value = codec.decode(answer.value());
            return Optional.of(new CachedAnswer<>(value, answer.version(), answer.from(), answer.until()));
        } catch (IllegalArgumentException e) {
            // The value was written by a node running another release, so treat it as a cache miss.
            counters.badValues.increment();
            return Optional.empty();
        }
    }

    private Optional<SignedAnswerCodec> signedCodec() {
        Optional<SignedAnswerCodec> made = signedCodec.get();
        if (made.isEmpty()) {
            made = cluster.get().map(Cluster::tokenSecret).map(SignedAnswerCodec::new);
            signedCodec.set(made);
        }
        return made;
    }

    /**
     * Reports the branches that have changed, each with the index of the newest change, so that older answers are
     * dropped. Doesn't wait.
     */
    void changed(SortedMap<String, Long> branches) {
        if (branches.isEmpty()) {
            return;
        }
        var scopes = new TreeMap<String, Long>();
        branches.forEach((branch, index) -> {
            scopes.merge(CacheKey.branch(branch), index, Math::max);
            scopes.merge(CacheKey.ALL, index, Math::max);
        });
        invalidator.changed(scopes);
    }

    private void onInvalidation(byte[] message) {
        Invalidation.parse(message)
                .filter(gone -> cluster.get()
                        .map(Cluster::id)
                        .filter(gone.cluster()::equals)
                        .isPresent())
                .ifPresent(gone -> {
                    counters.invalidationsHeard.increment();
                    changed.accept(gone.scope(), gone.index());
                });
    }

    CacheFigures.Redis figures() {
        return new CacheFigures.Redis(
                link.isUp(),
                redis.reads().ordinal(),
                redis.stores().ordinal(),
                counters.notAsked.sum(),
                counters.errors.sum(),
                counters.badValues.sum(),
                counters.stores.sum(),
                counters.storesDropped.sum(),
                counters.unlinked.sum(),
                counters.invalidationsHeard.sum());
    }

    @Override
    public void close() {
        invalidator.close();
        redis.close();
        link.close();
    }
}
