package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a watch ends at its maximum age, with a status that makes the client reconnect. */
class StreamAgeLimiterTest {

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final HealthStatusManager health = new HealthStatusManager();
    private Server server;

    @BeforeEach
    void start() throws IOException {
        var age = new StreamAgeLimiter(GrpcApi.METHOD_RULES, Duration.ofMillis(300), timer);
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .directExecutor()
                .addService(ServerInterceptors.intercept(health.getHealthService(), age))
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
        timer.shutdownNow();
    }

    @Test
    void oldWatchEndsWithUnavailableAndIsUnregistered() {
        var channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        try {
            var ends = new ConcurrentLinkedQueue<Status>();
            UnauthenticatedClientsTest.watch(channel, ends);
            await().until(() -> ends.size() == 1);
            assertThat(ends.peek().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
            assertThat(ends.peek().getDescription()).contains("begin another");
            // A status change must not fail because of the ended watch.
            health.setStatus("", ServingStatus.NOT_SERVING);
            var answer = HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance());
            assertThat(answer.getStatus()).isEqualTo(ServingStatus.NOT_SERVING);
        } finally {
            channel.shutdownNow();
        }
    }
}
