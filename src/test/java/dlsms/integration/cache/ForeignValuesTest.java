package dlsms.integration.cache;

import static dlsms.integration.cache.TestCache.SOON;
import static dlsms.integration.cache.TestCache.key;
import static dlsms.integration.cache.TestCache.right;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.servers.RealRedis;
import dlsms.tier.Tier;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a Redis in which other clients write to the cache's keys, by mistake or to forge answers. */
@Tier.All
class ForeignValuesTest {

    private static final CacheKey KEY = key("Main", 7, "q");
    private static final String INDEX = CacheKey.indexKey("c1", "Main");

    @AutoClose
    private static RealRedis redis;

    private TestCache one;
    private TestCache two;

    @BeforeAll
    static void startRedis() {
        redis = RealRedis.start("foreign-values-test");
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
    void garbageValueIsAMissAndIsReplaced() {
        for (String garbage : new String[] {"x", "\u0001", "\u0001".repeat(100), right(KEY)}) {
            redis.flush();
            redis.command("SET", KEY.redisKey(), garbage);
            try (var node = TestCache.on(redis)) {
                assertComputedAndStored(node);
                assertThat(node.redis().invalidValues()).isEqualTo(1);
            }
        }
    }

    @Test
    void answerCopiedToANewerKeyIsAMiss() {
        CacheKey newer = key("Main", 8, "q");
        one.putIntoRedis(KEY);
        redis.command("RENAME", KEY.redisKey(), newer.redisKey());

        assertThat(two.ask(newer)).isEqualTo(right(newer));
        assertThat(two.redis().invalidValues()).isEqualTo(1);
    }

    @Test
    void valueOfTheWrongTypeIsAMissAndIsReplaced() {
        redis.command("RPUSH", KEY.redisKey(), "x");

        assertComputedAndStored(one);
        assertThat(one.redis().invalidValues()).isEqualTo(1);
        assertThat(one.redis().errors()).isZero();
    }

    @Test
    void oversizedRedisValueIsNotRead() {
        redis.command("SETRANGE", KEY.redisKey(), Integer.toString(100 << 20), "x");

        assertComputedAndStored(one);
        assertThat(one.redis().invalidValues()).isEqualTo(1);
        assertThat(one.redis().errors()).isZero();
    }

    @Test
    void answerFromAnotherReleaseIsAMiss() {
        CacheKey unreadable = key("Main", 7, "unreadable");
        one.putIntoRedis(unreadable);

        assertThat(two.ask(unreadable)).isEqualTo(right(unreadable));
        assertThat(two.made).hasValue(1);
        assertThat(two.redis().invalidValues()).isEqualTo(1);
    }

    @Test
    void indexOfTheWrongTypeIsDeleted() {
        redis.command("SET", INDEX, "x");
        one.ask(KEY);
        await().atMost(SOON).until(() -> redis.command("TYPE", INDEX).equals("none"));
        one.putIntoRedis(key("Main", 8, "q"));
        assertThat(redis.command("ZCARD", INDEX)).isEqualTo("1");

        redis.command("DEL", INDEX);
        redis.command("RPUSH", INDEX, "x");
        one.cache.invalidate(new TreeMap<>(Map.of("Main", 9L)));
        await().atMost(SOON).until(() -> redis.command("TYPE", INDEX).equals("none"));
    }

    @Test
    void foreignKeysListedInTheIndexAreNotDeleted() {
        redis.command("SET", "their:key", "x");
        redis.command("ZADD", INDEX, "1", "their:key");
        one.putIntoRedis(KEY);
        one.cache.invalidate(new TreeMap<>(Map.of("Main", 8L)));

        await().atMost(SOON)
                .until(() -> redis.command("EXISTS", KEY.redisKey(), INDEX).equals("0"));
        assertThat(redis.command("GET", "their:key")).isEqualTo("x");
    }

    @Test
    void foreignInvalidationMessagesCauseNoWrongAnswer() {
        one.ask(KEY);
        redis.command("PUBLISH", Invalidation.CHANNEL, "nonsense");
        redis.command("PUBLISH", Invalidation.CHANNEL, "another-cluster 99 Main");
        redis.command("PUBLISH", Invalidation.CHANNEL, "c1 99 Main");

        await().atMost(SOON).until(() -> one.redis().invalidationsReceived() == 1);
        assertThat(one.cache.statistics().localBytes()).isZero();
        assertThat(one.ask(KEY)).isEqualTo(right(KEY));
    }

    private void assertComputedAndStored(TestCache node) {
        assertThat(node.ask(KEY)).isEqualTo(right(KEY));
        assertThat(node.made).hasValue(1);
        await().atMost(SOON).until(() -> node.redis().writes() == 1);
        try (var other = TestCache.on(redis)) {
            assertThat(other.ask(KEY)).isEqualTo(right(KEY));
            assertThat(other.made).hasValue(0);
        }
    }
}
