package dlsms.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The connections to the nodes, one per node, opened on first use. */
final class Channels implements AutoCloseable {

    /**
     * The maximum size of a response. gRPC's default of 4 MiB is too small for an export of 100,000 people, or for
     * their sign-in codes.
     */
    private static final int RESPONSE_BYTES_MAX = 64 << 20;

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> REQUEST_ID =
            Metadata.Key.of("x-request-id", Metadata.ASCII_STRING_MARSHALLER);

    private static final long CLOSE_TIMEOUT_MILLIS = 1_000;

    /**
     * The I/O thread for all connections, which is shut down when they are closed. gRPC's shared threads aren't used,
     * because they linger for a second and delay JVM exit by 0.3 s. That delay would double the run time of a typical
     * command.
     */
    private final EventLoopGroup eventLoopGroup =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("client", true), NioIoHandler.newFactory());

    private final ChannelCredentials credentials;
    private final Map<NodeAddress, ManagedChannel> channels;

    /** @throws IllegalArgumentException if the CA certificate file is invalid */
    Channels(List<NodeAddress> nodes, Optional<Path> authority) {
        credentials = authority.map(Channels::tlsCredentials).orElseGet(InsecureChannelCredentials::create);
        channels = nodes.stream().distinct().collect(Collectors.toMap(Function.identity(), this::open));
    }

    private static ChannelCredentials tlsCredentials(Path authority) {
        try {
            return TlsChannelCredentials.newBuilder()
                    .trustManager(authority.toFile())
                    .build();
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("can't read the certificate " + authority, e);
        }
    }

    private ManagedChannel open(NodeAddress node) {
        return NettyChannelBuilder.forAddress(node.host(), node.port(), credentials)
                .eventLoopGroup(eventLoopGroup)
                .channelType(NioSocketChannel.class)
                .maxInboundMessageSize(RESPONSE_BYTES_MAX)
                // Ignores the system's HTTP proxy settings.
                .proxyDetector(address -> null)
                .build();
    }

    /**
     * Calls one node, without retries.
     *
     * @throws ClusterError if the call fails
     */
    <Q, A> A call(NodeAddress node, MethodDescriptor<Q, A> method, Q request, Caller caller) {
        var sent = new AtomicBoolean();
        CallOptions options = options(caller).withStreamTracerFactory(new SentTracer(sent));
        try {
            return ClientCalls.blockingUnaryCall(channel(node, caller), method, options, request);
        } catch (StatusRuntimeException e) {
            throw ClusterError.of(e, sent.get());
        }
    }

    /** Records whether any part of a call was sent. An unsent call was certainly not executed. */
    private static final class SentTracer extends ClientStreamTracer.Factory {

        private final AtomicBoolean sent;

        SentTracer(AtomicBoolean sent) {
            this.sent = sent;
        }

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void outboundHeaders() {
                    sent.set(true);
                }
            };
        }
    }

    /**
     * Starts a streaming call to one node, without retries. The node sends only as fast as the results are consumed.
     */
    <Q, A> Iterator<A> stream(NodeAddress node, MethodDescriptor<Q, A> method, Q request, Caller caller) {
        return ClientCalls.blockingServerStreamingCall(channel(node, caller), method, options(caller), request);
    }

    private Channel channel(NodeAddress node, Caller caller) {
        var metadata = new Metadata();
        caller.token().ifPresent(token -> metadata.put(AUTHORIZATION, "Bearer " + token));
        caller.requestId().ifPresent(id -> metadata.put(REQUEST_ID, id));
        return ClientInterceptors.intercept(channel(node), MetadataUtils.newAttachHeadersInterceptor(metadata));
    }

    private static CallOptions options(Caller caller) {
        return CallOptions.DEFAULT.withDeadlineAfter(caller.timeout().toNanos(), TimeUnit.NANOSECONDS);
    }

    // Returns the channel to a node, resetting its back-off after a failure. Otherwise gRPC could take minutes to
    // notice that the node is up again.
    private ManagedChannel channel(NodeAddress node) {
        ManagedChannel channel = channels.get(node);
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff();
        }
        return channel;
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        try {
            for (ManagedChannel channel : channels.values()) {
                channel.awaitTermination(CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            }
            eventLoopGroup
                    .shutdownGracefully(0, CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .await(CLOSE_TIMEOUT_MILLIS);
        } catch (InterruptedException e) {
            eventLoopGroup.shutdownGracefully();
            Thread.currentThread().interrupt();
        }
    }

    /** The caller's token, the request id and the timeout of a call. */
    record Caller(Optional<String> token, Optional<String> requestId, Duration timeout) {}
}
