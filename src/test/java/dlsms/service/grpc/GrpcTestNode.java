package dlsms.service.grpc;

import dlsms.core.model.Actor;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.engine.node.SlowLog;
import dlsms.engine.transport.IoLoop;
import dlsms.feature.account.Access;
import dlsms.feature.account.SignInConfigs;
import dlsms.feature.cluster.Backups;
import dlsms.feature.seats.SeatFeed;
import dlsms.integration.auth.FastPasswords;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.Tokens;
import dlsms.net.gate.Gate;
import dlsms.net.gate.TrustedProxies;
import dlsms.service.AccountOwnerMailer;
import dlsms.service.TestNode;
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
public final class GrpcTestNode implements AutoCloseable {

    public static final int ALICE = 1;
    public static final int BOB = 2;
    public static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "operator");

    /**
     * Serves all test nodes and never stops. A cancelled call may be answered after {@link #close}, and only a running
     * event loop releases the response's buffer. In production the process exits after the loop stops.
     */
    private static final IoLoop IO = new IoLoop();

    public final TestNode testNode;
    public final Tokens tokens;
    public final GrpcApi api;

    public final Backups backups;

    /** The number of pieces in the next backup, each of {@link FakeBackup#BYTES} bytes. */
    public final AtomicInteger backupPieces = new AtomicInteger(3);

    /** A hook that runs while the next backup is being opened. */
    public final AtomicReference<Runnable> onBackupOpen = new AtomicReference<>(() -> {});

    private final SeatFeed feed;
    private final Passwords passwords = FastPasswords.pool();
    private final Server server;
    private final ManagedChannel channel;

    private boolean ownsNode = true;

    private GrpcTestNode(TestNode one, boolean allowUnauthenticated) {
        this(one, SignInConfigs.TRIAL, allowUnauthenticated);
    }

    private GrpcTestNode(TestNode one, Access.SignInConfig ways, boolean allowUnauthenticated) {
        this.testNode = one;
        tokens = new Tokens(one.secrets(), one.clock::now);
        backups = new Backups(one.useCases.gateway(), this::openBackup, state -> state);
        var gate = new Gate(TrustedProxies.parse(TrustedProxies.DEFAULT), Long.MAX_VALUE);
        var access = Access.of(one.gateway, tokens, passwords, ways, AccountOwnerMailer.NONE, allowUnauthenticated);
        feed = new SeatFeed(one.gateway);
        api = TestApi.of(one, backups, access, gate, feed);
        server = startServer(api);
        channel = connect().build();
    }

    private FakeBackup openBackup() {
        var state = new FakeBackup(backupPieces.get());
        onBackupOpen.get().run();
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
    public static final class FakeBackup implements Backups.Source {

        public static final int BYTES = 100_000;
        public static final AtomicInteger OPEN_COUNT = new AtomicInteger();

        private int remaining;

        FakeBackup(int left) {
            this.remaining = left;
            OPEN_COUNT.incrementAndGet();
        }

        @Override
        public Optional<byte[]> next() {
            if (remaining == 0) {
                return Optional.empty();
            }
            remaining -= 1;
            return Optional.of(new byte[BYTES]);
        }

        @Override
        public void close() {
            OPEN_COUNT.decrementAndGet();
        }
    }

    public static GrpcTestNode withSampleData(Path folder) {
        return new GrpcTestNode(TestNode.withSampleData(folder), false);
    }

    /** Opens a gRPC port for an existing node, which the caller remains responsible for closing. */
    public static GrpcTestNode forNode(TestNode one) {
        return forNode(one, SignInConfigs.TRIAL);
    }

    public static GrpcTestNode forNode(TestNode one, Access.SignInConfig ways) {
        var beside = new GrpcTestNode(one, ways, false);
        beside.ownsNode = false;
        return beside;
    }

    public static GrpcTestNode onSlowDisk(Path folder, SlowLog.WriteDelay pace) {
        return new GrpcTestNode(TestNode.onSlowDisk(folder, pace), false);
    }

    public static GrpcTestNode allowingUnauthenticated(Path folder) {
        return new GrpcTestNode(TestNode.withSampleData(folder), true);
    }

    public static GrpcTestNode withoutQuorum(Path folder) {
        return new GrpcTestNode(TestNode.withoutQuorum(folder), true);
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
    public Caller anonymous() {
        return new Caller(channel);
    }

    public Caller student(int userId) {
        var actor = new Actor(new UserId(userId), Role.STUDENT, "student " + userId);
        return anonymous()
                .withToken(tokens.issue(actor, "S" + (2021000 + userId)).orElseThrow());
    }

    public Caller staff() {
        return anonymous().withToken(tokens.issue(STAFF, "").orElseThrow());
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
            testNode.close();
        }
    }

    private static Server startServer(GrpcApi api) {
        try {
            return IO.serve(NettyServerBuilder.forAddress(address(0)), api.gate()::install)
                    .directExecutor()
                    .addServices(api.publicServices())
                    .compressorRegistry(Gzip.registry())
                    .addStreamTracerFactory(api.streamTracerFactory())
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
