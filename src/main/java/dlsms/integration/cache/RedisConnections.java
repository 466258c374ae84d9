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
final class RedisConnections implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RedisConnections.class);

    /** The maximum number of commands awaiting a reply; further ones are rejected. */
    static final int PENDING_COMMANDS_MAX = 1_000;

    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RECONNECT_DELAY_MIN = Duration.ofMillis(100);
    private static final Duration RECONNECT_DELAY_MAX = Duration.ofSeconds(2);
    private static final Duration RESUBSCRIBE_INTERVAL = Duration.ofSeconds(2);
    private static final int IO_THREADS = 2;

    private static final RedisCodec<String, byte[]> CODEC = RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE);

    private final RedisAddress address;
    private final RedisURI uri;
    private final String channel;
    private final BiConsumer<String, byte[]> onMessage;
    private final ClientResources resources;
    private final RedisClient client;
    private final ScheduledExecutorService executor = BackgroundThreads.newExecutor("redis-link");

    private volatile Optional<StatefulRedisConnection<String, byte[]>> commandConnection = Optional.empty();
    private volatile Optional<StatefulRedisPubSubConnection<String, byte[]>> pubSubConnection = Optional.empty();
    // Whether the current outage has been logged. This field and the next two are confined to the background thread.
    private boolean isOutageLogged;
    private boolean hasSubscribeFailed;
    // True from the first connection attempt until both the command connection and the pub/sub connection are open.
    // Prevents reconnect() from starting a concurrent attempt.
    private boolean isConnecting;

    /** @param onMessage receives the channel's messages on a thread of the Redis client; must be quick */
    RedisConnections(RedisAddress address, String channel, BiConsumer<String, byte[]> onMessage) {
        this.address = address;
        this.uri = address.toRedisUri(HANDSHAKE_TIMEOUT);
        this.channel = channel;
        this.onMessage = onMessage;
        this.resources = DefaultClientResources.builder()
                .ioThreadPoolSize(IO_THREADS)
                .computationThreadPoolSize(IO_THREADS)
                .commandLatencyRecorder(CommandLatencyRecorder.disabled())
                .reconnectDelay(Delay.exponential(RECONNECT_DELAY_MIN, RECONNECT_DELAY_MAX, 2, TimeUnit.MILLISECONDS))
                .build();
        this.client = RedisClient.create(resources);
        client.setOptions(options(address));
    }

    private static ClientOptions options(RedisAddress address) {
        var tls = SslOptions.builder().jdkSslProvider();
        address.caFile().map(Path::toFile).ifPresent(tls::trustManager);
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
                .requestQueueSize(PENDING_COMMANDS_MAX)
                .maintNotificationsConfig(MaintNotificationsConfig.disabled())
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(HANDSHAKE_TIMEOUT)
                        .keepAlive(keepAlive)
                        .build())
                .build();
    }

    /** Connects, and retries until it succeeds. */
    void start() {
        executor.execute(this::connect);
    }

    /** Returns the command interface, or empty if Redis is unavailable. */
    Optional<RedisAsyncCommands<String, byte[]>> commands() {
        return commandConnection.filter(StatefulConnection::isOpen).map(StatefulRedisConnection::async);
    }

    boolean isConnected() {
        return commandConnection.filter(StatefulConnection::isOpen).isPresent();
    }

    /**
     * Replaces the connections when Redis hasn't responded for a long time, because connections to a crashed host still
     * appear open. Does nothing while new connections are being established.
     */
    void reconnect() {
        executor.execute(() -> {
            if (isConnecting) {
                return;
            }
            LOG.info("event=redis-renewed redis={}", address);
            disconnect();
            connect();
        });
    }

    // Opens the missing connections. The Redis client itself reconnects if an established connection breaks.
    private void connect() {
        isConnecting = commandConnection.isEmpty() || pubSubConnection.isEmpty();
        if (commandConnection.isEmpty()) {
            client.connectAsync(CODEC, uri)
                    .whenCompleteAsync((newConnection, error) -> onConnected(newConnection, error), executor);
        } else if (pubSubConnection.isEmpty()) {
            client.connectPubSubAsync(CODEC, uri)
                    .whenCompleteAsync(
                            (newConnection, error) -> onSubscriptionConnected(newConnection, error), executor);
        }
    }

    private void onConnected(StatefulRedisConnection<String, byte[]> newConnection, Throwable error) {
        if (error != null) {
            retryConnect(error);
            return;
        }
        commandConnection = Optional.of(newConnection);
        connect();
    }

    private void onSubscriptionConnected(StatefulRedisPubSubConnection<String, byte[]> newConnection, Throwable error) {
        if (error != null) {
            retryConnect(error);
            return;
        }
        newConnection.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String messageChannel, byte[] message) {
                onMessage.accept(messageChannel, message);
            }
        });
        pubSubConnection = Optional.of(newConnection);
        isConnecting = false;
        isOutageLogged = false;
        LOG.info("event=redis-connected redis={}", address);
        subscribe(newConnection);
    }

    // Subscribes to the channel, and resubscribes periodically. Subscribing is idempotent, so this restores a refused
    // or lost subscription whatever the cause.
    private void subscribe(StatefulRedisPubSubConnection<String, byte[]> connection) {
        connection
                .async()
                .subscribe(channel)
                .toCompletableFuture()
                .orTimeout(HANDSHAKE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                .whenCompleteAsync((done, error) -> onSubscribed(connection, Optional.ofNullable(error)), executor);
    }

    private void onSubscribed(StatefulRedisPubSubConnection<String, byte[]> connection, Optional<Throwable> error) {
        if (pubSubConnection.filter(connection::equals).isEmpty()) {
            return;
        }
        if (error.isPresent() && !hasSubscribeFailed) {
            LOG.warn("event=redis-not-heard redis={} why={}", address, rootCause(error.get()));
        }
        hasSubscribeFailed = error.isPresent();
        executor.schedule(() -> subscribe(connection), RESUBSCRIBE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void retryConnect(Throwable error) {
        if (!isOutageLogged) {
            LOG.warn("event=redis-away redis={} why={}", address, rootCause(error));
            isOutageLogged = true;
        }
        executor.schedule(this::connect, RECONNECT_DELAY_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static String rootCause(Throwable error) {
        Throwable root = error;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.toString();
    }

    private void disconnect() {
        commandConnection.ifPresent(StatefulConnection::closeAsync);
        pubSubConnection.ifPresent(StatefulConnection::closeAsync);
        commandConnection = Optional.empty();
        pubSubConnection = Optional.empty();
    }

    @Override
    public void close() {
        executor.shutdownNow();
        // The client closes its connections.
        client.shutdownAsync(0, HANDSHAKE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        // The client's threads are daemons, so there is no need to wait for them.
        resources.shutdown(0, HANDSHAKE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
