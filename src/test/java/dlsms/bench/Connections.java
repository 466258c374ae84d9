package dlsms.bench;

import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The gRPC connections to the servers. They share few threads, to leave the CPU to the servers. Thread-safe. */
final class Connections implements AutoCloseable {
    private static final boolean EPOLL = Epoll.isAvailable();

    private final ChannelCredentials credentials;
    private final EventLoopGroup threads;
    private final TreeMap<String, List<ManagedChannel>> channels = new TreeMap<>();

    /** @param loops the number of event loop threads */
    Connections(int loops) {
        this(loops, InsecureChannelCredentials.create());
    }

    /**
     * Creates TLS connections.
     *
     * @param authority the CA certificate that signed the servers' certificates
     */
    Connections(int loops, Path authority) throws IOException {
        this(
                loops,
                TlsChannelCredentials.newBuilder()
                        .trustManager(authority.toFile())
                        .build());
    }

    private Connections(int loops, ChannelCredentials credentials) {
        this.credentials = credentials;
        this.threads =
                new MultiThreadIoEventLoopGroup(loops, EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    /** The channels to the servers that receive the load. Thread-safe. */
    record Route(List<Channel> channels, AtomicInteger turn) {
        /** Returns the next channel in round-robin order. */
        Channel next() {
            return of(turn.getAndIncrement());
        }

        /** Returns the channel for a reply's client. A client always uses the same channel. */
        Channel of(AnswerCallback reply) {
            return of(reply.client().orElseGet(turn::getAndIncrement));
        }

        private Channel of(int number) {
            return channels.get(Math.floorMod(number, channels.size()));
        }
    }

    /**
     * Returns a round-robin route over the addresses.
     *
     * @param addresses HOST:PORT pairs
     * @param atLeast the minimum number of connections; an address gets several if necessary
     */
    synchronized Route route(List<String> addresses, int atLeast) {
        int each = Math.ceilDiv(atLeast, addresses.size());
        var all = new ArrayList<Channel>();
        for (int i = 0; i < each; i++) {
            for (var address : addresses) {
                all.add(channel(address, i));
            }
        }
        return new Route(List.copyOf(all), new AtomicInteger());
    }

    /** Returns a separate connection to the address, which no route uses. */
    synchronized Channel dedicatedChannel(String address) {
        return channels.computeIfAbsent("aside " + address, ignored -> List.of(connect(address)))
                .getFirst();
    }

    private Channel channel(String address, int number) {
        var open = channels.computeIfAbsent(address, ignored -> new ArrayList<>());
        while (open.size() <= number) {
            open.add(connect(address));
        }
        return open.get(number);
    }

    private ManagedChannel connect(String address) {
        return NettyChannelBuilder.forTarget(address, credentials)
                .directExecutor()
                .eventLoopGroup(threads)
                .channelType(EPOLL ? EpollSocketChannel.class : NioSocketChannel.class)
                .build();
    }

    @Override
    public synchronized void close() {
        channels.values().forEach(open -> open.forEach(ManagedChannel::shutdownNow));
        threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
