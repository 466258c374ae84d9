package dlsms.integration.cache;

import dlsms.core.model.Cluster;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * A typed view of the answers that nodes share through Redis. Each key contains the version of the data, so an outdated
 * answer is never returned, even if Redis failed to delete it. Thread-safe, but must not be used on the main loop.
 */
final class SharedCache<T> implements AutoCloseable {

    private final AnswerCodec<T> codec;
    private final Supplier<Optional<Cluster>> cluster;
    private final CacheCounters counters;
    private final StableScopes stableScopes;
    private final RedisConnections connections;
    private final RedisStore redis;
    private final Invalidator invalidator;
    private final BiConsumer<String, Long> changeListener;
    private final AtomicReference<Optional<SignedAnswerCodec>> signedCodec = new AtomicReference<>(Optional.empty());

    /** The Redis address and the cache limits. */
    record RedisSettings(RedisAddress redis, CacheSettings settings) {}

    /** @param changeListener receives each changed scope with the index of the change; must be quick */
    SharedCache(
            RedisSettings config,
            AnswerCodec<T> codec,
            Supplier<Optional<Cluster>> cluster,
            CacheCounters counters,
            BiConsumer<String, Long> changeListener) {
        this.codec = codec;
        this.cluster = cluster;
        this.counters = counters;
        this.changeListener = changeListener;
        this.stableScopes = new StableScopes(config.settings().settleTime(), System::nanoTime);
        this.connections = new RedisConnections(
                config.redis(), Invalidation.CHANNEL, (channel, message) -> onInvalidation(message));
        this.redis = new RedisStore(connections, config.settings(), counters);
        this.invalidator = new Invalidator(connections, () -> cluster.get().map(Cluster::id), counters);
    }

    /** Starts connecting in the background. */
    void start() {
        connections.start();
    }

    /**
     * Returns whether the key's scope has been unchanged long enough for Redis to be worth using. A scope that has just
     * changed may change again before anybody could use a stored answer.
     */
    boolean isStable(CacheKey key) {
        boolean isStable = stableScopes.isStable(key);
        if (!isStable) {
            counters.lookupsSkipped.increment();
        }
        return isStable;
    }

    /** Returns the answer, or empty if no cached answer is valid at {@code now} or Redis times out. */
    CompletableFuture<Optional<CachedAnswer<T>>> get(CacheKey key, Instant now) {
        return redis.get(key.redisKey())
                .thenApply(bytes ->
                        bytes.flatMap(encoded -> decode(key, encoded)).filter(answer -> answer.isValidAt(now)));
    }

    /** Stores an answer for the other nodes, asynchronously and on a best-effort basis. */
    void put(CacheKey key, CachedAnswer<T> answer) {
        signedCodec()
                .ifPresent(signer -> redis.put(key, () -> {
                    byte[] bytes = codec.encode(answer.value());
                    return signer.encode(
                            key, new CachedAnswer<>(bytes, answer.version(), answer.validFrom(), answer.validUntil()));
                }));
    }

    private Optional<CachedAnswer<T>> decode(CacheKey key, byte[] bytes) {
        Optional<CachedAnswer<byte[]>> verifiedAnswer = signedCodec().flatMap(signer -> signer.decode(key, bytes));
        if (verifiedAnswer.isEmpty()) {
            counters.invalidValues.increment();
            return Optional.empty();
        }
        CachedAnswer<byte[]> answer = verifiedAnswer.get();
        try {
            T value = codec.decode(answer.value());
            return Optional.of(new CachedAnswer<>(value, answer.version(), answer.validFrom(), answer.validUntil()));
        } catch (IllegalArgumentException e) {
            // The value was written by a node running another release, so treat it as a cache miss.
            counters.invalidValues.increment();
            return Optional.empty();
        }
    }

    private Optional<SignedAnswerCodec> signedCodec() {
        Optional<SignedAnswerCodec> signer = signedCodec.get();
        if (signer.isEmpty()) {
            signer = cluster.get().map(Cluster::tokenSecret).map(SignedAnswerCodec::new);
            signedCodec.set(signer);
        }
        return signer;
    }

    /**
     * Reports the branches that have changed, each with the index of the newest change, so that older answers are
     * dropped. Doesn't wait.
     */
    void invalidate(SortedMap<String, Long> branches) {
        if (branches.isEmpty()) {
            return;
        }
        var scopes = new TreeMap<String, Long>();
        branches.forEach((branch, index) -> {
            scopes.merge(CacheKey.branchScope(branch), index, Math::max);
            scopes.merge(CacheKey.ALL_SCOPE, index, Math::max);
        });
        invalidator.invalidate(scopes);
    }

    private void onInvalidation(byte[] message) {
        Invalidation.parse(message)
                .filter(invalidation -> cluster.get()
                        .map(Cluster::id)
                        .filter(invalidation.cluster()::equals)
                        .isPresent())
                .ifPresent(invalidation -> {
                    counters.invalidationsReceived.increment();
                    changeListener.accept(invalidation.scope(), invalidation.index());
                });
    }

    CacheStatistics.Redis statistics() {
        return new CacheStatistics.Redis(
                connections.isConnected(),
                redis.readBreakerState().ordinal(),
                redis.writeBreakerState().ordinal(),
                counters.lookupsSkipped.sum(),
                counters.errors.sum(),
                counters.invalidValues.sum(),
                counters.redisWrites.sum(),
                counters.redisWritesDropped.sum(),
                counters.keysDeleted.sum(),
                counters.invalidationsReceived.sum());
    }

    @Override
    public void close() {
        invalidator.close();
        redis.close();
        connections.close();
    }
}
