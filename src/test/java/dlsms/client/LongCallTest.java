package dlsms.client;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.wire.library.OperationRequest;
import dlsms.wire.library.OperationResponse;
import dlsms.wire.library.OperationServiceGrpc;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the client's timeout applies to the whole call, not to each attempt. */
class LongCallTest {

    /** How long the fake node takes to respond, which is longer than the usual timeout of a first attempt. */
    private static final int WORK_SECONDS = 5;

    private final AtomicInteger asked = new AtomicInteger();
    private Server server;

    @BeforeEach
    void start() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new Slow())
                .addService(new Healthy())
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
    }

    private NodeAddress node() {
        return new NodeAddress("127.0.0.1", server.getPort());
    }

    private static LibraryClient client(NodeAddress... nodes) {
        return new LibraryClient(ClientSettings.of(List.of(nodes)).withTimeout(Duration.ofMinutes(1)));
    }

    @Test
    void longCallIsSentOnlyOnce() {
        try (var client = client(node())) {
            client.callLong(OperationServiceGrpc.getSubmitOperationMethod(), OperationRequest.getDefaultInstance());
        }
        assertThat(asked).hasValue(1);
    }

    @Test
    void longCallSkipsAHangingNode() throws IOException {
        try (var hanging = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                var client = client(new NodeAddress("127.0.0.1", hanging.getLocalPort()), node())) {
            client.callLong(OperationServiceGrpc.getSubmitOperationMethod(), OperationRequest.getDefaultInstance());
        }
        assertThat(asked).hasValue(1);
    }

    @Test
    void slowOrdinaryCallSucceedsAfterRetries() {
        try (var client = client(node())) {
            client.call(OperationServiceGrpc.getSubmitOperationMethod(), OperationRequest.getDefaultInstance());
        }
        assertThat(asked).hasValue(3);
    }

    private final class Slow extends OperationServiceGrpc.OperationServiceImplBase {

        @Override
        public void submitOperation(OperationRequest request, StreamObserver<OperationResponse> to) {
            asked.incrementAndGet();
            CompletableFuture.delayedExecutor(WORK_SECONDS, TimeUnit.SECONDS).execute(() -> {
                to.onNext(OperationResponse.getDefaultInstance());
                to.onCompleted();
            });
        }
    }

    private static final class Healthy extends HealthGrpc.HealthImplBase {

        @Override
        public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> to) {
            to.onNext(HealthCheckResponse.newBuilder()
                    .setStatus(HealthCheckResponse.ServingStatus.SERVING)
                    .build());
            to.onCompleted();
        }
    }
}
