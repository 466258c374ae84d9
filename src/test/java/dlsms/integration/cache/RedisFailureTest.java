package dlsms.integration.cache;

import static dlsms.integration.cache.TestCache.SETTINGS;
import static dlsms.integration.cache.TestCache.SOON;
import static dlsms.integration.cache.TestCache.key;
import static dlsms.integration.cache.TestCache.right;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.servers.RealRedis;
import dlsms.servers.TcpRelay;
import dlsms.tier.Tier;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that answers stay correct, and take no longer than the timeout, however Redis fails. */
@Tier.All
class RedisFailureTest {

    private static final CacheSettings IMPATIENT =
            new CacheSettings(Duration.ofMillis(25), Duration.ZERO, Duration.ofSeconds(60), 1 << 20, 10_000, 128);

    private final AtomicLong versions = new AtomicLong(100);

    @AutoClose
    private RealRedis redis;

    private long ownConnections;

    @BeforeEach
    void start() {
        redis = RealRedis.start("troubled-redis-test");
    }

    @Test
    void cacheConnectsWhenRedisStartsLate() {
        redis.stop();
        try (var node = new TestCache(redis.uri(), SETTINGS)) {
            assertRight(node);
            assertThat(node.redis().isConnected()).isFalse();
            redis.launch();
            node.awaitConnected();
            awaitShared(node);
        }
    }

    @Test
    void cacheReconnectsAfterARedisOutage() {
        try (var node = TestCache.on(redis)) {
            awaitShared(node);
            redis.stop();
            await().atMost(SOON).until(() -> !node.redis().isConnected());
            assertRight(node);
            assertThat(node.redis().lookupsSkipped()).isPositive();
            redis.launch();
            awaitShared(node);
        }
    }

    @Test
    void droppedConnectionsCauseNoWrongAnswer() {
        try (var relay = TcpRelay.to(redis.port());
                var node = TestCache.on(RealRedis.uri(relay.port()), SETTINGS)) {
            for (int i = 0; i < 20; i++) {
                relay.drop();
                assertRight(node);
            }
            awaitShared(node);
        }
    }

    @Test
    void slowRedisIsBypassedUntilItRecovers() {
        try (var relay = TcpRelay.to(redis.port());
                var node = TestCache.on(RealRedis.uri(relay.port()), IMPATIENT)) {
            relay.delay(Duration.ofMillis(500));
            awaitOpen(node);
            long errors = node.redis().errors();
            // Most of these calls find the breaker open. Only the trial calls wait, one at a time.
            for (int i = 0; i < 1_000; i++) {
                assertRight(node);
            }
            assertThat(node.redis().errors() - errors).isLessThan(500);
            assertThat(node.redis().lookupsSkipped()).isGreaterThan(500);
            relay.delay(Duration.ZERO);
            awaitShared(node);
        }
    }

    // A server that disappears silently leaves connections that never report an error.
    @Test
    void cacheReconnectsWhenAConnectionGoesSilent() {
        try (var relay = TcpRelay.to(redis.port());
                var node = TestCache.on(RealRedis.uri(relay.port()), IMPATIENT)) {
            relay.hold(TcpRelay.Direction.TO_SERVER);
            awaitOpen(node);
            long before = connections();
            await("other connections").atMost(SOON).until(() -> {
                assertRight(node);
                return connections() > before;
            });
            relay.release();
            awaitShared(node);
        }
    }

    /** Returns the total number of connections that Redis has accepted, excluding this method's own. */
    private long connections() {
        ownConnections += 1;
        var matcher = Pattern.compile("total_connections_received:([0-9]+)").matcher(redis.command("INFO", "stats"));
        assertThat(matcher.find()).isTrue();
        return Long.parseLong(matcher.group(1)) - ownConnections;
    }

    @Test
    void pausedRedisDelaysOnlyAFewTrialCalls() {
        try (var node = TestCache.on(redis.uri(), IMPATIENT)) {
            redis.pause();
            try {
                for (int i = 0; i < 500; i++) {
                    assertRight(node);
                }
                assertThat(node.redis().errors()).isGreaterThanOrEqualTo(CircuitBreaker.FAILURES_MAX);
                assertThat(node.redis().lookupsSkipped())
                        .isGreaterThan(node.redis().errors());
            } finally {
                redis.resume();
            }
            awaitShared(node);
        }
    }

    @Test
    void concurrentTimeoutsLeaveExactlyTwoConnections() {
        try (var node = TestCache.on(redis.uri(), IMPATIENT)) {
            awaitShared(node);
            redis.pause();
            try {
                var asked = Stream.generate(() -> key("Main", versions.incrementAndGet(), "q"))
                        .limit(64)
                        .toList();
                var answers = asked.stream().map(node::askLater).toList();
                for (int i = 0; i < asked.size(); i++) {
                    assertThat(answers.get(i)).succeedsWithin(SOON).isEqualTo(right(asked.get(i)));
                }
                assertThat(node.redis().errors()).isGreaterThanOrEqualTo(CircuitBreaker.FAILURES_MAX);
            } finally {
                redis.resume();
            }
            awaitShared(node);
            RedisConnectionsTest.awaitTwoConnections(redis);
        }
    }

    @Test
    void fullRedisStillServesStoredAnswers() {
        try (var node = TestCache.on(redis);
                var other = TestCache.on(redis)) {
            CacheKey kept = key("Main", 7, "kept");
            node.putIntoRedis(kept);
            redis.setMemoryLimit(1);
            await("stores to stop").atMost(SOON).until(() -> {
                assertRight(node);
                return node.redis().writeBreakerState() == CircuitBreaker.State.OPEN.ordinal();
            });

            assertThat(other.ask(kept)).isEqualTo(right(kept));
            assertThat(other.made).hasValue(0);
            assertThat(node.redis().readBreakerState()).isEqualTo(CircuitBreaker.State.CLOSED.ordinal());
            // Deleting outdated keys must still work, or Redis would stay full.
            node.cache.invalidate(new TreeMap<>(Map.of("Main", 8L)));
            await().atMost(SOON)
                    .until(() -> redis.command("EXISTS", kept.redisKey()).equals("0"));
            redis.setMemoryLimit(0);
            awaitShared(node);
        }
    }

    @Test
    void cacheRefillsRedisAfterAFlushOrRestart() {
        try (var node = TestCache.on(redis);
                var other = TestCache.on(redis)) {
            CacheKey key = key("Main", 7, "q");
            node.putIntoRedis(key);
            redis.flush();
            assertThat(other.ask(key)).isEqualTo(right(key));
            assertThat(other.made).hasValue(1);
            redis.stop();
            redis.launch();
            awaitShared(node);
            awaitShared(other);
        }
    }

    @Test
    void missingOrWrongPasswordIsTreatedAsAnOutage() {
        redis.command("CONFIG", "SET", "requirepass", "right");
        try (var without = new TestCache(redis.uri(), SETTINGS);
                var wrong = new TestCache("redis://:wrong@127.0.0.1:" + redis.port(), SETTINGS);
                var node = TestCache.on("redis://:right@127.0.0.1:" + redis.port(), SETTINGS)) {
            assertRight(without);
            assertRight(wrong);
            awaitShared(node);
        }
    }

    /** Checks that a query that has never been cached gets the correct answer. */
    private void assertRight(TestCache node) {
        CacheKey key = key("Main", versions.incrementAndGet(), "q");
        assertThat(node.ask(key)).isEqualTo(right(key));
    }

    /** Waits until this node stores answers in Redis and reads from it again. */
    private void awaitShared(TestCache node) {
        long before = node.redis().writes();
        await("answers to be shared").atMost(SOON).until(() -> {
            assertRight(node);
            return node.redis().writes() > before
                    && node.redis().readBreakerState() == CircuitBreaker.State.CLOSED.ordinal();
        });
    }

    private void awaitOpen(TestCache node) {
        await("the breaker to open").atMost(SOON).until(() -> {
            assertRight(node);
            return node.redis().readBreakerState() == CircuitBreaker.State.OPEN.ordinal();
        });
    }
}
