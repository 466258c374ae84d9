package dlsms.engine.transport;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The server of the peer port. */
public final class PeerServer implements AutoCloseable {

    private static final int FLOW_WINDOW_BYTES = 4 << 20;
    private static final int CALLS_PER_CONNECTION_MAX = 64;
    private static final int CLOSE_TIMEOUT_SECONDS = 2;

    private static final Context.Key<AtomicBoolean> CLOSING_FLAG_KEY = Context.key("dlsms-closing");

    private final AtomicBoolean isClosing = new AtomicBoolean();
    private final Server server;

    /** Creates the server; {@link #start} opens the port. */
    public PeerServer(
            InetSocketAddress address, ServerServiceDefinition service, IoLoop io, TransportSettings.Limits limits) {
        this(address, service, io, limits, () -> {});
    }

    /** @param onConnection called for each connection from another node */
    public PeerServer(
            InetSocketAddress address,
            ServerServiceDefinition service,
            IoLoop io,
            TransportSettings.Limits limits,
            Runnable onConnection) {
        this.server = io.servePeers(NettyServerBuilder.forAddress(address))
                .directExecutor()
                .flowControlWindow(FLOW_WINDOW_BYTES)
                .maxInboundMessageSize(limits.messageBytesMax())
                .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION_MAX)
                .handshakeTimeout(5, TimeUnit.SECONDS)
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(5, TimeUnit.SECONDS)
                .keepAliveTimeout(3, TimeUnit.SECONDS)
                .intercept(this::attachClosingFlag)
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes attributes) {
                        onConnection.run();
                        return attributes;
                    }
                })
                .addService(service)
                .build();
    }

    /** Returns the flag that shows whether this node is closing the port. Valid only inside a call. */
    static AtomicBoolean closingFlag() {
        return CLOSING_FLAG_KEY.get();
    }

    private <A, B> ServerCall.Listener<A> attachClosingFlag(
            ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
        return Contexts.interceptCall(Context.current().withValue(CLOSING_FLAG_KEY, isClosing), call, headers, next);
    }

    /** @throws IOException if the port is in use or can't be opened */
    public void start() throws IOException {
        server.start();
    }

    /** Returns the bound port, which is useful if the server was created with port 0. */
    public int port() {
        return server.getPort();
    }

    @Override
    public void close() {
        isClosing.set(true);
        server.shutdownNow();
        try {
            server.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
