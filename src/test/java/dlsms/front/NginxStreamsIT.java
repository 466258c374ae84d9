package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import dlsms.wire.library.BackupPiece;
import dlsms.wire.library.BackupRequest;
import dlsms.wire.library.OperatorServiceGrpc;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that streams outlive the timeouts of ordinary calls. Those are set to one second here, and the streams stay
 * idle for two or three.
 */
@Tier.All
class NginxStreamsIT {
    private static final Map<String, String> SHORT = Map.of(
            "grpc_read_timeout 75s", "grpc_read_timeout 1s",
            "grpc_send_timeout 15s", "grpc_send_timeout 1s",
            "client_body_timeout 15s", "client_body_timeout 1s",
            "send_timeout 60s", "send_timeout 1s",
            "keepalive_timeout 15m", "keepalive_timeout 1s");

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @Test
    void watcherReceivesAnUpdateAfterALongSilence() throws InterruptedException {
        var told = new StreamRecorder<HealthCheckResponse>();
        HealthGrpc.newStub(cluster.open(SHORT).channel()).watch(HealthCheckRequest.getDefaultInstance(), told);
        assertThat(told.next().getStatus()).isEqualTo(ServingStatus.SERVING);
        assertThat(told.ends.poll(3, TimeUnit.SECONDS)).isNull();
        cluster.nodes().forEach(node -> node.health().setStatus("", ServingStatus.NOT_SERVING));
        assertThat(told.next().getStatus()).isEqualTo(ServingStatus.NOT_SERVING);
    }

    @Test
    void bidirectionalStreamMayBeIdleInBothDirections() throws InterruptedException {
        var told = new StreamRecorder<ServerReflectionResponse>();
        var asking = ServerReflectionGrpc.newStub(cluster.open(SHORT).channel()).serverReflectionInfo(told);
        var question = ServerReflectionRequest.newBuilder().setListServices("").build();
        asking.onNext(question);
        var first = told.next();
        assertThat(told.ends.poll(3, TimeUnit.SECONDS)).isNull();
        asking.onNext(question);
        assertThat(told.next()).isEqualTo(first);
        asking.onCompleted();
        assertThat(told.ends.poll(20, TimeUnit.SECONDS)).isEqualTo("completed");
    }

    @Test
    void slowBackupStreamArrivesComplete() {
        var pieces = OperatorServiceGrpc.newBlockingStub(cluster.open(SHORT).channel())
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .backup(BackupRequest.getDefaultInstance());
        assertThat(pieces)
                .toIterable()
                .extracting(BackupPiece::getData)
                .extracting(data -> data.toStringUtf8())
                .containsExactly("piece 0", "piece 1", "piece 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/branches/Main%20Library/live", "/notifications/stream"})
    void eventsArriveUnbufferedWhileTheNodeKeepsTheStreamAlive(String path) throws Exception {
        var heard = new CountDownLatch(1);
        cluster.nodes()
                .forEach(node -> node.tell(to -> {
                    write(to, "data: first\n\n");
                    // If nginx buffered the first event, the client would never receive it.
                    if (isOver(heard, 10_000)) {
                        for (int i = 0; i < 30; i++) { // longer than the read timeout
                            write(to, ":\n\n");
                            isOver(new CountDownLatch(1), 200);
                        }
                        write(to, "data: last\n\n");
                    }
                }));
        var front = cluster.open(Map.of("proxy_read_timeout 75s", "proxy_read_timeout 5s"));
        var uri = URI.create("http://127.0.0.1:" + front.nginx().httpPort() + path);
        try (var client = HttpClient.newHttpClient();
                var lines = client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofLines())
                        .body()) {
            var data = lines.filter(line -> line.startsWith("data"))
                    .peek(line -> heard.countDown())
                    .toList();
            assertThat(data).containsExactly("data: first", "data: last");
        }
    }

    private static void write(OutputStream to, String text) throws IOException {
        to.write(text.getBytes(StandardCharsets.UTF_8));
        to.flush();
    }

    private static boolean isOver(CountDownLatch latch, long withinMillis) {
        try {
            return latch.await(withinMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Collects the messages of a stream and, once it has ended, its status. */
    private static final class StreamRecorder<T> implements StreamObserver<T> {
        private final BlockingQueue<T> messages = new LinkedBlockingQueue<>();
        private final BlockingQueue<String> ends = new LinkedBlockingQueue<>();

        T next() throws InterruptedException {
            var message = messages.poll(20, TimeUnit.SECONDS);
            assertThat(message).as("a message; ended: " + ends).isNotNull();
            return message;
        }

        @Override
        public void onNext(T message) {
            messages.add(message);
        }

        @Override
        public void onError(Throwable error) {
            ends.add(error.toString());
        }

        @Override
        public void onCompleted() {
            ends.add("completed");
        }
    }
}
