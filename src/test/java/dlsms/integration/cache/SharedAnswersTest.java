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
 * Three nodes share Redis while their state changes all the time, and answers are put there at once: nobody is given an
 * answer that is older than the state was when it was asked for.
 *
 * <p>It was seen to fail at once with the version left out of {@link CacheKey#text}, in Redis' names and in the MAC
 * alike.
 */
@Tier.All
class SharedAnswersTest {

    private static final int READERS = 12;

    /** How many answers a reader asks for at least. All go on until answers came from Redis and from memory alike. */
    private static final int READS = 400;

    /** The newest version that is acknowledged; all nodes have it. */
    private final AtomicLong state = new AtomicLong(1);

    private final AtomicBoolean over = new AtomicBoolean();

    @Test
    void noAnswerIsOlderThanTheStateWasWhenItWasAskedFor() {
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
                    .allSatisfy(node -> assertThat(node.redis().badValues()).isZero());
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
            String answer = node.cache
                    .answer(key, NOW, () -> CompletableFuture.completedFuture(made(key)))
                    .join()
                    .value();
            assertThat(Long.parseLong(answer)).isGreaterThanOrEqualTo(acknowledged);
        }
    }

    private static boolean bothUsed(List<TestCache> nodes) {
        return nodes.stream().anyMatch(node -> node.cache.figures().redisHits() > 0)
                && nodes.stream().anyMatch(node -> node.cache.figures().localHits() > 0);
    }

    private static CachedAnswer<String> made(CacheKey key) {
        return TestCache.answer(String.valueOf(key.version()), key);
    }

    private static void pause() {
        try {
            Thread.sleep(2); // the pace of the writes
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
