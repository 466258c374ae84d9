package dlsms.net.tls;

import dlsms.net.tls.TlsFolder.Material;
import dlsms.threads.Threads;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds TLS to all connections of a node, in the network layer underneath gRPC. Handshakes run on separate threads, so
 * that handshakes with untrusted callers don't delay heartbeats. Thread-safe.
 */
public final class SecurePorts implements AutoCloseable {

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
    private static final long HANDSHAKE_TIMEOUT_MILLIS = 5_000;
    private static final long LOG_INTERVAL_NANOS = 1_000_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(SecurePorts.class);

    private final TlsFolder folder;
    private final boolean allowsPlainText;
    private final Supplier<Set<String>> memberHosts;
    private final Supplier<SslContext> clientContext = cachedContext(SecurePorts::forCallers);
    private final Supplier<SslContext> peerContext = cachedContext(this::forPeers);
    private final AtomicLong failedHandshakes = new AtomicLong();
    private final AtomicLong lastLogNanos = new AtomicLong(System.nanoTime() - LOG_INTERVAL_NANOS);
    private final ExecutorService handshakeExecutor =
            Executors.newFixedThreadPool(2, Threads.named("tls").factory());

    /**
     * @param allowsPlainText whether plain text is also allowed with other machines, while a cluster is migrated to TLS
     * @param memberHosts hosts of the cluster's nodes
     */
    public SecurePorts(TlsFolder folder, boolean allowsPlainText, Supplier<Set<String>> memberHosts) {
        this.folder = folder;
        this.allowsPlainText = allowsPlainText;
        this.memberHosts = memberHosts;
    }

    /** Secures the public port. Clients on this machine may use plain text. */
    public <C extends ServerChannel> C forCallers(C port) {
        return installTls(port, clientContext, caller -> allowsPlainText || isLocal(caller));
    }

    /** Secures the peer port, where other nodes must present certificates. */
    public <C extends ServerChannel> C forPeers(C port) {
        return installTls(port, peerContext, caller -> allowsPlainText);
    }

    /** Returns the settings for connections to another node. */
    public Peer peer(String node, InetSocketAddress address) {
        return new Peer(node, address);
    }

    /** Returns the number of failed handshakes, incoming and outgoing. */
    public long failedHandshakeCount() {
        return failedHandshakes.get();
    }

    @Override
    public void close() {
        handshakeExecutor.shutdownNow();
    }

    /** Returns whether the caller is on this machine: its address is a loopback address or equals the local address. */
    private static boolean isLocal(Channel caller) {
        return caller.remoteAddress() instanceof InetSocketAddress from
                && caller.localAddress() instanceof InetSocketAddress to
                && (from.getAddress().isLoopbackAddress() || from.getAddress().equals(to.getAddress()));
    }

    private <C extends ServerChannel> C installTls(
            C port, Supplier<SslContext> contextSupplier, Predicate<Channel> isPlainAllowed) {
        port.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                Channel connection = (Channel) message;
                Function<Channel, SslHandler> handlerFactory = channel ->
                        configureHandler(contextSupplier.get().newHandler(channel.alloc(), handshakeExecutor), channel);
                connection
                        .pipeline()
                        .addFirst(
                                isPlainAllowed.test(connection)
                                        ? new OptionalTlsHandler(handlerFactory)
                                        : handlerFactory.apply(connection));
                context.fireChannelRead(connection);
            }
        });
        return port;
    }

    /**
     * The TLS settings for connections to one node. If plain text is still allowed, attempts alternate between TLS and
     * plain text until one succeeds.
     */
    public final class Peer {

        private final InetSocketAddress address;
        private final Supplier<SslContext> sslContext;
        private volatile boolean usesPlainText;
        private volatile boolean lastAttemptSucceeded = true;

        private Peer(String node, InetSocketAddress address) {
            this.address = address;
            this.sslContext = cachedContext(material -> outgoingContextBuilder(material, node));
        }

        /** Adds TLS to an outgoing connection before it connects, unless this attempt uses plain text. */
        public <C extends Channel> C secure(C connection) {
            usesPlainText = allowsPlainText && usesPlainText == lastAttemptSucceeded;
            lastAttemptSucceeded = false;
            if (!usesPlainText) {
                SslHandler handler = sslContext
                        .get()
                        .newHandler(connection.alloc(), address.getHostString(), address.getPort(), handshakeExecutor);
                connection.pipeline().addFirst(configureHandler(handler, connection));
            }
            return connection;
        }

        /** Records that the peer answered on the newest connection. */
        public void recordSuccess() {
            lastAttemptSucceeded = true;
        }
    }

    private SslHandler configureHandler(SslHandler sslHandler, Channel connection) {
        sslHandler.setHandshakeTimeoutMillis(HANDSHAKE_TIMEOUT_MILLIS);
        sslHandler.handshakeFuture().addListener(handshake -> {
            // Count only TLS errors as failed handshakes, not an unreachable peer or a closed connection.
            if (handshake.cause() instanceof SSLException failure && connection.remoteAddress() != null) {
                recordFailure(connection.remoteAddress(), failure);
            }
        });
        return sslHandler;
    }

    private void recordFailure(SocketAddress remoteAddress, SSLException failure) {
        if (allowsPlainText && failure instanceof NotSslRecordException) {
            return; // the next attempt uses plain text
        }
        failedHandshakes.incrementAndGet();
        long previousLogNanos = lastLogNanos.get();
        long now = System.nanoTime();
        if (now - previousLogNanos >= LOG_INTERVAL_NANOS && lastLogNanos.compareAndSet(previousLogNanos, now)) {
            LOG.warn("event=tls-refused with={} why=\"{}\"", remoteAddress, describeFailure(failure));
        }
    }

    private static String describeFailure(SSLException failure) {
        if (failure instanceof NotSslRecordException) {
            return "it speaks plain text";
        }
        Throwable cause = failure;
        while (cause.getCause() != null && cause.getCause() != cause) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    /** Returns a supplier that caches a TLS context, and rebuilds it whenever the certificates are renewed. */
    private Supplier<SslContext> cachedContext(Function<Material, SslContextBuilder> builderFactory) {
        return new Supplier<>() {
            private Optional<Material> cachedMaterial = Optional.empty();
            private SslContext cachedSslContext;

            @Override
            public synchronized SslContext get() {
                Material now = folder.currentMaterial();
                if (cachedMaterial.isEmpty() || cachedMaterial.get() != now) {
                    try {
                        cachedSslContext = builderFactory
                                .apply(now)
                                .sslProvider(SslProvider.JDK)
                                .protocols(PROTOCOLS)
                                .build();
                    } catch (SSLException e) {
                        throw new IllegalStateException("these keys are of no use", e);
                    }
                    cachedMaterial = Optional.of(now);
                }
                return cachedSslContext;
            }
        };
    }

    private static SslContextBuilder forCallers(Material material) {
        var http2 = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                ApplicationProtocolNames.HTTP_2);
        return SslContextBuilder.forServer(
                        material.callers().key(), material.callers().certificates())
                .applicationProtocolConfig(http2);
    }

    private SslContextBuilder forPeers(Material material) {
        return SslContextBuilder.forServer(
                        material.node().key(), material.node().certificates())
                .trustManager(new NodeTrustManager(material.authorities(), Optional.empty(), memberHosts))
                .clientAuth(ClientAuth.REQUIRE);
    }

    private SslContextBuilder outgoingContextBuilder(Material material, String node) {
        return SslContextBuilder.forClient()
                .keyManager(material.node().key(), material.node().certificates())
                .trustManager(new NodeTrustManager(material.authorities(), Optional.of(node), memberHosts))
                .endpointIdentificationAlgorithm("HTTPS");
    }
}
