package dlsms.integration.cache;

import static dlsms.integration.cache.TestCache.NOW;
import static dlsms.integration.cache.TestCache.SETTINGS;
import static dlsms.integration.cache.TestCache.SOON;
import static dlsms.integration.cache.TestCache.key;
import static dlsms.integration.cache.TestCache.right;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.servers.RealRedis;
import dlsms.service.UseCaseCalls;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the caches of two nodes with a real, healthy Redis. */
@Tier.All
class AnswerCacheTest {

    private static final Duration POLL = Duration.ofMillis(5);

    @AutoClose
    private static RealRedis redis;

    private TestCache one;
    private TestCache two;

    @BeforeAll
    static void startRedis() {
        redis = RealRedis.start("answer-cache-test");
    }

    @BeforeEach
    void start() {
        redis.flush();
        one = TestCache.on(redis);
        two = TestCache.on(redis);
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
    }

    @Test
    void anotherNodeFindsAnAnswerInRedisAndThenCachesItLocally() {
        CacheKey key = key("Main", 7, "q");
        one.putIntoRedis(key);

        assertThat(two.ask(key)).isEqualTo(right(key));
        assertThat(two.ask(key)).isEqualTo(right(key));
        assertThat(two.made).hasValue(0);
        assertThat(two.cache.statistics().redisHits()).isEqualTo(1);
        assertThat(two.cache.statistics().localHits()).isEqualTo(1);
        assertThat(one.cache.statistics().misses()).isEqualTo(1);
    }

    @Test
    void eachVersionHasItsOwnAnswer() {
        one.putIntoRedis(key("Main", 7, "q"));

        assertThat(two.ask(key("Main", 8, "q"))).isEqualTo(right(key("Main", 8, "q")));
        assertThat(one.ask(key("Main", 8, "q"))).isEqualTo(right(key("Main", 8, "q")));
        assertThat(two.made).hasValue(1);
    }

    @Test
    void concurrentRequestsComputeTheAnswerOnce() throws Exception {
        CacheKey key = key("Main", 7, "q");
        var go = new CountDownLatch(1);
        var answers = new ArrayList<CompletableFuture<String>>();
        for (int i = 0; i < 64; i++) {
            var asked = new CompletableFuture<String>();
            answers.add(asked);
            Thread.ofVirtual().start(() -> {
                try {
                    go.await();
                    asked.complete(one.ask(key));
                } catch (InterruptedException e) {
                    asked.completeExceptionally(e);
                }
            });
        }
        go.countDown();

        assertThat(answers).allSatisfy(answer -> assertThat(answer.get()).isEqualTo(right(key)));
        assertThat(one.made).hasValue(1);
        CacheStatistics figures = one.cache.statistics();
        assertThat(figures.misses()).isEqualTo(1);
        assertThat(figures.localHits() + figures.coalescedLookups()).isEqualTo(63);
    }

    @Test
    void waitingCallerSucceedsIfTheSharedComputationFails() {
        CacheKey key = key("Main", 7, "q");
        var made = new CompletableFuture<CachedAnswer<String>>();
        var first = startLoading(key, NOW, made);
        var second = askUntilItWaits(key);
        made.completeExceptionally(new IllegalStateException("a bug"));

        assertThat(first).failsWithin(SOON);
        assertThat(second).succeedsWithin(SOON).isEqualTo(right(key));
    }

    @Test
    void waitingCallerStopsWaitingForASlowComputation() {
        CacheKey key = key("Main", 7, "q");
        var made = new CompletableFuture<CachedAnswer<String>>();
        startLoading(key, NOW, made);

        assertThat(one.askLater(key)).succeedsWithin(SOON).isEqualTo(right(key));
        made.cancel(false);
    }

    /** Starts a lookup whose computation waits for {@code made}, and returns once that has begun. */
    private CompletableFuture<CachedAnswer<String>> startLoading(
            CacheKey key, Instant now, CompletableFuture<CachedAnswer<String>> made) {
        var begun = new CompletableFuture<Void>();
        var answer = UseCaseCalls.start(() -> one.cache.get(key, now, () -> {
            begun.complete(null);
            return made.join();
        }));
        assertThat(begun).succeedsWithin(SOON);
        return answer;
    }

    /** Starts a lookup, and returns once it waits or has ended. */
    private CompletableFuture<String> askUntilItWaits(CacheKey key) {
        return CompletableFuture.supplyAsync(
                () -> one.cache.get(key, NOW, () -> one.make(key)).value(), lookup -> {
                    Thread thread = Thread.startVirtualThread(lookup);
                    await().pollInterval(POLL)
                            .until(() -> thread.getState() == Thread.State.WAITING || !thread.isAlive());
                });
    }

    @Test
    void waitingCallerRecomputesIfTheSharedAnswerHasExpired() {
        CacheKey key = key("Main", 7, "q");
        var made = new CompletableFuture<CachedAnswer<String>>();
        startLoading(key, NOW.minusSeconds(60), made);
        var second = askUntilItWaits(key);
        made.complete(new CachedAnswer<>("until now", 7, Instant.MIN, NOW));

        assertThat(second).succeedsWithin(SOON).isEqualTo(right(key));
    }

    @Test
    void expiredAnswerIsNotReturned() {
        CacheKey key = key("Main", 7, "q");
        Instant end = NOW.plusSeconds(60);
        var early = new CachedAnswer<>("until the hour", 7, Instant.MIN, end);
        one.cache.get(key, NOW, () -> early);
        await().atMost(SOON).until(() -> one.redis().writes() == 1);

        for (TestCache node : List.of(one, two)) {
            var late = new CachedAnswer<>("after the hour", 7, end, Instant.MAX);
            assertThat(node.cache.get(key, end, () -> late)).isEqualTo(late);
        }
    }

    @Test
    void localCacheWorksWithoutRedis() {
        var place = new AnswerCache.Settings(Optional.empty(), SETTINGS);
        try (var alone = new TestCache(place)) {
            CacheKey key = key("Main", 7, "q");
            assertThat(alone.ask(key)).isEqualTo(right(key));
            assertThat(alone.ask(key)).isEqualTo(right(key));
            assertThat(alone.made).hasValue(1);
            alone.cache.invalidate(new TreeMap<>(Map.of("Main", 9L)));
            assertThat(alone.redis().isConnected()).isFalse();
        }
    }

    @Test
    void keysAndTheirIndexHaveATtl() {
        CacheKey key = key("Main", 7, "q");
        one.putIntoRedis(key);

        long ttlMillis = SETTINGS.ttl().toMillis();
        assertThat(Long.parseLong(redis.command("PTTL", key.redisKey()))).isBetween(1L, ttlMillis);
        assertThat(Long.parseLong(redis.command("PTTL", CacheKey.indexKey("c1", "Main"))))
                .isBetween(1L, 2 * ttlMillis);
    }

    @Test
    void keyExpiresAfterItsTtl() {
        var settings =
                new CacheSettings(Duration.ofSeconds(5), Duration.ZERO, Duration.ofMillis(50), 1 << 20, 10_000, 128);
        try (var shortLived = TestCache.on(redis.uri(), settings)) {
            shortLived.putIntoRedis(key("Main", 7, "q"));
            await().atMost(SOON).until(() -> redis.keyCount() == 0);
        }
    }

    @Test
    void oversizedAnswerIsReturnedButNotStoredInRedis() {
        CacheKey key = key("Main", 7, "x".repeat(SETTINGS.answerBytesMax()));

        assertThat(one.ask(key)).isEqualTo(right(key));
        await().atMost(SOON).until(() -> one.redis().writesDropped() == 1);
        assertThat(redis.keyCount()).isZero();
    }

    @Test
    void changeInvalidatesOnlyOutdatedAnswersOnAllNodes() {
        // Store more keys than one invalidation batch deletes.
        for (int batch = 1; batch <= 6; batch++) {
            int stores = 100 * batch;
            IntStream.range(stores - 100, stores).forEach(i -> one.askLater(key("Main", 7, "q" + i)));
            await().atMost(SOON).pollInterval(POLL).until(() -> one.redis().writes() == stores);
        }
        one.putIntoRedis(new CacheKey("c1", CacheKey.ALL_SCOPE, 8, "q"));
        one.putIntoRedis(new CacheKey("c1", CacheKey.CATALOGUE_SCOPE, 2, "branches"));
        one.putIntoRedis(key("Science", 5, "q"));
        two.ask(key("Main", 7, "q1"));
        two.ask(key("Science", 5, "q"));
        one.putIntoRedis(key("Main", 9, "q"));

        one.cache.invalidate(new TreeMap<>(Map.of("Main", 9L)));

        await("old keys to go")
                .atMost(SOON)
                .until(() ->
                        redis.command("ZCARD", CacheKey.indexKey("c1", "Main")).equals("1"));
        await("two to hear").atMost(SOON).until(() -> two.redis().invalidationsReceived() == 2);
        assertThat(redis.command("EXISTS", key("Main", 9, "q").redisKey())).isEqualTo("1");
        assertThat(redis.command("EXISTS", key("Science", 5, "q").redisKey())).isEqualTo("1");
        assertThat(redis.command("EXISTS", new CacheKey("c1", CacheKey.CATALOGUE_SCOPE, 2, "branches").redisKey()))
                .isEqualTo("1");
        assertThat(redis.command("EXISTS", new CacheKey("c1", CacheKey.ALL_SCOPE, 8, "q").redisKey()))
                .isEqualTo("0");
        assertThat(redis.command("EXISTS", key("Main", 7, "q1").redisKey())).isEqualTo("0");
        // Three answers remain, each with its index.
        assertThat(redis.keyCount()).isEqualTo(6);
        long bytes = two.cache.statistics().localBytes();
        assertThat(bytes).isPositive().isLessThan(1_000);
    }
}
