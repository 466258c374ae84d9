package dlsms.chaos;

import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;

/** Calls the API of a cluster, and repeats each call with its request id until a node answers it. Thread-safe. */
final class RetryingCalls implements AutoCloseable {
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(1200);
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(15);
    private static final int SHORT_TRIES = 8;
    private static final Duration TOTAL_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);
    private static final Set<Status.Code> RETRYABLE_CODES = Set.of(
            Status.Code.UNAVAILABLE,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.CANCELLED,
            Status.Code.UNKNOWN,
            Status.Code.RESOURCE_EXHAUSTED);

    private final RealCluster cluster;
    private final Map<String, ManagedChannel> connections = new ConcurrentHashMap<>();
    private volatile boolean closed;

    RetryingCalls(RealCluster cluster) {
        this.cluster = cluster;
    }

    List<RealNode> nodes() {
        return cluster.nodes();
    }

    /**
     * Sends each attempt to a random node.
     *
     * @param token the user's token; empty for a device, which has only its key
     * @throws StatusRuntimeException if the call is refused
     */
    <S extends AbstractStub<S>, T> T call(String token, Function<Channel, S> service, Function<S, T> call) {
        return call(this::anyNode, token, service, call);
    }

    <S extends AbstractStub<S>, T> T call(
            Supplier<RealNode> node, String token, Function<Channel, S> service, Function<S, T> call) {
        var headers = MetadataUtils.newAttachHeadersInterceptor(headers(token));
        long start = System.nanoTime();
        for (int tries = 1; ; tries++) {
            ManagedChannel connection = connection(node.get());
            // Use a longer timeout after a few attempts, because on a busy machine even a healthy node is slow.
            Duration deadline = tries <= SHORT_TRIES ? SHORT_TIMEOUT : LONG_TIMEOUT;
            try {
                return call.apply(service.apply(ClientInterceptors.intercept(connection, headers))
                        .withDeadlineAfter(deadline));
            } catch (StatusRuntimeException e) {
                if (!RETRYABLE_CODES.contains(e.getStatus().getCode())) {
                    throw e;
                }
                if (closed || System.nanoTime() - start > TOTAL_TIMEOUT.toNanos()) {
                    throw new IllegalStateException("no node has answered " + tries + " tries", e);
                }
                connection.resetConnectBackoff();
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    private RealNode anyNode() {
        List<RealNode> nodes = nodes();
        return nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
    }

    private static Metadata headers(String token) {
        var headers = new Metadata();
        headers.put(
                Metadata.Key.of("x-request-id", Metadata.ASCII_STRING_MARSHALLER),
                UUID.randomUUID().toString());
        if (!token.isEmpty()) {
            headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
        }
        return headers;
    }

    private ManagedChannel connection(RealNode node) {
        return connections.computeIfAbsent(
                node.host() + ":" + node.grpcPort(),
                any -> NettyChannelBuilder.forAddress(node.host(), node.grpcPort())
                        .usePlaintext()
                        .directExecutor()
                        .build());
    }

    @Override
    public void close() {
        closed = true;
        connections.values().forEach(ManagedChannel::shutdownNow);
    }
}
