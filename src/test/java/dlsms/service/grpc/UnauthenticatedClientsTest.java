package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.integration.auth.AttemptLimiter;
import dlsms.net.gate.Limit;
import dlsms.wire.library.AuthServiceGrpc;
import dlsms.wire.library.GetBranchesRequest;
import dlsms.wire.library.LoginRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that bad requests from unauthenticated clients get a clear error and don't affect other clients. */
class UnauthenticatedClientsTest {

    private static final GetBranchesRequest BRANCHES = GetBranchesRequest.getDefaultInstance();

    @TempDir
    private Path folder;

    private GrpcTestNode loopback;
    private ManagedChannel channel;
    private Caller stranger;

    @BeforeEach
    void start() {
        loopback = GrpcTestNode.withSampleData(folder);
        channel = loopback.connectFrom("127.0.0.2").build();
        stranger = loopback.anonymous().withChannel(channel);
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        loopback.close();
    }

    @Test
    void invalidTimeoutIsRefusedAndLeavesNoOpenStream() {
        for (String timeout : List.of("abc", "5x", "S", "-5S", "+5S", "123456789n", "5 S")) {
            RefusedCall refusal = RefusedCall.of(
                    () -> stranger.with("grpc-timeout", timeout).seats().getBranches(BRANCHES));
            assertThat(refusal.code()).as(timeout).isIn(Code.INVALID_ARGUMENT, Code.UNAUTHENTICATED);
            RefusedCall known = RefusedCall.of(() -> loopback.student(GrpcTestNode.ALICE)
                    .with("grpc-timeout", timeout)
                    .seats()
                    .getBranches(BRANCHES));
            assertThat(known.reason()).isEqualTo("BAD_VALUE");
            assertThat(known.details()).containsEntry("field", "grpc-timeout");
        }
        await().until(() -> loopback.api.openStreams() == 0);
    }

    @Test
    void unparsableMessageIsRefused() {
        for (byte[] bytes : List.of(
                new byte[] {(byte) 0xff, (byte) 0xff, 1},
                // a student_id with one byte that is not valid UTF-8
                new byte[] {10, 1, (byte) 0xfe},
                "{\"student_id\": 1}".getBytes(StandardCharsets.UTF_8))) {
            RefusedCall refusal = RefusedCall.of(() -> ClientCalls.blockingUnaryCall(
                    stranger.channel(), raw(AuthServiceGrpc.getLoginMethod()), CallOptions.DEFAULT, bytes));
            assertThat(refusal.code()).isEqualTo(Code.INVALID_ARGUMENT);
            assertThat(refusal.reason()).isEqualTo("BAD_MESSAGE");
            assertThat(refusal.details()).containsEntry("method", "library.AuthService/Login");
            assertThat(refusal.text()).contains("library.AuthService/Login");
        }
        assertThat(loopback.api.unreadableRequests()).isEqualTo(3);
        await().until(() -> loopback.api.openStreams() == 0);
    }

    @Test
    void watchesAreLimitedSeparatelyFromCalls() {
        var ends = new ConcurrentLinkedQueue<Status>();
        int more = 5;
        for (int number = 0; number < Limit.WATCHES_PER_CONNECTION.max() + more; number++) {
            watch(channel, ends);
        }
        await().until(() -> ends.size() == more);
        assertThat(ends).allSatisfy(status -> {
            assertThat(status.getCode()).isEqualTo(Code.RESOURCE_EXHAUSTED);
            assertThat(status.getDescription()).contains("watchesPerConnectionMax");
        });
        var places = loopback.api.gate().permits();
        assertThat(places.watches()).isEqualTo(Limit.WATCHES_PER_CONNECTION.max());
        assertThat(places.calls()).isZero();
        assertThat(places.refusals(Limit.WATCHES_PER_CONNECTION)).isEqualTo(more);
        channel.shutdownNow();
        await().until(() -> places.watches() == 0);
        await().until(() -> places.addresses() == 0 || places.connections() <= 1);
    }

    @Test
    void passwordGuessingIsThrottledWithoutBlockingTheRealUser() {
        var wrong = LoginRequest.newBuilder().setStudentId("S2021001").setPassword("password124");
        for (int i = 0; i < AttemptLimiter.Limit.LOGIN_FAILURES.burstMax(); i++) {
            assertThat(RefusedCall.of(() -> stranger.auth().login(wrong.build()))
                            .reason())
                    .isEqualTo("CREDENTIALS_WRONG");
        }
        RefusedCall refusal = RefusedCall.of(() -> stranger.auth().login(wrong.build()));
        assertThat(refusal.code()).isEqualTo(Code.RESOURCE_EXHAUSTED);
        assertThat(refusal.details()).containsEntry("limit", "loginFailuresMax");

        var right = wrong.setPassword("password123").build();
        assertThat(loopback.anonymous().auth().login(right).getUserId()).isEqualTo(GrpcTestNode.ALICE);
    }

    /** Opens a health watch, which stays open until it is cancelled, and adds its final status to {@code ends}. */
    static void watch(ManagedChannel on, Queue<Status> ends) {
        ClientCall<HealthCheckRequest, ?> call = on.newCall(HealthGrpc.getWatchMethod(), CallOptions.DEFAULT);
        call.start(new Ended<>(ends), new Metadata());
        call.request(100);
        call.sendMessage(HealthCheckRequest.getDefaultInstance());
        call.halfClose();
    }

    private static final class Ended<T> extends ClientCall.Listener<T> {

        private final Queue<Status> ends;

        private Ended(Queue<Status> ends) {
            this.ends = ends;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            ends.add(status);
        }
    }

    /** Returns a variant of the method that sends arbitrary bytes as its request. */
    private static <Q, R> MethodDescriptor<byte[], R> raw(MethodDescriptor<Q, R> method) {
        return method.toBuilder(new Bytes(), method.getResponseMarshaller()).build();
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {

        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
