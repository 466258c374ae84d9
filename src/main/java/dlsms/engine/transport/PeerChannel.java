package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import dlsms.net.tls.SecurePorts;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to one peer. If it breaks or can't be established, it is retried with our own back-off, because gRPC's
 * grows to two minutes, which is too long for a cluster that waits for its majority. Thread-safe.
 */
final class PeerChannel implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerChannel.class);
    private static final int CONNECT_MILLIS = 1_000;

    /**
     * An attempt to connect that takes longer than any round trip is abandoned, because a new one may succeed at once.
     */
    private static final Duration STUCK = Duration.ofMillis(300);

    private static final int FLOW_WINDOW_BYTES = 4 << 20;

    private final NodeId self;
    private final NodeId peer;
    private final TransportSettings.Waits waits;
    private final IoLoop io;
    private final Optional<SecurePorts.Peer> secure;
    private final ManagedChannel managed;
    private final Channel channel;
    private final Backoff backoff;
    private final AtomicLong changes = new AtomicLong();
    private final Consumer<NodeId> broke;
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile boolean ready;
    private volatile boolean ownDoing;
    private volatile long stateSinceNanos;
    private volatile boolean stranger;
    private volatile long turnedNanos = System.nanoTime();

    /** A peer's name and address. */
    record Peer(NodeId id, InetSocketAddress address) {}

    /** @param broke called when an established connection breaks, unless this node closed it */
    PeerChannel(TransportSettings settings, Peer peer, IoLoop io, OtherClusters others, Consumer<NodeId> broke) {
        this.self = settings.self();
        this.peer = peer.id;
        this.broke = broke;
        this.waits = settings.limits().waits();
        this.io = io;
        this.backoff = new Backoff(waits, new SplittableRandom());
        this.secure = io.secure(peer.id.value(), peer.address);
        this.managed = build(settings, io, peer.address);
        this.channel = ClientInterceptors.intercept(
                managed, PeerIdentity.toward(peer.id, settings, others, () -> stranger = true));
    }

    /** Starts to connect. Later calls have no effect. */
    void start() {
        if (started.compareAndSet(false, true)) {
            // Another thread may already have connected (tryNow). So changes are observed from the first state, not
            // from the present one.
            managed.notifyWhenStateChanged(ConnectivityState.IDLE, this::changed);
            managed.getState(true);
        }
    }

    Channel channel() {
        return channel;
    }

    /** Whether there is a connection. Without one, nothing should be sent. */
    boolean isReady() {
        return ready;
    }

    /** Whether there has been no connection, or another node than the peer answered, for {@code forLong}. */
    boolean isAstray(Duration forLong) {
        return (!ready || stranger) && System.nanoTime() - turnedNanos > forLong.toNanos();
    }

    /** Records an answer of the peer, which resets the back-off. */
    void answered() {
        backoff.reset();
    }

    /**
     * Connects at once instead of waiting for the next attempt. Called when another node has connected to this one: it
     * may be this peer, which has just started.
     */
    void tryNow() {
        if (started.get() && !ready) {
            backoff.reset();
            if (managed.getState(false) == ConnectivityState.CONNECTING && isStuck()) {
                // the machine was down, so the first packet was lost and TCP would wait a second to repeat it
                managed.enterIdle();
            }
            managed.getState(true);
        }
    }

    private boolean isStuck() {
        return System.nanoTime() - stateSinceNanos > STUCK.toNanos();
    }

    /** Replaces the connection by a new one. */
    void renew() {
        ownDoing = true;
        managed.enterIdle();
    }

    @Override
    public void close() {
        ownDoing = true;
        managed.shutdownNow();
    }

    private ManagedChannel build(TransportSettings settings, IoLoop io, InetSocketAddress address) {
        return io.connect(
                        NettyChannelBuilder.forAddress(address.getHostString(), address.getPort()),
                        attempt -> secure.map(each -> each.secure(attempt)).orElse(attempt))
                .usePlaintext() // plain text for gRPC, because TLS is applied below it
                // Ignores the machine's proxy settings for the web.
                .proxyDetector(target -> null)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .directExecutor()
                .flowControlWindow(FLOW_WINDOW_BYTES)
                .maxInboundMessageSize(settings.limits().messageBytesMax())
                .keepAliveTime(10, TimeUnit.SECONDS)
                .keepAliveTimeout(3, TimeUnit.SECONDS)
                .keepAliveWithoutCalls(true)
                .disableRetry()
                .disableServiceConfigLookUp()
                .build();
    }

    private void changed() {
        ConnectivityState state = managed.getState(false);
        long change = changes.incrementAndGet();
        boolean wasReady = ready;
        ready = state == ConnectivityState.READY;
        if (ready != wasReady) {
            turned();
        }
        stateSinceNanos = System.nanoTime();
        switch (state) {
            case IDLE -> later(backoff.next(), change, () -> managed.getState(true));
            // gRPC would stay in this state and retry less and less often.
            case TRANSIENT_FAILURE -> later(Duration.ZERO, change, managed::enterIdle);
            case CONNECTING -> later(waits.connect(), change, managed::enterIdle);
            case READY -> secure.ifPresent(SecurePorts.Peer::works);
            case SHUTDOWN -> {
                return;
            }
        }
        managed.notifyWhenStateChanged(state, this::changed);
    }

    private void turned() {
        turnedNanos = System.nanoTime();
        if (!ready && !ownDoing) {
            broke.accept(peer);
        }
        ownDoing = false;
        if (managed.isShutdown()) {
            return;
        }
        LOG.info(ready ? "event=peer-connected node={} peer={}" : "event=peer-lost node={} peer={}", self, peer);
    }

    /** Runs the action after the delay, unless the connection's state has changed by then. */
    private void later(Duration delay, long change, Runnable action) {
        Runnable unlessChanged = () -> {
            if (changes.get() == change) {
                action.run();
            }
        };
        io.loop().schedule(unlessChanged, delay.toNanos(), TimeUnit.NANOSECONDS);
    }
}
