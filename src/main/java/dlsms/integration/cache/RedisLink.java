package dlsms.integration.cache;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.metrics.CommandLatencyRecorder;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultClientResources;
import io.lettuce.core.resource.Delay;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Two Redis connections, one for commands and one for pub/sub. Redis may be unavailable at startup or at any later
 * time. During an outage, calls don't block and commands are not queued, because they would be stale later.
 * Thread-safe.
 */
final class RedisLink implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RedisLink.class);

    /** The maximum number of commands awaiting a reply; further ones are rejected. */
    static final int COMMANDS_MAX = 1_000;

    private static final Duration HANDSHAKE = Duration.ofSeconds(2);
    private static final Duration RECONNECT_MIN = Duration.ofMillis(100);
    private static final Duration RECONNECT_MAX = Duration.ofSeconds(2);
    private static final Duration SUBSCRIBE_AGAIN = Duration.ofSeconds(2);
    private static final int IO_THREADS = 2;

    private static final RedisCodec<String, byte[]> CODEC = RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE);

    private final RedisAddress address;
    private final RedisURI uri;
    private final String channel;
    private final BiConsumer<String, byte[]> onMessage;
    private final ClientResources resources;
    private final RedisClient client;
    private final ScheduledExecutorService thread = BackgroundThreads.thread("redis-link");

    private volatile Optional<StatefulRedisConnection<String, byte[]>> commands = Optional.empty();
    private volatile Optional<StatefulRedisPubSubConnection<String, byte[]>> subscription = Optional.empty();
    // Whether the current outage has been logged. This field and the next two are confined to the link's thread.
    private boolean reported;
    private boolean subscribeFailed;
    // True from the first attempt until both connections exist. No other attempt may begin meanwhile.
    private boolean connecting;

    /** @param onMessage receives the channel's messages on a thread of the Redis client; must be quick */
    RedisLink(RedisAddress address, String channel, BiConsumer<String, byte[]> onMessage) {
        this.address = address;
        this.uri = address.uri(HANDSHAKE);
        this.channel = channel;
        this.onMessage = onMessage;
        this.resources = DefaultClientResources.builder()
                .ioThreadPoolSize(IO_THREADS)
                .computationThreadPoolSize(IO_THREADS)
                .commandLatencyRecorder(CommandLatencyRecorder.disabled())
                .reconnectDelay(Delay.exponential(RECONNECT_MIN, RECONNECT_MAX, 2, TimeUnit.MILLISECONDS))
                .build();
        this.client = RedisClient.create(resources);
        client.setOptions(options(address));
    }

    private static ClientOptions options(RedisAddress address) {
        var tls = SslOptions.builder().jdkSslProvider();
        address.authority().map(Path::toFile).ifPresent(tls::trustManager);
        var keepAlive = SocketOptions.KeepAliveOptions.builder()
                .enable()
                .idle(Duration.ofSeconds(5))
                .interval(Duration.ofSeconds(2))
                .count(3)
                .build();
        return ClientOptions.builder()
                .autoReconnect(true)
                .sslOptions(tls.build())
                .disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
                .requestQueueSize(COMMANDS_MAX)
                .maintNotificationsConfig(MaintNotificationsConfig.disabled())
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(HANDSHAKE)
                        .keepAlive(keepAlive)
                        .build())
                .build();
    }

    /** Connects, and retries until it succeeds. */
    void start() {
        thread.execute(this::connect);
    }

    /** Returns the command interface, or empty if Redis is unavailable. */
    Optional<RedisAsyncCommands<String, byte[]>> commands() {
        return commands.filter(StatefulConnection::isOpen).map(StatefulRedisConnection::async);
    }

    boolean isUp() {
        return commands.filter(StatefulConnection::isOpen).isPresent();
    }

    /**
     * Replaces the connections when Redis hasn't responded for a long time, because connections to a crashed host still
     * appear open. Does nothing while new connections are being established.
     */
    void renew() {
        thread.execute(() -> {
            if (connecting) {
                return;
            }
            LOG.info("event=redis-renewed redis={}", address);
            drop();
            connect();
        });
    }

    // Opens the missing connections. The Redis client itself reconnects if an established connection breaks.
    private void connect() {
        connecting = commands.isEmpty() || subscription.isEmpty();
        if (commands.isEmpty()) {
            client.connectAsync(CODEC, uri).whenCompleteAsync((made, error) -> connected(made, error), thread);
        } else if (subscription.isEmpty()) {
            client.connectPubSubAsync(CODEC, uri)
                    .whenCompleteAsync((made, error) -> subscriptionConnected(made, error), thread);
        }
    }

    private void connected(StatefulRedisConnection<String, byte[]> made, Throwable error) {
        if (error != null) {
            retryConnect(error);
            return;
        }
        commands = Optional.of(made);
        connect();
    }

    private void subscriptionConnected(StatefulRedisPubSubConnection<String, byte[]> made, Throwable error) {
        if (error != null) {
            retryConnect(error);
            return;
        }
        made.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String on, byte[] message) {
                onMessage.accept(on, message);
            }
        });
        subscription = Optional.of(made);
        connecting = false;
        reported = false;
        LOG.info("event=redis-connected redis={}", address);
        subscribe(made);
    }

    // Subscribes to the channel, and resubscribes periodically. Subscribing is idempotent, so this restores a refused
    // or lost subscription whatever the cause.
    private void subscribe(StatefulRedisPubSubConnection<String, byte[]> connection) {
        connection
                .async()
                .subscribe(channel)
                .toCompletableFuture()
                .orTimeout(HANDSHAKE.toNanos(), TimeUnit.NANOSECONDS)
                .whenCompleteAsync((done, error) -> subscribed(connection, Optional.ofNullable(error)), thread);
    }

    private void subscribed(StatefulRedisPubSubConnection<String, byte[]> connection, Optional<Throwable> error) {
        if (subscription.filter(connection::equals).isEmpty()) {
            return;
        }
        if (error.isPresent() && !subscribeFailed) {
            LOG.warn("event=redis-not-heard redis={} why={}", address, reason(error.get()));
        }
        subscribeFailed = error.isPresent();
        thread.schedule(() -> subscribe(connection), SUBSCRIBE_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void retryConnect(Throwable error) {
        if (!reported) {
            LOG.warn("event=redis-away redis={} why={}", address, reason(error));
            reported = true;
        }
        thread.schedule(this::connect, RECONNECT_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static String reason(Throwable error) {
        Throwable root = error;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.toString();
    }

    private void drop() {
        commands.ifPresent(StatefulConnection::closeAsync);
        subscription.ifPresent(StatefulConnection::closeAsync);
        commands = Optional.empty();
        subscription = Optional.empty();
    }

    @Override
    public void close() {
        thread.shutdownNow();
        // The client closes its connections.
        client.shutdownAsync(0, HANDSHAKE.toMillis(), TimeUnit.MILLISECONDS).join();
        // The client's threads are daemons, so there is no need to wait for them.
        resources.shutdown(0, HANDSHAKE.toMillis(), TimeUnit.MILLISECONDS);
    }
}
