package dlsms.integration.cache;

import static dlsms.integration.cache.TestCache.NOW;
import static dlsms.integration.cache.TestCache.key;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.servers.RealRedis;
import dlsms.tier.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Checks that no reader gets an answer older than the state at the time of its request. Three nodes share Redis while
 * the state changes continuously, and they store answers without delay.
 *
 * <p>The test fails immediately if the version is omitted from {@link CacheKey#redisKey}, and thus from both the Redis
 * key and the MAC.
 */
@Tier.All
class SharedCacheTest {

    private static final int READERS = 12;

    /** The minimum number of reads per reader. Readers continue until both Redis and local memory have had hits. */
    private static final int READS = 400;

    /** The newest acknowledged version, which all nodes have applied. */
    private final AtomicLong state = new AtomicLong(1);

    private final AtomicBoolean over = new AtomicBoolean();

    @Test
    void answersAreNeverOlderThanTheStateAtRequestTime() {
        try (var redis = RealRedis.start("shared-answers-test");
                var one = TestCache.on(redis);
                var two = TestCache.on(redis);
                var three = TestCache.on(redis);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<TestCache> nodes = List.of(one, two, three);
            var readers = new ArrayList<CompletableFuture<Void>>();
            for (int number = 0; number < READERS; number++) {
                TestCache node = nodes.get(number % nodes.size());
                readers.add(CompletableFuture.runAsync(() -> read(node, nodes), threads));
            }
            var writer = CompletableFuture.runAsync(this::write, threads);
            try {
                CompletableFuture.allOf(readers.toArray(CompletableFuture<?>[]::new))
                        .orTimeout(TestCache.SOON.toSeconds(), TimeUnit.SECONDS)
                        .join();
            } finally {
                over.set(true);
            }
            writer.join();

            assertThat(nodes)
                    .allSatisfy(node -> assertThat(node.redis().invalidValues()).isZero());
        }
    }

    private void write() {
        while (!over.get()) {
            state.incrementAndGet();
            pause();
        }
    }

    private void read(TestCache node, List<TestCache> nodes) {
        for (int number = 0; !over.get() && (number < READS || !bothUsed(nodes)); number++) {
            String query = "q" + number % 4;
            long acknowledged = state.get();
            CacheKey key = key("Main", state.get(), query);
            String answer = node.cache.get(key, NOW, () -> made(key)).value();
            assertThat(Long.parseLong(answer)).isGreaterThanOrEqualTo(acknowledged);
        }
    }

    private static boolean bothUsed(List<TestCache> nodes) {
        return nodes.stream().anyMatch(node -> node.cache.statistics().redisHits() > 0)
                && nodes.stream().anyMatch(node -> node.cache.statistics().localHits() > 0);
    }

    private static CachedAnswer<String> made(CacheKey key) {
        return TestCache.answer(String.valueOf(key.version()), key);
    }

    private static void pause() {
        try {
            Thread.sleep(2); // paces the writes
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
