package dlsms.engine.transport;

import dlsms.engine.port.IoThread;
import dlsms.net.tls.SecurePorts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * The single thread for all peer and client connections and their timers. It also sends and receives heartbeats, so no
 * task on it may block or take long. Uses Linux's epoll if its library can be loaded, otherwise the JDK's selector.
 *
 * <p>Waking a thread for one item costs more than the work, so this thread and the main loop exchange lists.
 */
public final class IoLoop implements IoThread, AutoCloseable {

    private static final boolean EPOLL_AVAILABLE = Epoll.isAvailable();

    private final EventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("io", true), newHandlerFactory());
    private final EventLoop loop = group.next();
    private final Optional<SecurePorts> tls;

    /** Uses plain text for all connections. */
    public IoLoop() {
        this(Optional.empty());
    }

    /** @param tls secures the connections */
    public IoLoop(Optional<SecurePorts> tls) {
        this.tls = tls;
    }

    private static IoHandlerFactory newHandlerFactory() {
        return EPOLL_AVAILABLE ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    @Override
    public void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            task.run(); // the node is closing, but waiting callers must still get their answers
        }
    }

    @Override
    public boolean isCurrent() {
        return loop.inEventLoop();
    }

    /**
     * Serves the public port on this thread.
     *
     * @param limiter installs the connection limits on the port before its first connection
     */
    public NettyServerBuilder serve(NettyServerBuilder server, UnaryOperator<ServerChannel> limiter) {
        // The connection limits are checked before TLS, so a refused connection causes no handshake.
        return configureServer(
                server,
                port -> limiter.apply(tls.map(each -> each.forCallers(port)).orElse(port)));
    }

    /** Serves the peer port on this thread. */
    NettyServerBuilder servePeers(NettyServerBuilder server) {
        return configureServer(
                server, port -> tls.map(each -> each.forPeers(port)).orElse(port));
    }

    private NettyServerBuilder configureServer(NettyServerBuilder server, UnaryOperator<ServerChannel> initializer) {
        return server.bossEventLoopGroup(group)
                .workerEventLoopGroup(group)
                .channelFactory(() -> initializer.apply(
                        EPOLL_AVAILABLE ? new EpollServerSocketChannel() : new NioServerSocketChannel()));
    }

    /**
     * Runs an outgoing connection on this thread.
     *
     * @param initializer configures the socket of each connection attempt
     */
    NettyChannelBuilder connect(NettyChannelBuilder channel, UnaryOperator<Channel> initializer) {
        return channel.eventLoopGroup(group)
                .channelFactory(
                        () -> initializer.apply(EPOLL_AVAILABLE ? new EpollSocketChannel() : new NioSocketChannel()));
    }

    /** Returns the TLS settings for connections to a peer, if TLS is used. */
    Optional<SecurePorts.Peer> tlsFor(String peer, InetSocketAddress address) {
        return tls.map(each -> each.peer(peer, address));
    }

    EventLoop loop() {
        return loop;
    }

    /** Stops the thread. All servers and channels that use the thread must be closed first. */
    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
