package dlsms.integration.cache;

import static dlsms.integration.cache.TestCache.SOON;
import static dlsms.integration.cache.TestCache.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.servers.RealRedis;
import dlsms.servers.TcpRelay;
import dlsms.tier.Tier;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that an unfinished invalidation is retried, whatever happened to the connection. */
@Tier.All
class InvalidatorTest {

    /** The pending command is cancelled, so it neither succeeds nor gets a Redis error. */
    @Test
    void invalidationIsRetriedAfterTheConnectionIsReplaced() {
        try (var redis = RealRedis.start("invalidator-test");
                var relay = TcpRelay.to(redis.port());
                var link =
                        new RedisConnections(address(relay.port()), Invalidation.CHANNEL, (channel, message) -> {})) {
            link.start();
            await("both connections")
                    .atMost(SOON)
                    .until(() -> redis.command("CLIENT", "LIST").contains(" sub=1 "));
            CacheKey key = key("Main", 7, "q");
            redis.command("SET", key.redisKey(), "old");
            redis.command("ZADD", CacheKey.indexKey(key.cluster(), key.scope()), "7", key.redisKey());
            var counters = new CacheCounters(nanos -> {});
            try (var invalidator = new Invalidator(link, () -> Optional.of(key.cluster()), counters)) {
                var asked = relay.holdAfter(TcpRelay.Direction.TO_SERVER, 1);
                invalidator.invalidate(new TreeMap<>(Map.of(key.scope(), 8L)));
                assertThat(asked).succeedsWithin(SOON);
                link.reconnect();
                await("the connection let go").atMost(SOON).until(() -> !link.isConnected());
                relay.release();

                await("the old key to go").atMost(SOON).until(() -> counters.keysDeleted.sum() == 1);
                assertThat(redis.command("EXISTS", key.redisKey())).isEqualTo("0");
            }
        }
    }

    private static RedisAddress address(int port) {
        return RedisAddress.of(RealRedis.uri(port), Optional.empty());
    }
}
