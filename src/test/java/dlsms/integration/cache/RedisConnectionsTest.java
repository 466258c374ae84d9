package dlsms.integration.cache;

import static dlsms.integration.cache.TestCache.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.net.tls.CertificateAuthority;
import dlsms.process.FreePorts;
import dlsms.servers.RealRedis;
import dlsms.servers.TcpRelay;
import dlsms.tier.Tier;
import io.lettuce.core.RedisFuture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the connection to Redis. The client's queues are bounded, so excess commands fail instead of piling up. */
@Tier.All
class RedisConnectionsTest {

    private static final String CHANNEL = "c";

    @Test
    @SuppressWarnings("deprecation") // the only way from the commands to their connection
    void unansweredCommandsAreRefusedBeyondTheLimit() {
        try (var redis = RealRedis.start("redis-link-test");
                var relay = TcpRelay.to(redis.port());
                var link = link(relay.port())) {
            relay.hold(TcpRelay.Direction.TO_CLIENT);
            var commands = link.commands().orElseThrow();
            // A busy machine needs more than the usual timeout to refuse the commands.
            commands.getStatefulConnection().setTimeout(Duration.ofMinutes(5));
            List<RedisFuture<byte[]>> asked = new ArrayList<>();
            for (int i = 0; i < 2 * RedisConnections.PENDING_COMMANDS_MAX; i++) {
                asked.add(commands.getrange("k", 0, 1));
            }

            await("refusals").atMost(SOON).until(() -> failed(asked) >= RedisConnections.PENDING_COMMANDS_MAX - 10);
            relay.release();
            await("answers").atMost(SOON).until(() -> asked.stream().allMatch(RedisFuture::isDone));
            assertThat(asked.size() - failed(asked)).isBetween(1L, (long) RedisConnections.PENDING_COMMANDS_MAX);
        }
    }

    @Test
    void commandsFailInsteadOfQueueingWhileDisconnected() {
        try (var redis = RealRedis.start("redis-link-test");
                var link = link(redis.port())) {
            var commands = link.commands().orElseThrow();
            redis.stop();
            await().atMost(SOON).until(() -> !link.isConnected());

            assertThat(link.commands()).isEmpty();
            assertThat(commands.getrange("k", 0, 1).toCompletableFuture()).failsWithin(SOON);
        }
    }

    /** Many callers may time out at the same moment, and each asks for a reconnect. */
    @Test
    void concurrentReconnectsLeaveExactlyTwoConnections() {
        try (var redis = RealRedis.start("redis-link-test");
                var link = link(redis.port())) {
            awaitTwoConnections(redis);
            redis.pause();
            for (int i = 0; i < 64; i++) {
                link.reconnect();
            }
            await("the old ones let go").atMost(SOON).until(() -> !link.isConnected());
            redis.resume();

            awaitTwoConnections(redis);
            assertThat(link.isConnected()).isTrue();
        }
    }

    /** Redis can deny subscriptions separately, and disconnects subscribers who lose the permission. */
    @Test
    void refusedSubscriptionIsRetried() {
        try (var redis = RealRedis.start("redis-link-test")) {
            redis.command("ACL", "SETUSER", "default", "resetchannels");
            var heard = new AtomicInteger();
            try (var link = link(redis.port(), heard)) {
                for (int i = 0; i < 2; i++) {
                    long before = refusals(redis);
                    await("a refusal").atMost(SOON).until(() -> refusals(redis) > before);
                    redis.command("ACL", "SETUSER", "default", "allchannels");
                    awaitHeard(redis, heard);
                    redis.command("ACL", "SETUSER", "default", "resetchannels");
                }
                assertThat(link.isConnected()).isTrue();
            }
        }
    }

    private static long refusals(RealRedis redis) {
        var found = Pattern.compile("cmdstat_subscribe:.*rejected_calls=([0-9]+)")
                .matcher(redis.command("INFO", "commandstats"));
        return found.find() ? Long.parseLong(found.group(1)) : 0;
    }

    private static void awaitHeard(RealRedis redis, AtomicInteger heard) {
        int before = heard.get();
        await("a message").atMost(SOON).until(() -> {
            redis.command("PUBLISH", CHANNEL, "m");
            return heard.get() > before;
        });
    }

    /** Waits until there are exactly two connections for three seconds, long enough for any extra attempt to finish. */
    static void awaitTwoConnections(RealRedis redis) {
        await("two connections").during(Duration.ofSeconds(3)).atMost(SOON).until(() -> connections(redis) == 2);
    }

    // Returns the number of connections, excluding the one that runs this query.
    private static long connections(RealRedis redis) {
        return redis.command("CLIENT", "LIST").lines().count() - 1;
    }

    private static long failed(List<RedisFuture<byte[]>> asked) {
        return asked.stream()
                .filter(each -> each.toCompletableFuture().isCompletedExceptionally())
                .count();
    }

    @Test
    void tlsConnectionRequiresATrustedServerCertificate(@TempDir Path folder) throws IOException {
        Path keys = CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now())
                .issue("r1", List.of("127.0.0.1"), Instant.now());
        Path strangers = CertificateAuthority.openOrCreate(folder.resolve("other"), Instant.now())
                .issue("r1", List.of("127.0.0.1"), Instant.now());
        int port = FreePorts.take(1).getFirst();
        try (var redis = RealRedis.start(
                        "redis-link-test",
                        "--tls-port",
                        Integer.toString(port),
                        "--tls-cert-file",
                        keys.resolve("node.crt").toString(),
                        "--tls-key-file",
                        keys.resolve("node.key").toString(),
                        "--tls-auth-clients",
                        "no",
                        "--tls-ca-cert-file",
                        keys.resolve("ca.crt").toString());
                var link = secure(port, keys);
                var other = secure(port, strangers)) {
            await("a connection").atMost(SOON).until(link::isConnected);
            assertThat(other.isConnected()).isFalse();
            assertThat(redis.isRunning()).isTrue();
        }
    }

    private static RedisConnections secure(int port, Path keys) {
        var address =
                RedisAddress.of("rediss://127.0.0.1:" + port, Optional.empty()).withCaFile(keys.resolve("ca.crt"));
        var link = new RedisConnections(address, CHANNEL, (channel, message) -> {});
        link.start();
        return link;
    }

    private static RedisConnections link(int port) {
        return link(port, new AtomicInteger());
    }

    private static RedisConnections link(int port, AtomicInteger heard) {
        var address = RedisAddress.of(RealRedis.uri(port), Optional.empty());
        var link = new RedisConnections(address, CHANNEL, (channel, message) -> heard.incrementAndGet());
        link.start();
        await("a connection").atMost(SOON).until(link::isConnected);
        return link;
    }
}
