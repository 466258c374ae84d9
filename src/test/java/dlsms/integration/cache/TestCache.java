package dlsms.integration.cache;

import static org.awaitility.Awaitility.await;

import dlsms.core.model.Cluster;
import dlsms.servers.RealRedis;
import dlsms.service.UseCaseCalls;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** One node's cache, with strings as answers. Its timeout is long, because the machine may be busy. */
final class TestCache implements AutoCloseable {

    static final Duration SOON = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(5);

    static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");
    static final CacheSettings SETTINGS =
            new CacheSettings(Duration.ofSeconds(5), Duration.ZERO, Duration.ofSeconds(60), 1 << 20, 10_000, 128);

    private static final Cluster CLUSTER = new Cluster("c1", "secret".getBytes(StandardCharsets.UTF_8));

    final AnswerCache<String> cache;
    final AtomicInteger made = new AtomicInteger();

    TestCache(String url, CacheSettings settings) {
        this(new AnswerCache.Settings(Optional.of(RedisAddress.of(url, Optional.empty())), settings));
    }

    TestCache(AnswerCache.Settings place) {
        cache = new AnswerCache<>(place, new Texts(), () -> Optional.of(CLUSTER), nanos -> {});
        cache.start();
    }

    /** Creates a cache, and waits until it is connected to Redis. */
    static TestCache on(RealRedis redis) {
        return on(redis.uri(), SETTINGS);
    }

    static TestCache on(String url, CacheSettings settings) {
        var made = new TestCache(url, settings);
        made.awaitConnected();
        return made;
    }

    void awaitConnected() {
        await("a connection").atMost(SOON).until(() -> redis().isConnected());
    }

    CacheStatistics.Redis redis() {
        return cache.statistics().redis();
    }

    static CacheKey key(String branch, long version, String query) {
        return new CacheKey(CLUSTER.id(), CacheKey.branchScope(branch), version, query);
    }

    /** Returns the answer for the key, computing it on a cache miss. */
    String ask(CacheKey key) {
        return askLater(key).orTimeout(SOON.toSeconds(), TimeUnit.SECONDS).join();
    }

    CompletableFuture<String> askLater(CacheKey key) {
        return UseCaseCalls.start(() -> cache.get(key, NOW, () -> make(key)).value());
    }

    CachedAnswer<String> make(CacheKey key) {
        made.incrementAndGet();
        return answer(right(key), key);
    }

    /** Returns the correct answer for the key. */
    static String right(CacheKey key) {
        return key.query() + " of " + key.scope() + " at " + key.version();
    }

    static CachedAnswer<String> answer(String value, CacheKey key) {
        return new CachedAnswer<>(value, key.version(), Instant.MIN, Instant.MAX);
    }

    /** Computes the answer, and waits until it is stored in Redis. */
    void putIntoRedis(CacheKey key) {
        long before = redis().writes();
        ask(key);
        await("a store").atMost(SOON).pollInterval(POLL).until(() -> redis().writes() > before);
    }

    @Override
    public void close() {
        cache.close();
    }

    private static final class Texts implements AnswerCodec<String> {

        @Override
        public byte[] encode(String value) {
            return value.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String decode(byte[] bytes) {
            String text = new String(bytes, StandardCharsets.UTF_8);
            if (text.startsWith("unreadable")) {
                throw new IllegalArgumentException(text);
            }
            return text;
        }

        @Override
        public long heapBytes(String value) {
            return 2L * value.length();
        }
    }
}
