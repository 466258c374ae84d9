package dlsms.service.grpc;

import dlsms.core.seat.Actor;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import dlsms.engine.node.SlowLog;
import dlsms.engine.transport.IoLoop;
import dlsms.feature.account.Access;
import dlsms.feature.cluster.Backups;
import dlsms.feature.seats.SeatFeed;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.Tokens;
import dlsms.net.gate.Gate;
import dlsms.net.gate.TrustedProxies;
import dlsms.service.OneNode;
import dlsms.service.OwnerMails;
import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** A single node with a real gRPC port on loopback, and a channel to it. */
public final class Loopback implements AutoCloseable {

    public static final int ALICE = 1;
    public static final int BOB = 2;
    public static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "operator");

    public final OneNode one;
    public final Tokens tokens;
    public final GrpcApi api;

    public final Backups backups;

    /** The number of pieces in the next backup, each of {@link Pieces#BYTES} bytes. */
    public final AtomicInteger pieces = new AtomicInteger(3);

    /** A hook that runs while the next backup is being opened. */
    public final AtomicReference<Runnable> whileOpening = new AtomicReference<>(() -> {});

    private final SeatFeed feed;
    private final Passwords passwords = new Passwords(1);
    private final IoLoop io = new IoLoop();
    private final Server server;
    private final ManagedChannel channel;

    private boolean ownsNode = true;

    private Loopback(OneNode one, boolean allowUnauthenticated) {
        this(one, Access.SignIn.BY_PASSWORD, allowUnauthenticated);
    }

    private Loopback(OneNode one, Access.SignIn ways, boolean allowUnauthenticated) {
        this.one = one;
        tokens = new Tokens(one.secrets(), one.clock::now);
        backups = new Backups(one.useCases.gateway(), this::open);
        var gate = new Gate(TrustedProxies.parse(TrustedProxies.USUAL), Long.MAX_VALUE);
        var access = Access.of(one.gateway, tokens, passwords, ways, OwnerMails.NONE, allowUnauthenticated);
        feed = new SeatFeed(one.gateway);
        api = WholeApi.of(one, backups, access, gate, feed);
        server = started(api, io);
        channel = connect().build();
    }

    private Pieces open() {
        var state = new Pieces(pieces.get());
        whileOpening.get().run();
        return state;
    }

    public static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A fake backup with a given number of pieces. */
    public static final class Pieces implements Backups.Source {

        public static final int BYTES = 100_000;
        public static final AtomicInteger OPEN = new AtomicInteger();

        private int left;

        Pieces(int left) {
            this.left = left;
            OPEN.incrementAndGet();
        }

        @Override
        public Optional<byte[]> next() {
            if (left == 0) {
                return Optional.empty();
            }
            left -= 1;
            return Optional.of(new byte[BYTES]);
        }

        @Override
        public void close() {
            OPEN.decrementAndGet();
        }
    }

    public static Loopback withSampleData(Path folder) {
        return new Loopback(OneNode.withSampleData(folder), false);
    }

    /** Opens a gRPC port for an existing node, which the caller remains responsible for closing. */
    public static Loopback beside(OneNode one) {
        return beside(one, Access.SignIn.BY_PASSWORD);
    }

    public static Loopback beside(OneNode one, Access.SignIn ways) {
        var beside = new Loopback(one, ways, false);
        beside.ownsNode = false;
        return beside;
    }

    public static Loopback onSlowDisk(Path folder, SlowLog.Pace pace) {
        return new Loopback(OneNode.onSlowDisk(folder, pace), false);
    }

    public static Loopback thatAllowsUnauthenticated(Path folder) {
        return new Loopback(OneNode.withSampleData(folder), true);
    }

    public static Loopback withoutQuorum(Path folder) {
        return new Loopback(OneNode.withoutQuorum(folder), true);
    }

    public int port() {
        return server.getPort();
    }

    /** Returns a builder for an additional connection. */
    public NettyChannelBuilder connect() {
        return NettyChannelBuilder.forAddress(address(server.getPort())).usePlaintext();
    }

    /** Returns a builder for a connection from another local address, which the node treats as a different client. */
    public NettyChannelBuilder connectFrom(String address) {
        return connect().localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
            @Override
            public SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                return new InetSocketAddress(address, 0);
            }
        });
    }

    /** Returns a caller without a token. */
    public Caller nobody() {
        return new Caller(channel);
    }

    public Caller student(int userId) {
        var actor = new Actor(new UserId(userId), Role.STUDENT, "student " + userId);
        return nobody().withToken(tokens.issue(actor, "S" + (2021000 + userId)).orElseThrow());
    }

    public Caller staff() {
        return nobody().withToken(tokens.issue(STAFF, "").orElseThrow());
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        try {
            server.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        api.close();
        feed.close();
        passwords.close();
        if (ownsNode) {
            one.close();
        }
        io.close();
    }

    private static Server started(GrpcApi api, IoLoop io) {
        try {
            return io.serve(NettyServerBuilder.forAddress(address(0)), api.gate()::watch)
                    .directExecutor()
                    .addServices(api.publicServices())
                    .compressorRegistry(Gzip.registry())
                    .addStreamTracerFactory(api.streamWatch())
                    .maxInboundMessageSize(GrpcLimits.UPLOAD_BYTES_MAX)
                    .maxInboundMetadataSize(GrpcLimits.METADATA_BYTES_MAX)
                    .maxConcurrentCallsPerConnection(GrpcLimits.CALLS_PER_CONNECTION_MAX)
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InetSocketAddress address(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
